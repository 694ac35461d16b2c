---
- name: Decommission Spark workers
  ansible.builtin.script:
    cmd: members.py leave {{ elasticluster_leave.seconds }} {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  register: spark_busy
  changed_when: true

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        spark: "{{ spark_busy.stdout_lines }}"
