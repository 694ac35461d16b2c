test_comment_and_quotes_are_left_out[2f38ee5a]:
- 'text after '';'' is ignored: put comments on their own line'
- 'the quotes are ignored: remove them'
test_comment_and_quotes_are_left_out[71bf7754]:
- 'text after '';'' is ignored: put comments on their own line'
test_comment_and_quotes_are_left_out[cd7369b8]:
- 'text after '';'' is ignored: put comments on their own line'
test_comment_and_quotes_are_left_out[compute_nodes=3 ; three-compute_nodes=3]:
- 'text after '';'' is ignored: put comments on their own line'
test_comment_and_quotes_are_left_out[f8a8a2e9]:
- 'text after '';'' is ignored: put comments on their own line'
test_comment_and_quotes_are_left_out[flavor="small"-flavor=small]:
- 'the quotes are ignored: remove them'
test_comment_and_quotes_are_left_out[flavor='a b'-flavor=a b]:
- 'the quotes are ignored: remove them'
test_comment_and_quotes_are_left_out[flavor=\u201csmall\u201d-flavor=small]:
- 'the quotes are ignored: remove them'
test_comment_and_quotes_are_left_out[flavor=small ; the size-flavor=small]:
- 'text after '';'' is ignored: put comments on their own line'
test_comment_and_quotes_are_left_out[network_ids=a, b ; two-network_ids=a, b]:
- 'text after '';'' is ignored: put comments on their own line'
test_comment_and_quotes_are_left_out[start_timeout=5 ; s-start_timeout=5]:
- 'text after '';'' is ignored: put comments on their own line'
test_default_that_no_section_can_use_is_a_warning:
- 'config:2: [DEFAULT] flavuor: unknown key, and never referenced as %(flavuor)s; did you mean ''flavor''?'
- 'config:3: [DEFAULT] zzz: unknown key, and never referenced as %(zzz)s'
test_error_tells_the_warning_that_may_be_its_cause[4891104a]:
- 'config:16: [cluster/slurm] compute_nodes: expected an integer, not ''2 # two'' (''#'' and the text after it are part of the value: put comments on their own line)'
- 'config:16: [cluster/slurm] compute_nodes: expected an integer, not ''2 # two'' (''#'' and the text after it are part of the value: put comments on their own line)'
test_error_tells_the_warning_that_may_be_its_cause[login=me-login=$NO_SUCH-message1]:
- 'config:11: [cluster/slurm] login: section [login/$NO_SUCH] not found (available: me) (environment variable ''NO_SUCH'' is not set and was not expanded)'
- 'config:11: [cluster/slurm] login: section [login/$NO_SUCH] not found (available: me) (environment variable ''NO_SUCH'' is not set and was not expanded)'
test_section_like_that_of_the_storage_is_a_warning_of_the_storage:
- did you mean 'storage'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[cluster/slrum/frontend]-expected1]:
- 'config:17: [cluster/slrum/frontend] section [cluster/slrum] not found; did you mean ''slurm''?'
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[cluster:slurm]-expected2]:
- …; did you mean 'cluster'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[clutser/slurm/frontend]-expected0]:
- …; did you mean 'cluster'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[default]-expected3]:
- …; did you mean 'DEFAULT'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[storag]-expected4]:
- …; did you mean 'storage'?
test_value_that_is_likely_not_meant_is_a_warning[$NO_SUCH-message2]:
- 'config:14: [cluster/slurm] flavor: environment variable ''NO_SUCH'' is not set and was not expanded'
test_value_that_is_likely_not_meant_is_a_warning[$NO_SUCH/x-message3]:
- 'config:14: [cluster/slurm] flavor: environment variable ''NO_SUCH'' is not set and was not expanded'
test_value_that_is_likely_not_meant_is_a_warning[${NO_SUCH}x-message1]:
- 'config:14: [cluster/slurm] flavor: environment variable ''NO_SUCH'' is not set and was not expanded'
'test_value_that_is_likely_not_meant_is_a_warning[small   # the size-message0]':
- 'config:14: [cluster/slurm] flavor: ''#'' and the text after it are part of the value: put comments on their own line'
