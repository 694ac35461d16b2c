test_machine_that_the_original_has_made_is_stopped_by_its_id:
- '…instance id:   older-front001

  …'
test_mistake_in_a_program_is_told_without_its_inside:
- 'Error: Something unexpected went wrong: ZeroDivisionError: division by zero

  …'
test_nodes_are_removed_without_a_word_to_their_services[words0]:
- 'Node work002 was removed.

  …'
- '…Jobs on them are not waited for: they are lost.

  …'
test_nodes_are_removed_without_a_word_to_their_services[words1]:
- 'Node work002 was removed.

  …'
- '…Jobs on them are not waited for: they are lost.

  …'
test_question_of_stop_is_asked_and_heeded[n-75-3]:
- …Do you want to destroy cluster `plain` with its 3 nodes and all their data? [y/N]…
test_question_of_stop_is_asked_and_heeded[y-0-0]:
- …Do you want to destroy cluster `plain` with its 3 nodes and all their data? [y/N]…
