test_names_of_opposites_that_both_say_yes_are_a_problem:
- conflicts with its inverse 'auto_ip_assignment' (…:2); remove one
test_names_that_stand_for_nothing_are_problems[x=%(usr)s-message0]:
- '…:3: [cloud/a] x: %(usr)s is not defined in this section or in [DEFAULT]; did you mean ''user''?'
test_names_that_stand_for_nothing_are_problems[x=%(x)s-message1]:
- '…:3: [cloud/a] x: %(…)s references are circular or nested too deeply'
test_old_and_new_name_of_a_key_with_two_values_are_a_problem:
- '…:3: [cluster/a] setup: conflicts with its alias ''setup_provider'' (…:2); remove one'
