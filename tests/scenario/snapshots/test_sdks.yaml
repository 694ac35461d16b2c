test_missing_sdk_is_reported_for_each_cloud:
- 'WARNING: Could not query cloud ''amazon'': Cloud provider ''ec2_boto'' in [cloud/amazon] requires the ''aws'' extra, which is not installed.'
- 'WARNING: Could not query cloud ''lab'': Cloud provider ''openstack'' in [cloud/lab] requires the ''openstack'' extra, which is not installed.'
test_missing_cloud_sdk_is_reported_in_one_line_before_starting[b025b043]:
- 'Cloud provider ''openstack'' in [cloud/lab] requires the ''openstack'' extra, which is not installed. To install it: …'
test_missing_cloud_sdk_is_reported_in_one_line_before_starting[on-amazon-amazon-ec2_boto-boto3-aws]:
- 'Cloud provider ''ec2_boto'' in [cloud/amazon] requires the ''aws'' extra, which is not installed. To install it: …'
