---
# Ends whatever the users in `common_locked` still run. The schedulers come first, because they would start a
# queued job in the place of each one whose processes are killed.

- name: Hold the locked users' queued jobs, and cancel their running ones
  ansible.builtin.include_role: &common_lock_role
    name: "{{ common_scheduler }}"
    tasks_from: lock
  loop: "{{ common_schedulers }}"
  loop_control: {loop_var: common_scheduler}
  vars: &common_lock_vars
    elasticluster_locked: "{{ common_locked }}"
    common_schedulers: >-
      {{ elasticluster.systems | selectattr("answers", "equalto", inventory_hostname)
         | selectattr("verbs", "contains", "lock") | map(attribute="name") }}

- name: End the locked users' processes
  elasticluster_script:
    name: end_processes.py
    args: ["{{ common_locked }}"]
    json: true

- name: Stop the jobs that those processes have submitted meanwhile
  ansible.builtin.include_role: *common_lock_role
  loop: "{{ common_schedulers }}"
  loop_control: {loop_var: common_scheduler}
  vars: *common_lock_vars
