---
- name: Hold the automatic updates # their copy of the hub would lack what this run installs
  elasticluster_script:
    name: auto-update.sh
    args: [hold, "{{ jupyterhub_hold_file }}"]
  register: jupyterhub_held
  changed_when: false
  when:
    - jupyterhub_is_hub
    - jupyterhub_is_due

- name: Finish an interrupted automatic update # or its copy would replace what this run installs
  elasticluster_script:
    name: upgrade.py
    stdin: "{{ jupyterhub_upgrade | combine({'update_id': '', 'always': false}) | to_json }}" # may contain passwords
    json: true
  when: jupyterhub_held.stdout | default("") == "interrupted"

- name: Install JupyterHub
  ansible.builtin.include_tasks: install.yml
  when:
    - jupyterhub_is_hub
    - jupyterhub_is_due

- name: Upgrade JupyterHub if that is due or unfinished # before the workers copy its versions
  ansible.builtin.include_tasks: upgrade.yml
  when:
    - jupyterhub_is_hub
    - jupyterhub_is_due

- name: List the hub's package versions for the workers
  elasticluster_script:
    name: list_versions.py
    args: ["{{ jupyterhub_prefix }}"]
  register: jupyterhub_versions
  changed_when: false
  when:
    - jupyterhub_is_hub
    - jupyterhub_has_workers

- name: Install the hub's packages on the workers
  ansible.builtin.include_tasks: install.yml
  vars:
    jupyterhub_pins: >-
      {{ elasticluster.members.jupyterhub | select("in", ansible_play_hosts + elasticluster_peers | default([]))
         | map("extract", hostvars) | map(attribute="jupyterhub_versions.stdout", default="") | select | first | default("") }}
  when:
    - not jupyterhub_is_hub
    - jupyterhub_is_due

- name: Offer the packages to the users
  ansible.builtin.include_tasks: python.yml
  when: jupyterhub_is_due

- name: Set up JupyterHub
  ansible.builtin.include_tasks: hub.yml
  when:
    - jupyterhub_is_hub
    - jupyterhub_is_due

- name: Set up the automatic updates
  ansible.builtin.include_tasks: auto-update.yml
  when:
    - jupyterhub_is_hub
    - jupyterhub_is_due
