---
elasticluster_spot_program: /usr/local/libexec/elasticluster-spot
elasticluster_spot_system: >-
  {{ elasticluster.systems | selectattr("name", "equalto", "elasticluster_spot") | first | default({"spot_nodes": [], "cloud": ""}) }}
# A container would see the notices of its host, and other clouds have other metadata services.
elasticluster_spot_is_spot: >-
  {{ inventory_hostname in elasticluster_spot_system.spot_nodes
     and elasticluster_spot_system.cloud in ["ec2_boto", "google"] and not common_system.container }}
elasticluster_spot_schedulers: # by group
  slurm_worker: slurm
  gridengine_worker: gridengine
  condor_worker: htcondor
  pbspro_worker: openpbs
elasticluster_spot_scheduler: >-
  {{ group_names | select("in", elasticluster_spot_schedulers) | map("extract", elasticluster_spot_schedulers) | first | default("") }}
elasticluster_spot_arguments:
  - "{{ 'google' if elasticluster_spot_system.cloud == 'google' else 'ec2' }}"
  - "{{ elasticluster_spot_url or 'http://169.254.169.254' }}"
  - "{{ elasticluster_spot_scheduler }}"
  - "{{ inventory_hostname }}"
