test_adopted_cluster_without_its_key_can_be_stopped_but_not_started:
- 'The private key … is missing. It is needed to log in to cluster `slurm`.

  Restore it from a backup. You can still list and stop the cluster without it.'
