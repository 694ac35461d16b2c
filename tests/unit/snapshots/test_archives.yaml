test_another_key_than_the_clusters_is_refused:
- The nodes of cluster `slurm` accept another key than ….
test_cluster_that_cannot_be_stored_leaves_nothing:
- …Cannot write …slurm.json…
test_export_replaces_a_file_only_if_told_to:
- '… exists already.

  `--overwrite` replaces a file.'
test_export_to_a_place_that_takes_no_file_is_refused[folder-problem1]:
- …folder.zip exists already.…
test_export_to_a_place_that_takes_no_file_is_refused[none/out-problem0]:
- '…out.zip cannot be written: there is no folder…'
test_file_that_is_no_key_is_not_exported_as_one:
- … is not a private key…
test_import_leaves_the_key_of_a_lost_cluster_alone:
- …There is a key of a cluster `slurm` whose record is lost…
test_import_refuses_a_cluster_that_is_here_under_another_name:
- '…Cluster `slurm` is the same cluster: it has the same machines…'
test_import_refuses_a_name_that_exists:
- 'There is a cluster `slurm` here already.

  Give it another name with `--rename`.'
test_import_refuses_an_impossible_name:
- …'../x' cannot be the name of a cluster…
test_refused_archive_leaves_nothing:
- …bad.zip cannot be imported…
