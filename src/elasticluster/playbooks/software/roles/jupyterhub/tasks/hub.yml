---
- name: Test a new OpenID provider
  elasticluster_script:
    name: oidc.py
    args: ["{{ jupyterhub_oidc_issuer }}"]
  changed_when: false
  when: jupyterhub_oidc_issuer != ""

- name: Generate JupyterHub passwords
  elasticluster_script:
    name: passwords.py
    args:
      - update
      - "{{ elasticluster.uuid }}"
      - "{{ elasticluster.nodes[inventory_hostname].memory_mb | default(0) | int }}"
      - "{{ jupyterhub_users }}"
    json: true
  register: jupyterhub_passwords

- name: Record the addresses, students and teachers
  elasticluster_script:
    name: people.py
    args: ["{{ elasticluster.uuid }}"]
    stdin: "{{ jupyterhub_people | to_json }}"
    json: true
  vars:
    jupyterhub_people:
      users: "{{ jupyterhub_users }}"
      teachers: "{{ jupyterhub_teachers }}"
      admins: "{{ [elasticluster.nodes[inventory_hostname].image_user] + common_admins | default([]) }}"
      visits: "{{ jupyterhub_teacher_visits | bool }}"
      name: "{{ elasticluster.name }}"
      template: "{{ elasticluster.template or elasticluster.name }}"
      kind: "{{ elasticluster.nodes[inventory_hostname].kind }}"

- name: Offer the conda environment as a kernel # if it has ipykernel
  elasticluster_script:
    cmd: >-
      [ -e "$1/kernel.json" ] || ! conda-run python -c 'import ipykernel' ||
      { mkdir -p "$1" && printf %s "$2" >"$1/kernel.json" && echo changed; }
    args: [/usr/local/share/jupyter/kernels/conda, "{{ jupyterhub_kernel | to_json }}"]
  vars:
    jupyterhub_kernel:
      argv: [/usr/local/bin/conda-run, python, -m, ipykernel_launcher, -f, "{connection_file}"]
      display_name: Python (conda)
      language: python
  register: jupyterhub_kernel_added
  changed_when: jupyterhub_kernel_added.stdout == "changed"

- name: Check that the conda environment can be the default kernel
  elasticluster_script:
    cmd: '"$1" -c "import ipykernel" 2>/dev/null || { echo "$2" >&2; exit 1; }'
    args:
      - "{{ jupyterhub_kernel_python }}"
      - jupyterhub_default_kernel=conda needs the group conda on this node, and ipykernel in conda_packages
  become: false # root always gets the distribution's Python
  changed_when: false
  when: jupyterhub_default_kernel == "conda"

- name: Install the modules that configure JupyterHub
  elasticluster_files:
    files: "{{ jupyterhub_module_files | from_yaml }}"
  vars:
    jupyterhub_module_files: |
      {% for name in jupyterhub_modules %}
      - path: /etc/jupyterhub/{{ name }}
        content: {{ lookup('ansible.builtin.file', name) | to_json }}
        ignore_comments: true
      {% endfor %}

- name: Write the JupyterHub configuration
  elasticluster_files:
    files:
      - path: /etc/jupyterhub/settings.json
        content: "{{ jupyterhub_settings | to_nice_json }}"
      - path: /etc/jupyterhub/jupyterhub_config.py
        content: "{{ lookup('ansible.builtin.file', 'jupyterhub_config.py') }}"
        ignore_comments: true
      - path: /etc/systemd/system/jupyterhub.service
        content: "{{ lookup('ansible.builtin.template', 'jupyterhub.service.j2') }}"
        ignore_comments: true
      - path: /usr/bin/jupyterhub-password # on Enterprise Linux, sudo does not search /usr/local/bin
        mode: "0755"
        content: |
          #!/bin/sh
          # Written by ElastiCluster: do not edit here. Prints your password or, with sudo, that of the given user.
          password=$(cat "/etc/jupyterhub/passwords/${1:-$(id -un)}") || exit
          case $password in scrypt:*)
            echo "This password was changed, and cannot be shown. 'elasticluster reset-password' generates a new one." >&2
            exit 1 ;;
          esac
          printf '%s\n' "$password"

- name: Store the OpenID client's secret
  elasticluster_files:
    files:
      - {path: "{{ jupyterhub_secret_file }}", content: "{{ jupyterhub_oidc_client_secret | string }}", mode: "0600"}
  when: jupyterhub_oidc_issuer != ""

- name: Remove the OpenID client's secret
  elasticluster_script:
    cmd: '[ ! -e "$1" ] || { rm "$1" && echo changed; }'
    args: ["{{ jupyterhub_secret_file }}"]
  register: jupyterhub_secret_removed
  changed_when: jupyterhub_secret_removed.stdout == "changed"
  when: jupyterhub_oidc_issuer == ""

- name: Start JupyterHub
  elasticluster_service:
    name: jupyterhub
    files: >-
      {{ (["jupyterhub_config.py", "settings.json"] + jupyterhub_modules) | map("regex_replace", "^", "/etc/jupyterhub/")
         + ["/etc/systemd/system/jupyterhub.service"] }}
    ready: "{{ jupyterhub_probe }}"
    timeout: 600

- name: Log out the students whose login has changed
  elasticluster_script:
    name: logins.py
    args: "{{ jupyterhub_passwords.added | default([]) }}"
    json: true

- name: Check the OpenID provider
  elasticluster_script:
    name: oidc.py
    json: true
  when: jupyterhub_oidc_issuer != ""

- name: Serve JupyterHub over HTTPS
  ansible.builtin.include_tasks: https.yml
  when: jupyterhub_https | bool

- name: Stop serving JupyterHub over HTTPS
  elasticluster_script:
    cmd: '[ ! -e "$2" ] || { systemctl disable --now --quiet "${2##*/}" && rm -rf "$1" "$2" && echo changed; }'
    args: ["{{ jupyterhub_https_directory }}", /etc/systemd/system/jupyterhub-https.service]
  register: jupyterhub_closed
  changed_when: jupyterhub_closed.stdout == "changed"
  when: not jupyterhub_https | bool
