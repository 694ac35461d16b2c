test_add_node_rejects_invalid_kinds_and_duplicate_names:
- 'invalid node kind ''pvfs2'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- cluster 'slurm' already has a node named 'compute001'
test_add_node_rejects_invalid_hostnames:
- 'invalid node name ''../x y'': use up to 63 lowercase letters, digits and hyphens, starting and ending with a letter or digit'
test_starting_a_node_fails_if_another_stored_cluster_has_the_same_name:
- 'A cluster named ''slurm'' already exists (owner: unknown).

  Choose another name, or load that cluster.'
test_cluster_with_missing_setup_provider_can_be_stopped:
- 'WARNING  elasticluster:… Setup provider cleanup failed for cluster ''slurm'': ConfigurationError: The setup provider ''uninstalled.module:Setup'' cannot be imported: No module named ''uninstalled''

  '
test_using_a_cluster_without_providers_raises_configuration_error:
- …Cluster 'c' has no cloud provider…
- …Cluster 'c' has no setup provider…
test_running_instances_of_a_cluster_stored_only_in_memory_trigger_a_warning:
- 'WARNING  elasticluster:… Discarding the in-memory record of cluster ''c''; 1 instances are still running.

  '
test_invalid_cluster_name_is_rejected:
- 'Invalid cluster name ''../etc''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_add_nodes_rejects_a_negative_count:
- expected 0 or more nodes to add, not -1
test_node_supports_dict_access_and_pprint:
- '…instance flavor: 1cpu-1ram…'
test_stale_cluster_object_cannot_remove_nodes:
- 'Cluster ''slurm'' has been modified by another command.

  Reload the cluster.'
test_removing_a_node_not_in_the_cluster_fails:
- Node 'compute002' not found in cluster 'slurm'.
- Node 'other001' not found in cluster 'slurm'.
test_connection_ip_raises_an_error_if_the_node_has_no_address:
- …has no known address…
test_invalid_min_nodes_is_rejected_before_creating_instances[min_nodes0-problem0]:
- Invalid `min_nodes` value 3 for kind 'compute'; expected an integer from 0 to the node count, 2.
test_invalid_min_nodes_is_rejected_before_creating_instances[min_nodes1-problem1]:
- Invalid `min_nodes` value -1 for kind 'compute'; expected an integer from 0 to the node count, 2.
test_invalid_min_nodes_is_rejected_before_creating_instances[min_nodes2-problem2]:
- 'Unknown node kind ''zz'' in `min_nodes`.

  Available node kinds: frontend, compute.'
test_stale_cluster_object_cannot_launch_nodes:
- 'Cluster ''slurm'' has been modified by another command.

  Reload the cluster.'
test_node_pause_fails_without_provider_support:
- …could not be paused…
test_stopped_cluster_can_restart_in_another_account:
- 'Cluster ''slurm'' is in account …, but the current credentials are for account ….

  Use the credentials that the cluster was started with: check your profile or environment.'
test_unknown_node_error_lists_existing_nodes:
- 'Node ''compute003'' not found in cluster ''slurm''.

  Available nodes: frontend001, compute001, compute002.'
test_update_config_rejects_invalid_values[values0-problem0]:
- '`start_timeout` must be a number of seconds greater than 0, not ''long''.'
test_update_config_rejects_invalid_values[values1-problem1]:
- '`ssh_probe_timeout` must be a number of seconds greater than 0, not 0.'
test_update_config_rejects_invalid_values[values2-problem2]:
- Invalid `start_failure` 'explode'; expected 'keep' or 'stop'.
