---
# Prepare the node for imaging.

- name: Disable scheduler services in the image
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
  loop: [munge, pbs]
  register: pbspro_disabled
  failed_when: pbspro_disabled is failed and "Could not find" not in pbspro_disabled.msg

- name: Remove the package-generated MUNGE key and seed
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: [/etc/munge/munge.key, /var/lib/munge/munge.seed]
