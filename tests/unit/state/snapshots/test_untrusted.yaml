test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[6be2b1a4]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[8e65ebbe]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[99f8d25b]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[bbc15745]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-\xff-problem2]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-payload1-problem1]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-{-problem0]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-{}-problem3]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-\xff-problem2]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-payload1-problem1]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-{-problem0]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-{}-problem3]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_pickle_that_executes_code_is_rejected:
- '… was not loaded: it references builtins.print, which is not allowed in a cluster file.'
