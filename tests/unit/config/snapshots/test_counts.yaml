test_hint_names_the_option_and_the_kinds:
- '--add: expected NUMBER:KIND, not ''x'''
- 'Example: --add 2:compute,1:frontend.

  Available node kinds: frontend, compute.'
test_without_known_kinds_a_kind_must_only_be_legal:
- '--nodes: invalid node kind ''gpu2'': use letters, digits and hyphens; begin with a letter or digit and do not end in a digit'
test_wrong_counts_are_told_exactly[-1:compute-expected7]:
- '--nodes: ''-1:compute'': expected 0 or more nodes, not -1'
test_wrong_counts_are_told_exactly[-expected0]:
- '--nodes: expected NUMBER:KIND, not '''''
test_wrong_counts_are_told_exactly[1.5:compute-expected6]:
- '--nodes: ''1.5:compute'': expected an integer, not ''1.5'''
test_wrong_counts_are_told_exactly[100001:compute-expected8]:
- '--nodes: ''…:compute'': expected at most … nodes, not …'
test_wrong_counts_are_told_exactly[2:-expected2]:
- '--nodes: expected NUMBER:KIND, not ''2:'''
test_wrong_counts_are_told_exactly[2:compte-expected9]:
- '--nodes: unknown node kind ''compte''; did you mean ''compute''?'
test_wrong_counts_are_told_exactly[2:compute,-expected4]:
- '--nodes: expected NUMBER:KIND, not '''''
test_wrong_counts_are_told_exactly[2:compute,3:compute-expected11]:
- '--nodes: duplicate node kind ''compute'''
test_wrong_counts_are_told_exactly[2:gpu-expected10]:
- '--nodes: unknown node kind ''gpu'''
test_wrong_counts_are_told_exactly[2compute-expected1]:
- '--nodes: expected NUMBER:KIND, not ''2compute'''
test_wrong_counts_are_told_exactly[:compute-expected3]:
- '--nodes: expected NUMBER:KIND, not '':compute'''
test_wrong_counts_are_told_exactly[two:compute-expected5]:
- '--nodes: ''two:compute'': expected an integer, not ''two'''
test_wrong_counts_are_told_exactly[x,-1:compute-expected12]:
- '--nodes: expected NUMBER:KIND, not ''x''

  --nodes: ''-1:compute'': expected 0 or more nodes, not -1'
