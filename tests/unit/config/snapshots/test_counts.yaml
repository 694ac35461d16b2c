test_error_hint_lists_the_option_and_node_kinds:
- '--add: expected NUMBER:KIND, not ''x'''
- 'Example: --add 2:compute,1:frontend.

  Available node kinds: frontend, compute.'
test_any_valid_node_kind_name_is_accepted_if_no_known_kinds_are_given:
- '--nodes: invalid node kind ''gpu2'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_invalid_counts_produce_precise_errors[-1:compute-expected7]:
- '--nodes: ''-1:compute'': expected 0 or more nodes, not -1'
test_invalid_counts_produce_precise_errors[-expected0]:
- '--nodes: expected NUMBER:KIND, not '''''
test_invalid_counts_produce_precise_errors[1.5:compute-expected6]:
- '--nodes: ''1.5:compute'': expected an integer, not ''1.5'''
test_invalid_counts_produce_precise_errors[100001:compute-expected8]:
- '--nodes: ''…:compute'': expected at most … nodes, not …'
test_invalid_counts_produce_precise_errors[2:-expected2]:
- '--nodes: expected NUMBER:KIND, not ''2:'''
test_invalid_counts_produce_precise_errors[2:compte-expected9]:
- '--nodes: unknown node kind ''compte''; did you mean ''compute''?'
test_invalid_counts_produce_precise_errors[2:compute,-expected4]:
- '--nodes: expected NUMBER:KIND, not '''''
test_invalid_counts_produce_precise_errors[2:compute,3:compute-expected11]:
- '--nodes: duplicate node kind ''compute'''
test_invalid_counts_produce_precise_errors[2:gpu-expected10]:
- '--nodes: unknown node kind ''gpu'''
test_invalid_counts_produce_precise_errors[2compute-expected1]:
- '--nodes: expected NUMBER:KIND, not ''2compute'''
test_invalid_counts_produce_precise_errors[:compute-expected3]:
- '--nodes: expected NUMBER:KIND, not '':compute'''
test_invalid_counts_produce_precise_errors[two:compute-expected5]:
- '--nodes: ''two:compute'': expected an integer, not ''two'''
test_invalid_counts_produce_precise_errors[x,-1:compute-expected12]:
- '--nodes: expected NUMBER:KIND, not ''x''

  --nodes: ''-1:compute'': expected 0 or more nodes, not -1'
