---
- name: Start the service that holds interrupted jobs
  elasticluster_steps:
    steps:
      - name: Install the service
        elasticluster_files:
          files:
            - path: "{{ elasticluster_holds_program }}"
              content: "{{ elasticluster_holds_scheduler | elasticluster_holds_bundle }}"
            - path: /etc/systemd/system/{{ elasticluster_holds_service }}.service
              content: |
                # Written by ElastiCluster: do not edit here.
                [Unit]
                Description=Hold interrupted jobs, so that they do not restart over their output
                # It holds the running jobs when it stops, and needs these until then.
                After={{ elasticluster_holds_controller }} munge.service dnsmasq.service nss-lookup.target network.target

                [Service]
                ExecStart=/usr/bin/python3 -Iu {{ elasticluster_holds_program }} watch
                KillMode=mixed
                Restart=always
                RestartSec=5
                TimeoutStopSec=20
                OOMScoreAdjust=-900

                [Install]
                WantedBy=multi-user.target

      - name: Start the service
        elasticluster_service:
          name: "{{ elasticluster_holds_service }}"
          files: ["{{ elasticluster_holds_program }}"]
