---
- name: Start munge
  elasticluster_steps:
    steps:
      - name: Install the MUNGE key and seff
        elasticluster_files:
          files: ["{{ slurm_munge_file }}", "{{ slurm_seff_file }}"]

      - name: Start munge with that key
        elasticluster_service:
          name: munge
          files: [/etc/munge/munge.key]

- name: Configure Slurm
  ansible.builtin.include_tasks: configure.yml
  when: slurm_has_own_conf

- name: Set up the Slurm controller
  ansible.builtin.include_tasks: controller.yml
  when: slurm_is_controller
