---
# Sets up the systems selected by the inventory groups. Each system is a role with a standard set of task files.
# During a resize, existing nodes are in the `elasticluster_set_up` group, which is otherwise empty. `--limit` then
# includes only those existing nodes that need the new member list, such as controllers.
# A hung task fails after `timeout` seconds so that the other nodes can continue.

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

- name: Run health checks
  hosts: all
  gather_facts: false
  timeout: 1800
  tasks:
    - name: Run each system's health check
      ansible.builtin.include_tasks: tasks/system.yml
      loop: "{{ elasticluster.systems }}"
      tags: always
      loop_control: {loop_var: system, label: "{{ system.name }}"}
      vars:
        verb: check
        concerned: "{{ system.groups | intersect(group_names) | length > 0 }}"
