version: 8
cluster:
  uuid: b393edab-8509-46d3-afd8-06f30fde905e
  name: yaml
  template: loop
  owner: root@vm/a7110935
  created: 1798890205.6885865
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
      playbook_path: /tmp/tmp4zjbfwo2/.elasticluster/greet.yml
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
    instance_id: yaml-frontend001-8e317b30
    batch: e1e99e11-d7a8-4a0d-a45f-2d8913199a6f
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 34079
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINlM2t2TObnUuGX7bcuXH0a079QVMd4jD4YOgdLpy7y7
    failure: null
    market: ''
    pending_uploads: ''
    unsaved_paths: []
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
    instance_id: yaml-worker001-84fb5157
    batch: 09e976a4-edd7-4cfa-b5df-d23aae5b7f44
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 47761
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMvEeo3N+vlAkw1M5jfcd/zGYEBQeApjAolQwz0AmxDC
    failure: null
    market: ''
    pending_uploads: ''
    unsaved_paths: []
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
    default_idle: false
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
      began: 1798890205.7985165
      since:
        frontend001: 1798890205.7985165
        worker001: 1798890205.7985165
      seconds: 0.0
      incomplete: false
      upper_bound: false
      assumed: 0.0
      settled: 0.0
    assumed: 0.0
    uncharged: 0.0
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
  notify_url: null
  overrides: {}
generation: f6c6f8c9-26de-4995-a6da-37d4de8301fc
