---
- name: Create users with fixed UIDs
  ansible.builtin.user:
    name: "{{ item.key }}"
    uid: "{{ item.value }}"
    shell: /bin/bash
    create_home: "{{ common_shared_home == 'none' or inventory_hostname == (common_home_server or elasticluster.nodes | first) }}"
  loop: "{{ common_users | dict2items }}"
  loop_control: {label: "{{ item.key }}"}
