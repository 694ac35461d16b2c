test_conflicting_keys_produce_one_error_with_a_location[2fbe2333]:
- 'config:5: [cloud/here] ec2_profile: cannot be combined with ec2_access_key; remove one of them'
test_conflicting_keys_produce_one_error_with_a_location[512da5e9]:
- 'config:3: [cloud/here] token: password and token are mutually exclusive; keep only one'
test_conflicting_keys_produce_one_error_with_a_location[7c5cfcfc]:
- 'config:3: [cloud/here] tags: invalid tag ''Owner'': expected NAME=VALUE, without the reserved prefix ''elasticluster.'''
test_conflicting_keys_produce_one_error_with_a_location[a1e590fe]:
- 'config:3: [cloud/here] os_cloud: takes its credentials from `clouds.yaml`; remove auth_url'
test_conflicting_keys_produce_one_error_with_a_location[c13c3f94]:
- 'config:3: [cloud/here] application_credential_secret: requires either application_credential_id, or application_credential_name and username'
test_conflicting_keys_produce_one_error_with_a_location[db94bece]:
- 'config:17: [cluster/slurm] boot_disk_iops: requires boot_disk_type=io1, io2 or gp3'
test_conflicting_keys_produce_one_error_with_a_location[ec2_boto--boot_disk_iops=100-expected3]:
- 'config:16: [cluster/slurm] boot_disk_iops: requires boot_disk_type=io1, io2 or gp3'
test_conflicting_keys_produce_one_error_with_a_location[ec2_boto--boot_disk_type=io1-expected5]:
- 'config:16: [cluster/slurm] boot_disk_type: disk type io1 requires boot_disk_iops'
test_conflicting_keys_produce_one_error_with_a_location[ec2_boto-ec2_secret_key=s--expected0]:
- 'config:3: [cloud/here] ec2_secret_key: requires ec2_access_key'
test_conflicting_keys_produce_one_error_with_a_location[ec2_boto-vpc=mine--expected2]:
- 'config:9: [cluster/slurm] network_ids: is required because [cloud/…] sets vpc=mine; list subnets of that VPC'
test_conflicting_keys_produce_one_error_with_a_location[ed82f631]:
- 'config:3: [cloud/here] application_credential_name: requires username; alternatively, set application_credential_id'
test_check_warns_when_file_overrides_an_environment_variable:
- 'config:4: [cloud/here] username: overrides $OS_USERNAME, which has a different value'
- 'config:4: [cloud/here] username: overrides $OS_USERNAME, which has a different value'
test_invalid_environment_value_reports_the_variable_name:
- 'config:1: [cloud/here] $OS_IDENTITY_API_VERSION: expected one of 2, 3, not ''5'''
