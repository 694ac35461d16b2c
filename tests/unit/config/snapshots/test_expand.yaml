test_names_of_opposites_that_both_say_yes_are_a_problem:
- means the opposite of 'auto_ip_assignment' (…:2); remove one
test_names_that_stand_for_nothing_are_problems[x=%(usr)s-message0]:
- '…:3: [cloud/a] x: %(usr)s names no key of this section or of [DEFAULT]; did you mean ''user''?'
test_names_that_stand_for_nothing_are_problems[x=%(x)s-message1]:
- '…:3: [cloud/a] x: names within %(…)s go round in a circle, or too deep'
test_old_and_new_name_of_a_key_with_two_values_are_a_problem:
- '…:3: [cluster/a] setup: means the same as ''setup_provider'' (…:2); remove one'
