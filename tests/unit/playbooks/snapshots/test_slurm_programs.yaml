test_cluster_name_cannot_change_after_first_start:
- 'cannot rename the Slurm cluster from ''mine'' to ''other'': set slurm_cluster_name back to ''mine'''
test_partition_removal_error_lists_only_the_first_five_jobs:
- cannot remove partition main with jobs 1, 2, 3, 4, 5 and 3 more. Keep the partition, or wait for or cancel its jobs first
test_partition_with_jobs_cannot_be_removed[partitions0-lost0]:
- cannot remove partition short with job 4_[1-3]. Keep the partition, or wait for or cancel its jobs first
test_partition_with_jobs_cannot_be_removed[partitions1-lost1]:
- cannot remove partition main with jobs 3, 4_[1-3]. Keep the partition, or wait for or cancel its jobs first
