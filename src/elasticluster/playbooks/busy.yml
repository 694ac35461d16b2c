---
# Reports the jobs running on each node.

- name: List running jobs
  hosts: all
  gather_facts: false
  timeout: 120
  tasks:
    - name: Query each system for running jobs
      ansible.builtin.include_tasks: tasks/system.yml
      loop: "{{ elasticluster.systems }}"
      tags: always
      loop_control: {loop_var: system, label: "{{ system.name }}"}
      vars:
        verb: busy
        concerned: "{{ inventory_hostname == system.answers }}"
