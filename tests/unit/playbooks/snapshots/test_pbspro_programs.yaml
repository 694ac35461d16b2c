'test_invalid_settings_are_rejected[pbspro_conf-{flatuid: false}-flatuid]':
- 'flatuid cannot be changed here: it is required for submitting jobs from nodes other than the master'
test_status_describes_workers_and_queues:
- not responding to the server
test_status_reports_stopped_scheduler_with_no_workers:
- 'the scheduler is not running: sudo systemctl reload pbs'
test_worker_is_verified_with_a_test_job[655da4b8]:
- test job cannot see the submit host's home directory
test_worker_is_verified_with_a_test_job[81b20cc4]:
- 'qsub: Unknown queue'
test_worker_is_verified_with_a_test_job[85588338]:
- test job timed out
test_worker_is_verified_with_a_test_job[Stale-exit 1-Stale]:
- 'not responding to the server (state: Stale)'
test_worker_is_verified_with_a_test_job[down-exit 1-down]:
- 'not responding to the server (state: down)'
test_worker_is_verified_with_a_test_job[offline-exit 1-pbsnodes -r compute001]:
- node is offline; bring it online with pbsnodes -r compute001
