---
- name: Derive Slurm settings from node capabilities
  ansible.builtin.set_fact:
    slurm_rules: "{{ slurm_decided }}"
    slurm_worker_table: "{{ slurm_workers | slurm_worker_table(hostvars, elasticluster.nodes, slurm_kept.workers | default({}), slurm_decided.limits) }}"
  vars:
    slurm_kept: "{{ hostvars[slurm_master].slurm_node.memory }}"
    slurm_asked: "{{ ([slurm_master] + slurm_workers) | map('extract', hostvars) | map(attribute='slurm_node') | select('defined') }}"
    slurm_chosen: "{{ {'ProctrackType': slurm_proctracktype, 'TaskPlugin': slurm_taskplugin} | combine(slurm_conf) }}"
    slurm_decided: "{{ slurm_asked | slurm_rules(slurm_chosen, slurm_kept.limits | default('')) }}"

- name: Write slurm.conf
  elasticluster_files:
    files:
      - path: /etc/slurm/slurm.conf
        content: "{{ lookup('ansible.builtin.template', 'slurm.conf.j2') }}"
        # Validate first: an invalid slurm.conf breaks every Slurm command.
        validate: env SLURM_CONF=%s scontrol show hostnames any
