test_document_without_cluster_is_damaged:
- '/s/slurm.json is damaged: cluster: expected a table, found nothing.'
test_document_without_version_is_not_ours[None]:
- '/s/slurm.json is damaged: it has no version, so this program did not write it.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_document_without_version_is_not_ours[stored0]:
- '/s/slurm.json is damaged: it has no version, so this program did not write it.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_document_without_version_is_not_ours[stored2]:
- '/s/slurm.json is damaged: it has no version, so this program did not write it.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_document_without_version_is_not_ours[stored3]:
- '/s/slurm.json is damaged: it has no version, so this program did not write it.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_document_without_version_is_not_ours[stored4]:
- '/s/slurm.json is damaged: it has no version, so this program did not write it.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_missing_and_unknown_attributes_are_named:
- '/s/slurm.json is damaged: cluster.nodes[0].spec: missing: kind; not known: ram.'
test_newer_version_says_so:
- '/s/slurm.json was written by a newer version of ElastiCluster (state version 7, this one knows up to 2).

  Use that version for this cluster, or install it here.'
test_two_nodes_of_one_name_are_refused:
- '/s/slurm.json is damaged: it holds two nodes called compute001.'
test_version_that_was_written_otherwise_is_named[2-text]:
- '/s/slurm.json is damaged: version: expected a whole number, found ….'
test_version_that_was_written_otherwise_is_named[2.0-a number]:
- '/s/slurm.json is damaged: version: expected a whole number, found ….'
test_what_json_cannot_hold_is_refused[extra0-problem0]:
- 'Cluster `slurm` cannot be stored: cluster.extra.path: something of type ''PosixPath'' cannot be written as JSON.'
test_what_json_cannot_hold_is_refused[extra1-problem1]:
- 'Cluster `slurm` cannot be stored: cluster.extra.ports: the key 22 is not a text.'
test_what_json_cannot_hold_is_refused[extra2-problem2]:
- 'Cluster `slurm` cannot be stored: cluster.extra.ratio[1]: nan cannot be written as JSON.'
test_wrong_value_is_named_and_not_shown[colour-red-problem11]:
- '/s/slurm.json is damaged: cluster: not known: colour.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[created-now-problem1]:
- '/s/slurm.json is damaged: cluster.created: expected a number, found text.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[kinds-compute-problem3]:
- '/s/slurm.json is damaged: cluster.kinds: expected a list, found text.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[min_nodes.compute-1.5-problem9]:
- '/s/slurm.json is damaged: cluster.min_nodes.compute: expected a whole number, found a number.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[name-7-problem0]:
- '/s/slurm.json is damaged: cluster.name: expected text, found a whole number.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[nodes-None-problem4]:
- '/s/slurm.json is damaged: cluster.nodes: expected a list, found nothing.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[nodes.0-value5-problem5]:
- '/s/slurm.json is damaged: cluster.nodes[0]: expected a table, found a list.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[nodes.0.failure.layer-air-problem8]:
- '/s/slurm.json is damaged: cluster.nodes[0].failure.layer: expected one of …, found ''air''.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[nodes.0.spec.flavor-None-problem7]:
- '/s/slurm.json is damaged: cluster.nodes[0].spec.flavor: expected text, found nothing.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[nodes.0.ssh_port-True-problem6]:
- '/s/slurm.json is damaged: cluster.nodes[0].ssh_port: expected a whole number, found true or false.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[ready-1-problem2]:
- '/s/slurm.json is damaged: cluster.ready: expected true or false, found a whole number.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
test_wrong_value_is_named_and_not_shown[secrets.munge_key-42-problem10]:
- '/s/slurm.json is damaged: cluster.secrets.munge_key: expected text, found a whole number.

  Put back a good copy of the file. Without one, move it away; the cluster''s machines, if there are any, are then only known to the cloud.'
