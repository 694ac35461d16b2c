---
- name: Create a self-signed certificate
  elasticluster_script:
    name: self-signed.sh
    args: ["{{ jupyterhub_key_pair }}", "{{ elasticluster.nodes[inventory_hostname].preferred_ip }}"]
  register: jupyterhub_signed
  changed_when: "'changed' in jupyterhub_signed.stdout_lines"
  when: jupyterhub_certificate == ""

- name: Upload the certificate and its key
  elasticluster_files:
    files:
      - path: "{{ jupyterhub_key_pair }}.crt"
        content: "{{ lookup('ansible.builtin.file', jupyterhub_certificate | expanduser) }}"
        mode: "0600" # it may contain the key too
      - path: "{{ jupyterhub_key_pair }}.key"
        content: "{{ lookup('ansible.builtin.file', jupyterhub_key_file | expanduser) }}"
        mode: "0600"
  when: jupyterhub_certificate != ""

- name: Write the Caddy configuration
  elasticluster_files:
    files:
      - path: "{{ jupyterhub_https_directory }}/caddy.json"
        content: "{{ lookup('ansible.builtin.template', 'caddy.yml.j2') | from_yaml | to_nice_json }}"
      - path: "{{ jupyterhub_https_directory }}/settings.json" # for `handout` and `status`
        content: >-
          {{ {"source": jupyterhub_certificate_source, "domain": jupyterhub_domain | lower, "port": jupyterhub_https_port | int} | to_json }}
      - path: /etc/systemd/system/jupyterhub-https.service
        content: "{{ lookup('ansible.builtin.template', 'jupyterhub-https.service.j2') }}"
        ignore_comments: true

- name: Start Caddy
  elasticluster_service:
    name: jupyterhub-https
    files:
      - "{{ jupyterhub_https_directory }}/caddy.json"
      - "{{ jupyterhub_key_pair }}.crt"
      - "{{ jupyterhub_key_pair }}.key"
      - /etc/systemd/system/jupyterhub-https.service
  register: jupyterhub_caddy

- name: Wait for the certificate
  elasticluster_script:
    name: https.py
    args: "{{ ['--restarted'] if jupyterhub_caddy is changed else [] }}"
    json: true
