---
# The first part of site.yml.

- name: Apply the common configuration
  hosts: all
  gather_facts: false # Python may not be installed yet
  timeout: 1800
  roles:
    - common

- name: Set up the systems
  hosts: all
  gather_facts: false
  timeout: 1800
  tasks:
    - name: Set up each system on its nodes
      ansible.builtin.include_tasks: tasks/system.yml
      loop: "{{ elasticluster.systems }}"
      tags: always
      loop_control: {loop_var: system, label: "{{ system.name }}"}
      vars:
        verb: main
        concerned: "{{ system.groups | intersect(group_names) | length > 0 }}"

    - name: End the locked users' jobs and processes # now that the schedulers are running
      ansible.builtin.include_role:
        name: common
        tasks_from: end-work
      vars:
        common_locked: "{{ (common_server_accounts.locked | default([])) + (common_client_accounts.locked | default([])) }}"
      when: common_locked | length > 0 and common_system.accounts and "elasticluster_set_up" not in group_names
