---
galaxy_info:
  author: The ElastiCluster developers
  description: Holds the jobs that a pause has interrupted, and those that keep losing their workers
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
    - name: Ubuntu
      versions: [jammy, noble]
    - name: EL
      versions: ["9"]
dependencies: []
