test_missing_sdk_hint_does_not_install_elasticluster_by_name[ec2_boto]:
- 'Cloud provider ''ec2_boto'' requires the ''aws'' extra, which is not installed.

  To install it: …'
test_missing_sdk_hint_does_not_install_elasticluster_by_name[google]:
- 'Cloud provider ''google'' requires the ''google'' extra, which is not installed.

  To install it: …'
test_missing_sdk_hint_does_not_install_elasticluster_by_name[openstack]:
- 'Cloud provider ''openstack'' requires the ''openstack'' extra, which is not installed.

  To install it: …'
test_record_with_two_places_is_refused_as_in_a_file:
- 'Cannot initialize cloud provider ''openstack'': os_cloud: takes its credentials from `clouds.yaml`; remove auth_url.'
test_registry_does_not_tell_a_secret_that_a_constructor_raised:
- 'Cannot initialize setup provider ''third_party_setups:Shy'': LookupError: not with ********'
test_registry_names_what_is_missing_of_an_incomplete_class:
- The cloud provider 'third_party_clouds:Half' does not implement get_ips, is_instance_running, stop_instance.
test_registry_suggests_the_name_that_was_meant:
- Unknown cloud provider 'dcoker'.
- 'Did you mean ''docker''? Available cloud providers: docker, ec2_boto, google, openstack, ssh. Specify a custom class as ''package.module:Class''.'
test_registry_tells_of_arguments_that_do_not_fit:
- 'Invalid arguments for cloud provider ''third_party_clouds:Positional'': missing a required argument: ''url''.'
test_registry_tells_what_a_constructor_raised:
- 'Cannot initialize setup provider ''third_party_setups:Picky'': LookupError: no x.sh here'
test_registry_tells_what_an_import_raised:
- 'The cloud provider ''third_party_broken:Any'' cannot be imported: ZeroDivisionError: division by zero'
test_registry_tells_why_an_import_path_does_not_work[no_such_module_x:C-why0]:
- 'The cloud provider ''…'' cannot be imported: No module named ''no_such_module_x'''
test_registry_tells_why_an_import_path_does_not_work[subprocess:Popen-why3]:
- The cloud provider 'subprocess:Popen' is not a subclass of elasticluster.providers.AbstractCloudProvider.
test_registry_tells_why_an_import_path_does_not_work[third_party_clouds:None_-why1]:
- 'The cloud provider ''…'' cannot be imported: module ''third_party_clouds'' has no attribute ''None_'''
test_registry_tells_why_an_import_path_does_not_work[third_party_clouds:number-why2]:
- The cloud provider 'third_party_clouds:number' is not a subclass of elasticluster.providers.AbstractCloudProvider.
test_setup_provider_is_not_spared_keys_that_it_does_not_know:
- 'Invalid arguments for setup provider ''third_party_setups:Script'': got an unexpected keyword argument ''scirpt''.'
