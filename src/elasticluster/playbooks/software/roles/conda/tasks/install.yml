---
- name: Create the conda environment
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ conda_prefix }}"
    common_conda_spec: "{{ conda_spec }}"
    common_conda_locks: "{{ conda_locks | default([]) }}"
    common_conda_is_image: "{{ conda_locks is undefined }}"

- name: Install conda-run
  elasticluster_files:
    files:
      - {path: /usr/local/bin/conda-run, content: "{{ lookup('ansible.builtin.template', 'conda-run.j2') }}", mode: "0755"}

- name: Link the conda commands into /usr/local/bin
  elasticluster_script:
    name: link_commands.py
    args: ["{{ conda_prefix }}", /usr/local/bin]
    stdin: "{{ conda_spec.dependencies | select('string') | list | to_json }}"
  register: conda_linked
  changed_when: conda_linked.stdout == "changed"

- name: Look for a conda command that ElastiCluster has not installed
  elasticluster_script:
    cmd: '[ ! -e "$1" ] || grep -qs "Written by ElastiCluster" "$1" || echo found'
    args: [/usr/local/bin/conda]
  register: conda_existing
  changed_when: false
  when: conda_command | bool

- name: Install the conda command
  ansible.builtin.include_tasks: command.yml
  when: conda_command | bool and not conda_existing.stdout | default("")
