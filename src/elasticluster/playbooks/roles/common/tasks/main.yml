---
# Nodes in `elasticluster_set_up` only receive the new member list, so that running jobs are not disturbed.

- name: Install common software
  ansible.builtin.import_tasks: install.yml
  vars:
    common_banner: "{{ lookup('ansible.builtin.template', 'banner.sh.j2') if common_is_new else '' }}"
    common_joins: "{{ common_is_new }}" # an image gets no keys

- name: Set up the firewall # before any service listens
  ansible.builtin.include_tasks: firewall.yml
  when: common_needs_subnet

- name: Upgrade packages and reboot if requested
  ansible.builtin.include_tasks: upgrade.yml
  when: common_is_new and (common_upgrade_packages | bool or common_update_id | string != "" or common_reboot | bool)

- name: Set up names, file systems and users
  ansible.builtin.include_tasks: shared.yml
  when: >-
    [common_has_resolver, common_volumes, common_shared_home == "nfs", common_mounts, common_has_had_mounts, common_has_accounts,
     common_checks_owners] is any
