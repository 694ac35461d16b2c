test_suggestion_names_the_nearest_and_some_of_the_others[many]:
- 'Available sizes: n00, n01, n02, n03, n04, n05, n06, n07, n08, n09, n10, n11.'
test_suggestion_names_the_nearest_and_some_of_the_others[nearest]:
- 'Did you mean ''small''? Available sizes: small, tiny.'
test_suggestion_names_the_nearest_and_some_of_the_others[none is near]:
- 'Available flavors: tiny.'
test_suggestion_names_the_nearest_and_some_of_the_others[other case]:
- 'Did you mean ''small''? Available sizes: small.'
