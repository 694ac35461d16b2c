---
- name: Install the dashboard
  elasticluster_files:
    files: "{{ elasticluster.name | prometheus_dashboard('/etc/prometheus', elasticluster.elastic) }}"
  when: prometheus_is_new

- name: Create the autoscaler's report, so that the dashboard can read it before the first round
  ansible.builtin.copy:
    content: "{}"
    dest: /var/lib/elasticluster-autoscaler.json
    force: false
    mode: "0644"
  when: prometheus_is_new and elasticluster.elastic | length > 0

- name: Serve the autoscaler's report
  ansible.builtin.file:
    src: /var/lib/elasticluster-autoscaler.json
    dest: /etc/prometheus/dashboard/autoscaler.json
    state: link
    follow: false
  when: prometheus_is_new and elasticluster.elastic | length > 0

- name: Install the chart library
  ansible.builtin.copy:
    src: "{{ 'plotly/package_data/plotly.min.js' | prometheus_locate('plotly') }}"
    dest: /etc/prometheus/dashboard/plotly.min.js
    mode: "0644"
  when: prometheus_is_new

- name: Install the job list collector
  elasticluster_files:
    files:
      - {path: /usr/local/lib/elasticluster/jobs.py, content: "{{ lookup('ansible.builtin.file', 'jobs.py') }}"}
      - path: /usr/local/lib/elasticluster/jobs.json
        content: "{{ elasticluster.systems | prometheus_listings(inventory_hostname, prometheus_this.image_user) | to_json }}"
      - {path: /etc/systemd/system/prometheus-jobs.service, content: "{{ lookup('ansible.builtin.template', 'jobs.service.j2') }}"}
  when: prometheus_is_new

- name: Start the job list collector
  elasticluster_service:
    name: prometheus-jobs
    files: [/usr/local/lib/elasticluster/jobs.py, /usr/local/lib/elasticluster/jobs.json, /etc/systemd/system/prometheus-jobs.service]
  when: prometheus_is_new

- name: Write the Prometheus configuration
  elasticluster_files:
    files:
      - {path: /etc/default/prometheus, content: "{{ lookup('ansible.builtin.template', 'default.j2') }}"}
      - {path: /etc/prometheus/prometheus.yml, content: "{{ lookup('ansible.builtin.file', 'prometheus.yml') }}"}
      - {path: /etc/prometheus/rules.yml, content: "{{ lookup('ansible.builtin.file', 'rules.yml') }}"}
      # Prometheus reloads this file automatically.
      - {path: /etc/prometheus/nodes.yml, content: "{{ lookup('ansible.builtin.template', 'nodes.yml.j2') }}"}

- name: Start Prometheus
  elasticluster_service:
    name: prometheus
    files: [/etc/default/prometheus, /etc/prometheus/prometheus.yml, /etc/prometheus/rules.yml]
    ready: bash -c '</dev/tcp/127.0.0.1/9090'
