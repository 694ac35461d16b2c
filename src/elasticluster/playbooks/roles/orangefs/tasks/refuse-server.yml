---
# Data is striped across the initial set of servers, without replication.

- name: Require all servers for the initial OrangeFS setup
  ansible.builtin.fail:
    msg: >-
      all servers are needed to create the OrangeFS file system, but these failed:
      {{ orangefs_servers | difference(ansible_play_hosts) | join(", ") }}
  when: orangefs_configuration == "" and not orangefs_servers is subset(ansible_play_hosts)

- name: Reject servers added after the initial setup
  ansible.builtin.fail:
    msg: >-
      cannot add a server to an existing OrangeFS file system. Remove {{ inventory_hostname }}; to use more servers,
      create a new cluster
  when: orangefs_configuration != "" and orangefs_configuration is not search("Alias " ~ inventory_hostname ~ " ")

- name: Reject a recreated server that lost its data
  ansible.builtin.fail:
    msg: >-
      this server was recreated and its data is lost, because OrangeFS keeps no replicas. Back up the files that are
      still readable, then stop the cluster (this deletes all its data) and start it again
  when: orangefs_is_in_use
