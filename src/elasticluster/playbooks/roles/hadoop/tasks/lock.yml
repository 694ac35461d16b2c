---
- name: Stop the locked users' YARN applications
  elasticluster_script:
    name: lock.py
    args: ["{{ elasticluster_locked }}"]
    json: true
