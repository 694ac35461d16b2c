---
# Nodes in the group `elasticluster_set_up` only learn who is a member now: jobs that run are not to be disturbed.

- name: Install
  ansible.builtin.import_tasks: install.yml

- name: Set up the firewall # before any service listens
  ansible.builtin.include_tasks: firewall.yml
  when: common_needs_subnet

- name: Upgrade
  ansible.builtin.include_tasks: upgrade.yml
  when: common_is_new and (common_upgrade_packages | bool or common_reboot | bool)

- name: Let nodes trust each other by SSH
  elasticluster_trust:
    authority: "{{ elasticluster_ssh.authority }}"
    certificates: "{{ elasticluster_host_certificates }}"
    user: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
    user_key: "{{ elasticluster_secrets.ssh_user_key }}"
    user_public: "{{ elasticluster_ssh.user_public }}"
    passwords: "{{ common_ssh_password_auth | default(omit) }}"
    others: "{{ common_user_keys }}"
  # A program that runs setup by itself may have made no keys; a variable must not be without effect then.
  when: common_is_new and (elasticluster_ssh is defined or common_ssh_password_auth is defined)

- name: Let nodes find each other by their names # before anything that looks for one
  ansible.builtin.include_tasks: names.yml
  when: common_has_resolver

- name: Mount the volumes
  ansible.builtin.include_tasks: volumes.yml
  when: common_volumes | length > 0

- name: Share the home directories
  ansible.builtin.include_tasks: home.yml
  when: common_shared_home == "nfs" and common_home_server != ""

- name: Mount other file systems
  ansible.builtin.include_tasks: mounts.yml
  when: common_mounts | length > 0

- name: Make the users
  ansible.builtin.include_tasks: users.yml
  when: common_users | length > 0
