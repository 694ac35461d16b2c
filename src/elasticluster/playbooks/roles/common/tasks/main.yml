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

- name: Make the login user's home directory private # on an existing host, it is not ours to change
  elasticluster_script:
    name: private_home.py
    args: ["{{ elasticluster.nodes[inventory_hostname].image_user }}", "{{ 'enter' if common_has_home_readers else 'none' }}"]
    json: true
  vars:
    # These run jobs under accounts of their own, which must still reach the files whose paths they are given.
    common_has_home_readers: >-
      {{ elasticluster.has_custom_setup | default(true)
         or elasticluster.systems | map(attribute="name") | intersect(["hadoop", "matlab", "spark"]) | length > 0 }}
  when: common_is_new and common_creates_homes and elasticluster.nodes[inventory_hostname].existing_host is not defined
