---
# Prepare the node for imaging.

- name: Disable scheduler services in the image
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
  loop: [munge, mariadb, slurmdbd, slurmctld, slurmd]
  register: slurm_disabled
  failed_when: slurm_disabled is failed and "Could not find" not in slurm_disabled.msg

- name: Remove the package-generated MUNGE key and seed
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: [/etc/munge/munge.key, /var/lib/munge/munge.seed]
