test_failed_instance_check_is_logged:
- 'WARNING  elasticluster:… Could not query instance m-0: is_instance_running failed: RuntimeError: no route

  '
test_legacy_argument_order_rejects_duplicate_and_extra_arguments:
- …Cluster() got multiple values for argument 'setup_provider'…
- Cluster() takes at most 7 arguments in the legacy order, not 8
test_start_failure_setting_accepts_only_keep_or_stop:
- Invalid `start_failure` 'destroy'; expected 'keep' or 'stop'.
test_failed_start_keeps_or_destroys_instances_as_configured[keep-2]:
- …Cluster 'slurm' is not ready…
test_failed_start_keeps_or_destroys_instances_as_configured[stop-0]:
- …Cluster 'slurm' is not ready…
