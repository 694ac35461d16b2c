test_failed_start_of_a_new_cluster_leaves_nothing_if_so_asked:
- console of i-0003
test_grow_of_a_paused_cluster_is_refused:
- 'Cannot add nodes while cluster ''slurm'' is paused (frontend001, compute001, compute002).

  Resume it first: elasticluster resume slurm'
test_machine_that_cannot_be_destroyed_is_destroyed_by_the_next_start:
- '…compute001 could not be destroyed: It is locked…'
test_more_nodes_than_there_are_cannot_go:
- 'Cannot remove 3 compute nodes: cluster ''slurm'' has only 2.

  Current nodes: 1 frontend, 2 compute.'
test_node_that_cannot_be_taken_out_is_kept:
- "Could not remove some nodes from cluster 'slurm':\n  compute001 could not be drained: setup: the controller does not answer"
test_node_that_is_not_there_cannot_be_removed:
- …has no node compute007…
test_node_that_the_cluster_cannot_do_without_is_kept:
- 'Cluster ''slurm'' cannot run without frontend001. The master is missing.

  To destroy the cluster and its data: elasticluster stop slurm'
