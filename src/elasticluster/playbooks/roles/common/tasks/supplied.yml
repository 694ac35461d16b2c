---
# Installs software that the user supplies. The calling role sets `common_supplied`, with these keys:
#   name: the software's directory in /opt
#   packages: the user's `ROLE_packages`
#   programs, path: the programs that this node needs, and where to look for them
#   nodes: the role's nodes
# A cluster that was started with version 2 may have a compiled release in /opt/NAME-VERSION. Its nodes keep that
# release, and new nodes without packages get a copy. Afterward, `common_supplied_release` is its directory or empty.

- name: Look for the software
  elasticluster_script:
    name: find-supplied.sh
    args: "{{ ['/opt/' ~ common_supplied.name, common_supplied.path] + common_supplied.programs }}"
  register: common_supplied_found
  changed_when: false

- name: Record what the node has
  ansible.builtin.set_fact:
    common_supplied_release: "{{ common_has.release }}"
    common_supplied_platform: "{{ common_this_system }}"
    common_supplied_wants_copy: "{{ common_has.missing != '' and not common_has.release and not common_supplied.packages }}"
  vars:
    common_has: "{{ common_supplied_found.stdout | from_json }}"

- name: Install the supplied packages
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: []
    common_own_packages: "{{ common_supplied.packages }}"
  when: common_supplied.packages | length > 0 and common_supplied_release == ""

- name: Warn that the packages were not installed # they would overwrite the files of running services
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': ' ~ common_makers: common_warning} }}"
  vars:
    common_warning: "{{ common_makers }}_packages has no effect on this node, which keeps {{ common_supplied_release }}"
  when: common_supplied.packages | length > 0 and common_supplied_release != ""

- name: Select the node that provides a copy on each platform # noqa: run-once[task] - the strategy is linear
  ansible.builtin.set_fact:
    common_supplied_sources: >-
      {%- set nodes = common_supplied.nodes | select("in", ansible_play_hosts) | map("extract", hostvars) | list -%}
      {%- set wanted = nodes | selectattr("common_supplied_wants_copy") | map(attribute="common_supplied_platform") | list -%}
      {%- set sources = nodes | selectattr("common_supplied_release") | selectattr("common_supplied_platform", "in", wanted)
          | unique(attribute="common_supplied_platform") | list -%}
      {{ dict(sources | map(attribute="common_supplied_platform") | zip(sources | map(attribute="inventory_hostname"))) }}
  run_once: true

- name: Copy the release to new nodes
  ansible.builtin.include_tasks: supplied-copy.yml
  vars:
    common_source: "{{ common_supplied_sources[common_this_system] }}"
  when: common_this_system in common_supplied_sources
