test_file_that_cannot_be_read_is_told:
- '…: cannot read file: Input/output error'
test_file_that_is_something_else_is_told_in_few_lines:
- 'config:117: [cluster/slurm] too many syntax errors: is this a configuration file?'
test_file_without_an_end_is_told:
- '…: configuration file exceeds the 100 MB limit'
test_folder_in_place_of_a_file_of_the_folder_is_told:
- '…: cannot read file: Is a directory'
test_folder_of_files_that_cannot_be_read_is_told:
- '…: cannot read directory: Too many levels of symbolic links'
test_header_that_is_no_utf8_keeps_its_keys_from_the_section_before:
- 'config:17: line is not valid UTF-8'
test_line_that_is_no_utf8_is_a_problem_of_its_section_alone[\xe9]:
- 'config:17: [login/other] image_user: missing required key (SSH login user)'
- 'config:18: [login/other] line is not valid UTF-8'
test_line_that_is_no_utf8_is_a_problem_of_its_section_alone[\xff]:
- 'config:17: [login/other] image_user: missing required key (SSH login user)'
- 'config:18: [login/other] line is not valid UTF-8'
test_line_that_is_no_utf8_is_a_problem_of_its_section_alone[a\x80]:
- 'config:17: [login/other] image_user: missing required key (SSH login user)'
- 'config:18: [login/other] line is not valid UTF-8'
test_link_to_itself_is_told_even_beside_a_folder_of_files:
- '…: cannot read file: Too many levels of symbolic links'
test_names_are_shown_without_what_confuses_a_terminal:
- '…:17: [cluster/slurm] ?[31mred: ignored: unknown key'
test_names_within_names_do_not_explode:
- 'config:14: [cluster/slurm] flavor: value exceeds … characters after %(…)s expansion'
test_nul_byte_is_a_problem_of_its_line:
- 'config:14: [cluster/slurm] line contains a NUL byte'
test_second_value_of_a_key_in_one_file_wins_with_a_warning:
- 'config:18: [cluster/slurm] flavor: duplicate key; overrides line 14'
