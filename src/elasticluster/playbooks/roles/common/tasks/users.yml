---
# A user without a configured UID gets that of the home directory, so its server goes first.
- name: Set up users, groups, administrators and their directories
  elasticluster_accounts: &common_accounts
    cluster: "{{ elasticluster.uuid }}"
    login: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
    users: "{{ common_users }}"
    former_users: "{{ common_former_users }}"
    groups: "{{ common_groups }}"
    admins: "{{ common_admins }}"
    create_homes: "{{ common_creates_homes }}"
    absent_nodes: >- # reported by one node
      {{ elasticluster.members.values() | flatten | difference(ansible_play_hosts + elasticluster_pending | default({}) | list) | sort
         if inventory_hostname == ansible_play_hosts | first and not elasticluster_peers | default([]) else [] }}
  when: common_creates_homes

- name: Set up users, groups and administrators
  elasticluster_accounts: *common_accounts
  when: not common_creates_homes
