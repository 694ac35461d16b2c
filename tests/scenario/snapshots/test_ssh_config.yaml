test_cluster_without_addresses_is_an_error:
- 'Deploying default configuration file to …

  Error: No node in cluster ''slurm'' has a known address.

  Bring it up with: elasticluster start slurm

  '
test_replacing_unrelated_file_requires_overwrite:
- 'Deploying default configuration file to …

  WARNING: Cluster ''slurm'': no known address for compute002.

  Error: … already exists and was not written by `ssh-config`.

  Choose another file with `--output`, or replace this one with `--overwrite`.

  '
test_unwritable_output_file_is_reported:
- '…Error: Cannot write …/file/x: …'
- 'Deploying default configuration file to …

  WARNING: Cluster ''slurm'': no known address for compute002.

  Error: Cannot write …: File exists.

  Choose another file with `--output`.

  '
test_host_aliases_combine_cluster_and_node_names:
- 'Deploying default configuration file to …

  WARNING: Cluster ''slurm'': no known address for compute002.

  '
test_either_cluster_names_or_all_option_is_required[args0]:
- '…Error: `ssh-config` needs the name of a cluster, or `--all`.

  '
test_either_cluster_names_or_all_option_is_required[args1]:
- '…Error: `ssh-config` needs the name of a cluster, or `--all`.

  '
test_ambiguous_alias_is_omitted:
- 'Deploying default configuration file to …

  WARNING: Cluster ''one'': no known address for compute002.

  WARNING: Cluster ''one-frontend001'': no known address for compute002.

  WARNING: Omitting aliases that match more than one node: compute001, frontend001, one-frontend001.

  '
test_path_with_openssh_variable_syntax_is_rejected:
- '…Error: OpenSSH cannot use the file …/slurm.known_hosts: …'
test_unknown_cluster_and_missing_key_are_errors:
- 'Error: The private key … is missing. It is needed to log in to cluster `slurm`.

  Restore it from a backup. You can still list and stop the cluster without it.

  '
test_resume_hint_includes_the_storage_path:
- 'Deploying default configuration file to …

  Error: Cluster ''slurm'' is paused.

  To resume it: elasticluster -s … resume slurm

  '
