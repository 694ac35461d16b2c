---
variables: [glusterfs_packages]
files: []
cache: true
