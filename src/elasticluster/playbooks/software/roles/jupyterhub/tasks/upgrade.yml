---
- name: Upgrade JupyterHub, its proxy and Caddy
  elasticluster_script:
    name: upgrade.py
    stdin: "{{ jupyterhub_upgrade | to_json }}" # may contain passwords
    json: true
  vars:
    jupyterhub_upgrade: # see Request in files/upgrade.py
      update_id: "{{ common_update_id | default('') | string }}"
      always: "{{ common_upgrade_packages | default(false) | bool }}"
      hub: "{{ jupyterhub_prefix }}"
      installer: "{{ lookup('ansible.builtin.file', 'environment.sh') }}"
      index_url: "{{ jupyterhub_index_url }}"
      requirements: "{{ jupyterhub_requirements + jupyterhub_oidc_requirements }}"
      packages: "{{ jupyterhub_packages }}"
      proxy: "{{ {'prefix': jupyterhub_proxy_prefix, 'pins': jupyterhub_proxy_spec.dependencies} }}"
      caddy: "{{ {'prefix': jupyterhub_caddy_prefix, 'pins': jupyterhub_caddy_spec.dependencies} }}"
      conda_mirror: "{{ conda_mirror | default('') }}"
      proxy_url: "{{ common_proxy_url | default('') }}"
      probe: "{{ jupyterhub_probe }}"
  register: jupyterhub_upgraded

- name: Offer the upgraded commands to the users # noqa: no-handler (a later task may fail)
  elasticluster_script:
    name: class_python.py
    args: ["{{ jupyterhub_user_prefix }}", "{{ jupyterhub_prefix }}", "/usr/bin/{{ jupyterhub_python }}"]
    json: true
  when: jupyterhub_upgraded is changed
