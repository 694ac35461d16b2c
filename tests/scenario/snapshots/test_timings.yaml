test_missing_trace_is_reported_without_failing:
- No timings have been recorded for cluster `mine` yet.
test_timing_trace_is_recorded_even_if_pausing_fails_as_unsupported[json]:
- 'Some instances of cluster ''mine'' could not be paused: mine-compute001: Cloud cannot pause instances: `pause_instance` is not implemented.; mine-compute003: Cloud cannot pause instances: `pause_instance` is not implemented.'
test_timing_trace_is_recorded_even_if_pausing_fails_as_unsupported[memory]:
- 'Some instances of cluster ''mine'' could not be paused: mine-compute001: Cloud cannot pause instances: `pause_instance` is not implemented.; mine-compute003: Cloud cannot pause instances: `pause_instance` is not implemented.'
test_killed_command_shows_partial_timings:
- 'start of …: … s so far; still running, or killed'
