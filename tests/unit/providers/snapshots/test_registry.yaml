test_record_with_two_places_is_refused_as_in_a_file:
- 'The cloud provider ''openstack'' cannot be made: os_cloud: `clouds.yaml` says that already: remove auth_url.'
test_registry_does_not_tell_a_secret_that_a_constructor_raised:
- 'The setup provider ''third_party_setups:Shy'' cannot be made: LookupError: not with ********'
test_registry_names_what_is_missing_of_an_incomplete_class:
- 'The cloud provider ''third_party_clouds:Half'' is not complete: it lacks get_ips, is_instance_running, stop_instance.'
test_registry_suggests_the_name_that_was_meant:
- There is no cloud provider called 'dcoker'.
- 'Did you mean ''docker''? These cloud providers exist: docker, ec2_boto, google, openstack. A class of your own is given as ''package.module:Class''.'
test_registry_tells_of_arguments_that_do_not_fit:
- 'The cloud provider ''third_party_clouds:Positional'' cannot be made with its arguments: missing a required argument: ''url''.'
test_registry_tells_what_a_constructor_raised:
- 'The setup provider ''third_party_setups:Picky'' cannot be made: LookupError: no x.sh here'
test_registry_tells_what_an_import_raised:
- 'The cloud provider ''third_party_broken:Any'' cannot be imported: ZeroDivisionError: division by zero'
test_registry_tells_why_an_import_path_does_not_work[no_such_module_x:C-why0]:
- 'The cloud provider ''…'' cannot be imported: No module named ''no_such_module_x'''
test_registry_tells_why_an_import_path_does_not_work[subprocess:Popen-why3]:
- The cloud provider '…' is no subclass of elasticluster.providers.AbstractCloudProvider.
test_registry_tells_why_an_import_path_does_not_work[third_party_clouds:None_-why1]:
- 'The cloud provider ''…'' cannot be imported: module ''third_party_clouds'' has no attribute ''None_'''
test_registry_tells_why_an_import_path_does_not_work[third_party_clouds:number-why2]:
- The cloud provider '…' is no subclass of elasticluster.providers.AbstractCloudProvider.
test_setup_provider_is_not_spared_keys_that_it_does_not_know:
- 'The setup provider ''third_party_setups:Script'' cannot be made with its arguments: got an unexpected keyword argument ''scirpt''.'
