---
# Prepare the node for imaging. One task, and no daemon reloads, because the first local start waits for this.

- name: Disable scheduler services, and remove the package-generated MUNGE key and seed
  elasticluster_script:
    cmd: |
      set -e
      for unit in munge mariadb slurmdbd slurmctld slurmd; do
        if systemctl is-enabled --quiet "$unit" 2>/dev/null; then
          SYSTEMCTL_SKIP_SYSV=1 systemctl disable --quiet --no-reload "$unit"
        fi
      done
      rm -f /etc/munge/munge.key /var/lib/munge/munge.seed /var/lib/munge/munged.seed
  changed_when: true
