---
# Prepare the node for imaging. One task, and no daemon reloads, because the first local start waits for this.

- name: Measure the hardware for the kind's placeholders # only on the builder of a cluster's worker image
  when: elasticluster_shared_facts is defined and 'slurm_worker' in group_names
  block:
    - name: Gather Slurm facts
      slurm_facts:
        state: "{{ slurm_state }}"
        tmp: "{{ slurm_conf | slurm_option('TmpFS', '/tmp') or '/tmp' }}"
      register: slurm_node

    - name: Report the hardware
      ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix] (shared by all roles)
        elasticluster_hardware: >-
          {{ elasticluster_hardware | default({})
             | combine({'slurm': {'hardware': slurm_node.hardware, 'gpus': slurm_node.gpus, 'tmp_mb': slurm_node.tmp_mb}}) }}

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
