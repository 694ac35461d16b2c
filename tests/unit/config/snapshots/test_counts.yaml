test_hint_names_the_option_and_the_kinds:
- '--add: expected NUMBER:KIND, not ''x'''
- 'Write for example --add 2:compute,1:frontend.

  Kinds of nodes here: frontend, compute.'
test_without_known_kinds_a_kind_must_only_be_legal:
- '--nodes: ''gpu2'' cannot be a kind of node…'
test_wrong_counts_are_told_exactly[-1:compute-expected7]:
- '--nodes: ''-1:compute'': expected 0 or more nodes, not -1'
test_wrong_counts_are_told_exactly[-expected0]:
- '--nodes: expected NUMBER:KIND, not '''''
test_wrong_counts_are_told_exactly[1.5:compute-expected6]:
- '--nodes: ''1.5:compute'': expected a whole number, not ''1.5'''
test_wrong_counts_are_told_exactly[100001:compute-expected8]:
- '--nodes: ''100001:compute'': expected 100000 nodes at most, not 100001'
test_wrong_counts_are_told_exactly[2:-expected2]:
- '--nodes: expected NUMBER:KIND, not ''2:'''
test_wrong_counts_are_told_exactly[2:compte-expected9]:
- '--nodes: there is no kind of node ''compte''; did you mean ''compute''?'
test_wrong_counts_are_told_exactly[2:compute,-expected4]:
- '--nodes: expected NUMBER:KIND, not '''''
test_wrong_counts_are_told_exactly[2:compute,3:compute-expected11]:
- '--nodes: kind ''compute'' comes twice'
test_wrong_counts_are_told_exactly[2:gpu-expected10]:
- '--nodes: there is no kind of node ''gpu'''
test_wrong_counts_are_told_exactly[2compute-expected1]:
- '--nodes: expected NUMBER:KIND, not ''2compute'''
test_wrong_counts_are_told_exactly[:compute-expected3]:
- '--nodes: expected NUMBER:KIND, not '':compute'''
test_wrong_counts_are_told_exactly[two:compute-expected5]:
- '--nodes: ''two:compute'': expected a whole number, not ''two'''
test_wrong_counts_are_told_exactly[x,-1:compute-expected12]:
- '--nodes: expected NUMBER:KIND, not ''x''

  --nodes: ''-1:compute'': expected 0 or more nodes, not -1'
