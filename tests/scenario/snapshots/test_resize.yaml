test_rollback_of_a_failed_start_destroys_the_new_cluster:
- console of i-0003
test_growing_a_paused_cluster_is_rejected:
- 'Cannot add nodes while cluster ''slurm'' is paused (frontend001, compute001, compute002).

  Resume it first: elasticluster resume slurm'
test_next_start_retries_failed_instance_deletion:
- '…compute001 could not be destroyed: It is locked…'
test_removing_more_nodes_than_exist_is_rejected:
- 'Cannot remove 3 compute nodes: cluster ''slurm'' has only 2.

  Current nodes: 1 frontend, 2 compute.'
test_node_that_cannot_be_drained_is_kept:
- "Could not remove some nodes from cluster 'slurm':\n  compute001 could not be drained: setup: the controller does not answer"
test_removing_an_unknown_node_is_rejected:
- …has no node compute007…
test_essential_node_cannot_be_removed:
- 'Cluster ''slurm'' cannot run without frontend001. The master is missing.

  To destroy the cluster and its data: elasticluster stop slurm'
