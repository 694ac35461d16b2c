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

# A new scheduler must wait for the job IDs in the backups. Otherwise check.yml reports a failure, so that the node's
# services are set up first: after `resume`, they need the new addresses.
- name: Prepare the bucket for backups
  elasticluster_script:
    cmd: |
      for file in /etc/elasticluster/backup/settings.json /var/lib/elasticluster-job-ids-*; do
        [ ! -e "$file" ] || echo established
      done
      "$1" install && systemctl enable --quiet --now elasticluster-backup-check.timer # enabling also reloads the units
    args: ["{{ elasticluster_backup_program }}"]
    stdin: "{{ elasticluster_backup_request.settings | combine(elasticluster_backup_options) | to_json }}"
  vars:
    elasticluster_backup_options: # as in the common role
      reserves_ids: >-
        {{ common_reserve_ids | bool if common_reserve_ids | default(none) is not none
           else false if elasticluster.has_custom_setup else none }}
  register: elasticluster_backup_installed
  changed_when: "'changed' in elasticluster_backup_installed.stdout_lines"
  failed_when: elasticluster_backup_installed.rc != 0 and 'established' not in elasticluster_backup_installed.stdout_lines
