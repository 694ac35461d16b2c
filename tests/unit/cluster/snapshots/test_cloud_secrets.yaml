test_archive_without_secrets_says_what_is_missing_when_it_is_needed:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_environment_supplies_a_secret_without_configuration_for_the_very_same_place_only:
- …password is not stored…
- …password is not stored…
test_place_of_the_environment_is_stored:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_secret_that_is_nowhere_is_named_with_its_section_and_variables[048c6475]:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_secret_that_is_nowhere_is_named_with_its_section_and_variables[[cloud/mine]\nprovider=docker\n]:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_secret_that_is_nowhere_is_named_with_its_section_and_variables[]:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
test_secret_that_python_had_from_the_environment_is_had_from_there_again:
- 'Cannot initialize cloud provider ''secretive:Cloud'': password was read from $SECRETIVE_PASSWORD, which is no longer set.

  Set SECRETIVE_PASSWORD to the value it had when the cluster was created.'
test_secret_that_the_section_has_no_more_is_missing:
- 'Cannot use [cloud/mine]: password is not stored with the cluster and is not set in that section or in $SECRETIVE_PASSWORD.

  Add it to [cloud/mine] (which must match the cluster''s endpoint: url=https://honest.example), or set SECRETIVE_PASSWORD and the matching SECRETIVE_URL.'
