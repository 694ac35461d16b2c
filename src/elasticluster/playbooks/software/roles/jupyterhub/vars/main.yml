---
jupyterhub_prefix: /opt/jupyterhub
jupyterhub_user_prefix: /opt/jupyterhub-python # see files/class_python.py
jupyterhub_proxy_prefix: /opt/jupyterhub-proxy
jupyterhub_caddy_prefix: /opt/jupyterhub-caddy
jupyterhub_python: "{{ 'python3.12' if common_system.name == 'redhat-9' else 'python3' }}"
jupyterhub_requirements: ["jupyterhub>=5,<7", "jupyterlab>=4,<5", "jupyterhub-systemdspawner>=1.0.2,<2", "nbgitpuller>=1.2,<2"]
jupyterhub_oidc_requirements: "{{ ['oauthenticator>=17,<18'] if jupyterhub_oidc_issuer else [] }}"
jupyterhub_proxy_spec: {channels: [conda-forge], dependencies: [configurable-http-proxy>=4.6]}
jupyterhub_caddy_spec: {channels: [conda-forge], dependencies: ["caddy>=2.10,<3"]}
jupyterhub_is_hub: "{{ 'jupyterhub' in group_names }}"
jupyterhub_has_workers: "{{ 'jupyterhub_worker' in elasticluster.kinds.values() | flatten }}"
# Existing nodes take part in a resize, and in pull mode's second run, only to list their package versions.
jupyterhub_is_due: "{{ 'elasticluster_set_up' not in group_names and elasticluster_admitting is not defined }}"
jupyterhub_kernel_python: "{{ '/usr/local' if jupyterhub_default_kernel == 'conda' else jupyterhub_user_prefix }}/bin/python"
jupyterhub_profile: /etc/profile.d/jupyterhub-python.sh
jupyterhub_users: >-
  {{ ([elasticluster.nodes[inventory_hostname].image_user] + common_users | default({}) | list) | reject("eq", "root") | unique }}
jupyterhub_modules: >- # relative to files/ here, and to /etc/jupyterhub on the node
  {{ query("ansible.builtin.fileglob", "elasticluster_hub/*.py", "elasticluster_hub/templates/*.html") | map("regex_replace", "^.*/files/", "") | sort }}
jupyterhub_server_modules: >-
  {{ ["start_server.py"] + query("ansible.builtin.fileglob", "elasticluster_server/*.py", "elasticluster_server/*.html")
     | map("regex_replace", "^.*/files/", "") | sort }}
jupyterhub_settings: # see Settings in files/elasticluster_hub/configuration.py
  prefix: "{{ jupyterhub_prefix }}"
  python: "{{ jupyterhub_kernel_python }}"
  idle_minutes: "{{ jupyterhub_idle_minutes | int }}"
  node: "{{ inventory_hostname }}"
  profiles: "{{ jupyterhub_profiles }}"
  oidc: "{{ jupyterhub_provider if jupyterhub_oidc_issuer else {} }}"
jupyterhub_provider:
  issuer: "{{ jupyterhub_oidc_issuer }}"
  client_id: "{{ jupyterhub_oidc_client_id | string }}"
  trust_email: "{{ jupyterhub_oidc_trust_email | bool }}"
  allow_unverified: "{{ jupyterhub_oidc_allow_unverified | bool }}"
  callback: https://{{ jupyterhub_domain | lower }}{{ "" if jupyterhub_https_port | int == 443 else ":" ~ jupyterhub_https_port }}/hub/oauth_callback
jupyterhub_secret_file: /etc/jupyterhub/oidc-secret # also in files/elasticluster_hub/openid.py
jupyterhub_probe: curl --disable --silent --show-error --fail --noproxy 127.0.0.1 http://127.0.0.1:8000/hub/health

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
jupyterhub_updates_itself: "{{ jupyterhub_https | bool and jupyterhub_auto_update | bool }}"
jupyterhub_hold_file: /run/elasticluster-hub-setup # also in files/auto_update.py

jupyterhub_https_directory: /etc/jupyterhub/https # also in files/https.py
jupyterhub_certificate_source: "{{ 'files' if jupyterhub_certificate else 'acme' if jupyterhub_domain else 'self-signed' }}"
# With ACME, the self-signed certificate serves requests for the node's address.
jupyterhub_key_pair: "{{ jupyterhub_https_directory }}/{{ 'custom' if jupyterhub_certificate else 'self-signed' }}"
