test_copy_of_a_node_does_not_claim_to_have_stopped_it:
- 'Node ''compute001'' is no longer in cluster ''c''.

  Add it back to `cluster.nodes`, or add a new node.'
test_node_that_could_not_be_stopped_is_told_and_can_be_stopped_later:
- '…could not be destroyed: c-compute003: try again later…'
test_node_that_was_removed_can_only_be_stopped[pause]:
- 'Node ''compute003'' is no longer in cluster ''c''.

  Add it back to `cluster.nodes`, or add a new node.'
test_node_that_was_removed_can_only_be_stopped[start]:
- 'Node ''compute003'' is no longer in cluster ''c''.

  Add it back to `cluster.nodes`, or add a new node.'
