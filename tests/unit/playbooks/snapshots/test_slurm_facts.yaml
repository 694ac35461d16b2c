test_node_without_slurm_is_an_error:
- 'Slurm does not say its version: neither slurmctld nor slurmd nor sinfo can be run'
