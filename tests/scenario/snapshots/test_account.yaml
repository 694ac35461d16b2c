test_another_account_is_refused_before_anything_is_asked_or_made_there[destroy]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[launch]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[pause]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[remove --force]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[remove]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[resize]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[setup]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[start]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[stop --dry-run]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[stop]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[update]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_another_account_is_refused_before_anything_is_asked_or_made_there[where]:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[pause]:
- None of the machines of cluster 'slurm' is seen, and the cloud does not tell whether these credentials are of its account 1234.
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[resize]:
- None of the machines of cluster 'slurm' is seen, and the cloud does not tell whether these credentials are of its account 1234.
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[start]:
- None of the machines of cluster 'slurm' is seen, and the cloud does not tell whether these credentials are of its account 1234.
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[stop]:
- None of the machines of cluster 'slurm' is seen, and the cloud does not tell whether these credentials are of its account 1234.
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[update]:
- None of the machines of cluster 'slurm' is seen, and the cloud does not tell whether these credentials are of its account 1234.
test_status_says_that_another_account_knows_nothing_of_the_cluster:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_stop_by_force_destroys_nothing_in_another_account_and_says_what_is_left:
- Cluster 'slurm' is in account 1234, and these credentials are of account 5678.
test_the_error_says_which_credentials_are_wanted:
- 'Give credentials of that account: those of [cloud/lab], or the profile or the variables (AWS_PROFILE, OS_CLOUD, DOCKER_HOST …) with which it was started. On OpenStack, an account is a project; of containers, it is the id of their engine (`docker info`).'
