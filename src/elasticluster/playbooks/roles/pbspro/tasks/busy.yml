---
- name: List running jobs
  ansible.builtin.script:
    cmd: members.py busy
    executable: python3
  register: pbspro_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        pbspro: "{{ pbspro_busy.stdout_lines }}"
