version: 10
cluster:
  uuid: 19cf7446-21ea-4d94-b70e-059e9fa19c08
  name: yaml
  template: loop
  owner: root@vm/ce8226fc
  created: 1799414200.1442423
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
      playbook_path: /tmp/tmp4qc60to7/.elasticluster/greet.yml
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
    instance_id: yaml-frontend001-3ce16fa9
    batch: dcbddc6c-58e3-4d0f-8570-7a042f8331fd
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 57909
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGV0X8XxnyVDKIkzbKyacW1KPraRvkJJKbsLQvmJUWwF
    failure: null
    market: ''
    pending_uploads: ''
    reported_uploads: ''
    uploads_checked: 0.0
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
    instance_id: yaml-worker001-abfaf531
    batch: 7b286735-94f0-4d5e-9ee5-d7092ea919b1
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 40081
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG/o1T9EvPdMtv5bhhzEC3zMWaw8DCz33L4LJuO0v7uD
    failure: null
    market: ''
    pending_uploads: ''
    reported_uploads: ''
    uploads_checked: 0.0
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
    idle_mode: ''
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
      began: 1799414200.2406118
      since:
        frontend001: 1799414200.2406118
        worker001: 1799414200.2406118
      seconds: 0.0
      incomplete: false
      upper_bound: false
      assumed: 0.0
      settled: 0.0
      ended: {}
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
  kept_runs: []
  open_ports: null
  node_storage: {}
  autoscaler: null
  stored_on: ''
  notify_url: null
  overrides: {}
  has_worked: false
  waiting_edit: null
  fallback: null
  backup: null
  pause_backup: null
  bake_workers: false
  image_builds: {}
  kept_files: null
  config_files:
  - ~/.elasticluster/config
  template_counts:
    frontend: 1
    worker: 2
  rosters: []
generation: 2bbd73c3-aad3-4b40-a95d-a3293a58b197
