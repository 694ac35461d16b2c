---
- name: List running YARN applications
  ansible.builtin.script:
    cmd: members.py busy {{ hadoop_resourcemanager }}
    executable: python3
  register: hadoop_busy
  changed_when: false

- name: Report busy nodes
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        hadoop: "{{ hadoop_busy.stdout_lines }}"
