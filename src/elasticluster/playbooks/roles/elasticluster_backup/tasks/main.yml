---
- name: Turn backups on or off
  ansible.builtin.include_tasks: "{{ 'enable.yml' if elasticluster_backup_request is defined else 'disable.yml' }}"
  when: "'elasticluster_set_up' not in group_names"
