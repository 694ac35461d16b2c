---
- name: List running jobs
  elasticluster_script:
    name: members.py
    args: [busy]
  register: slurm_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        slurm: "{{ slurm_busy.stdout_lines }}"
