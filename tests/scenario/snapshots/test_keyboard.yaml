test_untagged_legacy_instance_is_stopped_by_id:
- '…instance id:   older-front001

  …'
test_internal_error_shows_traceback_only_with_vvv:
- 'Error: Unexpected error: ZeroDivisionError: division by zero

  Any resources created so far are recorded. Please rerun with -vvv and report the traceback.

  '
test_nodes_are_removed_without_draining_if_setup_is_skipped[words0]:
- 'Node work002 was removed.

  …'
- "These nodes of cluster `plain` will be destroyed, with all data on them:\n  work002\nJobs running on them will be lost.\nRemoving 1 node …\n"
test_nodes_are_removed_without_draining_if_setup_is_skipped[words1]:
- 'Node work002 was removed.

  …'
- "These nodes of cluster `plain` will be destroyed, with all data on them:\n  work002\nJobs running on them will be lost.\nRemoving 1 node …\n"
test_stop_prompts_for_confirmation_and_respects_answer[n-75-3]:
- …Do you want to destroy cluster `plain` with its 3 nodes and all their data? [y/N]…
test_stop_prompts_for_confirmation_and_respects_answer[y-0-0]:
- …Do you want to destroy cluster `plain` with its 3 nodes and all their data? [y/N]…
