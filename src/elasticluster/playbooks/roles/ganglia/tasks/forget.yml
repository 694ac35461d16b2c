---
# gmetad keeps removed nodes in memory until it exits.

- name: Stop gmetad
  ansible.builtin.systemd_service:
    name: gmetad
    state: stopped

- name: Delete the RRD files of removed nodes
  ansible.builtin.file:
    path: "{{ ganglia_history }}/{{ item }}"
    state: absent
  loop: "{{ ganglia_left }}"
