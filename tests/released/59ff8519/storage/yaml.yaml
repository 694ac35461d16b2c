version: 5
cluster:
  uuid: 8d862826-023f-4f29-8efb-53c3a0791af9
  name: yaml
  template: loop
  owner: root@vm/631fb126
  created: 1798504909.8490689
  cloud:
    type: loopback_cloud:LoopbackCloud
    args:
      folder: machines
    section: here
  setup:
    type: ansible
    args:
      groups:
        frontend:
        - greeted
        worker:
        - greeted
      environment_vars:
        frontend:
          place: here
        worker:
          place: here
          greeting: hello
      sudo: false
      sudo_user: root
      playbook_path: /tmp/tmpcnqwm6vc/.elasticluster/greet.yml
    section: greeting
  login:
    user_key_name: elasticluster-key
    user_key_public: ''
    user_key_private: ''
    image_sudo: false
    image_user_sudo: root
    proxy_command: ''
    probe_timeout: 20.0
  kinds:
  - frontend
  - worker
  nodes:
  - name: frontend001
    spec:
      kind: frontend
      image_id: this-computer
      image_user: root
      flavor: as-it-is
      security_group: ''
      image_userdata: ''
      extra:
        max_sessions: 10
      host: ''
      volume_zone: ''
    state: reachable
    instance_id: yaml-frontend001-ac667a91
    batch: 1cf1cbb6-8e48-40df-97d3-ffef17881ee7
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 49729
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGfVXchCYrKp6pQNYL20FL+SjBJH2o2A3nNJp/jJ1Lim
    failure: null
    market: ''
  - name: worker001
    spec:
      kind: worker
      image_id: this-computer
      image_user: root
      flavor: as-it-is
      security_group: ''
      image_userdata: ''
      extra:
        max_sessions: 5
      host: ''
      volume_zone: ''
    state: reachable
    instance_id: yaml-worker001-ede5a43b
    batch: b2d321e9-9d2e-4044-8300-7fa26f1e0bbd
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 56403
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHNXEgKNPJbGurIsyFiQe74PMgLfbYQG3JJLi687yq2x
    failure: null
    market: ''
  min_nodes:
    worker: 1
  ssh_to: frontend
  start_timeout: 120.0
  start_failure: keep
  ready: false
  secrets: {}
  extra: {}
  elastic: {}
  limits:
    lifetime: null
    pause_when_idle: null
    budget: null
    hourly_costs: {}
  timers:
    expires: null
    term: null
    template_lifetime: null
    budget_deadline: null
    coordinator: ''
    installed: []
  ledger:
    prices: {}
    meters: {}
    spent: 0.0
    incomplete: false
    upper_bound: false
    uptime:
      began: 1798504909.9622827
      since:
        frontend001: 1798504909.9622827
        worker001: 1798504909.9622827
      seconds: 0.0
      incomplete: false
      upper_bound: false
  cloud_account: ''
  home_server: null
  volumes: []
  adopted: false
  bake: false
  pending_edits: []
  former_groups: {}
  former_users: {}
  autoscale_history: {}
  paused_by: ''
  undelivered_limits: []
  unconfirmed_intervals: []
  runs: []
  open_ports: null
  node_storage: {}
  autoscaler: null
  stored_on: ''
generation: 55fe99dc-6204-436f-b751-c8c2ccbd32ce
