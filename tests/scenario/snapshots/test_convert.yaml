test_cluster_whose_template_is_gone_is_not_stopped_and_it_is_said_what_to_do:
- '…Error: Cluster ''slurm'' has no cloud provider.

  Give one as `cloud_provider` when you make the cluster, or write its template `[cluster/slurm-on-openstack]` into the configuration.

  '
test_migrate_goes_on_after_a_damaged_file_and_fails_in_the_end:
- 'Error: …/bad.yaml is damaged: it is not YAML (…'
test_migrate_says_what_it_would_do_and_then_does_it:
- 'Cluster `paused` would be converted: paused.json, of the original ElastiCluster -> paused.json, version 2. The old file would be kept as paused.json.original.

  Cluster `slurm` would be converted: slurm.yaml, of the original ElastiCluster -> slurm.json, version 2. The old file would be kept as slurm.yaml.original.

  '
- …is kept as slurm.yaml.original.…
- 'Cluster `slurm` is up to date: slurm.json, version 2.

  '
