test_failed_start_of_a_new_cluster_leaves_nothing_if_so_asked:
- console of i-0003
test_grow_of_a_paused_cluster_is_refused:
- …is paused …; it cannot grow now…
test_machine_that_cannot_be_destroyed_is_destroyed_by_the_next_start:
- '…compute001 could not be destroyed: It is locked…'
test_more_nodes_than_there_are_cannot_go:
- …has 2 compute nodes; 3 cannot be removed…
test_node_that_cannot_be_taken_out_is_kept:
- '…compute001 could not be taken out of the services: setup: the contr…'
test_node_that_is_not_there_cannot_be_removed:
- …has no node compute007…
test_node_that_the_cluster_cannot_do_without_is_kept:
- …cannot do without frontend001. The master is missing…
