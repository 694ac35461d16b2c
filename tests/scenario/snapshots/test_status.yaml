test_cloud_that_is_away_is_named_and_what_is_stored_is_shown:
- '…WARNING: The cloud could not be asked: …'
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
test_machine_that_is_gone_stopped_or_broken_is_named:
- 'boot: its instance … is gone'
- 'boot: its instance … has stopped'
- 'boot: its instance … is broken'
test_node_that_failed_before_is_down_though_it_can_be_logged_in_to:
- 'when it was worked on last: setup: task ''x'': no'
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
- 'No scheduler was asked: the cluster was never set up.'
test_printed_form_without_scheduler_and_cloud:
- 'No scheduler was asked: the cluster has none that this program sets up.'
- 'Cluster `slurm` is not healthy:'
- '  it is not known what the cloud has of it'
test_scheduler_is_not_asked_on_a_node_that_cannot_be_logged_in_to:
- node frontend001 cannot be logged in to
test_setup_provider_of_a_third_party_need_not_know_of_schedulers:
- '…To bring it up: …'
