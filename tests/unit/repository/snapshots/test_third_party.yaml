test_invalid_cluster_document_is_rejected[document0-problem0]:
- 'row 5 is corrupt: the version field is missing or invalid.'
test_invalid_cluster_document_is_rejected[document1-problem1]:
- 'row 5 is corrupt: cluster: expected a mapping, found an integer.'
