test_cluster_is_converted_by_object_or_by_name:
- 'The repository at … supports only yaml, not ''json''.

  Use MultiDiskRepository, which supports all formats.'
test_unknown_format_is_refused_at_once:
- Unknown storage format 'xml'.
