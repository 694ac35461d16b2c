test_another_account_is_refused_before_anything_is_asked_or_made_there[destroy]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[launch]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[pause]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[remove --force]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[remove]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[resize]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[setup]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[start]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[stop --dry-run]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[stop]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[update]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_another_account_is_refused_before_anything_is_asked_or_made_there[where]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[pause]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[resize]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[start]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[stop]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_nothing_is_believed_gone_where_the_cloud_no_longer_tells_the_account[update]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_status_says_that_another_account_knows_nothing_of_the_cluster:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_stop_by_force_destroys_nothing_in_another_account_and_says_what_is_left:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_the_error_says_which_credentials_are_wanted:
- 'Use the credentials that the cluster was started with: check [cloud/lab] and your profile or environment. FAKE_PROFILE selects the profile.'
