test_one_instance_failing_to_start_does_not_affect_other_instances:
- 'start_instance failed: ZeroDivisionError: no luck'
test_create_instances_rejects_a_result_without_an_id:
- Silent.start_instance returned None for node 'w1'; expected an instance ID string.
test_instance_is_listed_even_if_its_status_check_fails[trouble0-reason0]:
- 'is_instance_running failed: OSError: network is down'
test_instance_is_listed_even_if_its_status_check_fails[trouble1-reason1]:
- 'is_instance_running failed: KeyError: ''id-w2'''
test_instance_is_listed_even_if_its_status_check_fails[trouble2-reason2]:
- Slow down.
test_instance_is_stopped_if_the_provider_returns_a_non_string_id_for_it[3]:
- Numbers.start_instance returned 3 for node 'w1'; expected an instance ID string. The instance was terminated.
- 'Numbers.start_instance returned 3 for node ''w1''; expected an instance ID string. The instance is not tracked and may still be running: stop_instance failed: ZeroDivisionError: division by zero.'
test_instance_is_stopped_if_the_provider_returns_a_non_string_id_for_it[answer1]:
- Numbers.start_instance returned 3 for node 'w1'; expected an instance ID string. The instance was terminated.
- 'Numbers.start_instance returned 3 for node ''w1''; expected an instance ID string. The instance is not tracked and may still be running: stop_instance failed: ZeroDivisionError: division by zero.'
test_pause_and_resume_are_unsupported_by_default:
- 'DictProvider cannot pause instances: `pause_instance` is not implemented.'
- 'DictProvider cannot resume instances: `resume_instance` is not implemented.'
test_provider_errors_are_reported_with_secrets_masked:
- 'is_instance_running failed: OSError: no login for ********'
