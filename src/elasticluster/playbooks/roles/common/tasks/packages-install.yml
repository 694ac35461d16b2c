---
- name: List installed packages # another role may have installed them since the bootstrap
  elasticluster_script:
    cmd: >-
      {{ common_package_query[common_system.family] }} "$@" | sed -n 's/^installed //p'
    args: "{{ common_names }}"
  register: common_present
  changed_when: false

- name: Install missing packages
  ansible.builtin.include_tasks: packages-{{ common_system.family }}.yml
  when: common_names is not subset(common_present.stdout_lines)

- name: Install packages from files and URLs
  ansible.builtin.include_tasks: packages-files.yml
  when: common_files | length > 0
