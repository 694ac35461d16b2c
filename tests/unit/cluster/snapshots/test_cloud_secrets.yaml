test_using_a_cluster_imported_without_its_cloud_password_reports_it_missing:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_secret_from_the_environment_is_used_only_if_the_cloud_url_matches:
- …password is not stored…
- …password is not stored…
test_cloud_url_from_the_environment_is_saved_with_the_cluster:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_missing_secret_error_names_the_config_section_and_environment_variables[048c6475]:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_missing_secret_error_names_the_config_section_and_environment_variables[[cloud/mine]\nprovider=docker\n]:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_missing_secret_error_names_the_config_section_and_environment_variables[]:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_provider_created_in_python_reloads_its_secret_from_the_environment:
- 'Cannot initialize cloud provider ''secretive:Cloud'': password was read from $SECRETIVE_PASSWORD, which is no longer set.

  Set SECRETIVE_PASSWORD to the value it had when the cluster was created.'
test_secret_removed_from_config_is_reported_as_missing:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
