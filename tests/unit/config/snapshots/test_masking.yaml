test_of_a_script_only_the_length_is_told:
- (script of 2 lines)
- (script of 1 line)
