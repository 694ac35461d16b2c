---
# For nodes that have accounts from an earlier setup. users.yml does the rest, and reports any error in the roster.

- name: Find the guests who have left the roster
  elasticluster_script:
    name: guests.py
    args: [revoke, "{{ elasticluster.uuid }}"]
    stdin: "{{ {'guests': common_guests or [], 'class': common_class} | to_json }}"
    json: true
  register: common_remaining
  failed_when: false
  when: common_creates_homes

- name: Lock removed users, and end removed memberships and sudo rights
  elasticluster_accounts:
    revoke_only: true
    cluster: "{{ elasticluster.uuid }}"
    login: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
    users: "{{ common_users }}"
    former_users: "{{ common_former_users }}"
    guests: "{{ (common_remaining if common_creates_homes else hostvars[common_volume_server].common_remaining).guests | default({}) }}"
    groups: "{{ common_groups }}"
    admins: "{{ common_admins }}"
    absent_nodes: "{{ common_absent_nodes }}"
  register: common_revoked

- name: End the locked users' jobs and processes # systems.yml repeats this, and reports any failure
  ansible.builtin.include_tasks:
    file: end-work.yml
    apply: {ignore_errors: true} # a scheduler may be down until it is set up
  vars:
    common_locked: "{{ common_revoked.locked }}"
  when: common_revoked.locked | default([]) | length > 0
