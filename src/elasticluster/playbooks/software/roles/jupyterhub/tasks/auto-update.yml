---
- name: Install the automatic updates
  elasticluster_files:
    files:
      - {path: /etc/jupyterhub/update.py, content: "{{ 'auto_update.py' | jupyterhub_program }}"}
      - {path: /etc/jupyterhub/update.json, content: "{{ jupyterhub_upgrade | to_json }}", mode: "0600"}
      - path: /etc/systemd/system/jupyterhub-update.service
        content: "{{ lookup('ansible.builtin.template', 'jupyterhub-update.service.j2') }}"
      - path: /etc/systemd/system/jupyterhub-update.timer
        content: "{{ lookup('ansible.builtin.template', 'jupyterhub-update.timer.j2') }}"
  when: jupyterhub_updates_itself

- name: Turn the automatic updates on or off
  elasticluster_script:
    name: auto-update.sh
    args: ["{{ 'on' if jupyterhub_updates_itself else 'off' }}", "{{ jupyterhub_hold_file }}"]
  register: jupyterhub_timer
  changed_when: jupyterhub_timer.stdout == "changed"
