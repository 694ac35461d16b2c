---
- name: Check JupyterHub
  ansible.builtin.include_role:
    name: common
    tasks_from: check-command
  vars:
    common_check_group: jupyterhub
    common_check: >-
      {{ jupyterhub_probe }}
  when: jupyterhub_is_hub

- name: Check the users' Python
  ansible.builtin.include_role:
    name: common
    tasks_from: check-command
  vars:
    common_check_group: jupyterhub_worker
    common_check: "{{ jupyterhub_user_prefix }}/bin/python -I -c 'import traitlets'"
  when: "'jupyterhub_worker' in group_names"
