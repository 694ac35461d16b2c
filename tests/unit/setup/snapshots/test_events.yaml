test_check_that_makes_no_sense_is_an_error_that_names_it[checks0-error0]:
- 'invalid check result for group ''slurm_master'': expected {node: ""} or {node: "error message"}, not "fine"'
test_check_that_makes_no_sense_is_an_error_that_names_it[checks1-error1]:
- 'invalid check result for group ''slurm_worker'': expected {node: ""} or {node: "error message"}, not {"compute001": false}'
test_check_that_makes_no_sense_is_an_error_that_names_it[checks2-error2]:
- 'elasticluster_checks: expected {group: {node: ""} or {node: "error message"}}, not ["my_group"]'
test_failed_check_is_the_failure_of_its_node_only:
- 'slurm_worker: no answer in 60 seconds'
test_failed_task_is_the_failure_of_its_node_with_evidence:
- 'task ''Work'': E: no space left'
test_failed_task_whose_result_is_hidden_says_so_until_a_rescue_says_more:
- output hidden because it may contain secrets (no_log)
- 'task ''Write'': output hidden because it may contain secrets (no_log)'
- 'task ''Say why'': the disk is full'
test_nodes_left_unchecked_by_the_failure_of_another_say_so:
- health check skipped because setup failed on frontend001
test_plays_that_were_left_out_leave_no_node_configured:
- 'plays skipped after an earlier play failed on all nodes: Set up Slurm, Check Slurm'
