test_check_and_show_of_an_unknown_template_fail_with_a_guess:
- …There is no template 'fune' in …; did you mean 'fine'?…
- …There is no template 'fune' in …; did you mean 'fine'?…
test_check_as_json_has_problems_and_warnings:
- unknown key; did you mean 'image_sudo'?
test_check_dry_run_and_start_say_the_same_before_any_machine[_no_master]:
- '…:8: [setup/slurm] no kind of node is in group ''slurm_master'', which slurm needs

  '
test_check_dry_run_and_start_say_the_same_before_any_machine[_open_key]:
- '…:4: [login/local] user_key_private: The private key … key is open to others (mode …); OpenSSH refuses it. Run `chmod 600 ''… key''`.

  '
test_check_dry_run_and_start_say_the_same_before_any_machine[_public_for_private]:
- '…:4: [login/local] user_key_private: … is a public key and not a private one. `user_key_private` usually is the file without `.pub` at its end.

  '
test_check_names_everything_that_is_wrong_in_the_order_of_the_file:
- '…:5: [login/local] image_sodu: unknown key; did you mean ''image_sudo''?'
- '…:8: [login/unused] image_sudo: expected yes or no, not ''perhaps'''
- '…:12: [cluster/broken] flavor: is missing; nodes of kind frontend need it'
- '…:17: [cluster/broken] flavour: unknown key; did you mean ''flavor''?'
test_check_names_programs_that_are_missing:
- '…:18: [cluster/fine] there is no program ''sftp'' here: install the client of OpenSSH'
- '…:18: [cluster/fine] there is no program ''ssh'' here: install the client of OpenSSH'
test_check_of_a_file_without_templates_says_so:
- 'Nothing is wrong, but there is no template: no [cluster/NAME] in ….

  '
test_check_of_a_good_configuration_names_its_templates:
- '… templates are fine: …slurm….

  '
test_check_of_one_template_looks_only_at_what_it_needs:
- '1 template is fine: fine.

  '
test_check_warns_of_what_this_version_cannot_do_and_does_not_fail:
- '3 templates are fine: broken, fine, later. This version cannot start later yet.

  '
- 'WARNING: …:29: [cloud/later] provider: this version cannot start clusters on ''opennebula'' yet

  '
test_show_hides_secrets_also_of_clouds_that_cannot_be_used_yet:
- …cannot start clusters on 'opennebula' yet…
test_show_of_a_broken_template_fails_and_says_why:
- '…:17: [cluster/broken] flavour: unknown key; did you mean ''flavor''?…'
test_wrong_words_are_usage_errors[words0-said0]:
- …`config show` needs the name of a template.…
test_wrong_words_are_usage_errors[words1-said1]:
- …`config playbooks` takes no name…
test_wrong_words_are_usage_errors[words2-said2]:
- '…invalid choice: ''verify''…'
