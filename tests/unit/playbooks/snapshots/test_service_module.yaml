test_readiness_check_is_not_retried_on_configuration_error:
- 'slurmd could not be queried: error: key Foo; fatal: unable to read'
test_service_exit_during_readiness_check_reports_the_cause:
- 'slurmd exited unexpectedly: fatal: CLUSTER ID MISMATCH.'
