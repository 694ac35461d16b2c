---
- name: Check for the orangefs kernel module
  ansible.builtin.shell: uname -r; grep -qw pvfs2 /proc/filesystems || modinfo --field=name orangefs
  register: orangefs_kernel
  failed_when: false
  changed_when: false
  when: orangefs_is_client

- name: Abort if the orangefs kernel module is missing
  ansible.builtin.fail:
    msg: >-
      kernel {{ orangefs_kernel.stdout_lines[0] }} lacks the orangefs module needed to mount OrangeFS: use an image that
      includes it, such as Debian
  when: orangefs_is_client and orangefs_kernel.rc != 0 and common_system.name is not match("ubuntu")

- name: Install Ubuntu's extra kernel modules
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: ["linux-modules-extra-{{ orangefs_kernel.stdout_lines[0] }}"]
  when: orangefs_is_client and orangefs_kernel.rc != 0

- name: Install OrangeFS
  ansible.builtin.include_role:
    name: common
    tasks_from: supplied
  vars:
    common_supplied: "{{ orangefs_supplied }}"
