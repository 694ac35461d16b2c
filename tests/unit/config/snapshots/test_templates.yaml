test_unimplemented_documented_provider_loads_with_a_warning:
- 'config:2: [cloud/here] provider: cloud provider ''azure'' is not supported yet'
test_obsolete_keys_are_accepted_with_a_warning:
- 'config:7: [setup/slurm] safe_but_slower: ignored: setup never trades safety for speed'
- 'config:18: [cluster/slurm] node_name: ignored: node names are generated from the kind and an index'
test_template_node_counts_can_be_overridden:
- 'Template ''slurm'' has no nodes of kind ''gpu''

  Available node kinds: frontend, compute.'
test_full_check_finds_problems_in_every_section:
- 'config:1: [login/unused] image_user: missing required key (SSH login user)'
- 'config:3: [clowd/x] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]; did you mean ''cloud''?'
- 'config:8: [storage] storage_type: expected one of json, yaml, pickle, not ''xml'''
- 'config:10: [DEFAULT] expected [SECTION], KEY=VALUE or a comment'
- 'config:2: [login/unused] foo: ignored: unknown key'
- 'config:4: [cloud] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]'
- 'config:5: [cluster/a/b/c] invalid section name; expected [cloud/NAME], [login/NAME], [setup/NAME], [cluster/NAME] or [cluster/NAME/KIND]'
- 'config:6: [cluster/gone/compute] section [cluster/gone] not found'
test_errors_are_reported_in_a_setup_section_that_no_template_uses:
- 'config:19: [setup/other] fronted_var_slurm_mpi: node kind ''fronted'' is not defined in [setup/other]; did you mean ''frontend''?'
- 'config:20: [setup/other] playbok_path: unknown key; did you mean ''playbook_path''?'
test_storage_section_sets_the_storage_path_and_type:
- 'config:2: [storage] storage_path: expected a directory, sqlite:///PATH or postgresql://HOST/NAME, not ''mysql://''…'
- 'config:2: [storage] storage_path: expected a directory, sqlite:///PATH or postgresql://HOST/NAME, not ''sqlite:''…'
- 'config:2: [storage] storage_paht: unknown key; did you mean ''storage_path''?'
