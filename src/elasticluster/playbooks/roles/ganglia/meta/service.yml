---
class: monitoring
groups:
  ganglia_master:
    nodes: 1
  ganglia_monitor:
answers: ganglia_master
pages:
  ganglia: {group: ganglia_master, port: 80, path: /ganglia/}
releases: {debian: 12-12, ubuntu: 22.04-24.04, rhel: 9-9}
instead: [prometheus_server, prometheus_node]
unauthenticated_ports:
  - 80 # web UI
  - 8649/udp # gmond
  - 8651-8652 # gmetad
