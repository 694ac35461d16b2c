---
- name: List running Spark applications
  ansible.builtin.script:
    cmd: members.py busy
    executable: python3
  register: spark_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        spark: "{{ spark_busy.stdout_lines }}"
