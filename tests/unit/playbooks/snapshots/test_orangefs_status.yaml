test_room_for_files_is_told[exit 124-found2]:
- the file system is not responding
test_room_for_files_is_told[f64b60b0]:
- 'the file system is not responding: Timed out'
test_room_for_files_is_told[script0-found0]:
- OrangeFS has used 3.0 of 4.0 GB
