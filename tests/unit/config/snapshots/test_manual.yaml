test_slip_of_the_manual_gives_a_located_line[a6873d8f]:
- '…:51: [cluster/hadoop] expected [SECTION], KEY=VALUE or a comment'
test_slip_of_the_manual_gives_a_located_line[b22da5e9]:
- '…:51: [cluster/matlab] login: missing required key (name of a [login/…] section)'
test_slip_of_the_manual_gives_a_located_line[f64ba3e8]:
- '…:48: [cluster/slurm+pvfs2] pvfs2-nodes: unknown key; use ''pvfs-nodes_nodes'' to set the number of ''pvfs-nodes'' nodes'
test_warning_of_a_group_that_is_not_shipped_names_file_line_and_key:
- '…:50: [setup/ansible_matlab] worker_groups: group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook'
