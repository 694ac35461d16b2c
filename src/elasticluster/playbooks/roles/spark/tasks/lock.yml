---
- name: Kill the locked users' Spark drivers
  elasticluster_script:
    name: lock.py
    args: ["{{ elasticluster_locked }}"]
    json: true
