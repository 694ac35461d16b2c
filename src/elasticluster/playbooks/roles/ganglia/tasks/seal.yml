---
# Services in a baked image must not start until they are configured.

- name: Disable Ganglia services before imaging
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
  loop: "{{ [ganglia_software.monitor] + ['gmetad', ganglia_software.web_server] * ganglia_is_master }}"
