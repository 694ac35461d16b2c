test_wrong_account_is_rejected_before_any_cloud_call[destroy]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[launch]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[pause]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[remove --force]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[remove]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[resize]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[setup]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[start]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[stop --dry-run]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[stop]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[update]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_is_rejected_before_any_cloud_call[where]:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_commands_fail_if_account_cannot_be_verified[pause]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_commands_fail_if_account_cannot_be_verified[resize]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_commands_fail_if_account_cannot_be_verified[start]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_commands_fail_if_account_cannot_be_verified[stop]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_commands_fail_if_account_cannot_be_verified[update]:
- Found no instances of cluster 'slurm', and could not verify that the credentials belong to its account ….
test_status_reports_wrong_account:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_forced_stop_in_wrong_account_only_deletes_the_record:
- Cluster 'slurm' is in account …, but the current credentials are for account ….
test_wrong_account_hint_points_to_credential_settings:
- 'Use the credentials that the cluster was started with: check [cloud/lab] and your profile or environment. FAKE_PROFILE selects the profile.'
