---
- name: Compare the users and groups with the owners of existing files
  elasticluster_script:
    name: owners.py
    args: [check]
    stdin: "{{ common_shared_files | combine({'users': common_users, 'groups': common_groups}) | to_json }}"
    json: true
  register: common_owners
  when: common_creates_homes and common_is_new and [common_users, common_groups] is any

- name: Reject an ID or name that has someone else's files # on all nodes, because each gives access to them
  ansible.builtin.fail:
    msg: "{{ common_owner_conflict }}"
  vars:
    common_owner_conflict: >-
      {{ (common_owners if common_creates_homes else hostvars[common_volume_server].common_owners).conflict | default("") }}
  when: common_owner_conflict != ""

- name: Look up the existing guest accounts # a replaced frontend may have lost their assignments
  elasticluster_script:
    name: guests.py
    args: [recall, "{{ elasticluster.uuid }}", "{{ common_users | list }}"]
    json: true
  register: common_recalled
  when: common_guests is not none and not common_creates_homes and common_system.accounts | default(false)

- name: Assign names and UIDs to the guests
  elasticluster_script:
    name: guests.py
    args: [assign, "{{ elasticluster.uuid }}"]
    stdin: "{{ common_shared_files | combine(common_guest_request) | to_json }}"
    json: true
  vars:
    common_guest_request:
      guests: "{{ common_guests or [] }}"
      class: "{{ common_class }}"
      is_enabled: "{{ common_guests is not none }}"
      is_setup: "{{ common_is_new }}"
      login: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
      users: "{{ common_users }}"
      former_users: "{{ common_former_users }}"
      groups: "{{ common_groups }}"
      survivors: >-
        {{ ansible_play_hosts | map("extract", hostvars) | map(attribute="common_recalled", default={})
           | selectattr("accounts", "defined") | map(attribute="accounts") | unique }}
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
    first_id: "{{ common_owners.first_id | default(0) }}"
    absent_nodes: "{{ common_absent_nodes }}"
  register: common_server_accounts
  when: common_creates_homes

- name: Set up users, groups and administrators
  elasticluster_accounts: *common_accounts
  register: common_client_accounts
  when: not common_creates_homes

- name: Give the guests a directory that they can only read
  elasticluster_script:
    name: class_files.py
    args: ["{{ elasticluster.nodes[inventory_hostname].image_user }}", "{{ common_assigned.guests.current | list }}"]
    json: true
  when: common_creates_homes and common_is_new and common_assigned.guests.current | default({}) | length > 0

- name: Limit the users' memory, processes and disk space
  ansible.builtin.include_tasks: user-limits.yml
  when: common_is_new
