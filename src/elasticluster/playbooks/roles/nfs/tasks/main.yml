---
# The common role configures the exports and mounts, as it does for every cluster.
- name: Check that home directory sharing is enabled
  ansible.builtin.fail:
    msg: "common_shared_home=none disables sharing of /home: remove either that setting or the nfs_server group"
  when: common_shared_home | default(elasticluster.shared_home) == "none"
