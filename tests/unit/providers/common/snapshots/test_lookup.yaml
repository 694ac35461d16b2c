test_suggestion_lists_the_closest_match_and_alternatives[many]:
- 'Available sizes: n00, n01, n02, n03, n04, n05, n06, n07, n08, n09, n10, n11.'
test_suggestion_lists_the_closest_match_and_alternatives[nearest]:
- 'Did you mean ''small''? Available sizes: small, tiny.'
test_suggestion_lists_the_closest_match_and_alternatives[none is near]:
- 'Available flavors: tiny.'
test_suggestion_lists_the_closest_match_and_alternatives[other case]:
- 'Did you mean ''small''? Available sizes: small.'
