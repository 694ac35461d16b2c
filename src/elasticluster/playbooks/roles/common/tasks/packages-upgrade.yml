---
- name: Compare the update ID with that of the last upgrade
  elasticluster_script:
    cmd: '[ "$(cat "$1" 2>/dev/null)" = "$2" ] || echo due'
    args: ["{{ common_update_file }}", "{{ common_update_id }}"]
  register: common_update
  changed_when: false
  when: common_update_id | string != ""

- name: Exclude a loaded NVIDIA driver from the upgrade
  elasticluster_script:
    name: keep-driver.sh
    args: [/run/elasticluster-update.conf]
    json: true
  register: common_excluded
  changed_when: false
  when: common_is_outdated

- name: Upgrade installed packages (apt) # package scripts may restart running services
  ansible.builtin.apt:
    upgrade: full
    update_cache: true
    lock_timeout: 300
    dpkg_options: "{{ common_dpkg_options }}"
  environment:
    APT_CONFIG: "{{ '/run/elasticluster-update.conf' if common_excluded.packages | default([]) else '' }}"
  when: common_is_outdated and common_system.family == "debian"
  register: common_apt
  retries: 2
  delay: 5
  until: common_apt is succeeded

- name: Upgrade installed packages (dnf)
  ansible.builtin.dnf:
    name: "*"
    state: latest
    update_only: true
    exclude: "{{ common_excluded.packages }}"
    lock_timeout: 300
  when: common_is_outdated and common_system.family == "redhat"
  register: common_dnf
  retries: 2
  delay: 5
  until: common_dnf is succeeded

- name: Record the upgrade, and whether any process still uses a replaced library
  elasticluster_script:
    cmd: |
      if grep -qsE ' /(usr/)?lib.*\.so.* \(deleted\)$' /proc/[0-9]*/maps; then touch /run/reboot-required; fi
      printf '%s\n' "$2" >"$1"
    args: ["{{ common_update_file }}", "{{ common_update_id }}"]
  changed_when: false
  when: common_is_outdated
