test_unknown_key_for_a_documented_cloud_is_an_error[azure]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_for_a_documented_cloud_is_an_error[ec2_boto]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_for_a_documented_cloud_is_an_error[google]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_for_a_documented_cloud_is_an_error[opennebula]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
test_unknown_key_for_a_documented_cloud_is_an_error[openstack]:
- '[cloud/here] providr: unknown key; did you mean ''provider''?'
- '[cluster/slurm] flavr: unknown key; did you mean ''flavor''?'
