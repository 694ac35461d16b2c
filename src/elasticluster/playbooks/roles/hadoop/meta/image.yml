---
variables:
  - hadoop_archive
  - hadoop_checksum
  - hadoop_packages
  - hadoop_spark
  - hadoop_version
  - spark_archive
  - spark_checksum
  - spark_packages
  - spark_version
files: [../spark/tasks/install.yml, ../spark/defaults/*, ../spark/vars/*]
cache: true
