test_commands_ignore_errors_in_unrelated_sections:
- 'Error: No container engine found at unix:///nonexistent/docker.sock.

  Start it, or unset DOCKER_HOST to use the default engine.

  '
test_invalid_flavor_is_reported_with_line_number:
- '…:15: [cluster/slurm] flavor: Unknown flavor ''1cpu2ram''. Docker flavors specify CPUs and GiB of memory, as in ''2cpu-4ram'' or ''0.5cpu-0.75ram''.

  '
test_gc_skips_unsupported_clouds:
- 'No orphaned resources found.

  '
test_gc_reports_invalid_cloud_section:
- '…:3: [cloud/here] docker_hots: unknown key; did you mean ''docker_host''?…'
test_start_command_rejects_an_unsupported_ansible_group_and_suggests_an_alternative:
- 'WARNING: …:9: [setup/slurm] compute_groups: group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  Error: …:7: [setup/slurm] group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  '
- 'WARNING: …:9: [setup/slurm] compute_groups: group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  Error: …:7: [setup/slurm] group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook

  '
test_third_party_cloud_keys_are_validated:
- 'Error: …:2: [cloud/local] place: missing required key (where the machines are)

  …:4: [cloud/local] plaec: unknown key; did you mean ''place''?

  '
test_list_warns_about_misspelled_storage_section:
- 'WARNING: …:18: [storag] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''storage''?

  '
- '…; did you mean ''storage''?

  '
test_invalid_ansible_settings_are_reported_with_line_numbers:
- '…:7: [setup/slurm] ansible_command: command ''/no/ansible'' not found

  …:9: [setup/slurm] ansible_extra_args: file ''…'' not found

  '
- 'WARNING: …:8: [setup/slurm] ansible_fork: is not a known Ansible setting; did you mean ''ansible_forks''?

  '
test_legacy_playbook_path_is_treated_as_bundled_playbook[main.yml]:
- '…:9: [setup/slurm] compute_groups: unknown group ''slurm_wroking''; available groups: …

  '
test_legacy_playbook_path_is_treated_as_bundled_playbook[site.yml]:
- '…:9: [setup/slurm] compute_groups: unknown group ''slurm_wroking''; available groups: …

  '
test_valid_templates_are_listed_despite_broken_ones:
- 'WARNING: …:29: expected a section such as [cluster/NAME]

  WARNING: …:28: [cluster/other] compute_nodes: expected an integer, not ''many''

  '
test_variable_ending_in_nodes_is_not_parsed_as_node_count:
- '1 template is valid: slurm.

  '
test_variable_for_unsupported_role_only_warns:
- 'WARNING: …:7: [setup/slurm] global_var_kubernetes_version: has no effect: its role is not included in this version

  '
