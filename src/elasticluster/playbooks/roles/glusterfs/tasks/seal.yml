---
# Prepare the node for imaging. Each server generates its own UUID on first start.

- name: Disable glusterd in the image
  ansible.builtin.systemd_service:
    name: glusterd
    enabled: false
  when: glusterfs_is_server

- name: Remove the GlusterFS peer UUID
  ansible.builtin.file:
    path: /var/lib/glusterd/glusterd.info
    state: absent
