---
class: data
groups:
  ipython_controller:
    nodes: 1
  ipython_engine:
    runs_jobs: true
answers: ipython_controller
secrets: [ipython_token]
pages:
  jupyter: {group: ipython_controller, port: 8888, path: /lab, loopback: true, token: ipython_token}
memory_mb: 1000
releases: {debian: 12, ubuntu: '22.04', rhel: 9}
footprint:
  services: [ipython-controller.service, ipython-engine@*.service, ipython-engines.target, jupyterlab.service]
  files:
    - /etc/ipython
    - /etc/jupyter/cluster.json
    - /etc/systemd/system/ipython-*
    - /etc/systemd/system/jupyterlab.service
    - /usr/local/bin/ipython
formats:
  ipython_packages: packages
