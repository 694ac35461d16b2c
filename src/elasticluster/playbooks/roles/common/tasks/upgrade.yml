---
- name: Upgrade installed packages (apt) # package scripts may restart running services
  ansible.builtin.apt:
    upgrade: full
    update_cache: true
    lock_timeout: 300
    dpkg_options: "{{ common_dpkg_options }}"
  when: common_upgrade_packages and common_system.family == "debian"
  register: common_apt
  retries: 2
  delay: 5
  until: common_apt is succeeded

- name: Upgrade installed packages (dnf)
  ansible.builtin.dnf:
    name: "*"
    state: latest
    update_only: true
    lock_timeout: 300
  when: common_upgrade_packages and common_system.family == "redhat"
  register: common_dnf
  retries: 2
  delay: 5
  until: common_dnf is succeeded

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
