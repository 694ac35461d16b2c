test_comment_and_quotes_are_left_out[2f38ee5a]:
- ''';'' and what follows are left out: a comment needs a line of its own'
- 'the quotes are left out: write it without'
test_comment_and_quotes_are_left_out[71bf7754]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_comment_and_quotes_are_left_out[cd7369b8]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_comment_and_quotes_are_left_out[compute_nodes=3 ; three-compute_nodes=3]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_comment_and_quotes_are_left_out[f8a8a2e9]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_comment_and_quotes_are_left_out[flavor="small"-flavor=small]:
- 'the quotes are left out: write it without'
test_comment_and_quotes_are_left_out[flavor='a b'-flavor=a b]:
- 'the quotes are left out: write it without'
test_comment_and_quotes_are_left_out[flavor=\u201csmall\u201d-flavor=small]:
- 'the quotes are left out: write it without'
test_comment_and_quotes_are_left_out[flavor=small ; the size-flavor=small]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_comment_and_quotes_are_left_out[network_ids=a, b ; two-network_ids=a, b]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_comment_and_quotes_are_left_out[start_timeout=5 ; s-start_timeout=5]:
- ''';'' and what follows are left out: a comment needs a line of its own'
test_default_that_no_section_can_use_is_a_warning:
- 'config:2: [DEFAULT] flavuor: no section has such a key, and no %(flavuor)s stands for it; did you mean ''flavor''?'
- 'config:3: [DEFAULT] zzz: no section has such a key, and no %(zzz)s stands for it'
test_error_tells_the_warning_that_may_be_its_cause[4891104a]:
- 'config:16: [cluster/slurm] compute_nodes: expected a whole number, not ''2 # two'' (''#'' and what follows belong to the value: a comment needs a line of its own)'
- 'config:16: [cluster/slurm] compute_nodes: expected a whole number, not ''2 # two'' (''#'' and what follows belong to the value: a comment needs a line of its own)'
test_error_tells_the_warning_that_may_be_its_cause[login=me-login=$NO_SUCH-message1]:
- 'config:11: [cluster/slurm] login: there is no section [login/$NO_SUCH] (there are: me) (the environment variable ''NO_SUCH'' is not set, so this stays as it is written)'
- 'config:11: [cluster/slurm] login: there is no section [login/$NO_SUCH] (there are: me) (the environment variable ''NO_SUCH'' is not set, so this stays as it is written)'
test_section_like_that_of_the_storage_is_a_warning_of_the_storage:
- did you mean 'storage'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[cluster/slrum/frontend]-expected1]:
- …there is no section [cluster/slrum]; did you mean 'slurm'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[cluster:slurm]-expected2]:
- …; did you mean 'cluster'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[clutser/slurm/frontend]-expected0]:
- …; did you mean 'cluster'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[default]-expected3]:
- …; did you mean 'DEFAULT'?
test_section_that_nobody_looks_at_is_a_warning_of_each_template[[storag]-expected4]:
- …; did you mean 'storage'?
test_value_that_is_likely_not_meant_is_a_warning[$NO_SUCH-message2]:
- 'config:14: [cluster/slurm] flavor: the environment variable ''NO_SUCH'' is not set, so this stays as it is written'
test_value_that_is_likely_not_meant_is_a_warning[$NO_SUCH/x-message3]:
- 'config:14: [cluster/slurm] flavor: the environment variable ''NO_SUCH'' is not set, so this stays as it is written'
test_value_that_is_likely_not_meant_is_a_warning[${NO_SUCH}x-message1]:
- 'config:14: [cluster/slurm] flavor: the environment variable ''NO_SUCH'' is not set, so this stays as it is written'
'test_value_that_is_likely_not_meant_is_a_warning[small   # the size-message0]':
- 'config:14: [cluster/slurm] flavor: ''#'' and what follows belong to the value: a comment needs a line of its own'
