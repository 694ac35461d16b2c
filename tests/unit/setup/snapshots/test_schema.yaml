test_groups_are_shipped_or_known_or_unknown:
- 'group ''kubernetes_master'' is not supported in this version: install its packages with common_packages, or use a custom playbook'
- unknown group 'slurm_mster'; did you mean 'slurm_master'?
test_playbook_beside_ours_makes_the_groups_known_that_it_names:
- unknown group 'gpu_node' (not used by your playbooks either); did you mean 'gpu_nodes'?
