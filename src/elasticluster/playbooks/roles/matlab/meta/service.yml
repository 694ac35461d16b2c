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
