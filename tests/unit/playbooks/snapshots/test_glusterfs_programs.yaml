test_lost_files_are_not_given_up_silently:
- 'b was recreated and its data had no replica. To accept the loss: gluster volume remove-brick glusterfs b:/srv/glusterfs/1 force

  '
test_part_of_a_set_is_refused:
- 'refused b it shares a subvolume with a: remove all or none

  '
test_room_for_files_is_not_that_of_a_server_that_keeps_only_names:
- GlusterFS has used 2.0 of 3.0 GB
test_server_stays_whose_files_were_not_all_moved[completed-7]:
- 'refused b some files could not be migrated: check free space on the remaining servers

  '
test_server_stays_whose_files_were_not_all_moved[failed-0]:
- 'refused b some files could not be migrated: check free space on the remaining servers

  '
test_server_stays_whose_files_were_not_all_moved[stopped-0]:
- 'refused b some files could not be migrated: check free space on the remaining servers

  '
test_status_names_lost_servers[lost0-available]:
- 'server b is down: its files remain available'
- GlusterFS has used 2.0 of 3.0 GB
test_status_names_lost_servers[lost1-cannot]:
- 'server b is down: files cannot be read or written'
- 'server c is down: files cannot be read or written'
- GlusterFS has used 2.0 of 3.0 GB
test_too_few_servers_for_a_volume_do_not_learn_of_each_other:
- 'the volume needs 3 servers; reachable servers: b, c

  '
test_volume_of_another_kind_is_left_as_it_is:
- 'cannot change the volume layout from ''replica 1'' to ''replica 3''

  '
