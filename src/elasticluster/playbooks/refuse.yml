---
# Checks whether removing the nodes in `elasticluster_leave` would lose data. Makes no changes.

- name: Check that nodes can be removed safely
  hosts: all
  gather_facts: false
  timeout: 120
  tasks:
    - name: Check each system for potential data loss
      ansible.builtin.include_tasks: tasks/system.yml
      loop: "{{ elasticluster.systems }}"
      tags: always
      loop_control: {loop_var: system, label: "{{ system.name }}"}
      vars:
        verb: refuse
        concerned: "{{ inventory_hostname == system.answers }}"
