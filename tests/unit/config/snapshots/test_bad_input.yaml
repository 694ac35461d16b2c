test_file_that_cannot_be_read_is_told:
- '…: cannot be read: Input/output error'
test_file_that_is_something_else_is_told_in_few_lines:
- 'config:117: [cluster/slurm] this line and others cannot be understood either: is this a configuration file?'
test_file_without_an_end_is_told:
- '…: is larger than 100 MB: it cannot be a configuration'
test_folder_in_place_of_a_file_of_the_folder_is_told:
- '…: cannot be read: Is a directory'
test_folder_of_files_that_cannot_be_read_is_told:
- '…: cannot be read: Too many levels of symbolic links'
test_header_that_is_no_utf8_keeps_its_keys_from_the_section_before:
- 'config:17: is not UTF-8 text'
test_line_that_is_no_utf8_is_a_problem_of_its_section_alone[\xe9]:
- 'config:17: [login/other] image_user: is missing: user to log in as'
- 'config:18: [login/other] is not UTF-8 text'
test_line_that_is_no_utf8_is_a_problem_of_its_section_alone[\xff]:
- 'config:17: [login/other] image_user: is missing: user to log in as'
- 'config:18: [login/other] is not UTF-8 text'
test_line_that_is_no_utf8_is_a_problem_of_its_section_alone[a\x80]:
- 'config:17: [login/other] image_user: is missing: user to log in as'
- 'config:18: [login/other] is not UTF-8 text'
test_link_to_itself_is_told_even_beside_a_folder_of_files:
- '…: cannot be read: Too many levels of symbolic links'
test_names_are_shown_without_what_confuses_a_terminal:
- '…config:17: [cluster/slurm] ?[31mred: has no effect: unknown key'
test_names_within_names_do_not_explode:
- 'config:14: [cluster/slurm] flavor: names within %(…)s make it longer than … characters'
test_nul_byte_is_a_problem_of_its_line:
- 'config:14: [cluster/slurm] has a NUL byte: expected text'
test_second_value_of_a_key_in_one_file_wins_with_a_warning:
- 'config:18: [cluster/slurm] flavor: takes the place of line 14'
