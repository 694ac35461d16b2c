test_cluster_without_addresses_is_an_error:
- '…Error: Cluster ''slurm'' has no node whose address is known.

  Bring it up with: elasticluster start slurm

  '
test_file_of_somebody_else_is_replaced_only_if_told_to:
- '…Error: … exists, and was not written by `ssh-config`.

  Name another file with `--output`, or replace this one with `--overwrite`.

  '
test_file_that_cannot_be_written_is_named:
- '…Error: Cannot write …/file/x: …'
- '…Name another file with `--output`.

  '
test_frontend_is_called_like_the_cluster_and_each_node_by_both_names:
- '…WARNING: Cluster ''slurm'': no address is known of compute002.

  …'
test_it_has_to_be_clear_which_clusters_are_meant[args0]:
- '…Error: `ssh-config` needs the name of a cluster, or `--all`.

  '
test_it_has_to_be_clear_which_clusters_are_meant[args1]:
- '…Error: `ssh-config` needs the name of a cluster, or `--all`.

  '
test_name_that_would_mean_several_nodes_is_left_out:
- '…WARNING: These would be names of several nodes, and are left out: compute001, frontend001, one-frontend001.

  '
test_path_in_which_openssh_would_put_a_variable_is_refused:
- '…Error: OpenSSH cannot use the file …/slurm.known_hosts: …'
test_unknown_cluster_and_missing_key_are_errors:
- …The private key of cluster `slurm` is gone…
test_way_to_bring_a_cluster_up_is_for_its_storage_and_its_state:
- '…Bring it up with: elasticluster -s … resume slurm

  '
