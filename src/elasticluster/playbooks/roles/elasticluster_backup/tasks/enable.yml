---
- name: Install restic and rclone
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: [restic, rclone, ca-certificates]

- name: Install the program and services for backups
  elasticluster_files:
    files:
      - path: "{{ elasticluster_backup_program }}"
        content: "{{ elasticluster_backup_request.program }}"
        mode: "0700"
      - path: "{{ elasticluster_backup_units }}.service"
        content: "{{ lookup('ansible.builtin.file', 'backup.service') }}\n"
      - path: "{{ elasticluster_backup_units }}-check.service"
        content: "{{ lookup('ansible.builtin.file', 'check.service') }}\n"
      - path: "{{ elasticluster_backup_units }}-check.timer"
        content: "{{ lookup('ansible.builtin.file', 'check.timer') }}\n"

- name: Prepare the bucket for backups
  elasticluster_script:
    cmd: '"$1" install && systemctl enable --quiet --now elasticluster-backup-check.timer' # enabling also reloads the units
    args: ["{{ elasticluster_backup_program }}"]
    stdin: "{{ elasticluster_backup_request.settings | combine(elasticluster_backup_options) | to_json }}"
  vars:
    elasticluster_backup_options: # as in the common role
      reserves_ids: >-
        {{ common_reserve_ids | bool if common_reserve_ids | default(none) is not none
           else false if elasticluster.has_custom_setup else none }}
  register: elasticluster_backup_installed
  changed_when: "'changed' in elasticluster_backup_installed.stdout_lines"
