test_controller_unregistered_with_slurmdbd_is_not_ready:
- 'controller is not registered with slurmdbd: timed out'
- 'controller is not registered with slurmdbd: sacctmgr: error: refused'
test_unwritable_home_fails_the_node_check[slurm_master]:
- 'cannot write to /home/nobody at all: No such file or directory'
test_unwritable_home_fails_the_node_check[slurm_submit]:
- 'cannot write to /home/nobody at all: No such file or directory'
