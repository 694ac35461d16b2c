---
# Creates or updates the conda environment in `common_conda_prefix`.
#   common_conda_spec: the contents of an environment.yml
#   common_conda_locks (optional): lock files from other nodes, whose package versions this node should use, best first
#   common_conda_is_image (optional): whether the environment is for an image, so that nobody depends on its Python yet

- name: Upload micromamba
  ansible.builtin.copy:
    src: "{{ conda_micromamba | expanduser }}"
    dest: /usr/local/bin/micromamba
    mode: "0755"
  when: conda_micromamba | default("") != ""

- name: Install pip, which bootstraps micromamba
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: [ca-certificates, "{{ 'python3.12-pip' if common_system.name == 'redhat-9' else 'python3-pip' }}"]
  when: conda_micromamba | default("") == ""

- name: Install Git for pip packages from repositories
  ansible.builtin.include_tasks: packages.yml
  vars:
    common_install: [ca-certificates, git]
  when: "'git+' in common_conda_spec | to_json"

- name: Install conda packages in {{ common_conda_prefix }}
  elasticluster_script:
    name: conda_environment.py
    args: ["{{ common_conda_prefix }}"]
    stdin: "{{ common_conda_request | to_json }}" # URLs may contain passwords
    json: true
  vars:
    common_conda_request:
      spec: "{{ common_conda_spec }}"
      locks: "{{ common_conda_locks | default([]) }}"
      is_image: "{{ common_conda_is_image | default(false) }}"
      mirror: "{{ conda_mirror | default('') }}"
      proxy: "{{ common_proxy }}"
      python: /usr/bin/{{ "python3.12" if common_system.name == "redhat-9" else "python3" }}
