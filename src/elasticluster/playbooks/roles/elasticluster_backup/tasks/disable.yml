---
- name: Remove the timer and the key for backups # the bucket is not touched
  elasticluster_script:
    cmd: |
      [ -e "$1" ] || exit 0
      systemctl disable --quiet --now elasticluster-backup-check.timer
      systemctl stop elasticluster-backup.service
      "$1" clean 2>/dev/null || :
      rm -rf "$2"* /etc/elasticluster/backup /var/lib/elasticluster-backup /var/cache/elasticluster-backup "$1"
      rm -rf /run/elasticluster-backup
      systemctl daemon-reload && echo changed
    args: ["{{ elasticluster_backup_program }}", "{{ elasticluster_backup_units }}"]
  register: elasticluster_backup_removed
  changed_when: "'changed' in elasticluster_backup_removed.stdout_lines"
