test_cluster_is_converted_by_object_or_by_name:
- …are not stored as 'json' here, but as yaml…
test_unknown_format_is_refused_at_once:
- Clusters cannot be stored as 'xml'.
