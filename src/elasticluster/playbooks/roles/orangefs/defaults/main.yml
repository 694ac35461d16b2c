---
orangefs_version: ""
orangefs_archive: ""
orangefs_checksum: ""
orangefs_packages: []
