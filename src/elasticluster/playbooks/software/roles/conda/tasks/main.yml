---
- name: Find the conda package versions
  ansible.builtin.import_tasks: versions.yml

# One node chooses the versions, and the others follow it. In a new cluster, all start at once and are aligned afterwards.
- name: Choose the conda package versions
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ conda_prefix }}"
    common_conda_spec: "{{ conda_spec }}"
    common_conda_locks: []
  when:
    - "'elasticluster_set_up' not in group_names"
    - conda_leader in ("", inventory_hostname)

- name: Find the chosen versions
  ansible.builtin.import_tasks: versions.yml

- name: Install the conda environment
  ansible.builtin.include_tasks: install.yml
  when: "'elasticluster_set_up' not in group_names"
