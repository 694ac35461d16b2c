test_cluster_names_invalid_as_file_names_are_rejected[-a]:
- 'Invalid cluster name ''-a''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[../x]:
- 'Invalid cluster name ''../x''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[..]:
- 'Invalid cluster name ''..''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[.]:
- 'Invalid cluster name ''.''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[\xe4]:
- 'Invalid cluster name ''ä''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[]:
- 'Invalid cluster name ''''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[a b]:
- 'Invalid cluster name ''a b''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[a/b]:
- 'Invalid cluster name ''a/b''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[a\n]:
- 'Invalid cluster name ''a

  ''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_cluster_names_invalid_as_file_names_are_rejected[name9]:
- 'Invalid cluster name ''xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_node_kind_name_too_long_for_a_numeric_suffix_is_rejected:
- 'node kind ''kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk…'' is too long for a host name prefix: use at most 57 characters'
test_node_kind_names_invalid_in_hostnames_are_rejected[-a]:
- 'invalid node kind ''-a'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_node_kind_names_invalid_in_hostnames_are_rejected[7]:
- 'invalid node kind ''7'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_node_kind_names_invalid_in_hostnames_are_rejected[]:
- 'invalid node kind '''': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_node_kind_names_invalid_in_hostnames_are_rejected[a b]:
- 'invalid node kind ''a b'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_node_kind_names_invalid_in_hostnames_are_rejected[a.b]:
- 'invalid node kind ''a.b'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_node_kind_names_invalid_in_hostnames_are_rejected[a_b]:
- 'invalid node kind ''a_b'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_node_kind_names_invalid_in_hostnames_are_rejected[pvfs2]:
- 'invalid node kind ''pvfs2'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_naming_policy_reports_an_unparsable_name:
- node name 'frontend' has no numeric index
