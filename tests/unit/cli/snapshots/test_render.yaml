test_dry_run_of_resize:
- "Cluster `slurm` on local:\n  + 1 compute node (debian-13, m1.small)\n  - frontend001 (instance i-…, running job 17)\n  - compute002 (no instance)\nNothing was changed."
test_dry_run_of_start:
- "Cluster `slurm` on local:\n  + compute001 (debian-13, m1.small)\n  = frontend001 (instance i-1)\nNothing was changed."
test_dry_run_of_stop:
- "Cluster `slurm` on local:\n  - frontend001 (instance i-…)\n  - no node (instance i-7)\n  - the network, firewall rules and keys created for it\n  - its stored record\nNothing was changed."
test_nodes_about_to_be_removed_are_named_with_their_work:
- "These nodes of cluster `slurm` will be destroyed, with all data on them:\n  compute002\n  compute001: running job 17\nThey will accept no new jobs, and running jobs will be allowed to finish.\nThis removes the last existing compute node."
- "These nodes of cluster `slurm` will be destroyed, with all data on them:\n  compute002\nJobs running on them will be lost."
test_what_is_left_after_a_failure:
- 'Existing resources were kept.

  To carry on: …'
- 'Destroyed as requested by `--on-failure` or `start_failure`: compute001.

  Nothing is left of the cluster.'
- 'Destroyed as requested by `--on-failure` or `start_failure`: compute001.

  Remaining nodes: frontend001.

  To carry on: …'
