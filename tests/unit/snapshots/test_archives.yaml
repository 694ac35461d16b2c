test_import_rejects_a_mismatched_key:
- The key … does not match the public key of cluster `slurm`.
test_failed_save_during_import_leaves_no_files:
- …Cannot write …slurm.json…
test_export_replaces_a_file_only_with_overwrite:
- '… already exists.

  Use `--overwrite` to replace an existing file.'
test_export_to_an_invalid_path_is_rejected[folder-problem1]:
- '… already exists.

  Use `--overwrite` to replace an existing file.'
test_export_to_an_invalid_path_is_rejected[none/out-problem0]:
- 'Cannot write …: directory … does not exist.'
test_export_rejects_an_invalid_key_file:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_import_does_not_overwrite_a_leftover_ssh_key_file:
- 'A private key from an earlier cluster named `slurm` still exists: ….

  Recover that cluster with `elasticluster adopt`, or move the key elsewhere.'
test_import_rejects_a_cluster_already_stored_under_another_name:
- 'This cluster is already stored as `slurm`.

  Use the existing cluster; two records of the same instances would diverge.'
test_import_rejects_an_existing_name:
- 'Cluster `slurm` already exists.

  Use `--rename` to import under another name.'
test_import_rejects_an_invalid_name:
- 'Invalid cluster name ''../x''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_rejected_archive_leaves_no_files:
- 'Cannot import …: it is not a valid ZIP archive (…).

  Nothing was imported. Use an archive created by `elasticluster export`.'
