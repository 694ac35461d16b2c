test_command_that_cannot_read_its_configuration_is_not_tried_again:
- 'slurmd could not be queried: error: key Foo; fatal: unable to read'
test_service_that_ends_instead_of_answering_says_why:
- 'slurmd exited unexpectedly: fatal: CLUSTER ID MISMATCH.'
