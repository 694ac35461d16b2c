test_store_of_one_format_sees_no_other_and_does_no_harm_to_it:
- 'Cluster `slurm` is stored in a format that this repository does not read: ….'
- 'Cluster `slurm` is stored in another format: …/slurm.yaml.'
- 'Cluster `slurm` is stored in another format: …/slurm.yaml.'
test_two_files_of_one_name_are_both_named[False]:
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
test_two_files_of_one_name_are_both_named[True]:
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
- 'Cluster `slurm` is stored twice: … and ….

  Keep the correct file and move the other out of the storage directory.'
