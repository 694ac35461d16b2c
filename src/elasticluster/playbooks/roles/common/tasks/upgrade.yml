---
- name: Upgrade installed packages
  ansible.builtin.import_tasks: packages-upgrade.yml

# Reboot only during the first setup; after that, the node may be in use.
- name: Find kernels installed since the last boot
  elasticluster_script:
    cmd: >-
      test -e /etc/ssh/elasticluster ||
      find /boot -maxdepth 1 -name "vmlinuz-*" -newerct "@$(sed -n 's/^btime //p' /proc/stat)"
  when: common_reboot and not common_system.container
  register: common_kernels
  changed_when: false

- name: Reboot into the new kernel
  ansible.builtin.reboot:
    reboot_timeout: 600
  when: common_reboot and not common_system.container and common_kernels.stdout_lines | length > 0
