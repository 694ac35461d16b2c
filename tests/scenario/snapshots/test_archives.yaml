test_archive_that_may_run_programs_is_imported_only_after_a_yes:
- "By these settings of the file, programs of this computer may be run, or files of it used:\n  setup.args.ansible_command=run ?[31mme\nWhoever wrote the file can do by them what you can do. Do you trust it? [y/N] \nError: This needs a confirmation, but standard input ended without an answer.\nAdd `--yes` if you are sure.\n"
test_cluster_is_exported_and_imported_without_its_configuration:
- 'Cluster `slurm` was exported to …/slurm.zip

  '
- '…Cluster `slurm` was imported.

  '
test_frontend_that_does_not_answer_is_named_by_gc3pie_config:
- 'Error: Cannot log in to compute001 of cluster `slurm`.

  `elasticluster -c … -s … ssh slurm` says why.

  '
test_keys_are_exported_only_after_a_yes:
- …Add `--yes` if you are sure.…
- …Do you want to write keys and passwords into it? [y/N]…
- …Do you want to write keys and passwords into it? [y/N]…
test_what_is_left_out_is_said_at_both_ends:
- 'Cluster `slurm` was exported to …/moved.zip

  '
- 'Not in the file: key, secrets.munge_key, secrets.ssh_ca_key.

  Elsewhere the cluster can be listed; to log in to it, give its private key to `import`.

  New secrets are made by the first `setup` there; run that before you resize it.

  '
- 'WARNING: The private key that opens the nodes is not here: the cluster can be listed and stopped, but not logged in to or set up. Put it into place: …/mine.key

  WARNING: Not in the file: secrets.munge_key, secrets.ssh_ca_key.

  WARNING: Before you resize the cluster, make new secrets: …

  '
