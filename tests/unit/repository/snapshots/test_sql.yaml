test_missing_extra_is_one_clear_line:
- 'Error: To keep clusters in a database, the Python package sqlalchemy is needed.

  Install it, or ElastiCluster with its extra `sql`.

  '
test_there_are_no_files_to_convert:
- Clusters in … have no files that could be converted.
