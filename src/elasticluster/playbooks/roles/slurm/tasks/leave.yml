---
- name: Drain Slurm workers
  elasticluster_script:
    name: members.py
    args:
      - leave
      - "{{ 'wait' if elasticluster_leave.wait else 'end' }}"
      - "{{ elasticluster_leave.seconds }}"
      - "{{ elasticluster_leave.nodes }}"
    stdin: "{{ elasticluster_leave.lost | default([]) | join(' ') }}"
  register: slurm_busy
  changed_when: true

- name: Report jobs that are still running
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        slurm: "{{ slurm_busy.stdout_lines }}"
