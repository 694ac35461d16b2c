---
# Prepare the node for imaging.

- name: Disable HTCondor in the image
  ansible.builtin.systemd_service:
    name: condor
    enabled: false
