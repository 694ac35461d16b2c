version: 3
cluster:
  uuid: ffe4ea88-b96f-4481-ad0c-8144049ffdab
  name: yaml
  template: loop
  owner: root@vm/45d1fd36
  created: 1798325186.9181197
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
      playbook_path: /tmp/tmputir2jgl/.elasticluster/greet.yml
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
    state: reachable
    instance_id: yaml-frontend001-25afd5af
    batch: 05e7fce2-50e4-46a3-962d-391036592118
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 51967
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDQcaLxCKdRyMjyA/qp7KC8u/ieiiX3yrtbbfZkwlizG
    failure: null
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
    state: reachable
    instance_id: yaml-worker001-30bf3964
    batch: d49db7df-62d3-4697-9023-8e673d8a88f6
    public_ip: 127.0.0.1
    private_ip: null
    ssh_port: 33267
    host_keys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGLbgQcl9DhHqWxSmKNxpTHgoApSh5YKk1CYzZ/KIPVh
    failure: null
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
generation: 18a3f7ca-2881-4e0a-8967-6d3a2387d1fb
