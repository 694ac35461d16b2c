---
- name: List running MATLAB tasks
  ansible.builtin.script:
    cmd: members.py busy
    executable: python3
  register: matlab_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        matlab: "{{ matlab_busy.stdout_lines }}"
