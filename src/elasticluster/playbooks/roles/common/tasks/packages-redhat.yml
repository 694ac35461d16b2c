---
- name: Add the upstream repository
  ansible.builtin.include_tasks: repository.yml
  when: common_repository | length > 0

- name: Install the packages (dnf)
  ansible.builtin.dnf:
    name: "{{ common_names }}"
    enablerepo: "{{ common_repository.needs | default([]) }}"
    install_weak_deps: false
    lock_timeout: 300
  register: common_dnf
  retries: 2
  delay: 5
  until: common_dnf is succeeded
