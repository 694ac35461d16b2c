test_userdata_is_shown_only_as_a_line_count:
- (script of 2 lines)
- (script of 1 line)
