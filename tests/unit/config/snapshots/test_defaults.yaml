test_inline_comments_and_quotes_are_stripped[2f38ee5a]:
- 'text after '';'' is ignored: put comments on their own line'
- 'the quotes are ignored: remove them'
test_inline_comments_and_quotes_are_stripped[71bf7754]:
- 'text after '';'' is ignored: put comments on their own line'
test_inline_comments_and_quotes_are_stripped[cd7369b8]:
- 'text after '';'' is ignored: put comments on their own line'
test_inline_comments_and_quotes_are_stripped[compute_nodes=3 ; three-compute_nodes=3]:
- 'text after '';'' is ignored: put comments on their own line'
test_inline_comments_and_quotes_are_stripped[f8a8a2e9]:
- 'text after '';'' is ignored: put comments on their own line'
test_inline_comments_and_quotes_are_stripped[flavor="small"-flavor=small]:
- 'the quotes are ignored: remove them'
test_inline_comments_and_quotes_are_stripped[flavor='a b'-flavor=a b]:
- 'the quotes are ignored: remove them'
test_inline_comments_and_quotes_are_stripped[flavor=\u201csmall\u201d-flavor=small]:
- 'the quotes are ignored: remove them'
test_inline_comments_and_quotes_are_stripped[flavor=small ; the size-flavor=small]:
- 'text after '';'' is ignored: put comments on their own line'
test_inline_comments_and_quotes_are_stripped[network_ids=a, b ; two-network_ids=a, b]:
- 'text after '';'' is ignored: put comments on their own line'
test_inline_comments_and_quotes_are_stripped[start_timeout=5 ; s-start_timeout=5]:
- 'text after '';'' is ignored: put comments on their own line'
test_unused_default_key_triggers_a_warning:
- 'config:2: [DEFAULT] flavuor: unknown key, and never referenced as %(flavuor)s; did you mean ''flavor''?'
- 'config:3: [DEFAULT] zzz: unknown key, and never referenced as %(zzz)s'
test_warning_about_an_invalid_value_is_merged_into_its_error_message[4891104a]:
- 'config:16: [cluster/slurm] compute_nodes: expected an integer, not ''2 # two'' (''#'' and the text after it are part of the value: put comments on their own line)'
- 'config:16: [cluster/slurm] compute_nodes: expected an integer, not ''2 # two'' (''#'' and the text after it are part of the value: put comments on their own line)'
test_warning_about_an_invalid_value_is_merged_into_its_error_message[login=me-login=$NO_SUCH-message1]:
- 'config:11: [cluster/slurm] login: section [login/$NO_SUCH] not found (available: me) (environment variable ''NO_SUCH'' is not set and was not expanded)'
- 'config:11: [cluster/slurm] login: section [login/$NO_SUCH] not found (available: me) (environment variable ''NO_SUCH'' is not set and was not expanded)'
test_misspelled_storage_section_triggers_a_warning:
- did you mean 'storage'?
test_unrecognized_section_triggers_a_template_warning[[cluster/slrum/frontend]-expected1]:
- 'config:17: [cluster/slrum/frontend] section [cluster/slrum] not found; did you mean ''slurm''?'
test_unrecognized_section_triggers_a_template_warning[[cluster:slurm]-expected2]:
- …; did you mean 'cluster'?
test_unrecognized_section_triggers_a_template_warning[[clutser/slurm/frontend]-expected0]:
- …; did you mean 'cluster'?
test_unrecognized_section_triggers_a_template_warning[[default]-expected3]:
- …; did you mean 'DEFAULT'?
test_unrecognized_section_triggers_a_template_warning[[storag]-expected4]:
- …; did you mean 'storage'?
test_value_with_an_apparent_comment_or_unset_variable_triggers_a_warning[$NO_SUCH-message2]:
- 'config:14: [cluster/slurm] flavor: environment variable ''NO_SUCH'' is not set and was not expanded'
test_value_with_an_apparent_comment_or_unset_variable_triggers_a_warning[$NO_SUCH/x-message3]:
- 'config:14: [cluster/slurm] flavor: environment variable ''NO_SUCH'' is not set and was not expanded'
test_value_with_an_apparent_comment_or_unset_variable_triggers_a_warning[${NO_SUCH}x-message1]:
- 'config:14: [cluster/slurm] flavor: environment variable ''NO_SUCH'' is not set and was not expanded'
'test_value_with_an_apparent_comment_or_unset_variable_triggers_a_warning[small   # the size-message0]':
- 'config:14: [cluster/slurm] flavor: ''#'' and the text after it are part of the value: put comments on their own line'
