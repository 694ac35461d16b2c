---
# Only an SSH server is assumed; Python and sudo may be missing.

- name: Install Ansible prerequisites
  ansible.builtin.raw: >-
    {{ common_sudo }} /bin/sh -c {{ common_bootstrap_script | quote }}
    bootstrap {{ common_bootstrap_arguments | map("quote") | join(" ") }}
  become: false # there may be no sudo yet
  register: common_bootstrap
  changed_when: (common_bootstrap.stdout_lines | last | default("{}") | from_json).changed | default(false)

- name: Store OS facts
  ansible.builtin.set_fact:
    common_system: "{{ common_bootstrap.stdout_lines | last | from_json }}"
