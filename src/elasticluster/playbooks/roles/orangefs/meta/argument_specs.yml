---
argument_specs:
  main:
    short_description: OrangeFS parallel file system
    description:
      - Creates one file system across all servers and mounts it at C(/pvfs2) on the clients. Runs after C(common),
        which configures package sources.
    options:
      orangefs_version:
        type: str
        default: ""
        description:
          - OrangeFS version. Built from upstream source once per cluster.
          - By default the version that the cluster already has, otherwise 2.10.0.
      orangefs_archive:
        type: str
        default: ""
        description:
          - Source archive to use instead of the upstream download, as an C(http) URL or an absolute local path.
      orangefs_checksum:
        type: str
        default: ""
        description:
          - Checksum of the archive, as C(sha512:…) or C(sha256:…). Required for versions other than 2.10.0 and 2.10.1.
          - By default the checksum of the upstream archive listed in C(vars/main.yml).
      orangefs_packages:
        type: list
        elements: str
        default: []
        description:
          - Packages to install instead of building from source, per node kind. Each is a package name, an C(http) URL
            or an absolute local path.
