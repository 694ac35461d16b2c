---
- name: Add the upstream repository
  ansible.builtin.include_tasks: repository.yml
  when: common_repository | length > 0

- name: Install the packages (apt)
  ansible.builtin.apt:
    name: "{{ common_names }}"
    update_cache: true
    cache_valid_time: "{{ 0 if common_repository else 3600 }}" # a new repository has no cached lists
    install_recommends: false
    policy_rc_d: 101
    lock_timeout: 300
    dpkg_options: "{{ common_dpkg_options }}"
  register: common_apt
  retries: 2
  delay: 5
  until: common_apt is succeeded
