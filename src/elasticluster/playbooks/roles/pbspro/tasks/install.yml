---
- name: Disable the default PostgreSQL cluster
  elasticluster_files:
    files:
      - path: /etc/postgresql-common/createcluster.conf
        content: create_main_cluster = false # OpenPBS creates its own
  when: pbspro_is_master and common_system.family == "debian"

- name: Install OpenPBS dependencies
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: >-
      {{ pbspro_needs[common_system.family]
         + ([common_software.resolver] if pbspro_is_master and pbspro_needs_resolver else []) }}

- name: Install OpenPBS
  ansible.builtin.include_role:
    name: common
    tasks_from: supplied
  vars:
    common_supplied: "{{ pbspro_supplied }}"

- name: Install the libraries of a copied release
  when: common_supplied_release != ""
  block:
    - name: Detect the libpython package name
      elasticluster_script:
        cmd: python3 -c 'import sys; print("libpython%d.%d" % sys.version_info[:2])'
      register: pbspro_python
      changed_when: false

    - name: Install the libraries
      ansible.builtin.include_role:
        name: common
        tasks_from: packages
      vars:
        common_install: "{{ pbspro_libraries + [pbspro_python.stdout | trim] }}"
