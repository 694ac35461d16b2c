---
- name: Install the MUNGE key
  elasticluster_files:
    files:
      - path: /etc/munge/munge.key
        content: "{{ slurm_munge_key }}"
        owner: munge
        group: munge
        mode: "0400"

- name: Start munge
  elasticluster_service:
    name: munge
    files: [/etc/munge/munge.key]

- name: Link libpmix.so for Slurm versions before 23.11
  ansible.builtin.file:
    src: libpmix.so.2
    dest: "{{ slurm_node.pmix | regex_replace('\\.2$', '') }}"
    state: link
  when: slurm_node.pmix != "" and slurm_node.version < [23, 11]
