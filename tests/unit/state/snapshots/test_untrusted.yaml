test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[72f980e5]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[977edaff]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[d6b9449c]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[f480c182]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-payload1-problem1]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-{-problem0]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[journal-{}-problem2]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-payload1-problem1]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-{-problem0]:
- '… is corrupt: line 1 is not valid JSON.'
test_journal_entry_with_valid_checksum_but_no_nodes_is_reported[load-{}-problem2]:
- '… is corrupt: line 1 is not a valid journal entry.'
test_pickle_that_executes_code_is_rejected:
- '… was not loaded: it references builtins.print, which is not allowed in a cluster file.'
