---
- name: Stop the locked users' Grid Engine jobs
  elasticluster_script:
    name: lock.py
    args: ["{{ elasticluster_locked }}"]
    json: true
