test_another_key_than_the_clusters_is_refused:
- The key … does not match the public key of cluster `slurm`.
test_cluster_that_cannot_be_stored_leaves_nothing:
- …Cannot write …slurm.json…
test_export_replaces_a_file_only_if_told_to:
- '… already exists.

  Use `--overwrite` to replace an existing file.'
test_export_to_a_place_that_takes_no_file_is_refused[folder-problem1]:
- '… already exists.

  Use `--overwrite` to replace an existing file.'
test_export_to_a_place_that_takes_no_file_is_refused[none/out-problem0]:
- 'Cannot write …: directory … does not exist.'
test_file_that_is_no_key_is_not_exported_as_one:
- '… is not a valid private key: expected a file that begins with `-----BEGIN … PRIVATE KEY-----`.

  `user_key_private` is usually the file without the `.pub` extension.'
test_import_leaves_the_key_of_a_lost_cluster_alone:
- 'A private key from an earlier cluster named `slurm` still exists: ….

  Recover that cluster with `elasticluster adopt`, or move the key elsewhere.'
test_import_refuses_a_cluster_that_is_here_under_another_name:
- 'This cluster is already stored as `slurm`.

  Use the existing cluster; two records of the same instances would diverge.'
test_import_refuses_a_name_that_exists:
- 'Cluster `slurm` already exists.

  Use `--rename` to import under another name.'
test_import_refuses_an_impossible_name:
- 'Invalid cluster name ''../x''.

  Use up to 100 letters, digits, ''.'', ''_'', ''+'' and ''-'', starting with a letter or digit.'
test_refused_archive_leaves_nothing:
- 'Cannot import …: it is not a valid ZIP archive (…).

  Nothing was imported. Use an archive created by `elasticluster export`.'
