---
# conda has an environment of its own, so that it neither constrains the shared packages nor breaks with them.
- name: Install conda
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ conda_base }}"
    common_conda_spec: {channels: [conda-forge], dependencies: ["conda>=25.7"]}
    common_conda_locks: []

- name: Install the conda and activate commands
  elasticluster_files:
    files:
      - {path: "{{ conda_base }}/.condarc", content: "{{ conda_settings | combine(conda_public_mirror) | to_nice_json }}"}
      - {path: "{{ conda_init }}", content: "{{ lookup('ansible.builtin.template', 'conda.sh.j2') }}"}
      - path: /usr/local/bin/conda
        mode: "0755"
        content: |
          #!/bin/sh
          # Written by ElastiCluster: do not edit here.
          exec {{ conda_base }}/bin/conda "$@"
      - path: /usr/local/bin/activate
        content: |
          # Written by ElastiCluster: do not edit here. Job scripts read this file with `source activate NAME`.
          . {{ conda_base }}/bin/activate "$@"

- name: Give the shared environment the name in its file # scripts activate it by that name
  elasticluster_script:
    cmd: '[ -e "$2/$3" ] || { mkdir -p -m 755 "$2" && ln -s "$1" "$2/$3" && echo changed; }'
    args: ["{{ conda_prefix }}", "{{ conda_base }}/envs", "{{ conda_name }}"]
  register: conda_named
  changed_when: conda_named.stdout == "changed"
  when: conda_name != ""

- name: Define conda activate in Bash scripts # the file of the group hpc includes ours
  ansible.builtin.lineinfile:
    path: /etc/environment
    regexp: ^BASH_ENV=
    line: BASH_ENV={{ conda_init }}
    insertbefore: BOF
    create: true
    mode: "0644"
  when: "'hpc' not in group_names"

- name: Define conda activate for SSH commands # for these, Bash ignores BASH_ENV
  ansible.builtin.lineinfile:
    path: /etc/bash.bashrc
    line: . {{ conda_init }}
    insertbefore: BOF
  when: common_system.family == "debian"
