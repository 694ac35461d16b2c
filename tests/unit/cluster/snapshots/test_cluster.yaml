test_add_node_refuses_bad_kinds_and_names_in_use:
- 'invalid node kind ''pvfs2'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
- cluster 'slurm' already has a node named 'compute001'
test_add_node_refuses_names_that_no_host_can_have:
- 'invalid node name ''../x y'': use up to 63 lowercase letters, digits and hyphens, starting and ending with a letter or digit'
test_another_cluster_of_the_same_name_is_never_touched:
- 'A cluster named ''slurm'' already exists (owner: unknown).

  Choose another name, or load that cluster.'
test_cluster_whose_setup_provider_is_gone_or_broken_can_be_stopped:
- 'WARNING  elasticluster:… Setup provider cleanup failed for cluster ''slurm'': ConfigurationError: The setup provider ''uninstalled.module:Setup'' cannot be imported: No module named ''uninstalled''

  '
test_cluster_without_providers_says_what_is_missing:
- …Cluster 'c' has no cloud provider…
- …Cluster 'c' has no setup provider…
test_clusters_in_memory_warn_when_they_are_forgotten:
- 'WARNING  elasticluster:… Discarding the in-memory record of cluster ''c''; 1 instances are still running.

  '
test_names_that_no_cluster_can_have_are_refused:
- 'Invalid cluster name ''../etc''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_negative_number_of_nodes_cannot_be_added:
- expected 0 or more nodes to add, not -1
test_node_reads_like_a_dictionary_and_prints:
- '…instance flavor: 1cpu-1ram…'
test_node_removed_by_an_object_that_is_out_of_date_loses_no_machine:
- 'Cluster ''slurm'' has been modified by another command.

  Reload the cluster.'
test_node_that_is_none_of_the_clusters_cannot_be_removed:
- Node 'compute002' not found in cluster 'slurm'.
- Node 'other001' not found in cluster 'slurm'.
test_node_without_an_address_says_so:
- …has no known address…
test_numbers_of_nodes_that_there_cannot_be_are_refused_before_anything_is_made[min_nodes0-problem0]:
- Invalid `min_nodes` value 3 for kind 'compute'; expected an integer from 0 to the node count, 2.
test_numbers_of_nodes_that_there_cannot_be_are_refused_before_anything_is_made[min_nodes1-problem1]:
- Invalid `min_nodes` value -1 for kind 'compute'; expected an integer from 0 to the node count, 2.
test_numbers_of_nodes_that_there_cannot_be_are_refused_before_anything_is_made[min_nodes2-problem2]:
- 'Unknown node kind ''zz'' in `min_nodes`.

  Available node kinds: frontend, compute.'
test_object_that_is_out_of_date_changes_nothing:
- 'Cluster ''slurm'' has been modified by another command.

  Reload the cluster.'
test_paused_nodes_ask_the_cloud_for_what_it_can:
- …could not be paused…
test_stopped_cluster_may_begin_anew_in_another_account:
- 'Cluster ''slurm'' is in account …, but the current credentials are for account ….

  Use the credentials that the cluster was started with: check your profile or environment.'
test_unknown_node_is_an_error_that_lists_the_others:
- 'Node ''compute003'' not found in cluster ''slurm''.

  Available nodes: frontend001, compute001, compute002.'
test_update_config_refuses_what_cannot_be[values0-problem0]:
- '`start_timeout` must be a number of seconds greater than 0, not ''long''.'
test_update_config_refuses_what_cannot_be[values1-problem1]:
- '`ssh_probe_timeout` must be a number of seconds greater than 0, not 0.'
test_update_config_refuses_what_cannot_be[values2-problem2]:
- Invalid `start_failure` 'explode'; expected 'keep' or 'stop'.
