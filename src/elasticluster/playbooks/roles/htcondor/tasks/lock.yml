---
- name: Stop the locked users' HTCondor jobs
  elasticluster_script:
    name: lock.py
    args: ["{{ elasticluster_locked }}"]
    json: true
