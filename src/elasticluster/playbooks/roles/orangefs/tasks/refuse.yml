---
- name: Read the OrangeFS server list
  ansible.builtin.command: cat {{ orangefs_file }}
  register: orangefs_made
  changed_when: false

- name: Report nodes that cannot be removed
  ansible.builtin.set_stats:
    data:
      elasticluster_busy:
        orangefs: >-
          {{ elasticluster_leave.nodes | intersect(orangefs_made.stdout | regex_findall("Alias (\S+)"))
             | map("regex_replace", "^(.*)$", "refused \1 it holds unreplicated OrangeFS data") }}
