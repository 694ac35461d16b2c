test_lost_brick_requires_manual_removal:
- 'b was recreated and its data had no replica. To accept the loss: gluster volume remove-brick glusterfs b:/srv/glusterfs/1 force

  '
test_removing_partial_replica_set_is_rejected:
- 'refused b it shares a subvolume with a: remove all or none

  '
test_reported_capacity_ignores_arbiter_bricks:
- GlusterFS has used 2.0 of 3.0 GB
test_server_is_kept_if_migration_is_incomplete[completed-7]:
- 'refused b some files could not be migrated: check free space on the remaining servers

  '
test_server_is_kept_if_migration_is_incomplete[failed-0]:
- 'refused b some files could not be migrated: check free space on the remaining servers

  '
test_server_is_kept_if_migration_is_incomplete[stopped-0]:
- 'refused b some files could not be migrated: check free space on the remaining servers

  '
test_status_reports_lost_servers[lost0-available]:
- 'server b is down: its files remain available'
- GlusterFS has used 2.0 of 3.0 GB
test_status_reports_lost_servers[lost1-cannot]:
- 'server b is down: files cannot be read or written'
- 'server c is down: files cannot be read or written'
- GlusterFS has used 2.0 of 3.0 GB
test_no_storage_pool_is_formed_if_there_are_fewer_servers_than_replicas:
- 'the volume needs 3 servers; reachable servers: b, c

  '
test_existing_volume_with_a_different_replica_count_is_reported_and_left_unchanged:
- 'cannot change the volume layout from ''replica 1'' to ''replica 3''

  '
