test_configurator_of_the_root_reads_file_and_storage:
- '…/.elasticluster/config: there is no such file…'
test_configurator_refuses_unknown_templates_and_what_is_wrong:
- There is no template 'mni' in cluster_conf…
test_reader_names_everything_that_is_wrong_with_file_and_line:
- '…:8: [login/debian] image_sudo: expected yes or no, not ''maybe''

  …:18: [cluster/slurm] login: there is no section [login/deban]; did you mean ''debian''?'
test_reader_refuses_a_file_without_templates:
- '…: there is no section [cluster/NAME], so there is nothing to start'
test_validator_names_what_is_wrong[config0-message0]:
- 'cluster_conf: there is no section [cluster/NAME], so there is nothing to start'
test_validator_names_what_is_wrong[config1-message1]:
- 'cluster_conf: expected a dictionary, not list'
test_validator_names_what_is_wrong[config2-message2]:
- 'cluster_conf: [login/mini] expected a dictionary, not int

  cluster_conf: [login/mini] image_user: is missing: user to log in as'
test_validator_names_what_is_wrong[config3-message3]:
- 'cluster_conf: [cluster/mini/node] flavor: expected a text, a number or a list'
test_validator_names_what_is_wrong[config4-message4]:
- 'cluster_conf: [cluster/mini] node_nodes: expected a whole number, not ''two'''
test_validator_names_what_is_wrong[config5-message5]:
- 'cluster_conf: [cluster/mini] cloud: is missing: name of a [cloud/…] section'
test_wrong_template_is_left_out_with_a_warning[<lambda>0]:
- 'Template ''half'' is left out:'
- '…:…: [cluster/half] login: is missing: name of a [login/…] section'
- '…:…: [clutser/x] no such section; expected …; did you mean ''cluster''?'
test_wrong_template_is_left_out_with_a_warning[<lambda>1]:
- 'Template ''half'' is left out:'
- '…:…: [cluster/half] login: is missing: name of a [login/…] section'
- '…:…: [clutser/x] no such section; expected …; did you mean ''cluster''?'
test_wrong_template_is_left_out_with_a_warning[<lambda>2]:
- 'Template ''half'' is left out:'
- '…:…: [cluster/half] login: is missing: name of a [login/…] section'
- '…:…: [clutser/x] no such section; expected …; did you mean ''cluster''?'
test_wrong_template_is_left_out_with_a_warning[load_config_files]:
- 'Template ''half'' is left out:'
- '…:…: [cluster/half] login: is missing: name of a [login/…] section'
- '…:…: [clutser/x] no such section; expected …; did you mean ''cluster''?'
