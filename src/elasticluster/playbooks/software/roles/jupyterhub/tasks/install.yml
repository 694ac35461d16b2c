---
- name: Install JupyterHub prerequisites
  ansible.builtin.include_role:
    name: common
    tasks_from: packages
  vars:
    common_install: >-
      {{ (["python3-venv", "ca-certificates", "curl", "git"] if common_system.family == "debian" else [jupyterhub_python, "git-core"])
         + (["openssl"] if jupyterhub_https | bool else []) }}

# The Python implementation of this proxy buffers responses and aborts them after 20 seconds.
- name: Install JupyterHub's proxy from conda-forge
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ jupyterhub_proxy_prefix }}"
    common_conda_spec: "{{ jupyterhub_proxy_spec }}"
  when: jupyterhub_is_hub

- name: Install Caddy from conda-forge # Debian 12 has only 2.6, and Enterprise Linux has none
  ansible.builtin.include_role:
    name: common
    tasks_from: conda
  vars:
    common_conda_prefix: "{{ jupyterhub_caddy_prefix }}"
    common_conda_spec: "{{ jupyterhub_caddy_spec }}"
  when:
    - jupyterhub_is_hub
    - jupyterhub_https | bool

- name: Install the package versions that the hub has
  elasticluster_script:
    name: environment.sh
    args: ["{{ jupyterhub_prefix }}", "/usr/bin/{{ jupyterhub_python }}", "{{ common_proxy_url | default('') }}", --no-deps]
    stdin: "{{ [jupyterhub_index_url, jupyterhub_pins] | join('\n') }}"
  register: jupyterhub_pinned
  changed_when: "'Successfully installed' in jupyterhub_pinned.stdout | default('')"
  failed_when: false # a version that was withdrawn, or installed by hand, must not keep every worker from starting
  when: jupyterhub_pins | default("") != ""

- name: Report that the package versions may differ
  ansible.builtin.set_stats:
    data:
      elasticluster_warnings: >-
        {{ {inventory_hostname: "the Python packages may differ from JupyterHub's, because pip failed: "
            ~ jupyterhub_pinned.stdout_lines[-2:] | join(" ")} }}
  when: jupyterhub_pinned.rc | default(0) != 0

- name: Install JupyterHub and JupyterLab
  elasticluster_script:
    name: environment.sh
    args: ["{{ jupyterhub_prefix }}", "/usr/bin/{{ jupyterhub_python }}", "{{ common_proxy_url | default('') }}"]
    # This may contain passwords.
    stdin: "{{ ([jupyterhub_index_url] + jupyterhub_requirements + jupyterhub_oidc_requirements + jupyterhub_packages) | join('\n') }}"
  register: jupyterhub_installed
  changed_when: "'Successfully installed' in jupyterhub_installed.stdout"

- name: Create the users' Python
  elasticluster_script:
    name: class_python.py
    args: ["{{ jupyterhub_user_prefix }}", "{{ jupyterhub_prefix }}", "/usr/bin/{{ jupyterhub_python }}"]
    json: true
