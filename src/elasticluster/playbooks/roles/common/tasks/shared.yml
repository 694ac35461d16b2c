---
# main.yml includes this file only if one of these conditions can be true.

- name: Configure name resolution # before any task that resolves node names
  ansible.builtin.include_tasks: names.yml
  when: common_has_resolver

- name: Remove former file systems # first, because others may take their mount points
  ansible.builtin.include_tasks: former-mounts.yml
  when: common_has_had_mounts

- name: Mount the volumes
  ansible.builtin.include_tasks: volumes.yml
  when: common_volumes | length > 0

- name: Share the home directories
  ansible.builtin.include_tasks: home.yml
  when: common_shared_home == "nfs" and common_home_server != ""

- name: Mount other file systems
  ansible.builtin.include_tasks: mounts.yml
  when: common_mounts | length > 0

- name: Set up additional users
  ansible.builtin.include_tasks: users.yml
  when: common_has_accounts
