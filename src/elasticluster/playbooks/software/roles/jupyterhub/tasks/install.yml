---
- name: Install JupyterHub prerequisites
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: >-
      {{ (["python3-venv", "ca-certificates", "curl"] if common_system.family == "debian" else [jupyterhub_python])
         + (["openssl"] if jupyterhub_https | bool else []) }}

# The Python implementation of this proxy buffers responses and aborts them after 20 seconds.
- name: Install JupyterHub's proxy from conda-forge
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ jupyterhub_proxy_prefix }}"
    common_conda_spec: "{{ jupyterhub_proxy_spec }}"

- name: Install Caddy from conda-forge # Debian 12 has only 2.6, and Enterprise Linux has none
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ jupyterhub_caddy_prefix }}"
    common_conda_spec: "{{ jupyterhub_caddy_spec }}"
  when: jupyterhub_https | bool

- name: Install JupyterHub and JupyterLab
  elasticluster_script:
    name: environment.sh
    args: ["{{ jupyterhub_prefix }}", "/usr/bin/{{ jupyterhub_python }}", "{{ common_proxy_url | default('') }}"]
    stdin: "{{ ([jupyterhub_index_url] + jupyterhub_requirements + jupyterhub_packages) | join('\n') }}" # may contain passwords
  register: jupyterhub_installed
  changed_when: "'Successfully installed' in jupyterhub_installed.stdout"
