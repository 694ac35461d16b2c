test_single_format_store_ignores_and_preserves_other_formats:
- 'Cluster `slurm` is stored in a format that this repository does not read: ….'
- 'Cluster `slurm` is stored in another format: …/slurm.yaml.'
- 'Cluster `slurm` is stored in another format: …/slurm.yaml.'
test_cluster_stored_in_two_formats_raises_an_error_naming_both_files[False]:
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
test_cluster_stored_in_two_formats_raises_an_error_naming_both_files[True]:
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
