version: 9
cluster:
  uuid: 4a834953-252f-4ad9-a4c4-31ebd56a1a28
  name: yaml
  template: loop
  owner: root@vm/aca618d7
  created: 1799103973.428638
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
      playbook_path: /tmp/tmp22yzzhww/.elasticluster/greet.yml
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
    instance_id: yaml-frontend001-6cbeae90
    batch: 0ef47137-3227-4127-8ce5-31a408e41b55
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 48539
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJUllq9FIEp/qji3MoDGIaKoiQQh6wbLe5cU1BcQE3VF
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
    instance_id: yaml-worker001-2ab471e8
    batch: 6c19fb79-8956-4dd1-b1da-44069638dc20
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 50641
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDLEZ3dSmtQ1qGFYIYIi4f1RlsgPPjHwhO604SdgdSAw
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
      began: 1799103973.4652343
      since:
        frontend001: 1799103973.4652343
        worker001: 1799103973.4652343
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
  bake_workers: false
  image_builds: {}
generation: b53a87c4-0be9-48ed-809f-5fe711b75702
