---
- name: Drain Grid Engine workers
  ansible.builtin.script:
    cmd: >-
      members.py leave {{ "wait" if elasticluster_leave.wait else "end" }} {{ elasticluster_leave.seconds }}
      {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  register: gridengine_busy
  changed_when: true

- name: Report jobs that are still running
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        gridengine: "{{ gridengine_busy.stdout_lines }}"
