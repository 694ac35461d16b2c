test_killed_run_shows_its_unfinished_task:
- '…: 38.0 s so far; still running, or killed'
- 'total: 38.0 s; 3 calls; 2 tasks, 2 task runs'
test_large_cluster_report_shows_only_failed_and_slowest_nodes:
- These are the 20 slowest of … nodes; `--json` has all.
test_failed_run_reports_its_error:
- 'start of …+00:00: … s, ended by ImageError'
