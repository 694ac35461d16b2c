test_missing_extra_is_one_clear_line:
- 'Error: Storing clusters in a database requires the Python package sqlalchemy.

  To install it: …

  '
test_there_are_no_files_to_convert:
- Clusters in the database sqlite:///… do not need to be migrated.
