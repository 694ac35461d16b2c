---
# By the UUIDs of their file systems: names of devices change from boot to boot.
- name: Mount the volumes on the node that has them
  ansible.builtin.script:
    cmd: >-
      mount.sh UUID={{ item.value | quote }} {{ item.key | quote }} ext4
      defaults,nofail,x-systemd.growfs,x-systemd.device-timeout=5min
  loop: "{{ common_volumes | dict2items }}"
  loop_control: {label: "{{ item.key }}"}
  register: common_mounted
  changed_when: "'changed' in common_mounted.stdout"
  when: inventory_hostname == common_volume_server
