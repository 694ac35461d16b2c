---
class: storage
groups:
  glusterfs_server:
    nodes: 1+
    holds_data: true
    formerly: [gluster_data]
  glusterfs_client:
    formerly: [gluster_client]
answers: glusterfs_server
releases: {debian: 12, ubuntu: '22.04', rhel: 9-9}
unauthenticated_ports:
  - 24007-24008 # glusterd
  - 49152-60999 # bricks
