test_cluster_names_that_no_file_takes_are_refused[-a]:
- 'Invalid cluster name ''-a''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[../x]:
- 'Invalid cluster name ''../x''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[..]:
- 'Invalid cluster name ''..''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[.]:
- 'Invalid cluster name ''.''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[\xe4]:
- 'Invalid cluster name ''ä''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[]:
- 'Invalid cluster name ''''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[a b]:
- 'Invalid cluster name ''a b''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[a/b]:
- 'Invalid cluster name ''a/b''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[a\n]:
- 'Invalid cluster name ''a

  ''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_that_no_file_takes_are_refused[name9]:
- 'Invalid cluster name ''xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_kind_that_leaves_no_room_for_a_number_is_refused:
- 'node kind ''kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk…'' is too long for a host name prefix: use at most 57 characters'
test_kinds_that_no_host_name_takes_are_refused[-a]:
- 'invalid node kind ''-a'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_no_host_name_takes_are_refused[7]:
- 'invalid node kind ''7'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_no_host_name_takes_are_refused[]:
- 'invalid node kind '''': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_no_host_name_takes_are_refused[a b]:
- 'invalid node kind ''a b'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_no_host_name_takes_are_refused[a.b]:
- 'invalid node kind ''a.b'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_no_host_name_takes_are_refused[a_b]:
- 'invalid node kind ''a_b'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_kinds_that_no_host_name_takes_are_refused[pvfs2]:
- 'invalid node kind ''pvfs2'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_naming_policy_names_what_it_cannot_parse:
- node name 'frontend' has no numeric index
