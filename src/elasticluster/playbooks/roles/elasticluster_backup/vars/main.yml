---
elasticluster_backup_program: /usr/local/sbin/elasticluster-backup
elasticluster_backup_units: /etc/systemd/system/elasticluster-backup
