---
class: batch
groups:
  pbspro_master:
    nodes: 1
    footprint:
      services: [elasticluster-holds-pbspro.service]
      files:
        - /etc/systemd/system/elasticluster-holds-pbspro.service
        - /var/lib/elasticluster-holds
        - /var/lib/elasticluster-job-ids-pbspro
    # Not on workers, where pbs.service runs the jobs.
    power_off: {stop_first: [elasticluster-holds-pbspro.service, pbs.service]}
  pbspro_worker:
    runs_jobs: true
    power_off: {kill_jobs: [pbs.service]}
  pbspro_client: {}
answers: pbspro_master
secrets: [munge_key]
user_supplied: OpenPBS
unauthenticated_ports:
  - 8099 # archive server
footprint:
  links: [/opt/pbs]
  services: [munge.service, pbs.service]
  files:
    - /etc/hosts
    - /etc/munge/munge.key
    - /etc/pbs.conf
    - /etc/postgresql-common/createcluster.conf
    - /etc/systemd/system/pbs.service
  data: [/var/spool/pbs]
formats:
  pbspro_conf: nested_settings
