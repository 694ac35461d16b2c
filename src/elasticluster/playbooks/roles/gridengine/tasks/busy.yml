---
- name: List running jobs
  ansible.builtin.script:
    cmd: members.py busy
    executable: python3
  register: gridengine_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        gridengine: "{{ gridengine_busy.stdout_lines }}"
