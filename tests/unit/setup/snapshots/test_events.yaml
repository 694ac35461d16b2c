test_malformed_check_result_is_reported[checks0-error0]:
- 'invalid check result for group ''slurm_master'': expected {node: ""} or {node: "error message"}, not "fine"'
test_malformed_check_result_is_reported[checks1-error1]:
- 'invalid check result for group ''slurm_worker'': expected {node: ""} or {node: "error message"}, not {"compute001": false}'
test_malformed_check_result_is_reported[checks2-error2]:
- 'elasticluster_checks: expected {group: {node: ""} or {node: "error message"}}, not ["my_group"]'
test_failed_check_fails_only_its_node:
- 'slurm_worker: no answer in 60 seconds'
test_failed_task_is_recorded_as_a_node_failure_with_the_task_output:
- 'task ''Work'': E: no space left'
test_error_hidden_by_no_log_is_replaced_by_the_error_of_the_rescue_task:
- output hidden because it may contain secrets (no_log)
- 'task ''Write'': output hidden because it may contain secrets (no_log)'
- 'task ''Say why'': the disk is full'
test_nodes_left_unchecked_by_a_frontend_failure_report_it_as_the_cause:
- health check skipped because setup failed on frontend001
test_all_nodes_fail_if_ansible_exits_before_the_last_play:
- 'plays skipped after an earlier play failed on all nodes: Set up Slurm, Check Slurm'
