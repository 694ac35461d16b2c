---
- name: Set up Slurm accounting
  ansible.builtin.include_tasks: accounting.yml
  when: slurm_accounting | bool

- name: Disable slurmdbd # existing records are kept
  ansible.builtin.systemd_service:
    name: slurmdbd
    state: stopped
    enabled: false
  when: not slurm_accounting | bool
  register: slurm_dbd_stopped
  failed_when: slurm_dbd_stopped is failed and "Could not find" not in slurm_dbd_stopped.msg

- name: Restart slurmctld if its files changed # without losing a job that it is dispatching
  elasticluster_script:
    name: members.py
    args: [restart, /etc/slurm, /etc/munge/munge.key]
  register: slurm_restarted
  changed_when: slurm_restarted.rc == 0 and (slurm_restarted.stdout | from_json).changed

- name: Start slurmctld
  elasticluster_service:
    name: slurmctld
    ready: scontrol ping
    log: /var/log/slurm/slurmctld.log
