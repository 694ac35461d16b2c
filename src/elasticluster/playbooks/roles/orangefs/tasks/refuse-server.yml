---
# The files are divided among the servers that there are at the beginning, without copies.

- name: Stop where a server is missing from the beginning
  ansible.builtin.fail:
    msg: >-
      not set up, as OrangeFS is made of all its servers at once, and these have failed:
      {{ orangefs_servers | difference(ansible_play_hosts) | join(", ") }}
  when: orangefs_configuration == "" and not orangefs_servers is subset(ansible_play_hosts)

- name: Refuse a server that came later
  ansible.builtin.fail:
    msg: >-
      OrangeFS cannot get another server: its files are divided among those that it was made with.
      Remove {{ inventory_hostname }} again; a cluster with more servers has to be a new one
  when: orangefs_configuration != "" and orangefs_configuration is not search("Alias " ~ inventory_hostname ~ " ")

- name: Refuse a server that has lost its files
  ansible.builtin.fail:
    msg: >-
      the machine is a new one, and the files of the old one are lost: OrangeFS has no copies.
      Save what can be read, then stop the cluster, which deletes all its data, and start it again
  when: orangefs_is_in_use
