test_bake[given0-]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_bake[given1- --force]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_bake[given2- --list --json]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_bake[given3- --remove]:
- 'To try again: elasticluster -s ''…'' bake slurm…'
test_pause_and_resume:
- Nothing was changed.
- 'To pause the rest: elasticluster pause mine

  To start all again: elasticluster resume mine'
- 'To carry on: elasticluster resume mine'
test_removal:
- Nothing was changed.
- 'To carry on: elasticluster remove-node mine compute001 compute002

  To put those that have not left yet back into service: elasticluster start slurm --name mine'
- 'To carry on: elasticluster remove-node mine compute001'
test_resize:
- Nothing was changed.
- 'To carry on: elasticluster start slurm…'
- No node was added; run the same command again.
- '…start slurm --name mine

  …'
- No node was added; run the same command again.
test_start:
- 'To carry on: elasticluster start slurm --name mine

  To destroy the cluster and its data: elasticluster stop mine'
- Nothing was made.
test_stop:
- Nothing was changed.
- Nothing is left of cluster `mine`.
