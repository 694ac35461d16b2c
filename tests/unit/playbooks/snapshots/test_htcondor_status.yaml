test_status_reports_node_state_and_reason[slots2-drained-disk is full]:
- disk is full
test_status_reports_node_state_and_reason[slots3-draining-disk is full]:
- disk is full
test_status_reports_node_state_and_reason[slots4-owner-START]:
- START expression rejects all jobs
