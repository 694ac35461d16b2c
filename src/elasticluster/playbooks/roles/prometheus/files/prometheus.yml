# Written by ElastiCluster: do not edit here.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [/etc/prometheus/rules.yml]
scrape_configs:
  - job_name: nodes
    # Debian enables this collector, which takes nine tenths of a scrape and times out on a slow node.
    params: {"exclude[]": [systemd]}
    file_sd_configs:
      - files: [/etc/prometheus/nodes.yml]
