test_groups_are_classified_as_bundled_unsupported_or_unknown:
- 'group ''kubernetes_master'' is not supported in this version: install its packages with common_packages, or use a custom playbook'
- unknown group 'slurm_mster'; did you mean 'slurm_master'?
test_groups_referenced_by_an_extra_playbook_are_accepted:
- unknown group 'gpu_node' (not used by your playbooks either); did you mean 'gpu_nodes'?
