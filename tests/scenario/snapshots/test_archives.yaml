test_importing_archive_with_custom_commands_requires_confirmation:
- "These settings in the archive can run local programs or access your files and credentials:\n  setup.args.ansible_command=run ?[31mme\nThey let the archive's author act with your privileges. Do you trust it? [y/N] \nError: Confirmation required, but standard input ended without an answer.\nAdd `--yes` if you are sure.\n"
test_export_and_import_work_without_configuration:
- 'Cluster `slurm` was exported to …/slurm.zip

  '
- '…Cluster `slurm` was imported.

  '
test_gc3pie_config_reports_unreachable_frontend:
- 'Error: Cannot log in to compute001 of cluster `slurm`.

  Run `elasticluster -c … -s … ssh slurm` to see the SSH error.

  '
test_exporting_keys_requires_confirmation:
- …Add `--yes` if you are sure.…
- 'Anyone with this archive will be able to log in to every node of cluster `slurm` and read its secrets. Do you want to include keys and passwords? [y/N] Error: Nothing was changed.

  '
- 'Anyone with this archive will be able to log in to every node of cluster `slurm` and read its secrets. Do you want to include keys and passwords? [y/N] '
test_export_and_import_both_report_omitted_secrets:
- 'Cluster `slurm` was exported to …/moved.zip

  '
- 'Not included in the archive: key, secrets.munge_key, secrets.ssh_ca_key.

  To log in to the imported cluster, pass its private key to `import` with `--key`.

  After importing, run `setup` to generate new secrets before you resize the cluster.

  '
- 'WARNING: The SSH private key is missing. You can list and stop the cluster, but not log in or run `setup`. Copy the key to: …

  WARNING: Not included in the archive: secrets.munge_key, secrets.ssh_ca_key.

  WARNING: Before you resize the cluster, generate new secrets: elasticluster -c … -s … setup mine

  '
