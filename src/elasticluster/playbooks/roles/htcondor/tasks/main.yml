---
- name: Install HTCondor
  ansible.builtin.import_tasks: install.yml

- name: Write the HTCondor configuration and pool password
  elasticluster_files:
    files:
      - path: /etc/condor/passwords.d/POOL
        content: "{{ elasticluster_secrets.htcondor_password }}"
        mode: "0600"
      - path: /etc/condor/config.d/50-elasticluster-node.conf
        content: "{{ lookup('ansible.builtin.template', 'node.conf.j2') }}"
        ignore_comments: true
      - path: /etc/condor/config.d/60-elasticluster-pool.conf
        content: "{{ lookup('ansible.builtin.template', 'pool.conf.j2') }}"
      - path: /etc/condor/config.d/65-elasticluster-scaling.conf
        content: "{{ lookup('ansible.builtin.template', 'scaling.conf.j2') }}"
      - path: /etc/systemd/system/condor.service.d/elasticluster.conf
        content: "{{ lookup('ansible.builtin.template', 'condor.service.j2') }}"
        ignore_comments: true
  register: htcondor_files

- name: Continue the job IDs of earlier controllers
  ansible.builtin.include_role:
    name: elasticluster_job_ids
  vars:
    elasticluster_job_ids_scheduler: "{{ htcondor_job_ids }}"
  when:
    - "'elasticluster_set_up' not in group_names"
    - htcondor_is_master or (htcondor_home == "none" and htcondor_master in ansible_play_hosts)

- name: Set the first cluster ID # only a new queue accepts a higher one
  elasticluster_files:
    files:
      - path: /etc/condor/config.d/68-elasticluster-job-ids.conf
        content: |
          # Written by ElastiCluster: do not edit here.
          {{ "SCHEDD_CLUSTER_INITIAL_VALUE = " ~ elasticluster_job_ids_first if elasticluster_job_ids_first else "" }}
  when: htcondor_is_master and elasticluster_job_ids_chosen.new | default(false)

- name: Start HTCondor
  elasticluster_service:
    name: condor
    # Restarting HTCondor restarts the node's jobs. Pool settings need only condor_reconfig.
    files:
      - /etc/condor/passwords.d/POOL
      - /etc/condor/config.d/50-elasticluster-node.conf
      - /etc/systemd/system/condor.service.d/elasticluster.conf
    # A resize reconfigures the master only if its settings have changed.
    ready: >-
      {{ "condor_reconfig" if "elasticluster_set_up" not in group_names
         or htcondor_files.written | select("search", "pool.conf") | list else omit }}
    log: /var/log/condor/MasterLog
  register: htcondor_service

- name: Announce the worker to a restarted master
  elasticluster_script:
    name: announce.py
    args: ["{{ inventory_hostname }}.{{ htcondor_domain }}"]
  when: not htcondor_is_master and htcondor_service is not changed and "elasticluster_set_up" not in group_names
  changed_when: false

- name: Update HTCondor pool membership and requeue dead jobs
  elasticluster_script:
    name: members.py
    args:
      - update
      - "{{ htcondor_domain }}"
      - "{{ htcondor_nodes | join(',') }}"
      - "{{ (elasticluster.members.condor_master + elasticluster.members.condor_worker) | join(',') }}"
  when: htcondor_is_master and not elasticluster_pending | default({})
  register: htcondor_updated
  changed_when: htcondor_updated.stdout != ""

- name: Hold the jobs that a pause interrupts
  ansible.builtin.include_role:
    name: elasticluster_holds
  vars:
    elasticluster_holds_scheduler: htcondor
    elasticluster_holds_controller: condor.service
  when: htcondor_is_master and "elasticluster_set_up" not in group_names
