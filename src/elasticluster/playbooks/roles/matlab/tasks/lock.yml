---
- name: Cancel the locked users' MATLAB jobs
  elasticluster_script:
    name: lock.py
    args: ["{{ matlab_master }}", "{{ matlab_job_manager }}", "{{ matlab_license }}", "{{ elasticluster_locked }}"]
    json: true
