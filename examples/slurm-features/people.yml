---
# Runs before the bundled playbooks. Slurm requires each user to have the same UID on all nodes.
# `/home` is shared, so home directories are created only on the frontend.

- name: Set up cluster users
  hosts: all
  gather_facts: false
  tasks:
    - name: Create user accounts
      ansible.builtin.user:
        name: "{{ item.key }}"
        uid: "{{ item.value }}"
        shell: /bin/bash
        create_home: "{{ 'slurm_master' in group_names }}"
      loop: "{{ people | dict2items }}"
