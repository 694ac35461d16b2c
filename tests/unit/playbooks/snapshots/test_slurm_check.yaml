test_controller_that_slurmdbd_does_not_know_is_not_ready:
- 'slurmdbd does not know the controller: it has not registered'
- 'slurmdbd does not know the controller: sacctmgr: error: refused'
test_home_that_cannot_be_written_to_is_the_fault_of_the_node[slurm_master]:
- '… cannot be written to: No such file or directory'
test_home_that_cannot_be_written_to_is_the_fault_of_the_node[slurm_submit]:
- '… cannot be written to: No such file or directory'
test_idle_worker_has_to_run_a_job:
- 'srun: no (Slurm calls the node ''idle'')'
test_worker_whose_job_does_not_end_is_not_ready:
- 'srun: no (Slurm calls the node ''completing'')'
