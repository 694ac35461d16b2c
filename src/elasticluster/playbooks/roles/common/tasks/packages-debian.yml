---
- name: Add the upstream repository
  ansible.builtin.include_tasks: repository.yml
  when: common_repository | length > 0

- name: Install the packages by name
  ansible.builtin.import_tasks: packages-apt.yml
  vars:
    common_apt_request:
      name: "{{ common_names }}"
      max_age: "{{ 0 if common_repository else 3600 }}" # a new repository has no cached lists
