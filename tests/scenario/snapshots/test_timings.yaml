test_cluster_without_a_trace_is_said_in_one_line_and_no_error:
- No timings have been recorded for cluster `mine` yet.
test_pause_is_traced_although_the_cloud_cannot_do_it[json]:
- 'Some instances of cluster ''mine'' could not be paused: mine-compute001: Cloud cannot pause instances: `pause_instance` is not implemented.; mine-compute003: Cloud cannot pause instances: `pause_instance` is not implemented.'
test_pause_is_traced_although_the_cloud_cannot_do_it[memory]:
- 'Some instances of cluster ''mine'' could not be paused: mine-compute001: Cloud cannot pause instances: `pause_instance` is not implemented.; mine-compute003: Cloud cannot pause instances: `pause_instance` is not implemented.'
test_timings_of_a_killed_command_are_shown_as_far_as_they_go:
- 'start of …: … s so far; still running, or killed'
