---
galaxy_info:
  author: The ElastiCluster developers
  description: OrangeFS parallel file system
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies: []
