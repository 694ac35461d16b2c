test_keys_after_a_malformed_header_are_discarded:
- '…:1: key ''x'' comes before the first [SECTION]'
- '…:4: expected a section such as [cluster/NAME]'
- '…:6: expected a section such as [cluster/NAME]'
- '…:8: expected a section such as [cluster/NAME]'
test_reader_reports_a_malformed_line_and_continues:
- '…:3: [a] expected [SECTION], KEY=VALUE or a comment'
test_unreadable_config_file_is_reported[None-message0]:
- '…: file not found'
test_unreadable_config_file_is_reported[\x81-message2]:
- '…: expected UTF-8, UTF-16 or Windows-…: save the file as UTF-8'
test_unreadable_config_file_is_reported[\xff\xfe[-message2]:
- '…:1: file contains invalid UTF-16: save it as UTF-8'
test_unreadable_config_file_is_reported[folder-message1]:
- '…: cannot read file: Is a directory'
