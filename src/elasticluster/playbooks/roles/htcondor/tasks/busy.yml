---
- name: List running jobs
  ansible.builtin.script: members.sh busy
  register: htcondor_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        htcondor: "{{ htcondor_busy.stdout_lines }}"
