---
- name: Install the slurmd systemd override
  elasticluster_files:
    files:
      - path: /etc/systemd/system/slurmd.service.d/elasticluster.conf
        content: "{{ lookup('ansible.builtin.template', 'slurmd.service.j2') }}"

- name: Start slurmd
  elasticluster_service:
    name: slurmd
    files: [/etc/systemd/system/slurmd.service.d/elasticluster.conf, /etc/munge/munge.key]
    log: /var/log/slurm/slurmd.log
