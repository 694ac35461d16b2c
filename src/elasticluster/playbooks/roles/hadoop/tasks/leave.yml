---
- name: Reduce HDFS replication to fit the remaining DataNodes
  ansible.builtin.script:
    cmd: members.py fewer {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  changed_when: true

- name: Decommission Hadoop workers
  ansible.builtin.script:
    cmd: members.py leave {{ item.kind }} {{ hadoop_how }} {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  loop: "{{ hadoop_masters }}"
  loop_control: {label: "{{ item.kind }}"}
  delegate_to: "{{ item.node }}"
  changed_when: true

- name: Wait for Hadoop workers to drain
  ansible.builtin.script:
    cmd: >-
      members.py wait {{ elasticluster_leave.seconds }} {{ hadoop_how }} {{ hadoop_resourcemanager }}
      {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  register: hadoop_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        hadoop: "{{ hadoop_busy.stdout_lines }}"
