---
- name: Stop the locked users' OpenPBS jobs
  elasticluster_script:
    name: lock.py
    args: ["{{ elasticluster_locked }}"]
    json: true
