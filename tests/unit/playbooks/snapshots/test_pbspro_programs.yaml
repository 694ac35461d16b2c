'test_settings_that_would_not_work_are_refused[pbspro_conf-{flatuid: false}-flatuid]':
- 'flatuid cannot be changed here: it is required for submitting jobs from nodes other than the master'
test_settings_that_would_not_work_are_refused[pbspro_version-newest-'newest']:
- expected a version such as 23.06.06, not 'newest'
test_status_describes_workers_and_queues:
- not responding to the server
test_status_tells_of_a_scheduler_that_does_not_run_and_of_no_workers:
- 'the scheduler is not running: sudo systemctl reload pbs'
test_worker_is_proved_by_a_job[655da4b8]:
- test job cannot see the submit host's home directory
test_worker_is_proved_by_a_job[81b20cc4]:
- 'qsub: Unknown queue'
test_worker_is_proved_by_a_job[85588338]:
- test job timed out
test_worker_is_proved_by_a_job[Stale-exit 1-Stale]:
- 'not responding to the server (state: Stale)'
test_worker_is_proved_by_a_job[down-exit 1-down]:
- 'not responding to the server (state: down)'
test_worker_is_proved_by_a_job[offline-exit 1-pbsnodes -r compute001]:
- node is offline; bring it online with pbsnodes -r compute001
