---
elasticluster_storage_programs: /usr/local/libexec/elasticluster-storage
elasticluster_storage_job_file: /etc/elasticluster/storage/job-directory
elasticluster_storage_settings: >-
  {{ elasticluster.storage[elasticluster.nodes[inventory_hostname].kind]
     | default({"scratch": "", "local_disks": {}, "buckets": [], "endpoint": "", "region": ""}) }}
elasticluster_storage_packages: >-
  {{ (["mdadm", "e2fsprogs"] if elasticluster_storage_settings.scratch and elasticluster_storage_settings.local_disks.models else [])
     + (["rclone", "ca-certificates"] + elasticluster_storage_fuse if elasticluster_storage_settings.buckets else []) }}
# Before 1.62, rclone runs `fusermount`, which Enterprise Linux packages apart from `fusermount3`.
elasticluster_storage_fuse: "{{ ['fuse3', 'fuse'] if common_system.name == 'redhat-9' else ['fuse3'] }}"

elasticluster_storage_daemons: # the service that accepts jobs, by group
  slurm_worker: slurmd
  gridengine_worker: gridengine-exec
  condor_master: condor
  condor_worker: condor
  pbspro_worker: pbs
elasticluster_storage_daemon: >-
  {{ group_names | select("in", elasticluster_storage_daemons) | map("extract", elasticluster_storage_daemons) | first | default("") }}
