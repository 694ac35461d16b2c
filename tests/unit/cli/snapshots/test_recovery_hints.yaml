test_hint_for_the_bake_command_repeats_the_original_options[given0-]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_hint_for_the_bake_command_repeats_the_original_options[given1- --force]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_hint_for_the_bake_command_repeats_the_original_options[given2- --list --json]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_hint_for_the_bake_command_repeats_the_original_options[given3- --remove]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_pause_and_resume_hints_suggest_the_next_command:
- Nothing was changed.
- 'To pause the rest: elasticluster pause mine

  To resume instead: elasticluster resume mine'
- 'To continue: elasticluster resume mine'
test_hint_for_the_remove_node_command_lists_nodes_not_yet_removed:
- Nothing was changed.
- 'To continue: elasticluster remove-node mine compute001 compute002

  To return the remaining nodes to service: elasticluster start slurm --name mine'
- 'To continue: elasticluster remove-node mine compute001'
test_resize_hint_explains_how_to_finish_adding_and_removing_nodes:
- Nothing was changed.
- 'To continue: elasticluster start slurm --name mine

  To destroy the cluster and its data: elasticluster stop mine'
- No node was added; run the same command again.
- '…start slurm --name mine

  …'
- No node was added; run the same command again.
test_hint_for_the_start_command_suggests_rerunning_or_stopping:
- 'To continue: elasticluster start slurm --name mine

  To destroy the cluster and its data: elasticluster stop mine'
- Nothing was created.
test_hint_suggests_rerunning_a_partly_completed_stop_command:
- Nothing was changed.
- Nothing is left of cluster `mine`.
