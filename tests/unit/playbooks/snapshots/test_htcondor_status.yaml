test_node_is_described[slots2-drained-disk is full]:
- disk is full
test_node_is_described[slots3-draining-disk is full]:
- disk is full
test_node_is_described[slots4-owner-START]:
- START expression rejects all jobs
