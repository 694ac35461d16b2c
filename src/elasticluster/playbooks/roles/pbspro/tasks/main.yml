---
- name: Install OpenPBS
  ansible.builtin.import_tasks: install.yml

- name: Check that OpenPBS is installed
  ansible.builtin.include_role:
    name: common
    tasks_from: supplied-check
  vars:
    common_supplied: "{{ pbspro_supplied }}"

- name: Link PBS commands into /usr/local/bin
  ansible.builtin.shell: ln -sf /opt/pbs/bin/q* /opt/pbs/bin/pbs* /opt/pbs/bin/tracejob /usr/local/bin/
  args:
    creates: /usr/local/bin/qsub

- name: Set up reverse DNS for cluster nodes
  ansible.builtin.include_role:
    name: common
    tasks_from: names
  vars:
    common_resolver: frontend
  when: pbspro_needs_resolver

- name: Make existing hosts resolve to their node names
  ansible.builtin.include_role:
    name: common
    tasks_from: reverse-names
  vars:
    common_controllers: ["{{ pbspro_master }}"]
  when: elasticluster.nodes[inventory_hostname].existing_host is defined

- name: Write the OpenPBS configuration
  elasticluster_files:
    files: >-
      {{ pbspro_files + (pbspro_service_files if pbspro_is_master or pbspro_is_worker else [])
         + (pbspro_master_files if pbspro_is_master else []) }}
  vars:
    pbspro_files:
      - path: /etc/munge/munge.key
        content: "{{ pbspro_munge_key }}"
        owner: munge
        group: munge
        mode: "0400"
      - path: /etc/pbs.conf
        content: "{{ lookup('ansible.builtin.template', 'pbs.conf.j2') }}"
    pbspro_service_files:
      - path: "{{ pbspro_home }}/mom_priv/config"
        content: "{{ lookup('ansible.builtin.template', 'mom.config.j2') }}"
        ignore_comments: true
      - path: /etc/systemd/system/pbs.service
        content: "{{ lookup('ansible.builtin.template', 'pbs.service.j2') }}"
        ignore_comments: true
      - path: "{{ pbspro_home }}/elasticluster-reload.sh"
        content: "{{ lookup('ansible.builtin.file', 'reload.sh') }}"
    pbspro_master_files:
      - path: "{{ pbspro_home }}/elasticluster.json"
        content: "{{ lookup('ansible.builtin.template', 'cluster.json.j2') }}"

- name: Start munge
  elasticluster_service:
    name: munge
    files: [/etc/munge/munge.key]

- name: Continue the job IDs of earlier controllers
  ansible.builtin.include_role:
    name: elasticluster_job_ids
  vars:
    elasticluster_job_ids_scheduler: "{{ pbspro_job_ids }}"
  when:
    - "'elasticluster_set_up' not in group_names"
    - pbspro_is_master or (pbspro_shared_home == "none" and pbspro_master in ansible_play_hosts)

- name: Start OpenPBS
  elasticluster_service:
    name: pbs
    files: [/etc/pbs.conf, "{{ pbspro_home }}/mom_priv/config"]
    on_change: reload # a restart would kill the node's jobs
    ready: "{{ '/opt/pbs/bin/qstat -B' if pbspro_is_master else omit }}"
    log: ["{{ pbspro_home }}/server_logs/*", "{{ pbspro_home }}/mom_logs/*"]
  when: pbspro_is_master or pbspro_is_worker
  register: pbspro_service

- name: Set the first job ID
  ansible.builtin.include_tasks: first-job.yml
  when: pbspro_is_master and elasticluster_job_ids_first | default(0) > 0

- name: List the jobs that outlived a restart of MoM
  elasticluster_script:
    cmd: test ! -e "$1" || { sort -u "$1" && rm "$1"; }
    args: [/run/pbs-adopted-jobs]
  when: pbspro_is_worker and pbspro_service is changed
  register: pbspro_adopted
  changed_when: false

- name: Warn that their exit status is lost
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': pbs_mom': pbspro_warning} }}"
  vars:
    pbspro_warning: >-
      restarted because /etc/pbs.conf changed. These jobs keep running, but OpenPBS will record exit status 0 even if
      they fail, so check their output: {{ pbspro_adopted.stdout_lines | join(', ') }}
  when: pbspro_adopted.stdout | default("") != ""

- name: Configure the OpenPBS server, register workers and requeue lost jobs
  elasticluster_script:
    name: configure.py
    args: ["{{ pbspro_home }}/elasticluster.json"]
  when: pbspro_is_master
  register: pbspro_configured
  changed_when: pbspro_configured.stdout != ""

- name: Report lost jobs
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: "{{ {inventory_hostname ~ ': OpenPBS': pbspro_configured.stderr_lines | join('; ')} }}"
  when: pbspro_is_master and pbspro_configured.stderr != ""

- name: Abort if the master failed to start
  ansible.builtin.fail:
    msg: "not usable because the server node {{ pbspro_master }} failed"
  when: pbspro_has_lost_master

- name: Hold the jobs that a pause interrupts
  ansible.builtin.include_role:
    name: elasticluster_holds
  vars:
    elasticluster_holds_scheduler: pbspro
    elasticluster_holds_controller: pbs.service
  when: pbspro_is_master and "elasticluster_set_up" not in group_names
