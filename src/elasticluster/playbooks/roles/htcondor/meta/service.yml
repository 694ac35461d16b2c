---
class: batch
directives: ['#CONDOR']
groups:
  condor_master:
    nodes: 1
    footprint:
      services: [elasticluster-holds-htcondor.service]
      files:
        - /etc/systemd/system/elasticluster-holds-htcondor.service
        - /var/lib/elasticluster-holds
        - /var/lib/elasticluster-job-ids-htcondor
    # Not on workers, whose jobs could restart elsewhere before they are held.
    power_off: {stop_first: [elasticluster-holds-htcondor.service, condor.service]}
    runs_jobs: true
  condor_worker:
    runs_jobs: true
    pull: true
    formerly: [condor_workers]
answers: condor_master
secrets: [htcondor_password]
releases: {debian: 12, ubuntu: '22.04', rhel: 9-10}
unsupported:
  - releases: {debian: 12-12, ubuntu: 22.04-22.04}
    architecture: arm64
    reason: ARM packages require Debian 13, Ubuntu 24.04 or Enterprise Linux
unauthenticated_ports:
  - 9618 # reading the pool and its jobs needs no password
openable_ports: [9618]
footprint:
  services: [condor.service]
  files:
    - /etc/condor/config.d/*elasticluster*.conf
    - /etc/condor/passwords.d/POOL
    - /etc/systemd/system/condor.service.d
  data: [/var/spool/condor, /var/lib/condor/spool]
power_off:
  job_processes: [condor_starter]
formats:
  htcondor_conf: nullable_settings
