---
# Only an SSH server is assumed; Python and sudo may be missing. Every role needs these facts, whatever `--tags` selects.

- name: Set the host name and install Ansible prerequisites
  elasticluster_script:
    cmd: '{{ common_sudo }} "$@"'
    args: [/bin/sh, -c, "{{ common_bootstrap_script }}", bootstrap, "{{ common_bootstrap_arguments }}"]
    stdin: "{{ lookup('ansible.builtin.file', common_ca_certificate | expanduser) if common_ca_certificate else '' }}"
  become: false # there may be no sudo yet
  register: common_bootstrap
  changed_when: common_bootstrap.rc == 0 and (common_bootstrap.stdout_lines | last | from_json).changed
  tags: always

- name: Store OS facts
  ansible.builtin.set_fact:
    common_system: "{{ common_bootstrap.stdout_lines | last | from_json }}"
  tags: always
