---
variables: [spark_archive, spark_checksum, spark_packages, spark_version]
files: []
cache: true
