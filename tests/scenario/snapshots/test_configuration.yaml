test_commands_are_not_troubled_by_what_they_do_not_need:
- …There is no container engine…
test_flavor_that_is_none_is_found_with_its_line:
- '…:15: [cluster/slurm] flavor: There is no flavor ''1cpu2ram''. For containers a flavor is ''…'
test_gc_passes_over_clouds_that_this_version_does_not_have:
- 'Nothing was found that no stored cluster owns.

  '
test_gc_says_which_cloud_section_is_wrong:
- '…:3: [cloud/here] docker_hots: unknown key; did you mean ''docker_host''?…'
test_group_that_is_not_shipped_loads_with_one_warning_and_is_refused_before_anything:
- 'WARNING: …:9: [setup/slurm] compute_groups: group ''kubernetes_worker'' is not part of this version: …

  Error: …:7: [setup/slurm] group ''kubernetes_worker'' is not part of this version: …

  '
- 'WARNING: …:9: [setup/slurm] compute_groups: group ''kubernetes_worker'' is not part of this version: …

  Error: …:7: [setup/slurm] group ''kubernetes_worker'' is not part of this version: …

  '
test_keys_of_somebody_elses_cloud_are_checked:
- 'Error: …:2: [cloud/local] place: is missing: where the machines are

  …:4: [cloud/local] plaec: unknown key; did you mean ''place''?

  '
test_misspelt_storage_is_told_by_commands_that_look_there:
- 'WARNING: …:18: [storag] no such section; …'
- '…; did you mean ''storage''?

  '
test_mistake_in_settings_of_ansible_is_found_with_its_line:
- '…:7: [setup/slurm] ansible_command: there is no program ''/no/ansible''

  …:9: [setup/slurm] ansible_extra_args: there is no file ''…/vars.yml''

  …'
- 'WARNING: …:8: [setup/slurm] ansible_fork: Ansible has nothing of that name; did you mean ''ansible_forks''?

  '
test_playbook_of_older_files_is_ours[main.yml]:
- '…:9: [setup/slurm] compute_groups: there is no group ''slurm_wroking''…'
test_playbook_of_older_files_is_ours[site.yml]:
- '…:9: [setup/slurm] compute_groups: there is no group ''slurm_wroking''…'
test_templates_are_listed_beside_broken_ones:
- 'WARNING: …:29: expected a section such as [cluster/NAME]

  WARNING: …:28: [cluster/other] compute_nodes: expected a whole number, not ''many''

  '
test_variable_whose_name_ends_like_a_number_of_nodes_is_a_variable:
- '1 template is fine: slurm.

  '
test_variables_and_groups_of_roles_that_come_later_load:
- 'WARNING: …:7: [setup/slurm] global_var_kubernetes_version: has no effect: it belongs to a role that is not part of this version

  '
