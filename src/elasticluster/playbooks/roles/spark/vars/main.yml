---
spark_is_master: "{{ 'spark_master' in group_names }}"
spark_is_worker: "{{ 'spark_worker' in group_names }}"
spark_is_new: "{{ 'elasticluster_set_up' not in group_names }}"
spark_master: "{{ elasticluster.groups.spark_master | first | default('') }}"
spark_hands_out: "{{ spark_master }}" # the node that has the software for all

# The release archive, and the checksums of those that were tried.
spark_urls:
  - https://dlcdn.apache.org/spark/spark-{{ spark_version }}/spark-{{ spark_version }}-bin-hadoop3.tgz
  - https://archive.apache.org/dist/spark/spark-{{ spark_version }}/spark-{{ spark_version }}-bin-hadoop3.tgz
spark_checksums:
  4.3.0: sha256:48f4eb55fe42758b3aff52c027b310479c7afe96205eddff3869cd951fa02505

# Memory in MB. Alone, Spark has three quarters of a worker for one executor, but for 256 MB. On YARN, or beside it, executors
# are a sixth of the smallest worker: some fit on each, and as many are started as a program has work for.
spark_on_yarn: "{{ elasticluster.groups.hadoop_tasktracker | default([]) | length > 0 }}"
spark_workers: "{{ elasticluster.groups.hadoop_tasktracker if spark_on_yarn else elasticluster.groups.spark_worker }}"
spark_node_mb: "{{ elasticluster.nodes[inventory_hostname].memory_mb | default(2048) | int }}"
spark_worker_mb: "{{ (spark_node_mb | int * (2 if spark_on_yarn else 3)) // 4 - 256 }}"
spark_smallest_mb: "{{ spark_workers | map('extract', elasticluster.nodes) | map(attribute='memory_mb', default=2048) | min }}"
spark_executor_mb: >-
  {{ spark_executor_memory_mb
     | default([512, spark_smallest_mb | int // 6 if spark_on_yarn else spark_smallest_mb | int * 3 // 4 - 256] | max) }}
spark_driver_mb: "{{ spark_driver_memory_mb | default([512, spark_node_mb | int // 4] | max) }}"

# For programs that are short or only coordinate: a simple compiler and collector let them start sooner.
spark_quick_java: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC

# What is in spark-defaults.conf; `spark_conf` is added to it.
spark_defaults:
  spark.master: "{{ 'spark://' ~ spark_master ~ ':7077' if spark_master else 'yarn' }}"
  spark.master.rest.enabled: false # it runs any code that is posted to port 6066
  spark.driver.memory: "{{ spark_driver_mb }}m"
  spark.executor.memory: "{{ spark_executor_mb }}m"
  spark.driver.maxResultSize: "{{ spark_driver_maxresultsize_mb | default(spark_driver_mb) }}m"
  spark.python.worker.memory: "{{ spark_python_worker_memory_mb | default(512) }}m"
  spark.dynamicAllocation.enabled: "{{ spark_on_yarn }}"
  spark.dynamicAllocation.initialExecutors: 2
  spark.yarn.am.memory: 512m
  spark.yarn.am.extraJavaOptions: "{{ spark_quick_java }}"
  spark.yarn.jars: local:/opt/spark/jars/* # which all nodes have
  spark.worker.cleanup.enabled: true
  spark.ui.reverseProxy: "{{ spark_master != '' }}" # the master's page leads to those of workers
  spark.ui.reverseProxyUrl: / # and these back to it
  spark.decommission.enabled: true # an executor hands over its data when its node leaves
  spark.storage.decommission.enabled: true

# The daemons of this node. Each is a service `spark-NAME`, and answers on the port of its web page.
spark_daemons: "{{ ([spark_master_daemon] if spark_is_master else []) + ([spark_worker_daemon] if spark_is_worker else []) }}"
spark_master_daemon: {name: master, command: master.Master --port 7077 --webui-port 8080, port: 8080}
spark_worker_daemon:
  name: worker
  command: >-
    worker.Worker --cores {{ elasticluster.nodes[inventory_hostname].cpus | default(1) }} --memory {{ spark_worker_mb }}m
    --webui-port 8081 --work-dir /var/lib/spark spark://{{ spark_master }}:7077
  port: 8081

# Settings with secrets are not world-readable. The login user owns them, because a new group applies only to new sessions.
spark_has_secrets: "{{ spark_conf | common_has_secrets }}"
spark_conf_owner: "{{ elasticluster.nodes[inventory_hostname].image_user if spark_has_secrets else 'root' }}"
spark_conf_group: "{{ 'cluster-secrets' if spark_has_secrets else 'root' }}"
spark_conf_mode: "{{ '0440' if spark_has_secrets else '0644' }}"
