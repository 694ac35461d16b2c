test_hint_for_a_missing_sdk_does_not_suggest_the_elasticluster_package[ec2_boto]:
- 'Cloud provider ''ec2_boto'' requires the ''aws'' extra, which is not installed.

  To install it: …'
test_hint_for_a_missing_sdk_does_not_suggest_the_elasticluster_package[google]:
- 'Cloud provider ''google'' requires the ''google'' extra, which is not installed.

  To install it: …'
test_hint_for_a_missing_sdk_does_not_suggest_the_elasticluster_package[openstack]:
- 'Cloud provider ''openstack'' requires the ''openstack'' extra, which is not installed.

  To install it: …'
test_record_with_conflicting_endpoints_is_rejected:
- 'Cannot initialize cloud provider ''openstack'': os_cloud: takes its credentials from `clouds.yaml`; remove auth_url.'
test_constructor_exception_does_not_leak_secrets:
- 'Cannot initialize setup provider ''third_party_setups:Shy'': LookupError: not with ********'
test_incomplete_provider_class_reports_missing_methods:
- The cloud provider 'third_party_clouds:Half' does not implement get_ips, is_instance_running, stop_instance.
test_unknown_provider_suggests_the_closest_match:
- Unknown cloud provider 'dcoker'.
- 'Did you mean ''docker''? Available cloud providers: docker, ec2_boto, google, openstack, ssh. Specify a custom class as ''package.module:Class''.'
test_mismatched_provider_arguments_are_reported:
- 'Invalid arguments for cloud provider ''third_party_clouds:Positional'': missing a required argument: ''url''.'
test_constructor_exception_is_reported:
- 'Cannot initialize setup provider ''third_party_setups:Picky'': LookupError: no x.sh here'
test_import_exception_is_reported:
- 'The cloud provider ''third_party_broken:Any'' cannot be imported: ZeroDivisionError: division by zero'
test_invalid_import_path_is_reported_with_the_cause[no_such_module_x:C-why0]:
- 'The cloud provider ''…'' cannot be imported: No module named ''no_such_module_x'''
test_invalid_import_path_is_reported_with_the_cause[subprocess:Popen-why3]:
- The cloud provider 'subprocess:Popen' is not a subclass of elasticluster.providers.AbstractCloudProvider.
test_invalid_import_path_is_reported_with_the_cause[third_party_clouds:None_-why1]:
- 'The cloud provider ''…'' cannot be imported: module ''third_party_clouds'' has no attribute ''None_'''
test_invalid_import_path_is_reported_with_the_cause[third_party_clouds:number-why2]:
- The cloud provider 'third_party_clouds:number' is not a subclass of elasticluster.providers.AbstractCloudProvider.
test_unknown_setup_provider_key_is_rejected:
- 'Invalid arguments for setup provider ''third_party_setups:Script'': got an unexpected keyword argument ''scirpt''.'
