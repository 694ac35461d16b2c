---
variables: [pbspro_archive, pbspro_checksum, pbspro_packages, pbspro_version]
files: [files/build-openpbs.sh]
cache: true
