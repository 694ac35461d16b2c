test_job_query_fails_if_scheduler_is_unreachable:
- 'Could not query the controller for running jobs: frontend001: setup: task ''slurm : List running jobs'': slurm_load_jobs error: Unable to contact.'
- Run `elasticluster setup slurm` to repair the services.
test_job_query_fails_if_master_is_down:
- 'Could not query the controller for running jobs: the node is unreachable.

  Run `elasticluster start slurm` to restart the nodes.'
test_removal_drains_every_service_on_the_node:
- Waiting for job moving-files on compute001 to finish.
test_new_nodes_are_marked_failed_if_the_master_fails_while_they_join:
- health check skipped because setup failed on frontend001
test_drain_gives_up_if_master_stays_unreachable:
- 'Could not query the controller for running jobs: frontend001: setup: task ''Ask'': no route. Run `elasticluster setup slurm` to repair the services.'
test_draining_waits_for_running_jobs_and_reports_them_once:
- Waiting for job 17 on compute001 to finish.
test_node_removal_fails_if_the_master_cannot_be_reconfigured:
- 'frontend001: setup: task ''Ask'': no route. Run `elasticluster setup slurm` to repair the services.'
test_removal_that_would_lose_data_is_rejected_before_draining:
- kept because compute001 cannot be removed
test_drain_notice_truncates_long_node_list:
- Waiting for job 1 on compute001; job 2 on compute002; job 3 on compute003; job 4 on compute004; job 5 on compute005 and 3 others to finish.
test_missing_scheduler_response_is_not_treated_as_idle:
- 'Could not query the controller for running jobs: no response from slurm.

  Run `elasticluster setup slurm` to repair the services.'
test_failure_on_a_submit_host_does_not_block_node_removal:
- 'Could not update the node list on submit001: setup: task ''Ask'': no route. Run `elasticluster setup slurm` to repair the services.'
