test_corrupt_snapshot_is_reported_and_not_overwritten[ \n-problem1]:
- '… is corrupt: it is empty.'
test_corrupt_snapshot_is_reported_and_not_overwritten["\xff"-problem4]:
- '… is corrupt: it is not valid JSON (''utf-8'' codec can''t decode byte 0xff in position 1: invalid start byte).'
test_corrupt_snapshot_is_reported_and_not_overwritten[-problem0]:
- '… is corrupt: it is empty.'
test_corrupt_snapshot_is_reported_and_not_overwritten[[1]-problem7]:
- '… is corrupt: the version field is missing or invalid.'
test_corrupt_snapshot_is_reported_and_not_overwritten[b6c34fc6]:
- '… is corrupt: invalid cluster data (TypeError(''list indices must be integers or slices, not str'')).'
test_corrupt_snapshot_is_reported_and_not_overwritten[content3-problem3]:
- '… is corrupt: it is nested too deeply.'
'test_corrupt_snapshot_is_reported_and_not_overwritten[{"name": "slurm"}-problem8]':
- '… is corrupt: the version field is missing or invalid.'
'test_corrupt_snapshot_is_reported_and_not_overwritten[{"version": 1, "cluster": {}}-problem5]':
- '… is corrupt: invalid cluster data (KeyError(''generation'')).'
'test_corrupt_snapshot_is_reported_and_not_overwritten[{"version": 1-problem2]':
- '… is corrupt: it is not valid JSON (Expecting '','' delimiter: line 1 column 14 (char 13)).'
test_corruption_in_the_middle_of_the_journal_is_an_error:
- '… is corrupt: checksum mismatch on line 1.'
- '… is corrupt: checksum mismatch on line 1.'
test_file_with_a_mismatched_cluster_name_is_rejected:
- '… contains cluster `slurm`, not `copy`.

  Rename this file and the cluster''s other files back to their original names.'
test_full_disk_is_reported_without_data_loss:
- 'Cannot write …/slurm.json: File too large.'
- 'Cannot write …/slurm.journal: File too large.'
test_held_lock_raises_cluster_locked_even_if_the_lock_file_is_empty:
- Cluster `slurm` is locked by an unknown process.
test_newer_version_is_neither_read_nor_overwritten:
- … was written by a newer version of ElastiCluster (state version 99; the latest supported is 10).
- … was written by a newer version of ElastiCluster (state version 99; the latest supported is 10).
- … was written by a newer version of ElastiCluster (state version 99; the latest supported is 10).
test_unreadable_file_is_reported:
- 'Cannot read …: Is a directory.'
