test_dry_run_of_resize_lists_the_nodes_to_add_and_remove:
- "Cluster `slurm` on local:\n  + 1 compute node (debian-13, m1.small)\n  - frontend001 (instance i-…, running job 17)\n  - compute002 (no instance)\nNothing was changed."
test_dry_run_of_start_lists_new_and_existing_nodes:
- "Cluster `slurm` on local:\n  + compute001 (debian-13, m1.small)\n  = frontend001 (instance i-1)\nNothing was changed."
test_dry_run_of_stop_lists_the_instances_to_destroy:
- "Cluster `slurm` on local:\n  - frontend001 (instance i-…)\n  - no node (instance i-7)\n  - the network, firewall rules and keys created for it\n  - its stored record\nNothing was changed."
test_removal_summary_lists_nodes_and_their_jobs:
- "These nodes of cluster `slurm` will be destroyed, with all data on them:\n  compute002\n  compute001: running job 17\nThey will accept no new jobs, and running jobs will be allowed to finish.\nThis removes the last existing compute node."
- "These nodes of cluster `slurm` will be destroyed, with all data on them:\n  compute002\nJobs running on them will be lost."
test_failure_summary_lists_kept_and_destroyed_nodes:
- 'Existing resources were kept.

  To carry on: …'
- 'Destroyed as requested by `--on-failure` or `start_failure`: compute001.

  Nothing is left of the cluster.'
- 'Destroyed as requested by `--on-failure` or `start_failure`: compute001.

  Remaining nodes: frontend001.

  To carry on: …'
