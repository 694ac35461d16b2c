---
- name: Assign names and UIDs to the guests
  elasticluster_script:
    name: guests.py
    args: [assign, "{{ elasticluster.uuid }}"]
    stdin: "{{ common_guest_request | to_json }}"
    json: true
  vars:
    common_guest_request:
      guests: "{{ common_guests or [] }}"
      is_enabled: "{{ common_guests is not none }}"
      is_setup: "{{ common_is_new }}"
      login: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
      users: "{{ common_users }}"
      former_users: "{{ common_former_users }}"
      groups: "{{ common_groups }}"
  when: common_creates_homes and (common_is_new or common_guests is not none)

- name: Read the guests' names and UIDs
  elasticluster_script:
    name: guests.py
    args: [list, "{{ elasticluster.uuid }}"]
    json: true
  register: common_assigned
  when: common_guests is not none

# A user without a configured UID gets that of the home directory, so its server goes first.
- name: Set up users, groups, administrators and their directories
  elasticluster_accounts: &common_accounts
    cluster: "{{ elasticluster.uuid }}"
    login: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
    users: "{{ common_users }}"
    former_users: "{{ common_former_users }}"
    guests: "{{ common_assigned.guests | default({}) }}"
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

- name: Limit the users' memory
  ansible.builtin.include_tasks: user-memory.yml
  when: common_is_new
