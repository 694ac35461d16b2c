test_choices_are_the_only_texts_allowed:
- expected one of fast, cheap, not 'chaep'; did you mean 'cheap'?
test_number_below_the_minimum_is_refused[float--0.01]:
- expected 0 or more, not '…'
test_number_below_the_minimum_is_refused[int--1]:
- expected 0 or more, not '…'
test_wrong_text_is_told_with_what_was_expected[ba39f090]:
- expected an integer, not '……'
test_wrong_text_is_told_with_what_was_expected[bool-maybe-message8]:
- expected yes or no, not 'maybe'
test_wrong_text_is_told_with_what_was_expected[float-6_00-message5]:
- expected a number, not '6_00'
test_wrong_text_is_told_with_what_was_expected[float-\u0663-message6]:
- expected a number, not '٣'
test_wrong_text_is_told_with_what_was_expected[float-cheap-message4]:
- expected a number, not 'cheap'
test_wrong_text_is_told_with_what_was_expected[float-nan-message7]:
- expected a number, not 'nan'
test_wrong_text_is_told_with_what_was_expected[int-1\nx  y-message3]:
- expected an integer, not '1 x y'
test_wrong_text_is_told_with_what_was_expected[int-1_0-message1]:
- expected an integer, not '1_0'
test_wrong_text_is_told_with_what_was_expected[int-two-message0]:
- expected an integer, not 'two'
test_wrong_text_is_told_with_what_was_expected[path-/etc-message12]:
- '''/etc'' is not a file'
test_wrong_text_is_told_with_what_was_expected[path-none-message11]:
- file '/etc/none' not found
test_wrong_text_is_told_with_what_was_expected[url-example.org-message9]:
- expected a URL such as https://host/path, not 'example.org'
test_wrong_text_is_told_with_what_was_expected[url-http://[1-message10]:
- expected a URL such as https://host/path, not 'http://[1'
