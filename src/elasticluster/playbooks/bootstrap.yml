---
# Installs Ansible's prerequisites on minimal images. Runs ahead of the user's `before` playbook.

- name: Bootstrap nodes for Ansible
  hosts: all:!elasticluster_set_up
  gather_facts: false
  timeout: 1800
  tasks:
    - name: Bootstrap the node for Ansible
      ansible.builtin.import_role:
        name: common
        tasks_from: bootstrap
