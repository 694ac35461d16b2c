test_newer_record_is_neither_read_nor_overwritten:
- Cluster `slurm` in sqlite:///… was written by a newer version of ElastiCluster…
- Cluster `slurm` in sqlite:///… was written by a newer version of ElastiCluster…
- Cluster `slurm` in sqlite:///… was written by a newer version of ElastiCluster…
test_corrupt_record_is_reported[[]-problem1]:
- 'Cluster `slurm` in sqlite:///… is corrupt: expected a JSON object.'
test_corrupt_record_is_reported[{-problem0]:
- 'Cluster `slurm` in sqlite:///… is corrupt: it is not valid JSON (Expecting property name enclosed in double quotes: line 1 column 2 (char 1)).'
test_database_owned_by_another_user_is_rejected:
- '… is owned by user nobody (…), not user root (0). It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown 0 …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user nobody (…), not user root (0). It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown 0 …`. Otherwise move it elsewhere, or run the command as its owner.'
test_non_database_file_is_reported:
- 'Cannot read the database sqlite:///…: file is not a database.'
test_newer_schema_version_is_rejected:
- The database sqlite:///… was set up by a newer version of ElastiCluster (schema version 2; the latest supported is 1).
test_invalid_url_is_rejected_immediately[://-message7]:
- Invalid database URL.
test_invalid_url_is_rejected_immediately[c619d1e5]:
- 'The database postgresql://u@h/x needs a driver that is not installed: No module named ''pg8000''.'
test_invalid_url_is_rejected_immediately[oracle://u:s3cret@h/x-message3]:
- Unsupported database type 'oracle'.
test_invalid_url_is_rejected_immediately[postgresql+odd://h/x-message5]:
- 'The database postgresql://h/x needs a driver that is not installed: Can''t load plugin: sqlalchemy.dialects:postgresql.odd.'
test_invalid_url_is_rejected_immediately[postgresql://u:s3cret@h:port/x-message6]:
- Invalid database URL.
test_invalid_url_is_rejected_immediately[sqlite://-message0]:
- The database URL 'sqlite://' does not specify a file.
test_invalid_url_is_rejected_immediately[sqlite:///:memory:-message1]:
- The database URL 'sqlite:///%3Amemory%3A' does not specify a file.
test_invalid_url_is_rejected_immediately[sqlite:///x.db?mode=ro-message2]:
- 'Unsupported options in database URL ''sqlite:///x.db?mode=ro'': mode.'
