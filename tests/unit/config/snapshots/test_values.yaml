test_value_outside_choices_is_rejected:
- expected one of fast, cheap, not 'chaep'; did you mean 'cheap'?
test_number_below_the_minimum_is_rejected[float--0.01]:
- expected 0 or more, not '…'
test_number_below_the_minimum_is_rejected[int--1]:
- expected 0 or more, not '…'
test_invalid_value_error_states_the_expected_format[ba39f090]:
- expected an integer, not '……'
test_invalid_value_error_states_the_expected_format[bool-maybe-message8]:
- expected yes or no, not 'maybe'
test_invalid_value_error_states_the_expected_format[float-6_00-message5]:
- expected a number, not '6_00'
test_invalid_value_error_states_the_expected_format[float-\u0663-message6]:
- expected a number, not '٣'
test_invalid_value_error_states_the_expected_format[float-cheap-message4]:
- expected a number, not 'cheap'
test_invalid_value_error_states_the_expected_format[float-nan-message7]:
- expected a number, not 'nan'
test_invalid_value_error_states_the_expected_format[int-1\nx  y-message3]:
- expected an integer, not '1 x y'
test_invalid_value_error_states_the_expected_format[int-1_0-message1]:
- expected an integer, not '1_0'
test_invalid_value_error_states_the_expected_format[int-two-message0]:
- expected an integer, not 'two'
test_invalid_value_error_states_the_expected_format[path-/etc-message12]:
- '''/etc'' is not a file'
test_invalid_value_error_states_the_expected_format[path-none-message11]:
- file '/etc/none' not found
test_invalid_value_error_states_the_expected_format[url-example.org-message9]:
- expected a URL such as https://host/path, not 'example.org'
test_invalid_value_error_states_the_expected_format[url-http://[1-message10]:
- expected a URL such as https://host/path, not 'http://[1'
