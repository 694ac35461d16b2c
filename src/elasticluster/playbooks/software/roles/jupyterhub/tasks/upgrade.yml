---
- name: Upgrade JupyterHub, its proxy and Caddy
  elasticluster_script:
    name: upgrade.py
    stdin: "{{ jupyterhub_upgrade | to_json }}" # may contain passwords
    json: true
  register: jupyterhub_upgraded

- name: Offer the upgraded commands to the users # noqa: no-handler (a later task may fail)
  elasticluster_script:
    name: class_python.py
    args: ["{{ jupyterhub_user_prefix }}", "{{ jupyterhub_prefix }}", "/usr/bin/{{ jupyterhub_python }}"]
    json: true
  when: jupyterhub_upgraded is changed
