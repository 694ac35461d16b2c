test_name_of_a_cluster_stays_as_it_was_at_its_first_start:
- 'cannot rename the Slurm cluster from ''mine'' to ''other'': set slurm_cluster_name back to ''mine'''
test_only_some_of_many_jobs_are_named:
- cannot remove partition main with jobs 1, 2, 3, 4, 5 and 3 more. Keep the partition, or wait for or cancel its jobs first
test_partition_that_has_jobs_stays[partitions0-lost0]:
- cannot remove partition short with job 4_[1-3]. Keep the partition, or wait for or cancel its jobs first
test_partition_that_has_jobs_stays[partitions1-lost1]:
- cannot remove partition main with jobs 3, 4_[1-3]. Keep the partition, or wait for or cancel its jobs first
