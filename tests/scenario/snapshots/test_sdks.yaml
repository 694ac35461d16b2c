test_cloud_whose_sdk_is_missing_hides_no_other:
- 'WARNING: Could not query cloud ''amazon'': Cloud provider ''ec2_boto'' in [cloud/amazon] requires the ''aws'' extra, which is not installed.'
- 'WARNING: Could not query cloud ''lab'': Cloud provider ''openstack'' in [cloud/lab] requires the ''openstack'' extra, which is not installed.'
test_missing_extra_is_one_line_before_anything_is_made[b025b043]:
- 'Cloud provider ''openstack'' in [cloud/lab] requires the ''openstack'' extra, which is not installed. To install it: …'
test_missing_extra_is_one_line_before_anything_is_made[on-amazon-amazon-ec2_boto-boto3-aws]:
- 'Cloud provider ''ec2_boto'' in [cloud/amazon] requires the ''aws'' extra, which is not installed. To install it: …'
