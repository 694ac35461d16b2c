test_cluster_of_a_newer_version_is_neither_read_nor_written_over:
- Cluster `slurm` in sqlite:///… was written by a newer version of ElastiCluster…
- Cluster `slurm` in sqlite:///… was written by a newer version of ElastiCluster…
- Cluster `slurm` in sqlite:///… was written by a newer version of ElastiCluster…
test_damaged_cluster_is_named[[]-problem1]:
- 'Cluster `slurm` in sqlite:///… is corrupt: expected a JSON object.'
test_damaged_cluster_is_named[{-problem0]:
- 'Cluster `slurm` in sqlite:///… is corrupt: it is not valid JSON (Expecting property name enclosed in double quotes: line 1 column 2 (char 1)).'
test_database_of_another_user_is_refused:
- '… is owned by user nobody (…), not user root (0). It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown 0 …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user nobody (…), not user root (0). It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown 0 …`. Otherwise move it elsewhere, or run the command as its owner.'
test_file_that_is_no_database_is_named:
- 'Cannot read the database sqlite:///…: file is not a database.'
test_tables_of_a_newer_version_are_refused:
- The database sqlite:///… was set up by a newer version of ElastiCluster (schema version 2; the latest supported is 1).
test_url_that_cannot_be_used_is_refused_at_once[://-message7]:
- Invalid database URL.
test_url_that_cannot_be_used_is_refused_at_once[c619d1e5]:
- 'The database postgresql://u@h/x needs a driver that is not installed: No module named ''pg8000''.'
test_url_that_cannot_be_used_is_refused_at_once[oracle://u:s3cret@h/x-message3]:
- Unsupported database type 'oracle'.
test_url_that_cannot_be_used_is_refused_at_once[postgresql+odd://h/x-message5]:
- 'The database postgresql://h/x needs a driver that is not installed: Can''t load plugin: sqlalchemy.dialects:postgresql.odd.'
test_url_that_cannot_be_used_is_refused_at_once[postgresql://u:s3cret@h:port/x-message6]:
- Invalid database URL.
test_url_that_cannot_be_used_is_refused_at_once[sqlite://-message0]:
- The database URL 'sqlite://' does not specify a file.
test_url_that_cannot_be_used_is_refused_at_once[sqlite:///:memory:-message1]:
- The database URL 'sqlite:///%3Amemory%3A' does not specify a file.
test_url_that_cannot_be_used_is_refused_at_once[sqlite:///x.db?mode=ro-message2]:
- 'Unsupported options in database URL ''sqlite:///x.db?mode=ro'': mode.'
