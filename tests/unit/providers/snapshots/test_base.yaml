test_create_asks_for_each_instance_and_keeps_failures_apart:
- 'start_instance failed: ZeroDivisionError: no luck'
test_create_refuses_an_answer_without_an_id:
- Silent.start_instance returned None for node 'w1'; expected an instance ID string.
test_list_keeps_an_instance_that_cannot_be_looked_at[trouble0-reason0]:
- 'is_instance_running failed: OSError: network is down'
test_list_keeps_an_instance_that_cannot_be_looked_at[trouble1-reason1]:
- 'is_instance_running failed: KeyError: ''id-w2'''
test_list_keeps_an_instance_that_cannot_be_looked_at[trouble2-reason2]:
- Slow down.
test_machine_whose_id_is_no_text_does_not_run_on_unknown_to_anybody[3]:
- Numbers.start_instance returned 3 for node 'w1'; expected an instance ID string. The instance was terminated.
- 'Numbers.start_instance returned 3 for node ''w1''; expected an instance ID string. The instance is not tracked and may still be running: stop_instance failed: ZeroDivisionError: division by zero.'
test_machine_whose_id_is_no_text_does_not_run_on_unknown_to_anybody[answer1]:
- Numbers.start_instance returned 3 for node 'w1'; expected an instance ID string. The instance was terminated.
- 'Numbers.start_instance returned 3 for node ''w1''; expected an instance ID string. The instance is not tracked and may still be running: stop_instance failed: ZeroDivisionError: division by zero.'
test_pause_and_resume_are_not_among_the_four_verbs:
- 'DictProvider cannot pause instances: `pause_instance` is not implemented.'
- 'DictProvider cannot resume instances: `resume_instance` is not implemented.'
test_what_a_provider_says_is_told_without_the_secrets_that_it_was_made_with:
- 'is_instance_running failed: OSError: no login for ********'
