test_broken_command_is_left_out_with_a_warning_that_names_its_package[alias]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[attribute]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[clash]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[exiting]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[foreign]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[half]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[missing]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[no_class]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
test_broken_command_is_left_out_with_a_warning_that_names_its_package[raising]:
- 'Warning: the command ''…'' of the package odd 2.5 is left out: ….

  '
