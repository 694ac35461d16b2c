---
ipython_is_controller: "{{ 'ipython_controller' in group_names }}"
ipython_is_engine: "{{ 'ipython_engine' in group_names }}"
ipython_is_new: "{{ 'elasticluster_set_up' not in group_names }}"
ipython_controller: "{{ elasticluster.groups.ipython_controller | first }}"

# All services run as the login user, from one virtual environment in the shared home directory.
ipython_user: "{{ elasticluster.nodes[inventory_hostname].image_user }}"
ipython_home: /home/{{ ipython_user }}
ipython_environment: "{{ ipython_home }}/.local/share/ipython-cluster"

# The distribution's Python, 3.10 or newer.
ipython_is_redhat_9: "{{ common_system.name == 'redhat-9' }}"
ipython_python: "{{ 'python3.12' if ipython_is_redhat_9 else 'python3' }}"
ipython_python_package: "{{ 'python3-venv' if common_system.family == 'debian' else ipython_python }}"

ipython_processors: "{{ elasticluster.nodes[inventory_hostname].cpus | default(1) | int }}"
ipython_engines: "{{ range(1, ipython_processors | int + 1) | map('regex_replace', '^', 'ipython-engine@') }}"

ipython_proxy: "{{ {'https_proxy': common_proxy_url, 'http_proxy': common_proxy_url} if common_proxy_url | default('') else {} }}"
# pip requires trusted-host for plain HTTP. Do not set it for HTTPS, where it disables certificate verification.
ipython_index: >-
  {{ ({'PIP_INDEX_URL': ipython_index_url} if ipython_index_url else {})
     | combine({'PIP_TRUSTED_HOST': ipython_index_url | urlsplit('hostname')} if ipython_index_url is match('http://') else {}) }}
ipython_jupyter_settings:
  IdentityProvider: {token: "{{ elasticluster_secrets.ipython_token }}"}
  ServerApp: {ip: 127.0.0.1, port: 8888, port_retries: 0, open_browser: false, root_dir: "{{ ipython_home }}"}
