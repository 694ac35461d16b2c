test_missing_key_fails_start_but_not_stop:
- 'The private key … is missing. It is needed to log in to cluster `slurm`.

  Restore it from a backup. You can still list and stop the cluster without it.'
