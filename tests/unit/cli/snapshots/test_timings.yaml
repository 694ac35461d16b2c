test_killed_run_says_so_and_shows_what_it_was_at:
- '…: 38.0 s so far; still running, or killed'
- 'total: 38.0 s; 3 calls; 2 task steps, 2 host-tasks'
test_large_cluster_gets_a_page_with_its_failed_and_slowest_nodes:
- These are the 20 slowest of … nodes; `--json` has all.
test_run_broken_off_by_an_error_names_it:
- 'start of …+00:00: … s, broken off by ImageError'
