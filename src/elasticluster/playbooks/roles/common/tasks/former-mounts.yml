---
- name: Remove the file systems that are no longer listed
  elasticluster_script:
    name: unmount.sh
    args: ["{{ common_mount_points }}"]
  register: common_unmounted
  changed_when: "'changed' in common_unmounted.stdout_lines"

- name: Report the file systems that stay mounted
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': common_mounts': common_still_mounted | join('; ')} }}"
  vars:
    common_still_mounted: "{{ common_unmounted.stdout_lines | select('match', 'warning ') | map('replace', 'warning ', '', 1) }}"
  when: common_still_mounted | length > 0
