test_check_and_show_of_an_unknown_template_fail_with_a_guess:
- 'Error: Template ''fune'' not found in …; did you mean ''fine''?

  Templates: broken, fine.

  '
- 'Error: Template ''fune'' not found in …; did you mean ''fine''?

  Templates: broken, fine.

  '
test_check_as_json_has_problems_and_warnings:
- unknown key; did you mean 'image_sudo'?
test_check_dry_run_and_start_say_the_same_before_any_machine[_no_master]:
- '…:8: [setup/slurm] slurm requires group ''slurm_master'', but no node kind is assigned to it

  '
test_check_dry_run_and_start_say_the_same_before_any_machine[_open_key]:
- '…:4: [login/local] user_key_private: Permissions … on the private key … key are too open for OpenSSH. Run `chmod 600 ''… key''`.

  '
test_check_dry_run_and_start_say_the_same_before_any_machine[_public_for_private]:
- '…:4: [login/local] user_key_private: … is a public key, not a private key. `user_key_private` is usually the file without the `.pub` extension.

  '
test_check_names_everything_that_is_wrong_in_the_order_of_the_file:
- '…:5: [login/local] image_sodu: unknown key; did you mean ''image_sudo''?'
- '…:8: [login/unused] image_sudo: expected yes or no, not ''perhaps'''
- '…:12: [cluster/broken] flavor: missing required key (node kinds: frontend)'
- '…:17: [cluster/broken] flavour: unknown key; did you mean ''flavor''?'
test_check_names_programs_that_are_missing:
- '…:18: [cluster/fine] command ''sftp'' not found: install the OpenSSH client'
- '…:18: [cluster/fine] command ''ssh'' not found: install the OpenSSH client'
test_check_of_a_file_without_templates_says_so:
- 'No errors, but no templates either: no [cluster/NAME] section in ….

  '
test_check_of_a_good_configuration_names_its_templates:
- '… templates are valid: …slurm….

  '
test_check_of_one_template_looks_only_at_what_it_needs:
- '1 template is valid: fine.

  '
test_check_warns_of_what_this_version_cannot_do_and_does_not_fail:
- '3 templates are valid: broken, fine, later. This version cannot start later yet.

  '
- 'WARNING: …:29: [cloud/later] provider: cloud provider ''opennebula'' is not supported yet

  '
test_show_hides_secrets_also_of_clouds_that_cannot_be_used_yet:
- 'WARNING: …:29: [cloud/later] provider: cloud provider ''opennebula'' is not supported yet

  '
test_show_of_a_broken_template_fails_and_says_why:
- '…:17: [cluster/broken] flavour: unknown key; did you mean ''flavor''?…'
test_wrong_words_are_usage_errors[words0-said0]:
- …`config show` needs the name of a template.…
test_wrong_words_are_usage_errors[words1-said1]:
- 'Error: `config playbooks` does not accept a template name.

  '
test_wrong_words_are_usage_errors[words2-said2]:
- '…invalid choice: ''verify''…'
