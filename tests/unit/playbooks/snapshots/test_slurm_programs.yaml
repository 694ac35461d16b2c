test_name_of_a_cluster_stays_as_it_was_at_its_first_start:
- 'the cluster is called ''mine'' in Slurm since its first start: set slurm_cluster_name back to that, it cannot become ''other'''
test_only_some_of_many_jobs_are_named:
- …partition main with jobs 1, 2, 3, 4, 5 and 3 more;…
test_partition_that_has_jobs_stays[partitions0-lost0]:
- 'jobs would be lost with their partition: partition short with job 4_[1-3]; keep it, or let them end or cancel them first'
test_partition_that_has_jobs_stays[partitions1-lost1]:
- 'jobs would be lost with their partition: partition main with jobs 3, 4_[1-3]; keep it, or let them end or cancel them first'
