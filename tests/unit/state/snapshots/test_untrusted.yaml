test_journal_line_with_a_right_checksum_and_no_nodes_is_named[6be2b1a4]:
- '…/slurm.journal is damaged: line 1 holds no nodes.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[8e65ebbe]:
- '…/slurm.journal is damaged: line 1 holds no nodes.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[99f8d25b]:
- '…/slurm.journal is damaged: line 1 holds no nodes.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[bbc15745]:
- '…/slurm.journal is damaged: line 1 holds no nodes.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-\xff-problem2]:
- '…/slurm.journal is damaged: line 1 is not JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-payload1-problem1]:
- '…/slurm.journal is damaged: line 1 is not JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-{-problem0]:
- '…/slurm.journal is damaged: line 1 is not JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[journal-{}-problem3]:
- '…/slurm.journal is damaged: line 1 holds no nodes.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-\xff-problem2]:
- '…/slurm.journal is damaged: line 1 is not JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-payload1-problem1]:
- '…/slurm.journal is damaged: line 1 is not JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-{-problem0]:
- '…/slurm.journal is damaged: line 1 is not JSON.'
test_journal_line_with_a_right_checksum_and_no_nodes_is_named[load-{}-problem3]:
- '…/slurm.journal is damaged: line 1 holds no nodes.'
test_pickle_that_would_run_a_program_is_refused_by_name:
- …/slurm.pickle asks for builtins.print…
