test_journal_line_with_a_right_checksum_and_no_nodes_is_named[6be2b1a4]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[8e65ebbe]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[99f8d25b]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[bbc15745]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-\xff-problem2]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-payload1-problem1]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-{-problem0]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-{}-problem3]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-\xff-problem2]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-payload1-problem1]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-{-problem0]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-{}-problem3]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_pickle_that_would_run_a_program_is_refused_by_name:
- '… was not loaded: it references builtins.print, which is not allowed in a cluster file.'
