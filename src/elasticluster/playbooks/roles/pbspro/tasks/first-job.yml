---
- name: Raise the job counter
  elasticluster_script:
    name: set-first-job.sh
    args: ["{{ elasticluster_job_ids_first }}"]
  register: pbspro_numbered
  changed_when: "'changed' in pbspro_numbered.stdout_lines | default([])"
  failed_when: false

- name: Fail, because new jobs would overwrite the output of earlier ones
  ansible.builtin.fail:
    msg: >-
      the first job ID could not be raised to {{ elasticluster_job_ids_first }}, so new jobs would overwrite earlier output
      ({{ pbspro_numbered.stderr | default("") | trim or "no reason given" }}). Rerun `setup`. To start at 1 instead, move that
      output away, then run as root on this node: touch {{ pbspro_home }}/elasticluster-first-job
  when: pbspro_numbered.rc | default(1) != 0

- name: Start OpenPBS again
  elasticluster_service:
    name: pbs
    ready: /opt/pbs/bin/qstat -B
