test_node_without_slurm_is_an_error:
- 'Cannot detect the Slurm version: could not run slurmctld, slurmd or sinfo'
