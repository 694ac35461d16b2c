test_error_for_an_unknown_template_suggests_the_closest_match:
- 'Error: Template ''fune'' not found in …; did you mean ''fine''?

  Templates: broken, fine.

  '
- 'Error: Template ''fune'' not found in …; did you mean ''fine''?

  Templates: broken, fine.

  '
test_json_output_includes_problems_and_warnings:
- unknown key; did you mean 'image_sudo'?
test_start_command_reports_the_same_error_as_config_check[_no_master]:
- '…:8: [setup/slurm] slurm requires group ''slurm_master'', but no node kind is assigned to it

  '
test_start_command_reports_the_same_error_as_config_check[_open_key]:
- '…:4: [login/local] user_key_private: Permissions … on the private key … key are too open for OpenSSH. Run `chmod 600 ''… key''`.

  '
test_start_command_reports_the_same_error_as_config_check[_public_for_private]:
- '…:4: [login/local] user_key_private: … is a public key, not a private key. `user_key_private` is usually the file without the `.pub` extension.

  '
test_config_check_reports_all_errors_in_file_order:
- '…:5: [login/local] image_sodu: unknown key; did you mean ''image_sudo''?'
- '…:8: [login/unused] image_sudo: expected yes or no, not ''perhaps'''
- '…:12: [cluster/broken] flavor: missing required key (node kinds: frontend)'
- '…:17: [cluster/broken] flavour: unknown key; did you mean ''flavor''?'
test_config_check_reports_missing_programs:
- '…:18: [cluster/fine] command ''sftp'' not found: install the OpenSSH client'
- '…:18: [cluster/fine] command ''ssh'' not found: install the OpenSSH client'
test_config_check_reports_a_file_without_templates:
- 'No errors, but no templates either: no [cluster/NAME] section in ….

  '
test_checking_a_valid_configuration_lists_its_templates:
- '… templates are valid: …slurm….

  '
test_checking_one_template_ignores_unrelated_sections:
- '1 template is valid: fine.

  '
test_unsupported_provider_causes_only_a_warning:
- '3 templates are valid: broken, fine, later. This version cannot start later yet.

  '
- 'WARNING: …:29: [cloud/later] provider: cloud provider ''opennebula'' is not supported yet

  '
test_show_masks_secrets_even_for_unsupported_clouds:
- 'WARNING: …:29: [cloud/later] provider: cloud provider ''opennebula'' is not supported yet

  '
test_show_reports_errors_in_broken_template:
- '…:17: [cluster/broken] flavour: unknown key; did you mean ''flavor''?…'
test_invalid_arguments_are_usage_errors[words0-said0]:
- …`config show` needs the name of a template.…
test_invalid_arguments_are_usage_errors[words1-said1]:
- 'Error: `config playbooks` does not accept a template name.

  '
test_invalid_arguments_are_usage_errors[words2-said2]:
- '…invalid choice: ''verify''…'
