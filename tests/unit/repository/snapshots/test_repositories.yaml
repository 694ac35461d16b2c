test_migrate_cluster_accepts_an_object_or_a_name:
- 'The repository at … supports only yaml, not ''json''.

  Use MultiDiskRepository, which supports all formats.'
test_unknown_format_is_rejected_immediately:
- Unknown storage format 'xml'.
