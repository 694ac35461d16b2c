---
# Installs the names in `common_apt_request.name`, or the file `common_apt_request.deb`. The first attempt trusts package lists
# for `common_apt_request.max_age` seconds. They may be outdated even so, which is why the others update them.

- name: Install the packages from recent lists (apt)
  ansible.builtin.apt: &apt
    name: "{{ common_apt_request.name | default(omit) }}"
    deb: "{{ common_apt_request.deb | default(omit) }}"
    update_cache: true
    cache_valid_time: "{{ common_apt_max_age }}"
    install_recommends: false
    policy_rc_d: 101
    lock_timeout: 300
    dpkg_options: "{{ common_dpkg_options }}"
  vars:
    common_apt_max_age: "{{ common_apt_request.max_age | default(3600) }}"
  register: common_apt
  ignore_errors: true

- name: Install the packages (apt)
  ansible.builtin.apt: *apt
  vars:
    common_apt_max_age: 0
  when: common_apt is failed
  register: common_apt_retry
  retries: 1
  delay: 5
  until: common_apt_retry is succeeded
