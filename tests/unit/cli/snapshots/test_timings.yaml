test_killed_run_says_so_and_shows_what_it_was_at:
- '…: 38.0 s so far; still running, or killed'
- 'total: 38.0 s; 3 calls; 2 task steps, 2 host-tasks'
test_run_broken_off_by_an_error_names_it:
- 'start at …+00:00: … s, aborted by ImageError'
