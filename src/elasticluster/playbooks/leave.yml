---
# Stops scheduling jobs on the nodes in `elasticluster_leave` and reports their remaining jobs.

- name: Drain nodes before removal
  hosts: all
  gather_facts: false
  timeout: 300
  tasks:
    - name: Drain the nodes in each system
      ansible.builtin.include_tasks: tasks/system.yml
      loop: "{{ elasticluster.systems }}"
      tags: always
      loop_control: {loop_var: system, label: "{{ system.name }}"}
      vars:
        verb: leave
        concerned: "{{ inventory_hostname == system.answers }}"
