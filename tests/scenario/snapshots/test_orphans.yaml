test_start_of_a_cluster_whose_key_is_gone_says_so_and_stop_works:
- 'The private key … is missing. It is needed to log in to cluster `slurm`.

  Restore it from a backup. You can still list and stop the cluster without it.'
