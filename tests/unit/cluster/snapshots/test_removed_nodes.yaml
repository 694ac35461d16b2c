test_stopping_a_copied_node_raises_node_not_found:
- 'Node ''compute001'' is no longer in cluster ''c''.

  Add it back to `cluster.nodes`, or add a new node.'
test_failed_node_stop_is_reported_and_can_be_retried:
- '…could not be destroyed: c-compute003: try again later…'
test_removed_node_rejects_operations_other_than_stop[pause]:
- 'Node ''compute003'' is no longer in cluster ''c''.

  Add it back to `cluster.nodes`, or add a new node.'
test_removed_node_rejects_operations_other_than_stop[start]:
- 'Node ''compute003'' is no longer in cluster ''c''.

  Add it back to `cluster.nodes`, or add a new node.'
