test_copy_of_a_node_does_not_claim_to_have_stopped_it:
- …compute001 is no node of cluster 'c' any more…
test_node_that_could_not_be_stopped_is_told_and_can_be_stopped_later:
- '…could not be destroyed: c-compute003: try again later…'
test_node_that_was_removed_can_only_be_stopped[pause]:
- 'compute003 is no node of cluster ''c'' any more.

  Put it back into `cluster.nodes`, or add another one.'
test_node_that_was_removed_can_only_be_stopped[start]:
- 'compute003 is no node of cluster ''c'' any more.

  Put it back into `cluster.nodes`, or add another one.'
