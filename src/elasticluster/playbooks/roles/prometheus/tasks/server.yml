---
- name: Write the Prometheus configuration and dashboard
  elasticluster_files:
    files:
      - {path: /etc/default/prometheus, content: "{{ lookup('ansible.builtin.template', 'default.j2') }}"}
      - {path: /etc/prometheus/prometheus.yml, content: "{{ lookup('ansible.builtin.file', 'prometheus.yml') }}"}
      - {path: /etc/prometheus/rules.yml, content: "{{ lookup('ansible.builtin.file', 'rules.yml') }}"}
      - {path: /etc/prometheus/consoles/nodes.html, content: "{{ lookup('ansible.builtin.file', 'nodes.html') }}"}
      # Prometheus reloads this file automatically.
      - {path: /etc/prometheus/nodes.yml, content: "{{ lookup('ansible.builtin.template', 'nodes.yml.j2') }}"}

- name: Start Prometheus
  elasticluster_service:
    name: prometheus
    files: [/etc/default/prometheus, /etc/prometheus/prometheus.yml, /etc/prometheus/rules.yml]
    ready: bash -c '</dev/tcp/127.0.0.1/9090'
