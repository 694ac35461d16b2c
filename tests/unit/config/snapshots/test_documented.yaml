test_libcloud_needs_its_driver_and_hands_on_the_rest:
- 'config:1: [cloud/here] driver_name: missing required key (Libcloud driver, such as exoscale)'
test_unknown_key_of_a_documented_cloud_is_a_problem[azure]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_of_a_documented_cloud_is_a_problem[ec2_boto]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_of_a_documented_cloud_is_a_problem[google]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_of_a_documented_cloud_is_a_problem[opennebula]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_of_a_documented_cloud_is_a_problem[openstack]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
