test_error_in_a_legacy_config_is_reported_with_its_line_number[ellipsis]:
- '…:54: [cluster/lab] expected [SECTION], KEY=VALUE or a comment'
test_error_in_a_legacy_config_is_reported_with_its_line_number[missing login]:
- '…:46: [cluster/lab] login: missing required key (name of a [login/…] section)'
test_error_in_a_legacy_config_is_reported_with_its_line_number[misspelled count]:
- '…:52: [cluster/lab] disks-nodes: unknown key; use ''disk-nodes_nodes'' to set the number of ''disk-nodes'' nodes'
test_unsupported_group_warning_includes_file_line_and_key:
- '…:45: [setup/lab_software] work_groups: group ''kubernetes_worker'' is not supported in this version: install its packages with common_packages, or use a custom playbook'
