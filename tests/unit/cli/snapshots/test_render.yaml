test_dry_run_of_resize:
- "Cluster `slurm` on local:\n  + 1 compute node (debian-13, m1.small)\n  - frontend001 (instance i-0000299f, at work on job 17)\n  - compute002 (no instance)\nNothing was changed."
test_dry_run_of_start:
- "Cluster `slurm` on local:\n  + compute001 (debian-13, m1.small)\n  = frontend001 (instance i-1)\nNothing was changed."
test_dry_run_of_stop:
- "Cluster `slurm` on local:\n  - frontend001 (instance i-0000299f)\n  - no node (instance i-7)\n  - the network, firewall rules and keys created for it\n  - what is stored of it here\nNothing was changed."
test_nodes_about_to_be_removed_are_named_with_their_work:
- "To be removed from cluster `slurm`, with all data on them:\n  compute002\n  compute001: at work on job 17\nNo new work is given to them, and what they are at work on is waited for.\nThis removes the last existing compute node."
- "To be removed from cluster `slurm`, with all data on them:\n  compute002\nJobs on them are not waited for: they are lost."
test_what_is_left_after_a_failure:
- 'What there is was kept.

  To carry on: …'
- 'Destroyed again, as `--on-failure` or `start_failure` says: compute001.

  Nothing is left of the cluster.'
- 'Destroyed again, as `--on-failure` or `start_failure` says: compute001.

  Still there: frontend001.

  To carry on: …'
