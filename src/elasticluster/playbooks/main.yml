---
# Alias for site.yml, used by version 1.3 configuration files.
- name: Set up the cluster
  ansible.builtin.import_playbook: site.yml
