---
- name: Check whether removing the nodes would lose data
  ansible.builtin.script:
    cmd: members.py refuse {{ elasticluster_leave.nodes | join(" ") }}
    executable: python3
  register: glusterfs_refused
  changed_when: false

- name: Report nodes that cannot be removed
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        glusterfs: "{{ glusterfs_refused.stdout_lines }}"
