---
- name: Install the Spot watcher
  elasticluster_files:
    files:
      - path: "{{ elasticluster_spot_program }}"
        content: "{{ lookup('ansible.builtin.file', 'watch.py') }}"
      - path: /etc/systemd/system/elasticluster-spot.service
        content: |
          # Written by ElastiCluster: do not edit here.
          [Unit]
          Description=Drain this node on a Spot interruption notice
          After=network.target

          [Service]
          ExecStart=/usr/bin/python3 -I {{ elasticluster_spot_program }} {{ elasticluster_spot_arguments | map('quote') | join(' ') | replace('%', '%%') }}
          Restart=always
          RestartSec=5
          OOMScoreAdjust=-900

          [Install]
          WantedBy=multi-user.target

- name: Start the Spot watcher
  elasticluster_service:
    name: elasticluster-spot
    files: ["{{ elasticluster_spot_program }}", /etc/systemd/system/elasticluster-spot.service]
