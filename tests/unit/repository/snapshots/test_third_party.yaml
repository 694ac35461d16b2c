test_document_that_is_no_cluster_is_refused[document0-problem0]:
- 'row 5 is damaged: it has no version, so this program did not write it.'
test_document_that_is_no_cluster_is_refused[document1-problem1]:
- 'row 5 is damaged: cluster: expected a table, found a whole number.'
