test_commands_are_not_troubled_by_what_they_do_not_need:
- 'Error: No container engine found at unix:///nonexistent/docker.sock.

  Start it, or unset DOCKER_HOST to use the default engine.

  '
test_flavor_that_is_none_is_found_with_its_line:
- '…:15: [cluster/slurm] flavor: Unknown flavor ''1cpu2ram''. Docker flavors specify CPUs and GiB of memory, as in ''2cpu-4ram'' or ''0.5cpu-0.75ram''.

  '
test_gc_passes_over_clouds_that_this_version_does_not_have:
- 'No orphaned resources found.

  '
test_gc_says_which_cloud_section_is_wrong:
- '…:3: [cloud/here] docker_hots: unknown key; did you mean ''docker_host''?…'
test_group_that_is_not_shipped_loads_with_one_warning_and_is_refused_before_anything:
- 'WARNING: …:9: [setup/slurm] compute_groups: group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  Error: …:7: [setup/slurm] group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  '
- 'WARNING: …:9: [setup/slurm] compute_groups: group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  Error: …:7: [setup/slurm] group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  '
test_keys_of_somebody_elses_cloud_are_checked:
- 'Error: …:2: [cloud/local] place: missing required key (where the machines are)

  …:4: [cloud/local] plaec: unknown key; did you mean ''place''?

  '
test_misspelt_storage_is_told_by_commands_that_look_there:
- 'WARNING: …:18: [storag] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''storage''?

  '
- '…; did you mean ''storage''?

  '
test_mistake_in_settings_of_ansible_is_found_with_its_line:
- '…:7: [setup/slurm] ansible_command: command ''/no/ansible'' not found

  …:9: [setup/slurm] ansible_extra_args: file ''…'' not found

  '
- 'WARNING: …:8: [setup/slurm] ansible_fork: is not a known Ansible setting; did you mean ''ansible_forks''?

  '
test_playbook_of_older_files_is_ours[main.yml]:
- '…:9: [setup/slurm] compute_groups: unknown group ''slurm_wroking''; available groups: …

  '
test_playbook_of_older_files_is_ours[site.yml]:
- '…:9: [setup/slurm] compute_groups: unknown group ''slurm_wroking''; available groups: …

  '
test_templates_are_listed_beside_broken_ones:
- 'WARNING: …:29: expected a section such as [cluster/NAME]

  WARNING: …:28: [cluster/other] compute_nodes: expected an integer, not ''many''

  '
test_variable_whose_name_ends_like_a_number_of_nodes_is_a_variable:
- '1 template is valid: slurm.

  '
test_variables_and_groups_of_roles_that_come_later_load:
- 'WARNING: …:7: [setup/slurm] global_var_kubernetes_version: has no effect: its role is not included in this version

  '
