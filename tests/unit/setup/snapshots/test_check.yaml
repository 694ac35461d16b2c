test_missing_archive_is_reported_even_with_a_checksum:
- '[setup/slurm]: variable ''hadoop_archive'' (kind frontend, compute): file ''/nowhere'' not found.'
test_cluster_requires_a_master_node[others0]:
- '[setup/slurm]: group ''slurm_master'' must have exactly one node, not 0 (of kind frontend).'
test_cluster_requires_a_master_node[others1]:
- '[setup/slurm]: group ''slurm_master'' must have exactly one node, not 0 (of kind frontend).'
test_node_kind_without_groups_is_rejected_even_if_the_cluster_has_no_nodes:
- …kind 'compute' has no groups…
test_all_problems_are_reported:
- '[setup/slurm] has 3 problems:

  - kind ''compute'' has no groups

  - unknown group ''abc''; available groups: ansible, apptainer, conda, condor_master, condor_worker, cuda, ganglia_master, ganglia_monitor, glusterfs_client, glusterfs_server, gridengine_master, gridengine_submit, gridengine_worker, hadoop_datanode, hadoop_jobtracker, hadoop_namenode, hadoop_tasktracker, hpc, ipython_controller, ipython_engine, jupyterhub, jupyterhub_worker, mdce_master, mdce_worker, nfs_server, pbspro_client, pbspro_master, pbspro_worker, prometheus_node, prometheus_server, pvfs2_client, pvfs2_data, pvfs2_meta, r, slurm_master, slurm_pbs, slurm_submit, slurm_worker, spark_master, spark_worker

  - variable ''slurm_mip'' (kind frontend, compute): unknown variable; did you mean ''slurm_mpi''?'
test_glusterfs_clients_without_a_server_are_rejected:
- '[setup/slurm]: glusterfs requires group ''glusterfs_server'', but no node kind is assigned to it.'
test_documented_but_unbundled_group_is_rejected:
- '[setup/slurm]: group ''kubernetes_master'' is not supported in this version: install its packages with common_packages, or use a custom playbook.'
test_kind_without_nodes_needs_no_groups:
- …kind 'compute' has no groups…
test_missing_playbook_is_rejected:
- '[setup/slurm]: playbook ''/no/such.yml'' does not exist.'
test_misspelled_variable_is_still_rejected_with_an_extra_playbook:
- …did you mean 'slurm_partition'?…
test_misspelled_variable_is_rejected_with_a_suggestion:
- '[setup/slurm]: variable ''slurm_partitoin'' (kind frontend, compute): unknown variable; did you mean ''slurm_partition''?'
test_hadoop_replication_above_the_worker_count_is_rejected:
- '[setup/slurm]: hadoop_replication=5 exceeds the 2 nodes in group ''hadoop_datanode''.'
test_orangefs_requires_both_metadata_and_data_servers[pvfs2_data]:
- '[setup/slurm]: orangefs requires group ''pvfs2_data'', but no node kind is assigned to it.'
test_orangefs_requires_both_metadata_and_data_servers[pvfs2_meta]:
- '[setup/slurm]: orangefs requires group ''pvfs2_meta'', but no node kind is assigned to it.'
'test_invalid_playbook_is_rejected[- hosts: \x00\n-wrong4-after]':
- '[setup/slurm]: playbook ''…'' cannot be read: unacceptable character #x0000…'
'test_invalid_playbook_is_rejected[- hosts: \x00\n-wrong4-before]':
- '[setup/slurm]: playbook ''…'' cannot be read: unacceptable character #x0000…'
'test_invalid_playbook_is_rejected[- hosts: \x00\n-wrong4-playbook]':
- '[setup/slurm]: playbook ''…'' cannot be read: unacceptable character #x0000…'
'test_invalid_playbook_is_rejected[- hosts: all\n  tasks: [\n-wrong0-after]':
- '[setup/slurm]: playbook ''…'' cannot be read: line 3: expected the node content, but found …'
'test_invalid_playbook_is_rejected[- hosts: all\n- debug:\n-wrong3-after]':
- '[setup/slurm]: playbook ''…'' is not a list of plays: line 2: missing ''hosts''.'
'test_invalid_playbook_is_rejected[- hosts: all\n- debug:\n-wrong3-before]':
- '[setup/slurm]: playbook ''…'' is not a list of plays: line 2: missing ''hosts''.'
test_invalid_playbook_is_rejected[-wrong2-after]:
- '[setup/slurm]: playbook ''…'' is not a list of plays.'
test_invalid_playbook_is_rejected[-wrong2-before]:
- '[setup/slurm]: playbook ''…'' is not a list of plays.'
test_invalid_playbook_is_rejected[-wrong2-playbook]:
- '[setup/slurm]: playbook ''…'' is not a list of plays.'
test_invalid_playbook_is_rejected[88a134ba]:
- '[setup/slurm]: playbook ''…'' cannot be read: line 3: expected the node content, but found …'
test_invalid_playbook_is_rejected[8913a6ee]:
- '[setup/slurm]: playbook ''…'' cannot be read: line 3: expected the node content, but found …'
test_invalid_playbook_is_rejected[9f1f3db5]:
- '[setup/slurm]: playbook ''…'' is not a list of plays: line 2: missing ''hosts''.'
'test_invalid_playbook_is_rejected[hosts: all\n-wrong1-after]':
- '[setup/slurm]: playbook ''…'' is not a list of plays.'
'test_invalid_playbook_is_rejected[hosts: all\n-wrong1-before]':
- '[setup/slurm]: playbook ''…'' is not a list of plays.'
'test_invalid_playbook_is_rejected[hosts: all\n-wrong1-playbook]':
- '[setup/slurm]: playbook ''…'' is not a list of plays.'
test_adding_an_orangefs_server_after_setup_is_rejected:
- '[setup/slurm]: cannot add compute002, because orangefs cannot grow after its first setup: create a larger cluster instead.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables0-wrong0]:
- '[setup/slurm]: each file is stored on 3 servers, so group ''glusterfs_server'' must have 3, 6, 9 … nodes, not 2.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables1-wrong1]:
- '[setup/slurm]: each file is stored on 3 servers, so group ''glusterfs_server'' must have 3, 6, 9 … nodes, not 2.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables2-wrong2]:
- '[setup/slurm]: glusterfs_redundancy=2 needs glusterfs_disperse=5 or more, not 4.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables3-wrong3]:
- '[setup/slurm]: glusterfs_disperse requires glusterfs_redundancy, the number of server failures to tolerate.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables4-wrong4]:
- '[setup/slurm]: glusterfs_arbiter requires glusterfs_replicas=2, not 1.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables5-wrong5]:
- '[setup/slurm]: glusterfs_redundancy cannot be combined with glusterfs_replicas or glusterfs_arbiter.'
test_glusterfs_server_count_incompatible_with_replicas_is_rejected[variables6-wrong6]:
- '[setup/slurm]: variable ''glusterfs_replicas'' (kind frontend, compute): expected 1 or more, not 0.'
test_error_omits_the_section_for_a_setup_created_in_python:
- 'The setup provider: ansible_module_dir ''/no/such'' is not a directory.'
test_two_masters_are_rejected:
- '[setup/slurm]: group ''slurm_master'' must have exactly one node, not 2 (of kind compute).'
test_unknown_group_is_rejected_with_a_suggestion:
- '[setup/slurm]: unknown group ''slurm_client_s''; did you mean ''slurm_clients''?'
test_workers_without_a_master_are_rejected:
- '[setup/slurm]: slurm requires group ''slurm_master'', but no node kind is assigned to it.'
test_invalid_variable_value_is_rejected:
- '[setup/slurm]: variable ''slurm_maxjobcount'' (kind frontend, compute): expected an integer, not ''many''.'
