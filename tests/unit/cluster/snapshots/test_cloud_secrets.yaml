test_archive_without_secrets_says_what_is_missing_when_it_is_needed:
- …password is not stored with clusters…
test_environment_supplies_a_secret_without_configuration_for_the_very_same_place_only:
- …password is not stored…
- …password is not stored…
test_place_of_the_environment_is_stored:
- …password is not stored with clusters…
test_secret_that_is_nowhere_is_named_with_its_section_and_variables[048c6475]:
- '[cloud/mine] cannot be used: password is not stored with clusters, and neither the section nor $SECRETIVE_PASSWORD says it.

  Write it into [cloud/mine] of the configuration, which has to be for the same place (url=…), or set SECRETIVE_PASSWORD with SECRETIVE_URL of that place.'
test_secret_that_is_nowhere_is_named_with_its_section_and_variables[[cloud/mine]\nprovider=docker\n]:
- '[cloud/mine] cannot be used: password is not stored with clusters, and neither the section nor $SECRETIVE_PASSWORD says it.

  Write it into [cloud/mine] of the configuration, which has to be for the same place (url=…), or set SECRETIVE_PASSWORD with SECRETIVE_URL of that place.'
test_secret_that_is_nowhere_is_named_with_its_section_and_variables[]:
- '[cloud/mine] cannot be used: password is not stored with clusters, and neither the section nor $SECRETIVE_PASSWORD says it.

  Write it into [cloud/mine] of the configuration, which has to be for the same place (url=…), or set SECRETIVE_PASSWORD with SECRETIVE_URL of that place.'
test_secret_that_python_had_from_the_environment_is_had_from_there_again:
- 'The cloud provider ''secretive:Cloud'' cannot be made: password came from the environment, and $SECRETIVE_PASSWORD does not say it any more.

  Set SECRETIVE_PASSWORD as it was when the cluster was made.'
test_secret_that_the_section_has_no_more_is_missing:
- …neither the section nor $SECRETIVE_PASSWORD says it…
