---
- name: Install PBS-compatible commands and the job wrapper
  elasticluster_files:
    files:
      - {path: /usr/local/bin/qsub, content: "{{ lookup('ansible.builtin.file', 'pbs/qsub.py') }}", mode: "0755"}
      - {path: /usr/local/bin/qstat, content: "{{ lookup('ansible.builtin.file', 'pbs/qstat.py') }}", mode: "0755"}
      - {path: /usr/local/bin/qdel, content: "{{ slurm_qdel }}", mode: "0755"}
      - {path: /usr/local/bin/qhold, content: "{{ slurm_qdel }}", mode: "0755"}
      - {path: /usr/local/bin/qrls, content: "{{ slurm_qdel }}", mode: "0755"}
      - {path: /usr/local/bin/qrerun, content: "{{ slurm_qdel }}", mode: "0755"}
      - {path: /usr/local/bin/pbsnodes, content: "{{ lookup('ansible.builtin.file', 'pbs/pbsnodes.py') }}", mode: "0755"}
      - {path: /usr/local/libexec/pbs-job, content: "{{ lookup('ansible.builtin.file', 'pbs/job.py') }}", mode: "0755"}
  vars:
    slurm_qdel: "{{ lookup('ansible.builtin.file', 'pbs/qdel.py') }}"
