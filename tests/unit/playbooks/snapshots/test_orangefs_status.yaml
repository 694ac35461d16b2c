test_disk_usage_is_reported[exit 124-found2]:
- the file system is not responding
test_disk_usage_is_reported[f64b60b0]:
- 'the file system is not responding: Timed out'
test_disk_usage_is_reported[script0-found0]:
- OrangeFS has used 3.0 of 4.0 GB
