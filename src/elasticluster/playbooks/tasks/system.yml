---
# Runs the task file `verb` of `system` (an item of elasticluster.systems) on the nodes where `concerned` is true.
# Every node includes this file for every system, which keeps the systems in the same order on all nodes.

- name: Run role tasks for {{ system.name ~ ", " ~ verb }}
  ansible.builtin.include_role:
    name: "{{ system.name }}"
    tasks_from: "{{ verb }}"
    apply: {tags: "{{ system.name }}"}
  when:
    - verb in system.verbs
    - concerned
  tags: always
