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

- name: Install custom OrangeFS packages
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: []
    common_own_packages: "{{ orangefs_packages }}"
  when: orangefs_packages | length > 0

- name: Look for an installed OrangeFS release
  ansible.builtin.command: readlink /opt/orangefs
  register: orangefs_link
  failed_when: false
  changed_when: false

- name: Select the OrangeFS version and the node that builds it # noqa: run-once[task] - the strategy is linear
  ansible.builtin.set_fact:
    orangefs_cluster_version: "{{ orangefs_installed_versions | first | default(orangefs_default_version) }}"
    orangefs_builder: >-
      {{ orangefs_nodes | map('extract', hostvars) | rejectattr('orangefs_packages', 'defined')
         | map(attribute='inventory_hostname') | first | default('') }}
  run_once: true

- name: Install OrangeFS from source
  ansible.builtin.include_role:
    name: common
    tasks_from: archive
  vars:
    common_archive:
      name: orangefs
      version: "{{ orangefs_release }}"
      urls: "{{ [orangefs_archive] if orangefs_archive else orangefs_urls }}"
      checksum: "{{ orangefs_checksum or orangefs_sources[orangefs_release].checksum | default('') }}"
      server: "{{ orangefs_builder }}"
      build: "{{ lookup('ansible.builtin.file', 'build-orangefs.sh') }}"
      build_packages: "{{ orangefs_build_packages[common_system.family] }}"
  when: orangefs_packages | length == 0
