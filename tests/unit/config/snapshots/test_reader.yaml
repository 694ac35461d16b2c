test_read_files_names_a_file_that_cannot_be_read[None-message0]:
- '…: file not found'
test_read_files_names_a_file_that_cannot_be_read[\xff\xfe[-message2]:
- '…:1: file contains invalid UTF-16: save it as UTF-8'
test_read_files_names_a_file_that_cannot_be_read[folder-message1]:
- '…: cannot read file: Is a directory'
test_reader_gives_a_broken_line_to_its_section_and_goes_on:
- '…:3: [a] expected [SECTION], KEY=VALUE or a comment'
test_reader_gives_keys_after_a_broken_header_to_no_section:
- '…:1: key ''x'' comes before the first [SECTION]'
- '…:4: expected a section such as [cluster/NAME]'
- '…:6: expected a section such as [cluster/NAME]'
- '…:8: expected a section such as [cluster/NAME]'
