test_brief_cloud_outage_is_retried:
- Slow down. Retrying for up to … s.
test_containers_are_rejected_for_groups_needing_dedicated_kernel:
- Nodes of kind 'frontend' are in group 'pvfs2_client', …
test_undersized_flavor_is_rejected_before_creating_instances:
- Nodes of kind 'frontend' have 512 MB of memory but need … MB.
- Choose a larger flavor than …
test_instance_deleted_during_ssh_probe_fails_fast:
- …is gone
test_broken_instance_is_reported_and_replaced_on_next_start:
- 'boot: its instance … is broken: ill on purpose'
- console of …
test_instance_dying_during_ssh_probe_is_detected:
- …has stopped
test_boot_timeout_fails_node_but_keeps_instance:
- 'boot: did not start within … s'
test_failed_resume_leaves_nodes_paused_and_can_be_retried:
- 'boot: its instance i-… could not be resumed: No room.'
test_untagged_instances_are_neither_duplicated_nor_marked_lost:
- 'The instances of frontend001, compute001, compute002 have no ElastiCluster tags, so their existence cannot be checked. Starting them could create duplicates.

  You can still list, use, set up and stop cluster ''slurm''.'
- You can still list, use, set up and stop cluster 'slurm'.
test_start_and_stop_warn_about_possible_untracked_instances:
- An earlier command was interrupted while creating compute001. This provider cannot detect whether the instances exist, so check your cloud account for orphaned instances.
- An earlier command was interrupted while creating compute001. This provider cannot detect whether the instances exist, so check your cloud account for orphaned instances.
test_node_silently_skipped_by_cloud_is_marked_lost:
- the cloud returned neither an instance nor an error
test_launch_does_not_duplicate_untagged_instance:
- 'The instances of compute001 have no ElastiCluster tags, so their existence cannot be checked. Starting them could create duplicates.

  You can still list, use, set up and stop cluster ''slurm''.'
test_failed_node_creation_does_not_block_other_nodes:
- 'create: Quota of 2 instances reached.'
test_connection_error_is_reported_for_an_unreachable_node:
- 'connection refused: 192.0.2.3:22 refused the connection (gave up after … s)'
test_secrets_are_generated_once_and_stored:
- secret of …
test_setup_detects_stopped_and_deleted_instances:
- …has stopped
- …is gone
test_host_keys_are_trusted_on_first_use_if_the_cloud_does_not_provide_them:
- Host keys of 3 nodes were accepted on first contact.
test_cluster_below_minimum_is_kept_but_not_configured:
- 1 of 2 compute nodes are usable, at least 2 are needed
