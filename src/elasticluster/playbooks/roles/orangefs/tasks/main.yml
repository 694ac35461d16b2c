---
- name: Install OrangeFS
  ansible.builtin.import_tasks: install.yml

- name: Check that OrangeFS is installed
  ansible.builtin.include_role:
    name: common
    tasks_from: supplied-check
  vars:
    common_supplied: "{{ orangefs_supplied }}"

- name: Set up OrangeFS servers
  ansible.builtin.include_tasks: server.yml
  when: orangefs_is_server

- name: Write /etc/pvfs2tab
  ansible.builtin.copy:
    content: |
      {{ orangefs_source }} /pvfs2 pvfs2 defaults 0 0
    dest: /etc/pvfs2tab
    owner: root
    group: root
    mode: "0644"

- name: Set up OrangeFS clients
  ansible.builtin.include_tasks: client.yml
  when: orangefs_is_client
