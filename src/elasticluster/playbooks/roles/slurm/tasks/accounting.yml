---
- name: Write the slurmdbd and MariaDB configuration
  elasticluster_files:
    files:
      - path: "{{ slurm_system.database_conf }}"
        content: "{{ lookup('ansible.builtin.template', 'slurmdbd.cnf.j2') }}"
      - path: /etc/slurm/slurmdbd.conf
        content: "{{ lookup('ansible.builtin.template', 'slurmdbd.conf.j2') }}"
        owner: slurm
        group: slurm
        mode: "0600"

- name: Start MariaDB
  elasticluster_service:
    name: mariadb
    files: ["{{ slurm_system.database_conf }}"]

- name: Create the accounting database
  ansible.builtin.script: accounting.sh database {{ slurm_database | quote }}
  register: slurm_database_made
  changed_when: "'changed' in slurm_database_made.stdout_lines"

- name: Start slurmdbd # the cluster must be registered before slurmctld starts
  elasticluster_service:
    name: slurmdbd
    files: [/etc/slurm/slurmdbd.conf, /etc/munge/munge.key]
    ready: sacctmgr --noheader list cluster
    log: /var/log/slurm/slurmdbd.log

- name: Register the cluster and its users with slurmdbd
  ansible.builtin.script: >-
    accounting.sh register {{ slurm_state }}/clustername {{ slurm_database | quote }} {{ slurm_name | quote }}
    {{ ([slurm_account, elasticluster.nodes[slurm_master].image_user] + slurm_users) | unique | map("quote") | join(" ") }}
  register: slurm_registered
  changed_when: "'changed' in slurm_registered.stdout_lines"
