test_archive_that_is_missing_is_told_though_it_has_a_checksum:
- …there is no file '/nowhere'…
test_cluster_cannot_do_without_its_master[others0]:
- '[setup/slurm]: group ''slurm_master'' must have exactly one node, not 0 (of kind frontend).'
test_cluster_cannot_do_without_its_master[others1]:
- '[setup/slurm]: group ''slurm_master'' must have exactly one node, not 0 (of kind frontend).'
test_cluster_without_any_nodes_is_checked_by_its_kinds:
- …kind 'compute' has no groups…
test_every_problem_is_named:
- '[setup/slurm] has 3 problems:

  - kind ''compute'' has no groups

  - there is no group ''abc''; there are …

  - variable ''slurm_mip'' (kind frontend, compute): no role knows it; did you mean ''slurm_mpi''?'
test_glusterfs_clients_without_a_server_are_refused:
- '[setup/slurm]: no kind of node is in group ''glusterfs_server'', which glusterfs needs.'
test_group_of_the_manuals_that_is_not_shipped_is_refused:
- '[setup/slurm]: group ''kubernetes_master'' is not part of this version: install its packages by common_packages, or set it up by a playbook of your own.'
test_kind_without_nodes_needs_no_groups:
- …kind 'compute' has no groups…
test_missing_playbook_is_refused:
- '[setup/slurm]: playbook ''/no/such.yml'' does not exist.'
test_misspelt_variable_is_refused_beside_own_playbooks_too:
- …did you mean 'slurm_partition'?…
test_misspelt_variable_is_refused_with_the_nearest:
- '[setup/slurm]: variable ''slurm_partitoin'' (kind frontend, compute): no role knows it; did you mean ''slurm_partition''?'
test_more_replicas_than_workers_are_refused:
- …hadoop_replication=5 is more than the 2 nodes in group 'hadoop_datanode'…
test_orangefs_needs_both_kinds_of_servers[pvfs2_data]:
- '[setup/slurm]: no kind of node is in group ''…'', which orangefs needs.'
test_orangefs_needs_both_kinds_of_servers[pvfs2_meta]:
- '[setup/slurm]: no kind of node is in group ''…'', which orangefs needs.'
'test_playbook_that_ansible_would_refuse_is_refused[- hosts: \x00\n-wrong4-after]':
- '[setup/slurm]: playbook ''…'' cannot be read: unacceptable character #x0000…'
'test_playbook_that_ansible_would_refuse_is_refused[- hosts: \x00\n-wrong4-before]':
- '[setup/slurm]: playbook ''…'' cannot be read: unacceptable character #x0000…'
'test_playbook_that_ansible_would_refuse_is_refused[- hosts: \x00\n-wrong4-playbook]':
- '[setup/slurm]: playbook ''…'' cannot be read: unacceptable character #x0000…'
'test_playbook_that_ansible_would_refuse_is_refused[- hosts: all\n  tasks: [\n-wrong0-after]':
- '[setup/slurm]: playbook ''…'' cannot be read: line 3: expected the node content, but found …'
'test_playbook_that_ansible_would_refuse_is_refused[- hosts: all\n- debug:\n-wrong3-after]':
- '[setup/slurm]: playbook ''…'' is no list of plays: line 2: there is no ''hosts''…'
'test_playbook_that_ansible_would_refuse_is_refused[- hosts: all\n- debug:\n-wrong3-before]':
- '[setup/slurm]: playbook ''…'' is no list of plays: line 2: there is no ''hosts''…'
test_playbook_that_ansible_would_refuse_is_refused[-wrong2-after]:
- '[setup/slurm]: playbook ''…'' is no list of plays…'
test_playbook_that_ansible_would_refuse_is_refused[-wrong2-before]:
- '[setup/slurm]: playbook ''…'' is no list of plays…'
test_playbook_that_ansible_would_refuse_is_refused[-wrong2-playbook]:
- '[setup/slurm]: playbook ''…'' is no list of plays…'
test_playbook_that_ansible_would_refuse_is_refused[88a134ba]:
- '[setup/slurm]: playbook ''…'' cannot be read: line 3: expected the node content, but found …'
test_playbook_that_ansible_would_refuse_is_refused[8913a6ee]:
- '[setup/slurm]: playbook ''…'' cannot be read: line 3: expected the node content, but found …'
test_playbook_that_ansible_would_refuse_is_refused[9f1f3db5]:
- '[setup/slurm]: playbook ''…'' is no list of plays: line 2: there is no ''hosts''…'
'test_playbook_that_ansible_would_refuse_is_refused[hosts: all\n-wrong1-after]':
- '[setup/slurm]: playbook ''…'' is no list of plays…'
'test_playbook_that_ansible_would_refuse_is_refused[hosts: all\n-wrong1-before]':
- '[setup/slurm]: playbook ''…'' is no list of plays…'
'test_playbook_that_ansible_would_refuse_is_refused[hosts: all\n-wrong1-playbook]':
- '[setup/slurm]: playbook ''…'' is no list of plays…'
test_server_that_orangefs_cannot_get_later_is_refused_before_it_is_made:
- '[setup/slurm]: orangefs keeps the nodes that it was set up with, so compute002 cannot be added: a cluster with more has to be a new one.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables0-wrong0]:
- '[setup/slurm]: each file is kept on 3 servers, so group ''glusterfs_server'' must have 3, 6, 9 … nodes, not 2.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables1-wrong1]:
- '[setup/slurm]: each file is kept on 3 servers, so group ''glusterfs_server'' must have 3, 6, 9 … nodes, not 2.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables2-wrong2]:
- '[setup/slurm]: glusterfs_redundancy=2 needs glusterfs_disperse=5 or more, not 4.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables3-wrong3]:
- '[setup/slurm]: glusterfs_disperse needs glusterfs_redundancy: how many servers of a set may be lost.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables4-wrong4]:
- '[setup/slurm]: glusterfs_arbiter goes with glusterfs_replicas=2, not 1.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables5-wrong5]:
- '[setup/slurm]: glusterfs_redundancy is in place of glusterfs_replicas and glusterfs_arbiter: choose one way.'
test_servers_that_do_not_fit_the_replicas_are_refused[variables6-wrong6]:
- '[setup/slurm]: variable ''glusterfs_replicas'' (kind frontend, compute): expected 1 or more, not 0.'
test_setup_made_in_python_has_no_section:
- 'The setup provider: ansible_module_dir ''/no/such'' is no folder.'
test_two_masters_are_refused:
- '[setup/slurm]: group ''slurm_master'' must have exactly one node, not 2 (of kind compute).'
test_unknown_group_is_refused_with_the_nearest:
- '[setup/slurm]: there is no group ''slurm_client_s''; did you mean ''slurm_clients''?'
test_workers_without_a_master_are_refused:
- '[setup/slurm]: no kind of node is in group ''slurm_master'', which slurm needs.'
test_wrong_value_is_refused:
- '[setup/slurm]: variable ''slurm_maxjobcount'' (kind frontend, compute): expected a whole number, not ''many''.'
