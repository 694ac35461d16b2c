test_cloud_that_is_away_is_named_and_what_is_stored_is_shown:
- 'Deploying default configuration file to …

  WARNING: Could not query the cloud: No container engine found at unix:///nonexistent/docker.sock.

  Start it, or unset DOCKER_HOST to use the default engine.

  '
test_cluster_that_was_never_started_is_not_healthy_and_nobody_is_knocked_at:
- 'boot: it has no instance'
test_cluster_without_nodes_is_not_healthy:
- it has no nodes
test_command_that_may_mend_it_is_named[-failing1-elasticluster setup slurm]:
- 'To set it up again: elasticluster setup slurm

  '
test_command_that_may_mend_it_is_named[b81ff784]:
- 'To set it up again: elasticluster setup slurm

  '
test_healthy_cluster_is_said_to_be_so_in_the_last_line:
- Cluster `slurm` is healthy.
test_machine_that_is_gone_stopped_or_broken_is_named:
- 'boot: its instance … is gone'
- 'boot: its instance … has stopped'
- 'boot: its instance … is broken'
test_node_that_failed_before_is_down_though_it_can_be_logged_in_to:
- 'last operation failed: setup: task ''x'': no'
test_node_that_lets_nobody_in_ends_with_4:
- "…\nCluster `slurm` is not healthy:\n  frontend001: connection refused: 127.0.0.1:… …"
- '…To bring it up: elasticluster start slurm

  '
- '…private IP:  None…'
test_node_that_was_not_configured_with_the_others_is_named:
- not configured
test_paused_cluster_is_not_healthy:
- node frontend001 is paused
test_printed_form:
- 'Cluster template: slurm'
- 'Cluster cloud:    fake'
- 'Cluster `slurm` is not healthy:'
test_printed_form_of_a_cluster_that_was_never_set_up:
- 'No scheduler status: the cluster was never set up.'
test_printed_form_without_scheduler_and_cloud:
- 'No scheduler status: the cluster has no scheduler managed by ElastiCluster.'
- 'Cluster `slurm` is not healthy:'
- '  the state of its instances is unknown'
test_scheduler_is_not_asked_on_a_node_that_cannot_be_logged_in_to:
- cannot log in to node frontend001
test_setup_provider_of_a_third_party_need_not_know_of_schedulers:
- '…To bring it up: …'
