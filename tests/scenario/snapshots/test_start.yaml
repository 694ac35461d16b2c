test_cloud_that_is_silent_for_a_moment_is_asked_again:
- Slow down. Retrying for up to … s.
test_containers_are_refused_for_what_needs_a_kernel_of_its_own:
- Nodes of kind 'frontend' are in group 'pvfs2_client', …
test_flavor_that_is_too_small_is_refused_before_any_machine_is_made:
- Nodes of kind 'frontend' have 512 MB of memory but need … MB.
- Choose a larger flavor than …
test_machine_gone_while_it_is_knocked_at_is_not_waited_for:
- …is gone
test_machine_that_comes_up_broken_is_lost_with_evidence_and_replaced_next_time:
- 'boot: its instance … is broken: ill on purpose'
- console of …
test_machine_that_dies_while_it_is_knocked_at_is_noticed:
- …has stopped
test_machine_that_does_not_run_in_time_is_down_and_kept:
- 'boot: did not start within … s'
test_machine_that_does_not_start_again_stays_paused_and_is_tried_again:
- 'boot: its instance i-… could not be resumed: No room.'
test_machines_that_carry_no_tags_are_neither_made_twice_nor_given_up:
- 'The instances of frontend001, compute001, compute002 have no ElastiCluster tags, so their existence cannot be checked. Starting them could create duplicates.

  You can still list, use, set up and stop cluster ''slurm''.'
- You can still list, use, set up and stop cluster 'slurm'.
test_machines_that_may_have_been_made_unseen_are_told_of:
- An earlier command was interrupted while creating compute001. This provider cannot detect whether the instances exist, so check your cloud account for orphaned instances.
- An earlier command was interrupted while creating compute001. This provider cannot detect whether the instances exist, so check your cloud account for orphaned instances.
test_node_for_which_the_cloud_made_nothing_and_said_nothing_is_lost:
- the cloud returned neither an instance nor an error
test_node_started_by_itself_is_not_made_twice_either:
- 'The instances of compute001 have no ElastiCluster tags, so their existence cannot be checked. Starting them could create duplicates.

  You can still list, use, set up and stop cluster ''slurm''.'
test_node_that_cannot_be_made_is_lost_and_stops_no_other:
- 'create: Quota of 2 instances reached.'
test_node_that_does_not_answer_names_the_layer:
- 'connection refused: 192.0.2.3:22 refused the connection (gave up after … s)'
test_secrets_are_stored_before_they_are_used_and_made_once:
- secret of …
test_setup_notices_machines_that_have_stopped_or_gone:
- …has stopped
- …is gone
test_start_believes_host_keys_on_first_contact_only_if_the_cloud_delivers_none:
- Host keys of 3 nodes were accepted on first contact.
test_too_few_nodes_are_not_configured_and_not_destroyed:
- 1 of 2 compute nodes are usable, at least 2 are needed
