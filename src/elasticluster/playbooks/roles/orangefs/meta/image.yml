---
variables: [orangefs_archive, orangefs_checksum, orangefs_packages, orangefs_version]
files: [files/build-orangefs.sh]
cache: true
