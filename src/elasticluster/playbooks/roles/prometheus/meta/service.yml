---
class: monitoring
groups:
  prometheus_server:
    nodes: 1
    footprint:
      services: [prometheus.service, prometheus-jobs.service]
      files:
        - /etc/default/prometheus
        - /etc/prometheus/prometheus.yml
        - /etc/prometheus/nodes.yml
        - /etc/prometheus/rules.yml
        - /etc/prometheus/consoles/nodes.html
        - /etc/prometheus/dashboard
        - /etc/systemd/system/prometheus-jobs.service
      data: [/var/lib/prometheus/metrics2] # our retention time would delete an owner's history
  prometheus_node:
    pull: true
answers: prometheus_server
pages:
  nodes: {group: prometheus_server, port: 9090, path: /consoles/nodes.html, loopback: true}
releases: {debian: 12, ubuntu: '22.04', rhel: 9}
unauthenticated_ports:
  - 9100 # node exporter
openable_ports: [9100]
footprint:
  services:
    - prometheus-node-exporter.service
    - prometheus-container.service
    - prometheus-systems.service
  files:
    - /usr/local/lib/elasticluster
    - /etc/systemd/system/prometheus-container.service
    - /etc/systemd/system/prometheus-systems.service
