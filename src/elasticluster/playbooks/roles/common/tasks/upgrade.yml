---
- name: Upgrade installed packages
  ansible.builtin.import_tasks: packages-upgrade.yml

# Reboot only during the first setup; after that, the node may be in use.
- name: Find kernels installed since the last boot
  elasticluster_script:
    cmd: find /boot -maxdepth 1 -name "vmlinuz-*" -newerct "@$(sed -n 's/^btime //p' /proc/stat)"
  when: common_reboot and common_system.first_setup and not common_system.container
  register: common_kernels
  changed_when: false

- name: Reboot into the new kernel
  ansible.builtin.reboot:
    reboot_timeout: 600
  when: common_kernels.stdout_lines | default([]) | length > 0

- name: Warn if the update takes effect only after a reboot # `status` checks only one node
  elasticluster_script:
    cmd: 'if sh -c "$1" | grep -qx reboot; then printf %s "$2"; else echo "{}"; fi'
    args: ["{{ lookup('ansible.builtin.file', 'pending-updates.sh') }}", "{{ common_reboot_warning | to_json }}"]
    json: true
  vars:
    common_reboot_warning:
      elasticluster_summary:
        warnings:
          - To finish the update, reboot {nodes} when no jobs are running. `pause` and then `resume` restart all nodes.
  changed_when: false
  when: common_is_outdated
