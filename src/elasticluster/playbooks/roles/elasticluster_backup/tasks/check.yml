---
- name: Prepare the bucket for backups # reports a failure that enable.yml has put off
  ansible.builtin.fail:
    msg: "{{ elasticluster_backup_installed.stderr }}"
  when: elasticluster_backup_installed.rc | default(0) != 0
