test_busy_that_the_scheduler_does_not_answer_is_an_error:
- 'Could not query the controller for running jobs: frontend001: setup: task ''slurm : List running jobs'': slurm_load_jobs error: Unable to contact.'
- Run `elasticluster setup slurm` to repair the services.
test_busy_without_a_master_is_an_error:
- 'Could not query the controller for running jobs: the node is unreachable.

  Run `elasticluster start slurm --name slurm` to restart the nodes.'
test_each_system_of_a_node_takes_its_part_when_it_leaves:
- Waiting for job moving-files on compute001 to finish.
test_joining_takes_a_master_that_failed_for_a_failure_of_the_new_nodes:
- health check skipped because setup failed on frontend001
test_leaving_gives_up_where_the_master_is_gone:
- 'Could not query the controller for running jobs: frontend001: setup: task ''Ask'': no route. Run `elasticluster setup slurm` to repair the services.'
test_leaving_waits_for_jobs_and_says_so_once:
- Waiting for job 17 on compute001 to finish.
test_master_that_cannot_be_set_up_without_the_nodes_is_an_error:
- 'frontend001: setup: task ''Ask'': no route. Run `elasticluster setup slurm` to repair the services.'
test_node_whose_data_would_be_lost_is_refused_before_any_system_lets_it_go:
- kept because compute001 cannot be removed
test_notice_of_many_nodes_names_some:
- Waiting for job 1 on compute001; job 2 on compute002; job 3 on compute003; job 4 on compute004; job 5 on compute005 and 3 others to finish.
test_service_that_says_nothing_is_not_idle:
- 'Could not query the controller for running jobs: no response from slurm.

  Run `elasticluster setup slurm` to repair the services.'
test_submit_host_that_cannot_be_set_up_keeps_nobody:
- 'Could not update the node list on submit001: setup: task ''Ask'': no route. Run `elasticluster setup slurm` to repair the services.'
