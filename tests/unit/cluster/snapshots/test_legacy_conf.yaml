test_get_configurator_uses_the_given_config_and_storage:
- '…: file not found'
test_configurator_rejects_unknown_templates_and_invalid_values:
- 'Template ''mni'' not found in cluster_conf; did you mean ''mini''?

  Templates: mini.'
test_reader_reports_all_errors_with_file_and_line:
- '…:8: [login/debian] image_sudo: expected yes or no, not ''maybe''

  …:18: [cluster/slurm] login: section [login/deban] not found; did you mean ''debian''?'
test_reader_rejects_a_file_without_templates:
- '…: no templates defined: add a [cluster/NAME] section'
test_validator_reports_invalid_settings[config0-message0]:
- 'cluster_conf: no templates defined: add a [cluster/NAME] section'
test_validator_reports_invalid_settings[config1-message1]:
- 'cluster_conf: expected a dictionary, not list'
test_validator_reports_invalid_settings[config2-message2]:
- 'cluster_conf: [login/mini] expected a dictionary, not int

  cluster_conf: [login/mini] image_user: missing required key (SSH login user)'
test_validator_reports_invalid_settings[config3-message3]:
- 'cluster_conf: [cluster/mini/node] flavor: expected a string, a number or a list'
test_validator_reports_invalid_settings[config4-message4]:
- 'cluster_conf: [cluster/mini] node_nodes: expected an integer, not ''two'''
test_validator_reports_invalid_settings[config5-message5]:
- 'cluster_conf: [cluster/mini] cloud: missing required key (name of a [cloud/…] section)'
test_invalid_template_is_skipped_with_a_warning[<lambda>0]:
- 'Skipping invalid template ''half'':'
- '…:29: [cluster/half] login: missing required key (name of a [login/…] section)'
- '…:31: [clutser/x] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''cluster''?'
test_invalid_template_is_skipped_with_a_warning[<lambda>1]:
- 'Skipping invalid template ''half'':'
- '…:29: [cluster/half] login: missing required key (name of a [login/…] section)'
- '…:31: [clutser/x] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''cluster''?'
test_invalid_template_is_skipped_with_a_warning[<lambda>2]:
- 'Skipping invalid template ''half'':'
- '…:29: [cluster/half] login: missing required key (name of a [login/…] section)'
- '…:31: [clutser/x] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''cluster''?'
test_invalid_template_is_skipped_with_a_warning[load_config_files]:
- 'Skipping invalid template ''half'':'
- '…:29: [cluster/half] login: missing required key (name of a [login/…] section)'
- '…:31: [clutser/x] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''cluster''?'
