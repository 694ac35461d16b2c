---
# For roles whose configuration contains secrets and is read by daemons and users alike. They set `common_daemon_users`.

- name: Create the cluster-secrets group
  ansible.builtin.group:
    name: cluster-secrets
    system: true

- name: Add daemon accounts and cluster users to the cluster-secrets group
  ansible.builtin.user:
    name: "{{ item }}"
    groups: [cluster-secrets]
    append: true
    create_home: false
  loop: "{{ common_daemon_users + common_users | list }}"
