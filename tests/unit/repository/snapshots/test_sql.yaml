test_missing_sqlalchemy_produces_an_install_hint:
- 'Error: Storing clusters in a database requires the Python package sqlalchemy.

  To install it: …

  '
test_migrate_cluster_is_rejected_for_a_database:
- Clusters in the database sqlite:///… do not need to be migrated.
