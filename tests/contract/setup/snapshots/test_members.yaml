test_busy_that_the_scheduler_does_not_answer_is_an_error:
- 'The master of a service cannot be asked which nodes are at work: frontend001: setup: task ''slurm : Ask which workers run jobs'': slurm_load_jobs error: Unable to contact.'
- '`elasticluster setup slurm` mends the services.'
test_busy_without_a_master_is_an_error:
- …its node cannot be logged in to…
test_each_system_of_a_node_takes_its_part_when_it_leaves:
- Waiting for job moving-files on compute001 to end.
test_joining_takes_a_master_that_failed_for_a_failure_of_the_new_nodes:
- not checked, because the setup of frontend001 failed
test_leaving_gives_up_where_the_master_is_gone:
- '…frontend001: setup: task ''Ask'': no route. `elasticluster setup slurm` mends the services.'
test_leaving_waits_for_jobs_and_says_so_once:
- Waiting for job 17 on compute001 to end.
test_master_that_cannot_be_set_up_without_the_nodes_is_an_error:
- 'frontend001: setup: task ''Ask'': no route. `elasticluster setup slurm` mends the services.'
test_node_whose_data_would_be_lost_is_refused_before_any_system_lets_it_go:
- not removed, as compute001 cannot go
test_notice_of_many_nodes_names_some:
- …; job 5 on compute005 and 3 others to end.
test_service_that_says_nothing_is_not_idle:
- '…at work: there is no answer of slurm.…'
test_submit_host_that_cannot_be_set_up_keeps_nobody:
- 'submit001 does not know yet who has left: setup: task ''Ask'': no route. `elasticluster setup slurm` mends the services.'
