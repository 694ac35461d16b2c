# Every field and group option of dc28b0ab.
class: batch
groups:
  toy_master:
    nodes: 1
    footprint: {services: [toy-master.service]}
  toy_worker:
    nodes: 0+
    runs_jobs: true
    formerly: [toy_client]
  toy_submit:
    informed: true
  toy_store:
    holds_data: true
    own_kernel: true
    settled: true
answers: toy_master
secrets: [toy_password]
group_sets:
  toy: [toy_master, toy_submit]
notes:
  toy_master: Jobs run one at a time
releases: {debian: 12-13, ubuntu: '22.04'}
unsupported:
  - {releases: {debian: 12}, architecture: arm64, group: toy_store, reason: there is no package}
instead: [slurm_master]
footprint:
  services: [toy.service]
  files: [/etc/toy/*.conf]
  data: [/var/spool/toy]
  mounts: [/toy]
  links: [/opt/toy]
pages:
  queue: {group: toy_master, port: 8400, path: /queue, loopback: true, token: toy_password}
unauthenticated_ports: [8400, 8401-8403, 8404/udp]
memory_mb: 256
checked_release: '1.0'
