test_missing_extra_is_one_clear_line:
- 'Error: Storing clusters in a database requires the Python package sqlalchemy.

  Install it, or ElastiCluster with its extra `sql`.

  '
test_there_are_no_files_to_convert:
- Clusters in the database sqlite:///… do not need to be migrated.
