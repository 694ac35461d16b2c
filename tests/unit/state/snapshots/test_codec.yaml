test_document_without_a_cluster_is_rejected:
- '/s/slurm.json is corrupt: cluster: expected a mapping, found null.'
test_document_without_a_version_is_rejected[None]:
- '/s/slurm.json is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_document_without_a_version_is_rejected[stored0]:
- '/s/slurm.json is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_document_without_a_version_is_rejected[stored2]:
- '/s/slurm.json is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_document_without_a_version_is_rejected[stored3]:
- '/s/slurm.json is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_document_without_a_version_is_rejected[stored4]:
- '/s/slurm.json is corrupt: the version field is missing or invalid.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_duplicate_node_names_are_rejected:
- '/s/slurm.json is corrupt: duplicate node name compute001.'
test_invalid_field_is_reported_without_its_value[colour-red-problem11]:
- '/s/slurm.json is corrupt: cluster: unknown: colour.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[created-now-problem1]:
- '/s/slurm.json is corrupt: cluster.created: expected a number, found a string.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[kinds-compute-problem3]:
- '/s/slurm.json is corrupt: cluster.kinds: expected a list, found a string.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[min_nodes.compute-1.5-problem9]:
- '/s/slurm.json is corrupt: cluster.min_nodes.compute: expected an integer, found a number.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[name-7-problem0]:
- '/s/slurm.json is corrupt: cluster.name: expected a string, found an integer.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[nodes-None-problem4]:
- '/s/slurm.json is corrupt: cluster.nodes: expected a list, found null.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[nodes.0-value5-problem5]:
- '/s/slurm.json is corrupt: cluster.nodes[0]: expected a mapping, found a list.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[nodes.0.failure.layer-air-problem8]:
- '/s/slurm.json is corrupt: cluster.nodes[0].failure.layer: expected one of create, boot, no address, gateway, proxy command, connection refused, timed out, host key, login, setup, check, found ''air''.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[nodes.0.spec.flavor-None-problem7]:
- '/s/slurm.json is corrupt: cluster.nodes[0].spec.flavor: expected a string, found null.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[nodes.0.ssh_port-True-problem6]:
- '/s/slurm.json is corrupt: cluster.nodes[0].ssh_port: expected an integer, found a boolean.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[ready-1-problem2]:
- '/s/slurm.json is corrupt: cluster.ready: expected a boolean, found an integer.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_invalid_field_is_reported_without_its_value[secrets.munge_key-42-problem10]:
- '/s/slurm.json is corrupt: cluster.secrets.munge_key: expected a string, found an integer.

  Restore the file from a backup. If you have none, move the file elsewhere; the cluster''s instances will keep running without a local record.'
test_malformed_version_is_reported[2-string]:
- '/s/slurm.json is corrupt: version: expected an integer, found a string.'
test_malformed_version_is_reported[2.0-a number]:
- '/s/slurm.json is corrupt: version: expected an integer, found a number.'
test_missing_and_unknown_attributes_are_reported:
- '/s/slurm.json is corrupt: cluster.nodes[0].spec: missing: kind; unknown: ram.'
test_newer_format_version_is_rejected:
- '/s/slurm.json was written by a newer version of ElastiCluster (state version 99; the latest supported is 10).

  Upgrade ElastiCluster to manage this cluster.'
test_non_json_values_are_rejected[extra0-problem0]:
- 'Cluster `slurm` cannot be stored: cluster.extra.path: a value of type ''PosixPath'' cannot be written as JSON.'
test_non_json_values_are_rejected[extra1-problem1]:
- 'Cluster `slurm` cannot be stored: cluster.extra.ports: the key 22 is not a string.'
test_non_json_values_are_rejected[extra2-problem2]:
- 'Cluster `slurm` cannot be stored: cluster.extra.ratio[1]: nan cannot be written as JSON.'
