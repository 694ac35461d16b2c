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

- name: Start slurmctld
  elasticluster_service:
    name: slurmctld
    files: [/etc/slurm/slurm.conf, /etc/slurm/cgroup.conf, /etc/slurm/gres.conf, /etc/munge/munge.key]
    on_change: report
    ready: scontrol ping
    log: /var/log/slurm/slurmctld.log
  register: slurm_controller

- name: Apply changed files to slurmctld
  when: slurm_controller.outdated | default(false)
  block:
    - name: Restart slurmctld # without losing a job that it is dispatching
      elasticluster_script:
        name: members.py
        args: [restart, /etc/slurm]
      register: slurm_restarted
      changed_when: true

    - name: Warn that dispatch was not paused
      ansible.builtin.set_stats:
        data:
          elasticluster_warnings: "{{ {inventory_hostname ~ ': slurmctld': slurm_restarted.stdout} }}"
      when: slurm_restarted.stdout != ""

    - name: Wait for slurmctld
      elasticluster_service:
        name: slurmctld
        ready: scontrol ping
        log: /var/log/slurm/slurmctld.log

    - name: Tell the existing workers about those that will configure themselves # which may take minutes
      elasticluster_script:
        name: members.py
        args: [push, "{{ slurm_state }}", /etc/slurm]
      changed_when: true
      when: elasticluster_pending | default({}) | length > 0 and "elasticluster_set_up" in group_names

- name: Add and withdraw elastic workers after a restart # since 25.05, their saved states override slurm.conf
  elasticluster_script:
    name: elastic.py
    args: ["{{ slurm_state }}", /etc/slurm, munge]
    stdin: "{{ slurm_wanted | to_json }}"
  when: slurm_node.version >= [25, 5] and slurm_live_kinds | length > 0
  register: slurm_restored
  changed_when: slurm_restored.rc == 0 and (slurm_restored.stdout | from_json).changed
