---
# Makes the installed packages usable: in shells, and in notebook servers.

- name: Write the shell profile and the notebook server's launcher
  elasticluster_files:
    files: "{{ jupyterhub_python_files | from_yaml }}"
  vars:
    jupyterhub_python_files: |
      - path: {{ jupyterhub_profile }}
        content: {{ lookup('ansible.builtin.template', 'profile.sh.j2') | to_json }}
      {% for name in jupyterhub_server_modules %}
      - path: /etc/jupyterhub/{{ name }}
        content: {{ lookup('ansible.builtin.file', name) | to_json }}
        ignore_comments: true
      {% endfor %}

- name: Read the shell profile for SSH commands too # Enterprise Linux does so already
  elasticluster_script:
    cmd: 'grep -qxF "$1" "$2" || { sed -i "1i $1" "$2" && echo changed; }'
    args: ["[ ! -r {{ jupyterhub_profile }} ] || . {{ jupyterhub_profile }}", /etc/bash.bashrc]
  register: jupyterhub_bashrc
  changed_when: jupyterhub_bashrc.stdout == "changed"
  when:
    - jupyterhub_has_workers
    - common_system.family == "debian"
