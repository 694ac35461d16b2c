test_unreachable_cloud_is_reported_and_stored_nodes_are_shown:
- 'Deploying default configuration file to …

  WARNING: Could not query the cloud: No container engine found at unix:///nonexistent/docker.sock.

  Start it, or unset DOCKER_HOST to use the default engine.

  '
test_unstarted_cluster_is_unhealthy_and_not_probed:
- 'boot: it has no instance'
test_cluster_without_nodes_is_not_healthy:
- it has no nodes
test_unhealthy_status_suggests_a_fix[-failing1-elasticluster setup slurm]:
- 'To set it up again: elasticluster setup slurm

  '
test_unhealthy_status_suggests_a_fix[b81ff784]:
- 'To set it up again: elasticluster setup slurm

  '
test_last_line_reports_healthy_cluster:
- Cluster `slurm` is healthy.
test_deleted_stopped_and_broken_instances_are_reported:
- 'boot: its instance … is gone'
- 'boot: its instance … has stopped'
- 'boot: its instance … is broken'
test_earlier_setup_failure_is_reported_for_reachable_node:
- 'last operation failed: setup: task ''x'': no'
test_unreachable_node_causes_exit_code_4:
- "…\nCluster `slurm` is not healthy:\n  frontend001: connection refused: 127.0.0.1:… …"
- '…To bring it up: elasticluster start slurm

  '
- '…private IP:  None…'
test_unconfigured_node_in_configured_cluster_is_reported:
- not configured
test_paused_cluster_is_not_healthy:
- node frontend001 is paused
test_text_output_shows_nodes_partitions_and_problems:
- 'Cluster template: slurm'
- 'Cluster cloud:    fake'
- 'Cluster `slurm` is not healthy:'
test_text_output_explains_missing_scheduler_status_before_setup:
- 'No scheduler status: the cluster was never set up.'
test_text_output_shows_instance_state_as_unknown_during_a_cloud_outage:
- 'No scheduler status: the cluster has no scheduler managed by ElastiCluster.'
- 'Cluster `slurm` is not healthy:'
- '  the state of its instances is unknown'
test_scheduler_is_not_queried_on_unreachable_node:
- cannot log in to node frontend001
test_status_works_with_setup_provider_lacking_scheduler_support:
- '…To bring it up: …'
