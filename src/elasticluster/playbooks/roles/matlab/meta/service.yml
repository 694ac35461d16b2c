---
class: batch
groups:
  mdce_master:
    nodes: 1
  mdce_worker:
    nodes: 1+
    runs_jobs: true
answers: mdce_master
unauthenticated_ports:
  - 27350-29350 # job manager, workers and MPI
footprint:
  services: [mjs.service]
  files: [/etc/matlab/mjs_def.sh, /etc/systemd/system/mjs.service]
  data: [/var/lib/matlab]
formats:
  matlab_conf: shell_variables
