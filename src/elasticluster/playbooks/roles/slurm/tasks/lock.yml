---
- name: Stop the locked users' Slurm jobs
  elasticluster_script:
    name: lock.py
    args: ["{{ elasticluster_locked }}"]
    json: true
