---
class: storage
groups:
  pvfs2_meta:
    nodes: 1+
    holds_data: true
    settled: true
  pvfs2_data:
    nodes: 1+
    holds_data: true
    settled: true
  pvfs2_client:
    own_kernel: true
answers: pvfs2_meta
group_sets:
  pvfs2: [pvfs2_meta, pvfs2_data, pvfs2_client]
user_supplied: OrangeFS
unsupported:
  - {releases: {rhel: 8}, group: pvfs2_client, reason: "its kernel has no orangefs module, unlike Debian's"}
unauthenticated_ports:
  - 3334
  - 8099 # archive server
footprint:
  links: [/opt/orangefs]
  services: [orangefs-server.service, orangefs-client.service]
  files: [/etc/orangefs, /etc/pvfs2tab, /etc/systemd/system/orangefs-*.service]
  data: [/var/lib/orangefs]
  mounts: [/pvfs2]
