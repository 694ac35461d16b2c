---
- name: Drain OpenPBS workers
  ansible.builtin.script:
    cmd: >-
      members.py leave {{ "wait" if elasticluster_leave.wait else "end" }} {{ elasticluster_leave.seconds }}
      {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  register: pbspro_busy
  changed_when: true

- name: Report jobs that are still running
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        pbspro: "{{ pbspro_busy.stdout_lines }}"
