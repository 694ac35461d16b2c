test_document_that_is_no_cluster_is_refused[document0-problem0]:
- 'row 5 is corrupt: the version field is missing or invalid.'
test_document_that_is_no_cluster_is_refused[document1-problem1]:
- 'row 5 is corrupt: cluster: expected a mapping, found an integer.'
