time: 1767232995
remote_record:
  version: 5
  cluster:
    uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
    name: a
    template: a
    owner: root@vm/e57e2326
    created: 1767225600.0
    cloud:
      type: tests.simulation.frontends:ManagedProvider
      args: {}
      section: test
    setup:
      type: ansible
      args:
        groups:
          frontend:
          - slurm_master
          compute:
          - slurm_worker
        environment_vars:
          frontend: {}
          compute: {}
        sudo: true
        sudo_user: root
      section: test
    login:
      user_key_name: elasticluster-key
      user_key_public: ''
      user_key_private: ''
      image_sudo: true
      image_user_sudo: root
      proxy_command: ''
      probe_timeout: 5.0
    kinds:
    - frontend
    - compute
    nodes:
    - name: frontend001
      spec:
        kind: frontend
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
        host: ''
        volume_zone: ''
      state: ready
      instance_id: toy-1
      batch: 61eb684f-06bb-4317-8923-1eaf9074022a
      public_ip: null
      private_ip: 127.10.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
    - name: compute001
      spec:
        kind: compute
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
        host: ''
        volume_zone: ''
      state: ready
      instance_id: toy-2
      batch: a2ed9be4-2545-4e86-ba83-bcf262c9dc23
      public_ip: null
      private_ip: 127.10.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
    min_nodes: {}
    ssh_to: ''
    start_timeout: 600.0
    start_failure: keep
    ready: true
    secrets:
      munge_key: $PASSWORD
      ssh_ca_key: $PRIVATE_KEY
      ssh_user_key: $PRIVATE_KEY
    extra: {}
    elastic:
      compute:
        spec:
          kind: compute
          image_id: any
          image_user: admin
          flavor: small
          security_group: ''
          image_userdata: ''
          extra: {}
          host: ''
          volume_zone: ''
        floor: 0
        maximum: 3
        scale_down_after: 300.0
        template_floor: null
    limits:
      lifetime: 86400.0
      pause_when_idle: 7200.0
      budget: 60.0
      hourly_costs: {}
    timers:
      expires: 1767312000.0
      term: 86400.0
      template_lifetime: 86400.0
      budget_deadline: 1767276000.0
      coordinator: frontend001
      installed:
      - toy-1
      - toy-2
      - toy-4
    ledger:
      prices:
        frontend:small:
          hourly: 2.0
          source: list
          currency: ''
          fetched: 1767225600.0
        compute:small:
          hourly: 2.0
          source: list
          currency: ''
          fetched: 1767225600.0
      meters:
        frontend001:
          since: 1767225600.0
          hourly: 2.0
        compute001:
          since: 1767225660.0
          hourly: 2.0
      spent: 4.033333333333333
      incomplete: false
      upper_bound: false
      uptime:
        began: 1767225600.0
        since:
          compute001: 1767225660.0
          frontend001: 1767225600.0
        seconds: 7260.0
        incomplete: false
        upper_bound: false
    cloud_account: project
    home_server: frontend001
    volumes: []
    adopted: false
    bake: false
    pending_edits: []
    former_groups: {}
    former_users: {}
    autoscale_history:
      compute:
        timers: {}
        trials: {}
        leaving: []
        triggers:
        - '103'
        released_for: []
        failed: 1
        unused: 0
        stuck: {}
        contended: false
        lost: {}
        retries: 1
        retry_at: 1767233040.0
        error: 'setup: no such package'
    paused_by: ''
    undelivered_limits: []
    unconfirmed_intervals: []
    runs: []
    open_ports: null
    node_storage:
      frontend:
        scratch: ''
        buckets:
        - service: s3
          path: results
          mount: /results
          access: rw
        endpoint: ''
        region: ''
        key:
          service: s3
          id: AKIARESULTS
          secret: $PASSWORD
      compute:
        scratch: ''
        buckets:
        - service: s3
          path: results
          mount: /results
          access: rw
        endpoint: ''
        region: ''
        key:
          service: s3
          id: AKIARESULTS
          secret: $PASSWORD
    autoscaler:
      enabled: true
      given_identity: ''
      consent: false
      identity:
        name: identity-2218324a-6a44-4e8b-9c81-69fb0aeb22fa
        owned: true
        expires: null
        details: {}
      node: frontend001
      public_key: $AUTHORIZED_KEY
      version: dad4ecabe26c886f
    stored_on: ''
  generation: 4806fa00-cb82-461e-9a48-7c0fa4057e06
status:
  name: a
  uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
  template: a
  cloud: test
  state: running
  healthy: true
  problems: []
  last_activity: null
  paused_by: null
  cost:
    hourly: 4.0
    hourly_at_maximum: 8.0
    spent: 12.216666666666667
    accuracy: about
    currency: null
  limits:
    expires: 1767312000.0
    pause_when_idle: 7200.0
    budget: 60.0
    budget_deadline: 1767276000.0
  autoscaling:
    controller_running: true
    managed:
      node: frontend001
      state: running
      error: null
      identity:
        name: identity-2218324a-6a44-4e8b-9c81-69fb0aeb22fa
        owned: true
        expires: null
        needs_renewal: false
    heartbeat_age: 0
    kinds:
      compute:
        floor: 0
        maximum: 3
    waiting: []
    problems:
    - 'waiting to retry adding compute nodes: setup: no such package'
  cloud_error: null
  nodes:
  - name: frontend001
    kind: frontend
    state: ready
    failure: null
    instance_id: toy-1
    public_ip: null
    private_ip: 127.10.0.1
    ssh_port: 22
    image_id: any
    flavor: small
    market: null
    user: admin
    instance_state: running
    reachable: true
    scheduler: null
    problem: null
  - name: compute001
    kind: compute
    state: ready
    failure: null
    instance_id: toy-2
    public_ip: null
    private_ip: 127.10.0.2
    ssh_port: 22
    image_id: any
    flavor: small
    market: null
    user: admin
    instance_state: running
    reachable: true
    scheduler: null
    problem: null
  scheduler:
    name: slurm
    error: null
    partitions:
    - name: main
      state: up
      running: 1
      pending: 0
  systems:
  - class: batch
    problems: []
    notes: []
    name: slurm
    error: null
    partitions:
    - name: main
      state: up
      running: 1
      pending: 0
logs:
  name: a
  uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
  selector: a@2218324a
  template: a
  stopped: false
  created: 1767225600.0
  updated: 1798505366.440681
  size: 2342
  path: $LAPTOP/.elasticluster/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa
  events:
  - time: 1767225600
    kind: command
    level: info
    message: start began
    nodes: []
    action: start
    outcome: began
    evidence: null
  - time: 1767225600
    kind: limit
    level: info
    message: 'Limits: the lifetime ends at 2026-01-02 00:00 UTC; pause when idle for
      2h; the budget is 60'
    nodes: []
    action: null
    outcome: null
    evidence: null
  - time: 1767225600
    kind: command
    level: info
    message: 'start finished in 8s: ready'
    nodes: []
    action: start
    outcome: finished
    evidence: null
  - time: 1767225660
    kind: scaling
    level: info
    message: 'Add 2 compute nodes: no room for queued jobs such as 101, 102'
    nodes: []
    action: null
    outcome: null
    evidence: null
  - time: 1767225660
    kind: scaling
    level: info
    message: Added compute001, compute002
    nodes:
    - compute001
    - compute002
    action: null
    outcome: null
    evidence: null
  - time: 1767232920
    kind: scaling
    level: info
    message: 'Remove compute002: idle for 3600 s'
    nodes:
    - compute002
    action: null
    outcome: null
    evidence: null
  - time: 1767232920
    kind: scaling
    level: info
    message: Removed compute002
    nodes:
    - compute002
    action: null
    outcome: null
    evidence: null
  - time: 1767232980
    kind: scaling
    level: info
    message: 'Add 1 compute node: no room for queued jobs such as 103'
    nodes: []
    action: null
    outcome: null
    evidence: null
  - time: 1767232980
    kind: node
    level: error
    message: 'compute002 failed: setup: no such package'
    nodes:
    - compute002
    action: null
    outcome: null
    evidence: $LAPTOP/.elasticluster/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/evidence/compute002-2ab32f00-1798505363008.txt
  - time: 1767232980
    kind: scaling
    level: info
    message: 'Remove compute002: setup: no such package'
    nodes:
    - compute002
    action: null
    outcome: null
    evidence: null
  - time: 1767232980
    kind: scaling
    level: info
    message: Removed compute002
    nodes:
    - compute002
    action: null
    outcome: null
    evidence: null
  - time: 1767232980
    kind: scaling
    level: warning
    message: |-
      Could not add some nodes to cluster 'a':
        compute002: setup: no such package
    nodes: []
    action: null
    outcome: null
    evidence: null
  - time: 1767232995
    kind: scaling
    level: warning
    message: 'waiting to retry adding compute nodes: setup: no such package'
    nodes: []
    action: null
    outcome: null
    evidence: null
usage:
  name: a
  uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
  selector: a@2218324a
  template: a
  state: running
  created: 1767225600.0
  stopped: null
  node_hours: 6.108333333333333
  node_hours_accuracy: about
  cost: 12.216666666666667
  cost_accuracy: about
  currency: null
  users:
  - user: alice
    jobs: 2
    cpu_hours: 4.0
    efficiency: null
  jobs:
  - system: slurm
    id: '101'
    user: alice
    name: fold
    state: running
    nodes: ''
    exit_code: null
    signal: null
    submitted: 1767225660
    started: 1767225660
    ended: null
    cpus: 2
    elapsed: 3600
    cpu_time: null
    peak_memory: null
    cpu_hours: 2.0
    efficiency: null
  - system: slurm
    id: '102'
    user: alice
    name: align
    state: completed
    nodes: ''
    exit_code: null
    signal: null
    submitted: 1767225660
    started: 1767225660
    ended: 1767229260
    cpus: 2
    elapsed: 3600
    cpu_time: null
    peak_memory: null
    cpu_hours: 2.0
    efficiency: null
  missing: []
config:
  cloud/test:
    provider: tests.simulation.frontends:ManagedProvider
  login/test:
    image_user: admin
  setup/test:
    provider: ansible
    frontend_groups: slurm_master
    compute_groups: slurm_worker
  cluster/a:
    cloud: test
    login: test
    setup: test
    image_id: any
    flavor: small
    frontend_nodes: 1
    compute_nodes: 0
    autoscaler: managed
    compute_nodes_max: 3
    lifetime: 24h
    pause_when_idle: 2h
    budget: 60
    buckets: s3:results:/results
    bucket_key_file: $LAPTOP/bucket.key
  cluster/b:
    cloud: test
    login: test
    setup: test
    image_id: any
    flavor: small
    frontend_nodes: 1
    compute_nodes: 1
record:
  version: 5
  cluster:
    uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
    name: a
    template: a
    owner: root@vm/e57e2326
    created: 1767225600.0
    cloud:
      type: tests.simulation.frontends:ManagedProvider
      args: {}
      section: test
    setup:
      type: ansible
      args:
        groups:
          frontend:
          - slurm_master
          compute:
          - slurm_worker
        environment_vars:
          frontend: {}
          compute: {}
        sudo: true
        sudo_user: root
      section: test
    login:
      user_key_name: elasticluster-key
      user_key_public: ''
      user_key_private: ''
      image_sudo: true
      image_user_sudo: root
      proxy_command: ''
      probe_timeout: 5.0
    kinds:
    - frontend
    - compute
    nodes:
    - name: frontend001
      spec:
        kind: frontend
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
        host: ''
        volume_zone: ''
      state: ready
      instance_id: toy-1
      batch: 61eb684f-06bb-4317-8923-1eaf9074022a
      public_ip: null
      private_ip: 127.10.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
    - name: compute001
      spec:
        kind: compute
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
        host: ''
        volume_zone: ''
      state: ready
      instance_id: toy-2
      batch: a2ed9be4-2545-4e86-ba83-bcf262c9dc23
      public_ip: null
      private_ip: 127.10.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
    - name: compute002
      spec:
        kind: compute
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
        host: ''
        volume_zone: ''
      state: ready
      instance_id: toy-3
      batch: a2ed9be4-2545-4e86-ba83-bcf262c9dc23
      public_ip: null
      private_ip: 127.10.0.3
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
    min_nodes: {}
    ssh_to: ''
    start_timeout: 600.0
    start_failure: keep
    ready: true
    secrets:
      munge_key: $PASSWORD
      ssh_ca_key: $PRIVATE_KEY
      ssh_user_key: $PRIVATE_KEY
    extra: {}
    elastic:
      compute:
        spec:
          kind: compute
          image_id: any
          image_user: admin
          flavor: small
          security_group: ''
          image_userdata: ''
          extra: {}
          host: ''
          volume_zone: ''
        floor: 0
        maximum: 3
        scale_down_after: 300.0
        template_floor: null
    limits:
      lifetime: 86400.0
      pause_when_idle: 7200.0
      budget: 60.0
      hourly_costs: {}
    timers:
      expires: 1767312000.0
      term: 86400.0
      template_lifetime: 86400.0
      budget_deadline: 1767261640.0
      coordinator: frontend001
      installed:
      - toy-1
      - toy-2
      - toy-3
    ledger:
      prices:
        frontend:small:
          hourly: 2.0
          source: list
          currency: ''
          fetched: 1767225600.0
        compute:small:
          hourly: 2.0
          source: list
          currency: ''
          fetched: 1767225600.0
      meters:
        frontend001:
          since: 1767225600.0
          hourly: 2.0
        compute001:
          since: 1767225660.0
          hourly: 2.0
        compute002:
          since: 1767225660.0
          hourly: 2.0
      spent: 0.0
      incomplete: false
      upper_bound: false
      uptime:
        began: 1767225600.0
        since:
          compute001: 1767225660.0
          compute002: 1767225660.0
          frontend001: 1767225600.0
        seconds: 0.0
        incomplete: false
        upper_bound: false
    cloud_account: project
    home_server: frontend001
    volumes: []
    adopted: false
    bake: false
    pending_edits: []
    former_groups: {}
    former_users: {}
    autoscale_history:
      compute:
        timers: {}
        trials:
          compute001: 1767225660.0
          compute002: 1767225660.0
        leaving: []
        triggers:
        - '101'
        - '102'
        released_for: []
        failed: 0
        unused: 0
        stuck: {}
        contended: false
        lost: {}
        retries: 0
        retry_at: 0.0
        error: ''
    paused_by: ''
    undelivered_limits: []
    unconfirmed_intervals: []
    runs: []
    open_ports: null
    node_storage:
      frontend:
        scratch: ''
        buckets:
        - service: s3
          path: results
          mount: /results
          access: rw
        endpoint: ''
        region: ''
        key:
          service: s3
          id: AKIARESULTS
          secret: $PASSWORD
      compute:
        scratch: ''
        buckets:
        - service: s3
          path: results
          mount: /results
          access: rw
        endpoint: ''
        region: ''
        key:
          service: s3
          id: AKIARESULTS
          secret: $PASSWORD
    autoscaler:
      enabled: true
      given_identity: ''
      consent: false
      identity:
        name: identity-2218324a-6a44-4e8b-9c81-69fb0aeb22fa
        owned: true
        expires: null
        details: {}
      node: frontend001
      public_key: $AUTHORIZED_KEY
      version: dad4ecabe26c886f
    stored_on: frontend001
  generation: 57b9c9af-95f4-4d96-8643-907366b6a123
storage:
  /.history:
    mode: '700'
  /.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa:
    mode: '700'
  /.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "2218324a-6a44-4e8b-9c81-69fb0aeb22fa", "name": "a", "template": "a", "created": 1767225600}
  /.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"limit","level":"info","message":"Limits: the lifetime ends at 2026-01-02 00:00 UTC; pause when idle for 2h; the budget is 60"}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 8s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225660,"kind":"scaling","level":"info","message":"Add 2 compute nodes: no room for queued jobs such as 101, 102"}
      {"time":1767225660,"kind":"scaling","level":"info","message":"Added compute001, compute002","nodes":["compute001","compute002"]}
  /.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/frontend.json:
    mode: '600'
    text: '[1798505355564113478, 1, 255, 1767225660]'
  /.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600, "last_running": 1767225600, "nodes": 1, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 2.0, "earlier_node_hours": 0, "earlier_cost": 0}
  /a.key:
    mode: '600'
    text: $PRIVATE_KEY
  /a.key.pub:
    mode: '600'
    text: $PUBLIC_KEY
  /a.known_hosts:
    mode: '600'
    text: |
      frontend001,127.10.0.1 ssh-ed25519 AAAA
  /a.setup.log:
    mode: '600'
    text: |
      2026-12-29 00:49:07 Running preflight checks
      2026-12-29 00:49:07 The cluster pauses after 2h of inactivity or when the cluster's lifetime ends or when the budget is spent: its nodes power off and keep their data. Running jobs are terminated.
      2026-12-29 00:49:07 This cloud may keep billing for instances that are powered off.
      2026-12-29 00:49:07 Elastic compute nodes may be terminated, which deletes their local files.
      2026-12-29 00:49:07 The instances will cost about 2.00 per hour.
      2026-12-29 00:49:07 At this size, the budget lasts 1d6h.
      2026-12-29 00:49:07 Creating 1 node
      2026-12-29 00:49:07   frontend001: done
      2026-12-29 00:49:07 Waiting for 1 node to boot
      2026-12-29 00:49:07   frontend001: done
      2026-12-29 00:49:07 Connecting to 1 node
      2026-12-29 00:49:07   frontend001: done
      2026-12-29 00:49:07 Host keys of 1 node were accepted on first contact.
      2026-12-29 00:49:08 Configuring 1 node
      2026-12-29 00:49:09   frontend001: done
      2026-12-29 00:49:09   frontend001: done
      2026-12-29 00:49:10 The autoscaler can launch and delete this cluster's elastic workers. Anyone with root or sudo on frontend001, including the login user `admin`, can use this identity; other users cannot.
      2026-12-29 00:49:10 Installing the autoscaler on frontend001 …
      2026-12-29 00:49:15 The autoscaler runs on frontend001; this computer can go offline.
      2026-12-29 00:49:15 Result: ready
  /a.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"call": "list machines", "at": 0.025, "seconds": 0.0, "failed": false}
      {"phase": "preflight", "nodes": 1, "at": 0.026}
      {"call": "list prepared images", "at": 0.07, "seconds": 0.0, "failed": false}
      {"ended": "preflight", "at": 0.076}
      {"phase": "create", "nodes": 1, "at": 0.143}
      {"call": "make machines", "at": 0.148, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "create", "at": 0.154, "failed": false}
      {"ended": "create", "at": 0.154}
      {"phase": "boot", "nodes": 1, "at": 0.154}
      {"call": "list machines", "at": 0.154, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "boot", "at": 0.163, "failed": false}
      {"ended": "boot", "at": 0.163}
      {"phase": "connect", "nodes": 1, "at": 0.164}
      {"node": "frontend001", "phase": "connect", "at": 0.167, "failed": false}
      {"ended": "connect", "at": 0.171}
      {"phase": "setup", "nodes": 1, "at": 1.276}
      {"node": "frontend001", "phase": "setup", "at": 1.688, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 1.703, "failed": false}
      {"ended": "setup", "at": 1.703}
      {"seconds": 7.579, "cpu": 2.323, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
    name: a
    template: a
    owner: root@vm/e57e2326
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: 61eb684f-06bb-4317-8923-1eaf9074022a
    node: ''
  public_ip: null
  private_ip: 127.10.0.1
  ssh_port: 22
  launch_index: 0
  reason: ''
  stopped_at: 0.0
  market: ''
  zone: ''
  flavor: ''
  address_from: ''
  pausable: true
  image: ''
- id: toy-2
  state: running
  tags:
    uuid: 2218324a-6a44-4e8b-9c81-69fb0aeb22fa
    name: a
    template: a
    owner: root@vm/e57e2326
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: a2ed9be4-2545-4e86-ba83-bcf262c9dc23
    node: ''
  public_ip: null
  private_ip: 127.10.0.2
  ssh_port: 22
  launch_index: 0
  reason: ''
  stopped_at: 0.0
  market: ''
  zone: ''
  flavor: ''
  address_from: ''
  pausable: true
  image: ''
machines:
  frontend001:
    /etc/elasticluster:
      mode: '755'
    /etc/elasticluster/metadata.nft:
      mode: '644'
      text: |
        # Written by ElastiCluster: do not edit here.
        add table inet elasticluster-metadata
        delete table inet elasticluster-metadata
        table inet elasticluster-metadata {
            chain metadata {
                tcp dport { 80, 443 } ip daddr 169.254.169.254 reject
                tcp dport { 80, 443 } ip6 daddr { fd00:ec2::254, fd20:ce::254, fe80::a9fe:a9fe } reject
            }
            chain output {
                type filter hook output priority -10; policy accept;
                meta skuid != { 0 } jump metadata
            }
            chain forward {
                type filter hook forward priority -10; policy accept;
                jump metadata
            }
        }
    /etc/elasticluster/storage:
      mode: '755'
    /etc/elasticluster/storage/buckets:
      mode: '700'
    /etc/elasticluster/storage/buckets/results:
      mode: '755'
    /etc/elasticluster/storage/buckets/results/bucket.json: &id001
      mode: '644'
      text: '{"service": "s3", "path": "results", "mount": "/results", "access": "rw",
        "endpoint": "", "region": "", "key": {"id": "AKIARESULTS", "secret": "$PASSWORD"}}'
    /etc/elasticluster/storage/buckets/results/rclone.conf: &id002
      mode: '644'
      text: |
        [bucket]
        env_auth = false
        no_check_bucket = true
        type = s3
        provider = AWS
        acl = bucket-owner-full-control
        access_key_id = AKIARESULTS
        secret_access_key = $PASSWORD
    /etc/group: &id003
      mode: '644'
      text: |
        admin:x:0:
    /etc/hostname:
      mode: '644'
      text: |
        frontend001
    /etc/os-release: &id004
      mode: '644'
      text: |
        ID=debian
        VERSION_ID=13
        PRETTY_NAME="Debian 13"
    /etc/passwd:
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
        elasticluster:x:0:0::/var/lib/elasticluster-autoscaler:/usr/sbin/nologin
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-autoscaler.service:
      mode: '644'
      text: |
        # Written by ElastiCluster: do not edit here.
        [Unit]
        Description=ElastiCluster autoscaler
        Wants=network-online.target elasticluster-metadata.service
        After=network-online.target elasticluster-metadata.service
        StartLimitIntervalSec=0

        [Service]
        User=elasticluster
        WorkingDirectory=/var/lib/elasticluster-autoscaler
        EnvironmentFile=-/etc/environment
        Environment=TMPDIR=/run/elasticluster-autoscaler
        ExecStart=/opt/elasticluster/current/bin/python -I -m elasticluster.cluster._managed.service serve
        ExecStopPost=-/bin/sh -c '[ ! -e /run/elasticluster-limits/reason ] || exec /opt/elasticluster/current/bin/python -I -m elasticluster.cluster._managed.service shut-down'
        Restart=always
        RestartSec=5
        # The record is gone.
        RestartPreventExitStatus=66
        SuccessExitStatus=66
        KillMode=mixed
        TimeoutStopSec=60
        RuntimeDirectory=elasticluster-autoscaler
        RuntimeDirectoryMode=0700
        RuntimeDirectoryPreserve=yes
        OOMScoreAdjust=-900
        OOMPolicy=continue

        [Install]
        WantedBy=multi-user.target
    /etc/systemd/system/elasticluster-limits-monitor.service: &id005
      mode: '644'
      text: |
        [Unit]
        ConditionPathExists=/var/lib/elasticluster-limits/monitor.json
        [Service]
        ExecStart=/usr/bin/env python3 -I /var/lib/elasticluster-limits/monitor.py
        Restart=always
        RestartSec=10
        OOMScoreAdjust=-900
        [Install]
        WantedBy=multi-user.target
    /etc/systemd/system/elasticluster-limits.service: &id006
      mode: '644'
      text: |
        [Service]
        Type=oneshot
        TimeoutStartSec=120
        LogLevelMax=notice
        ExecStart=/bin/sh /var/lib/elasticluster-limits/check.sh
    /etc/systemd/system/elasticluster-limits.timer: &id007
      mode: '644'
      text: |
        [Timer]
        OnActiveSec=1
        OnUnitInactiveSec=10
        AccuracySec=1
        [Install]
        WantedBy=timers.target
    /etc/systemd/system/elasticluster-metadata.service:
      mode: '644'
      text: |
        # Written by ElastiCluster: do not edit here.
        [Unit]
        Description=Keep the autoscaler's cloud identity from other users
        DefaultDependencies=no
        Wants=network-pre.target
        Before=network-pre.target sysinit.target

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/usr/local/sbin/nft --file /etc/elasticluster/metadata.nft

        [Install]
        WantedBy=sysinit.target
    /etc/systemd/system/nftables.service.d:
      mode: '755'
    /etc/systemd/system/nftables.service.d/elasticluster-metadata.conf:
      mode: '644'
      text: |
        # Written by ElastiCluster: do not edit here.
        # This service flushes all tables, so restore ours.
        [Service]
        ExecStartPost=/usr/local/sbin/nft --file /etc/elasticluster/metadata.nft
        ExecReload=/usr/local/sbin/nft --file /etc/elasticluster/metadata.nft
        ExecStopPost=/usr/local/sbin/nft --file /etc/elasticluster/metadata.nft
    /home/admin:
      mode: '755'
    /home/admin/.ssh:
      mode: '700'
    /home/admin/.ssh/authorized_keys:
      mode: '600'
      text: |
        $AUTHORIZED_KEY elasticluster-autoscaler
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits: &id008
      mode: '755'
      text: |
        #!/bin/sh
        [ ! -e /run/elasticluster-limits/reason ] || cat /run/elasticluster-limits/reason >/dev/console
    /run/elasticluster-autoscaler:
      mode: '700'
    /run/elasticluster-autoscaler/resumed:
      mode: '600'
      text: ''
    /run/elasticluster-controller:
      mode: '644'
      text: ''
    /run/elasticluster-heartbeat:
      mode: '644'
      text: '{"faults": [], "transitions": {}}'
    /run/elasticluster-installer.lock:
      mode: '644'
      text: ''
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current: &id009
      mode: '644'
      text: ''
    /run/elasticluster-limits/lock: &id010
      mode: '644'
      text: ''
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /usr/local/libexec/elasticluster-storage:
      mode: '755'
    /usr/local/libexec/elasticluster-storage/buckets: &id011
      mode: '755'
      text: |
        #!/usr/bin/python3 -I
        # ruff: noqa: EXE001, T201 - installed on nodes; Python 3.8, standard library only
        """Mount buckets with rclone, one systemd service each.

        ``apply``           read the settings from standard input; print ``changed`` and ``warning TEXT`` lines
        ``check``           fail unless every bucket is mounted and can be listed
        ``flush ROUND``     wait briefly for uploads, and print ``pending TEXT`` or ``failed TEXT`` for the rest;
                            ROUND is ``first`` or ``next``
        ``serve MOUNT``     become the rclone process
        ``stop MOUNT``      at shutdown, give the pending uploads some time

        Keys are only ever on standard input and in files that only root can read.
        """

        from __future__ import annotations

        import contextlib
        import hashlib
        import json
        import os
        import re
        import shutil
        import subprocess
        import sys
        import tempfile
        import time
        import uuid
        from collections.abc import Iterator
        from pathlib import Path
        from typing import Any, NamedTuple

        SETTINGS = Path("/etc/elasticluster/storage/buckets")
        CACHES = Path("/var/lib/elasticluster-buckets")  # not on scratch space, which a shutdown erases
        PROBE = ".elasticluster-check"
        PROBE_SECONDS = 120
        SHUTDOWN_SECONDS = 120
        FLUSH_SECONDS = 20  # enough for canceled jobs to close their files
        MAX_RETRY_DELAY = 600  # seconds; rclone waits up to half of this after a failed upload
        DENIED_RE = re.compile(r"AccessDenied|Forbidden|AllAccessDisabled|(?:Error|[Cc]ode:) 40[13]\b")
        BAD_KEY_RE = re.compile(r"InvalidAccessKeyId|SignatureDoesNotMatch|invalid_grant")
        REGION_RE = re.compile(r"BucketRegionError|PermanentRedirect|AuthorizationHeaderMalformed")
        MISSING_RE = re.compile(r"NoSuchBucket|directory not found|bucket does not exist")
        PERMISSIONS = {
            ("s3", False): "s3:ListBucket, s3:GetBucketLocation and s3:GetObject",
            ("s3", True): "s3:PutObject, s3:PutObjectAcl, s3:DeleteObject and s3:AbortMultipartUpload",
            ("gs", False): "roles/storage.objectViewer",
            ("gs", True): "roles/storage.objectUser",
        }


        class BucketError(Exception):
            """A bucket cannot be mounted."""


        class Bucket(NamedTuple):
            """The settings of one mount. `key` has an ``id`` and a ``secret``, or is empty."""

            service: str
            path: str
            mount: str
            access: str
            endpoint: str
            region: str
            key: dict[str, str]

            def __str__(self) -> str:
                return f"bucket {self.service}:{self.path}"

            @property
            def unit(self) -> str:
                return f"elasticluster-bucket@{escape(self.mount)}.service"

            @property
            def directory(self) -> Path:
                return SETTINGS / escape(self.mount)

            @property
            def cache(self) -> Path:
                """Named after the destination, so that an edit cannot send pending uploads elsewhere."""
                destination = json.dumps([self.service, self.endpoint, self.path, self.mount])
                return CACHES / hashlib.sha256(destination.encode()).hexdigest()[:16]


        def escape(mount: str) -> str:
            """Escape a mount point like ``systemd-escape --path``."""
            return re.sub(r"^\.|-", lambda match: f"\\x{ord(match[0]):02x}", mount[1:]).replace("/", "-")


        def run(*command: str, timeout: float | None = None) -> tuple[bool, str]:
            """Return whether a command succeeded, and its output."""
            try:
                done = subprocess.run(
                    command, input="", capture_output=True, errors="replace", timeout=timeout, check=False
                )
            except subprocess.TimeoutExpired:
                return False, f"no response within {timeout} seconds"
            return done.returncode == 0, done.stdout + done.stderr


        def summarize(bucket: Bucket, output: str) -> str:
            """Return the last message in rclone's output as one line, without the key."""
            message = re.split(r"(?m)^\d{4}/\d\d/\d\d [\d:]+ ", output.strip())[-1]
            for text in bucket.key.values():
                message = message.replace(text, "********")
            return " ".join(message.split())[:500]


        def build_rclone_config(bucket: Bucket) -> str:
            has_identity = not bucket.key and bucket.access != "public"
            options = {"env_auth": str(has_identity).lower(), "no_check_bucket": "true"}
            if bucket.service == "s3":
                options.update(
                    type="s3",
                    provider="Other" if bucket.endpoint else "AWS",
                    endpoint=bucket.endpoint,
                    region=bucket.region,
                    acl="" if bucket.endpoint else "bucket-owner-full-control",  # also accepted if ACLs are disabled
                    access_key_id=bucket.key.get("id", ""),
                    secret_access_key=bucket.key.get("secret", ""),
                )
            else:
                key = bucket.key
                account = key and {"type": "service_account", "client_email": key["id"], "private_key": key["secret"]}
                options.update(
                    type="google cloud storage",
                    bucket_policy_only="true",
                    anonymous=str(bucket.access == "public").lower(),
                    service_account_credentials=json.dumps(account) if account else "",
                )
            return "".join(["[bucket]\n", *(f"{name} = {value}\n" for name, value in options.items() if value)])


        def save(bucket: Bucket) -> None:
            SETTINGS.mkdir(mode=0o700, parents=True, exist_ok=True)
            bucket.directory.mkdir(exist_ok=True)
            (bucket.directory / "rclone.conf").write_text(build_rclone_config(bucket))
            (bucket.directory / "new").write_text(json.dumps(bucket._asdict()))
            (bucket.directory / "new").replace(bucket.directory / "bucket.json")


        def load() -> dict[str, Bucket]:
            buckets = (Bucket(**json.loads(path.read_text())) for path in sorted(SETTINGS.glob("*/bucket.json")))
            return {bucket.mount: bucket for bucket in buckets}


        def explain(bucket: Bucket, output: str, *, writing: bool) -> str:
            if BAD_KEY_RE.search(output):
                return f"{bucket} rejected the key in bucket_key_file as invalid"
            if REGION_RE.search(output):  # S3 also denies the region lookup, even for most public buckets
                return f"{bucket} is not in region {bucket.region or 'us-east-1'}: set bucket_region to its region"
            if DENIED_RE.search(output):
                who = "the key in bucket_key_file" if bucket.key else "the instance's identity"
                needs = f"{who} needs {PERMISSIONS[bucket.service, writing]}"
                if writing:
                    return f"{bucket} denied writing: {needs}, or mount the bucket with :ro"
                return f"{bucket} denied access: {'it is not public' if bucket.access == 'public' else needs}"
            if MISSING_RE.search(output):
                return f"{bucket} does not exist: create it, or check its name, bucket_endpoint and bucket_region"
            return f"{bucket} is {'not writable' if writing else 'unavailable'}: {summarize(bucket, output)}"


        def probe(bucket: Bucket, *, write: bool, strict: bool = False) -> str:
            """Return why a bucket is unusable, or an empty string. rclone itself would mount it regardless.

            Unless `strict`, a failed write counts only if it was denied: throttling must not end a wait for uploads.
            """
            with tempfile.NamedTemporaryFile("w", dir="/run") as config:
                config.write(build_rclone_config(bucket))
                config.flush()
                rclone = ["rclone", f"--config={config.name}", "--retries=1", "--low-level-retries=3"]
                suffix = f"-{uuid.uuid4().hex}" if strict else ""  # a write can fail if another node deletes the file
                name = f"bucket:{bucket.path}/{PROBE}{suffix}"
                listed, output = run(*rclone, "lsf", f"{name}/", timeout=PROBE_SECONDS)  # the top level may be huge
                if not listed:
                    return explain(bucket, output, writing=False)
                if write and bucket.access == "rw":
                    written, output = run(*rclone, "copyto", "--no-check-dest", __file__, name, timeout=PROBE_SECONDS)
                    if not written and (strict or DENIED_RE.search(output)):
                        return explain(bucket, output, writing=True)
                    run(*rclone, "deletefile", name, timeout=PROBE_SECONDS)
            return ""


        def is_empty(bucket: Bucket) -> bool:
            """Return whether a saved bucket has no files. A listing that takes long has many."""
            config = f"--config={bucket.directory}/rclone.conf"
            return run("rclone", "--quiet", config, "lsf", f"bucket:{bucket.path}/", timeout=5) == (True, "")


        def get_mounted_type(mount: str) -> str:
            """Return the type of the file system at a mount point, without accessing it."""
            rows = (line.split() for line in Path("/proc/self/mounts").read_text().splitlines())
            return {row[1]: row[2] for row in rows}.get(mount, "")


        def read_log(since: float, selector: str) -> str:
            return run("journalctl", selector, f"--since=@{since:.6f}", "--output=cat", "--quiet")[1]


        def start(bucket: Bucket) -> None:
            began = time.time()
            if not run("systemctl", "start", bucket.unit)[0]:
                errors = re.findall(r"(?im)^.*(?:error|fatal|fuse).*", read_log(began, f"--unit={bucket.unit}"))
                reason = summarize(bucket, errors[-1]) if errors else f"see `journalctl --unit='{bucket.unit}'`"
                raise BucketError(f"{bucket} could not be mounted at {bucket.mount}: {reason}")


        def list_pending(bucket: Bucket) -> list[str]:
            """Return the files that have not been uploaded, according to rclone's cache.

            Unlike rclone's control port, the cache needs no authentication, and is also there if rclone has died.
            """
            root, pending = bucket.cache / "vfsMeta" / "bucket" / bucket.path, []
            for directory, _, names in os.walk(root):
                for path in (Path(directory, name) for name in names):
                    with contextlib.suppress(FileNotFoundError):
                        if not re.search(rb'"Dirty":\s*false', path.read_bytes()):  # or it is being rewritten
                            pending.append(str(Path(bucket.mount, path.relative_to(root))))
            return sorted(pending)


        def iter_open_files() -> Iterator[str]:
            for process in filter(str.isdecimal, os.listdir("/proc")):  # noqa: PTH208 - Path.glob follows the links
                with contextlib.suppress(OSError), os.scandir(f"/proc/{process}/fd") as links:
                    for link in links:
                        with contextlib.suppress(OSError):
                            yield os.readlink(link)  # noqa: PTH115 - Python 3.8


        def wait_for_uploads(bucket: Bucket, seconds: float) -> list[str]:
            """Wait for the files that are pending now, since running jobs may never stop adding more."""
            deadline, pending = time.monotonic() + seconds, {*list_pending(bucket)}
            while pending and time.monotonic() < deadline:
                time.sleep(0.5)
                pending.intersection_update(list_pending(bucket))
            return sorted(pending)


        def list_upload_errors(bucket: Bucket) -> list[str]:
            """Return the recent errors of the current rclone process."""
            invocation = run("systemctl", "show", "--property=InvocationID", "--value", bucket.unit)[1].strip()
            log = read_log(time.time() - MAX_RETRY_DELAY, f"_SYSTEMD_INVOCATION_ID={invocation}")
            return re.findall(r"(?m)^.*failed to upload.*", log)


        def flush(bucket: Bucket, *, may_restart: bool) -> str:
            """Wait a little for the uploads, and return a ``pending`` or ``failed`` line if any remain."""
            pending = wait_for_uploads(bucket, FLUSH_SECONDS)
            if not pending:
                return ""
            reason = "still open for writing" if {*pending} <= {*iter_open_files()} else probe(bucket, write=True)
            errors = [] if reason else list_upload_errors(bucket)
            if errors and may_restart:  # the cause may be gone, so skip rclone's delay before the next attempt
                run("systemctl", "restart", bucket.unit)
            elif errors:
                reason = summarize(bucket, errors[-1])
            files = f"{pending[0]!a} and {len(pending) - 1} more" if len(pending) > 1 else ascii(pending[0])
            return f"failed {files} not uploaded: {reason}" if reason else f"pending {files} not uploaded yet"


        def unmount(bucket: Bucket, *, keep_cache: bool) -> str:
            """Remove a mount and its key unless it is in use, and return why it was kept.

            With `keep_cache`, the next mount takes over the pending uploads, for example with a new key.
            """
            if not keep_cache and (line := flush(bucket, may_restart=False)):
                return line.partition(" ")[2]
            if get_mounted_type(bucket.mount) == "fuse.rclone" and not run("umount", bucket.mount)[0]:
                return "it is in use"
            run("systemctl", "disable", "--now", bucket.unit)
            if not keep_cache and list_pending(bucket):  # written at the last moment
                run("systemctl", "enable", "--now", bucket.unit)
                return "it is in use"
            shutil.rmtree(bucket.directory)
            if not keep_cache:
                shutil.rmtree(bucket.cache, ignore_errors=True)
            return ""


        def build_buckets(settings: dict[str, Any]) -> Iterator[Bucket]:
            key = settings["key"]
            for entry in settings["buckets"]:
                uses_key = key.get("service") == entry["service"] and entry["access"] != "public"
                is_s3 = entry["service"] == "s3"
                yield Bucket(
                    **entry,
                    endpoint=settings["endpoint"] if is_s3 else "",
                    region=settings["region"] if is_s3 else "",
                    key={"id": key["id"], "secret": key["secret"]} if uses_key else {},
                )


        def check_new(bucket: Bucket, current: dict[str, Bucket]) -> None:
            path = Path(bucket.mount)
            if bucket.mount not in current and (get_mounted_type(bucket.mount) or any(path.glob("*"))):
                raise BucketError(f"{path} is already in use, and mounting would hide its files; choose another path")
            old = current.get(bucket.mount)
            is_new = old is None or old._replace(key=bucket.key) != bucket  # a full bucket's key can still be rotated
            if problem := probe(bucket, write=bucket != old, strict=is_new):
                raise BucketError(problem)


        def apply(settings: dict[str, Any]) -> None:
            """Apply new settings. If any bucket is unusable, the node keeps all of its old ones."""
            wanted, current = {bucket.mount: bucket for bucket in build_buckets(settings)}, load()
            for bucket in wanted.values():
                check_new(bucket, current)
            for old in current.values():
                new = wanted.get(old.mount)
                if new != old:
                    keep_cache = new is not None and new.cache == old.cache and new.access == "rw"
                    if reason := unmount(old, keep_cache=keep_cache):
                        print(f"warning {old.mount} keeps its old settings: {reason}. Rerun `setup` afterwards.")
                        wanted[old.mount] = old
                    else:
                        print("changed")
            for bucket in wanted.values():
                if not (bucket.directory / "bucket.json").exists():
                    save(bucket)
                    print("changed")
                    if bucket.access != "rw" and is_empty(bucket):  # a mistyped prefix is no error to the service
                        print(f"warning {bucket} is empty, and so is {bucket.mount}; check its name")
                run("systemctl", "enable", "--no-reload", bucket.unit)
                start(bucket)


        def check() -> None:
            for bucket in load().values():
                start(bucket)
                if problem := probe(bucket, write=False):
                    raise BucketError(problem)


        def serve(bucket: Bucket) -> None:
            if get_mounted_type(bucket.mount) == "fuse.rclone":  # left by a process that died
                run("umount", "--lazy", bucket.mount)
            Path(bucket.mount).mkdir(parents=True, exist_ok=True)
            CACHES.mkdir(mode=0o700, exist_ok=True)
            options = [
                f"--config={bucket.directory}/rclone.conf",
                f"--cache-dir={bucket.cache}",
                "--allow-other",
                "--umask=000",
                "--dir-cache-time=10s",  # how soon other nodes' files appear
                "--use-server-modtime",  # saves a request per file in listings
                "--vfs-write-back=1s",
                "--vfs-cache-max-age=1m",
                "--vfs-cache-mode=writes" if bucket.access == "rw" else "--read-only",
            ]
            os.execvp("rclone", ["rclone", "mount", *options, f"bucket:{bucket.path}", bucket.mount])  # noqa: S606


        def main(command: str, argument: str = "") -> None:
            os.umask(0o022)
            if command == "apply":
                apply(json.load(sys.stdin))
            elif command == "check":
                check()
            elif command == "flush":
                for bucket in load().values():
                    print(flush(bucket, may_restart=argument == "first"))
            elif command == "serve":
                serve(load()[argument])
            elif command == "stop" and run("systemctl", "is-system-running")[1].strip() == "stopping":
                wait_for_uploads(load()[argument], SHUTDOWN_SECONDS)


        if __name__ == "__main__":
            try:
                main(*sys.argv[1:])
            except (BucketError, OSError) as error:
                sys.exit(str(error))
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-autoscaler:
      mode: '700'
    /var/lib/elasticluster-autoscaler/identity:
      mode: '700'
    /var/lib/elasticluster-autoscaler/inputs:
      mode: '700'
    /var/lib/elasticluster-autoscaler/inputs/b6c26267189b0dc6:
      mode: '700'
    /var/lib/elasticluster-autoscaler/inputs/b6c26267189b0dc6/.complete:
      mode: '600'
      text: 4aa995303d3b22fe1831b4d244dec45ec0d9ee3486f4853db7d557b8b3dcebcc
    /var/lib/elasticluster-autoscaler/inputs/b6c26267189b0dc6/user_key.pub:
      mode: '644'
      text: $PUBLIC_KEY
    /var/lib/elasticluster-autoscaler/key:
      mode: '600'
      text: $PRIVATE_KEY
    /var/lib/elasticluster-autoscaler/service.json:
      mode: '600'
      text: |-
        {
         "cloud_type": "tests.simulation.frontends:ManagedProvider",
         "cloud_args": {},
         "cloud_section": "test",
         "environment": {},
         "key_name": "a-2218324a",
         "public_key_path": "/var/lib/elasticluster-autoscaler/inputs/b6c26267189b0dc6/user_key.pub",
         "paths": {},
         "setup_digest": "24448f572a65b3556edacae7f1ea9cd7129806f392373a80a6c779e8615d2cfd",
         "image_keys": {
          "compute": "5a4f5424a85f62d2d4cab8c9ecdff8f2bd5b0908e5c0804b306383210b295f91"
         },
         "packages": {
          "compute": []
         }
        }
    /var/lib/elasticluster-autoscaler/storage:
      mode: '700'
    /var/lib/elasticluster-autoscaler/storage/.history:
      mode: '700'
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa:
      mode: '700'
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/.lock:
      mode: '600'
      text: ''
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/cluster.json:
      mode: '600'
      text: |
        {"version": 1, "uuid": "2218324a-6a44-4e8b-9c81-69fb0aeb22fa", "name": "a", "template": "a", "created": 1767225600.0}
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/events-1.jsonl:
      mode: '600'
      text: |
        {"time":1767225660,"kind":"scaling","level":"info","message":"Add 2 compute nodes: no room for queued jobs such as 101, 102"}
        {"time":1767225660,"kind":"scaling","level":"info","message":"Added compute001, compute002","nodes":["compute001","compute002"]}
        {"time":1767232920,"kind":"scaling","level":"info","message":"Remove compute002: idle for 3600 s","nodes":["compute002"]}
        {"time":1767232920,"kind":"scaling","level":"info","message":"Removed compute002","nodes":["compute002"]}
        {"time":1767232980,"kind":"scaling","level":"info","message":"Add 1 compute node: no room for queued jobs such as 103"}
        {"time":1767232980,"kind":"node","level":"error","message":"compute002 failed: setup: no such package","nodes":["compute002"],"details":{"instance_id":"toy-4","evidence":"evidence/compute002-2ab32f00-1798505363008.txt"}}
        {"time":1767232980,"kind":"scaling","level":"info","message":"Remove compute002: setup: no such package","nodes":["compute002"]}
        {"time":1767232980,"kind":"scaling","level":"info","message":"Removed compute002","nodes":["compute002"]}
        {"time":1767232980,"kind":"scaling","level":"warning","message":"Could not add some nodes to cluster 'a':\n  compute002: setup: no such package","details":{"key":"28da59724d01"}}
        {"time":1767232995,"kind":"scaling","level":"warning","message":"waiting to retry adding compute nodes: setup: no such package","details":{"key":"dec68576ade3"}}
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/evidence:
      mode: '700'
    ? /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/evidence/compute002-2ab32f00-1798505363008.txt
    : mode: '600'
      text: |
        compute002 failed: setup: no such package
        Instance toy-4, small, any
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/jobs.jsonl:
      mode: '600'
      text: |
        {"system":"slurm","id":"101","user":"alice","name":"fold","state":"running","nodes":"","submitted":1767225660,"started":1767225660,"cpus":2,"elapsed":3600}
        {"system":"slurm","id":"102","user":"alice","name":"align","state":"completed","nodes":"","submitted":1767225660,"started":1767225660,"ended":1767229260,"cpus":2,"elapsed":3600}
        {"queries":{"slurm":{"time":1767232995,"ending":false,"cursor":0,"missing":[],"error":""}},"trimmed":false,"damaged":false}
    /var/lib/elasticluster-autoscaler/storage/.history/2218324a-6a44-4e8b-9c81-69fb0aeb22fa/usage.json:
      mode: '600'
      text: |
        {"time": 1767232995, "final": false, "began": 1767225600.0, "last_running": 1767232995, "nodes": 2, "counted": true, "node_hours": 6.108333333333333, "node_hours_accuracy": "about", "billed": true, "cost": 12.216666666666667, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0}
    /var/lib/elasticluster-autoscaler/storage/2218324a-6a44-4e8b-9c81-69fb0aeb22fa.autoscaler:
      mode: '644'
      text: '{"pid": 21899, "started": 1, "finished": 1, "summary": "", "error": "",
        "exit_code": 0, "failures": 0}'
    /var/lib/elasticluster-autoscaler/storage/a.known_hosts:
      mode: '600'
      text: |
        frontend001,127.10.0.1 ssh-ed25519 AAAA
        compute001,127.10.0.2 ssh-ed25519 AAAA
    /var/lib/elasticluster-autoscaler/storage/a.trace.jsonl:
      mode: '600'
      text: |
        {"version": 1, "action": "autoscale", "started": 1767232980}
        {"call": "list machines", "at": 0.184, "seconds": 0.0, "failed": false}
        {"phase": "preflight", "nodes": 3, "at": 0.185}
        {"call": "list prepared images", "at": 0.201, "seconds": 0.0, "failed": false}
        {"ended": "preflight", "at": 0.214}
        {"phase": "create", "nodes": 1, "at": 0.558}
        {"call": "make machines", "at": 0.559, "seconds": 0.0, "failed": false}
        {"node": "compute002", "phase": "create", "at": 0.563, "failed": false}
        {"ended": "create", "at": 0.563}
        {"phase": "boot", "nodes": 1, "at": 0.563}
        {"call": "list machines", "at": 0.563, "seconds": 0.0, "failed": false}
        {"node": "compute002", "phase": "boot", "at": 0.574, "failed": false}
        {"ended": "boot", "at": 0.574}
        {"phase": "connect", "nodes": 1, "at": 0.574}
        {"node": "compute002", "phase": "connect", "at": 0.582, "failed": false}
        {"ended": "connect", "at": 0.582}
        {"phase": "setup", "nodes": 1, "at": 1.18}
        {"node": "compute002", "phase": "setup", "at": 1.18, "failed": true}
        {"ended": "setup", "at": 1.508}
        {"call": "list machines", "at": 1.892, "seconds": 0.0, "failed": false}
        {"call": "list machines", "at": 2.033, "seconds": 0.0, "failed": false}
        {"phase": "leave", "nodes": 1, "at": 2.034}
        {"node": "compute002", "phase": "leave", "at": 2.034, "failed": false}
        {"ended": "leave", "at": 2.034}
        {"call": "list machines", "at": 2.034, "seconds": 0.0, "failed": false}
        {"phase": "stop", "nodes": 1, "at": 2.274}
        {"call": "change the machine 'toy-4'", "at": 2.274, "seconds": 0.0, "failed": false}
        {"node": "compute002", "phase": "stop", "at": 2.283, "failed": false}
        {"ended": "stop", "at": 2.283}
        {"seconds": 2.65, "cpu": 0.858, "error": ""}
    /var/lib/elasticluster-limits:
      mode: '755'
    /var/lib/elasticluster-limits/awake-until:
      mode: '644'
      text: |
        0
    /var/lib/elasticluster-limits/check.sh: &id012
      mode: '644'
      text: |
        #!/bin/sh
        state=/var/lib/elasticluster-limits run=/run/elasticluster-limits
        now=$(date +%s)
        mkdir -p $run
        [ -s $run/booted ] || echo "$now" >$run/booted
        read -r booted <$run/booted
        read -r delay grace <$state/delays
        read -r due reason <<END
        $(grep -hs '^[0-9]' $state/deadlines $run/idle | sort -n)
        END
        [ -n "$due" ] || due=$((now + 86400))
        [ -e $run/current ] || [ "$due" -ge $((booted + grace)) ] || due=$((booted + grace))

        announce() { # once per key
          [ ! -e "$run/announced-$1" ] || return 0
          : >"$run/announced-$1"
          echo "<5>$2"
          echo "$2" | timeout 5 wall
        }

        override() { # UNIT LINE...
          directory=/run/systemd/system/$1.d
          shift
          mkdir -p "$directory"
          printf '%s\n' "$@" >"$directory/limits.conf"
        }

        if [ "$now" -lt "$due" ]; then
          if [ -e $run/stopped ]; then # the deadline moved at the last moment
            xargs systemctl start --no-block <$run/stopped
            rm $run/stopped
          fi
          if [ "$reason" != idle ] && [ $((due - now)) -le 600 ]; then
            announce "$due" "ElastiCluster: the $reason runs out at $(date -d "@$due"). This node will then power off."
          fi
          exit 0
        fi

        announce "$due-now" "ElastiCluster: powering off ($reason). Running jobs will be terminated."
        grep -s . $state/stop-first | while read -r unit; do
          if systemctl -q is-active "$unit"; then
            echo "$unit" >>$run/stopped
            systemctl stop --no-block "$unit"
          fi
        done
        [ "$now" -ge $((due + delay)) ] || exit 0

        echo "elasticluster-power-off $reason $now" >$run/reason
        echo "$now" >$state/powered-off
        grep -s . $state/kill-jobs | while read -r unit; do
          case $unit in
            *.scope) override "$unit" '[Scope]' TimeoutStopSec=5 ;;
            *) override "$unit" '[Service]' KillMode=control-group TimeoutStopSec=5 ;;
          esac
        done
        override poweroff.target '[Unit]' JobTimeoutSec=180 JobTimeoutAction=poweroff-force
        systemctl daemon-reload
        systemctl start --no-block --job-mode=replace-irreversibly poweroff.target || systemctl poweroff --force
    /var/lib/elasticluster-limits/cluster: &id013
      mode: '644'
      text: |
        2218324a-6a44-4e8b-9c81-69fb0aeb22fa
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767232980000
        1767276000 budget
        1767312000 lifetime
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        135 900
    /var/lib/elasticluster-limits/kill-jobs: &id014
      mode: '644'
      text: |
        slurmd.service
        slurmstepd.scope
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "2218324a-6a44-4e8b-9c81-69fb0aeb22fa", "coordinator": null, "port": 288, "idle": 7200.0, "job_processes": ["slurmstepd: ["], "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJytXPt328ax/r1/BYI0NWDTsOw0OfcoYVNZomI1sqhKVB6H4iUhcikhAgEWACWrku7ffueb2cUuQMqJ0/qcRASw2MfsPL55LJLFMi8qr7wr/zTPCy+LF6rjLePqquOV+aqYKi/JvGHwTKVxWSXTdFVWqoiWaXx3kefXZZTlM5UmF8863jP9M1re4epzr1jN59telv8r3vYOjo63tl53vMGbrdfeS3qUlV6eeXilPM9833+n0qUqSo8nQXdflslMeeW0SJZVSXNRWeXFaZ5derdJdeWpeHqln0be8V11RZ19Gf0PNazibBYXM49mUsTFHY2S3kU0wHl2ns2LfOGNx/NVtSrUeOwlsvg4y/IqrpI8K9FK353mWaU+VNRPfevXMrfP87L+Wa4ulkU+VaVz687+rtRiOU9SZW8kC6VnM83TVE157Ci+mJop7cZpGl+ktBcHRG/nV5UX9ZvZdFUURJhIFlSalwdXhYpnx3me9j6o6cq+gn2l9Zh2x3Spn1R3y4Roqx/sZHcd74hYYTZYLTH04G6pfowLUGfgdc1l4A/8EPcO+6eD8fcnO7s9evh6y/M+pw2j+c1K70JVt0plXnWlvOo29/KLUhU3Qmwvn3uxl+YlUTa/QEfn2ZT4rPROVLlKq8BOIdw+zzz6Rxs5oJ7yVTXNF0o6oF8L2vTIm0xUUeTFZOIlJd3PM/UyTTLlLWhj4ktaBu1DBY6gDZtitwxfoOdCEQ2zKbHeNrF8JTfLakZDbdPfor5BYzg3eETnGls7G/NLJCCpu6hDWug/8ovNq9oBCYhKccWkAvMVYI2CGLmsaDklhCajTep4F6tKWib04DYvrqnVLKf9Jzb2rrP8NjKLmsySkjZ9ejXx6FdFb6+S8opaYgzQ/Bl3SwJG/aM3Eh/Nn9xjVM/P9JjMnMVmTK360gzm3CrUv1ZqpcDAliDcVs1JEqndeByUKp2H3su/4TVNEbsj3twHZe7RKEpmj9hbkETN1mgibTCpR+8qBjk8LZasVpLKl+3A2PRi8FxzDs+3w6vmjZunOREXnAx9MksybkA3fJ9uJJdZnNZ3Br2T9z5PXnjW7ujJKrPM6eE/vSDQueDGHVZmNKZXxEkJAYwzT32YqiXkw0vm1Nabx0la1jt6MNf8Id0m2LIkTQ0hvHhOWsKb6LVMjBx20BMaQ49OZA0Td3fxIy4ub2hNQ1+/Taud+y9fSuvuvfx9pLt085oGfcmDdb8CVaoiWMQfAv1mx9uKXodhxzMkHpldj2cskl2mdrTIiWXzLJkGoffCbIBumnMzq1ojbBmmSGvJlquqy1vT8abxktU5vYm7g2IFSYdYll2/UGSqpopmOL1S0+vufpyWKjSyHFerksbAUJGV/5YgYxK6JbHEm796xEqBvvNZ19virV1bzd/qtYZQh2IFjw9P3mxt/ZUMoF5q8FrPRasoMxlRM/SHDBx1lhf1bXrJvT337zWFh1ujR+KdBILBJlJP8V7+PvqOvqJhWi/yaqFWNQPdG2GItuaPhol8cKSliyJSmolH5TJNKiy3DMLhy9cjV6kadS4z6bhr6bjr1dtWr49G04vgoSB99eihFWXZ+D8izS2lA6GVCddyCwVZQwoZqAO6g9BCZkizTLuWIxFuGsFVMvWMurWM8GyEjTUb0Irl5UjsilWGhCciDBq4z532rW3Rd9f5yH09bGySfYVl0FB3SVYoICVe3G3XqGQ4HBEmGLWJ3PFWGSkjtx0aEZoYETGg/Wm7CUje2U3Zir7kTRi4W7BU9GzCY06kS0dneiWBh3KekBGb8LMJlsXwQiZDe7NMqO03ZmF4BvRqVljv0ydoo9srwm9sX3lMvQvedtfjaQZhuFkNfFsP4uwltypTpZYBk2PTPtgNINGbJ8ViDJwUCHxSra0wGHGoIcZoxESFmaxvrfG4hgClQImJ7nlC4wMD0u3bZEqaNPYuC9KgHqHzJCc7tiSAUFujPhHPQXSwMKCRyvLVJXkQF2oar4gbYwtuEo0xYKto32CmfyWfgl6ZkQJK4VPwzEoCSW37RGQoWR2rmhBE+FpyMDI3WccQw5FV6pryFrM2yV/S4tUs4I4iAoLklAg+d4Z0lA/5L+SFXCjZHlrmtsF5HQN+tEKaxtlUCXD4iN6p0TApHrLV5MAAukwmZARpgxflZNLxLpMbjahLsmqzFaFENNeKhuiXm6GZKWVgy/ZEKhogcqHZBtB1T20eCVMTsVfLiXA3jRiTO1FOYwBTM0ZSMXxkBDq513cfPXQAwDbxG/Stez6oMDNs2oUyfZHyltl6Rr1O7uWG018HEwGGv1gA1JDJuoyTzMF2i3g5JjYlCVFpMF9lvH2uyBDptQKDv1tuWwGSJ2lCPbMbQNz21RZv1yyZVkPeyMG6LE0m9+iJ9JoeLcBl+IjdWjGwWy2xLRPueUILgIdW2j3hta77bQG3D0HeJd1e3yfMKsCjiBYdpPHiYhZ7MpVAfPnmjEK9ZMPCf7debqR/Eg+RQS+ElFfkZY0XMVyMoLyKC7IxuGW52DilwwoOjRAIRHRo9Eui0hmRKJCwgpgectLA2JVir8Q6PuidVlWQzOXE/FAXPGytcuD+oSNvAbVBrHNDyJm2Dm6duiFdrD2iiFtqM1lq12+VpfAGWHS4WxlPq63bIqnABW29k2S8aOIFeMyB/wpXBB6SjG9EuAzCiFiOJLYE3HtV5HllupWRjItkVtZ132Wor0dh+90YSF51qAfw8go43OUeZyd7BBROq3h6HTDrlPjp8A5wld1LgFg/IxTms5AHZh40TF5GMTvKQT3vDm7+NO7/EIZOj6xbCSE074jOTpUg6Ol1pKBOx3qigQmLROIQK8Qe4uJun24Fy0LNkw9dP2LY/pLWSjPo1rMwWt/9x0zR5QEj8HizhXhVXv+0xwQkqtCdDfO1+FgrJzCFguze16M/bnv39DZgFTc32Br/7pjZnb2yaoks4ZgNCi2O/h8sOWxlRekor1ECaxbti1+ZMJhsc0yTuiLt6/TUQTzjCmtiMeKgyE1SVKs4JRtCv/JsgTCRawEET0LLgOPBA3o6dinka60WzNE148MVewUv+9V0wajGDyPorPHFXQXkL25AcOGfn2/54fD1du0J4F8uQ97olXe8ofnxHNqLHs/LmYIL1rGDhyPHgTr9eutrx4dnpBI8fz4H0UmNE9LcQMnjAoocdLxWd6QcZs7KYgSK/nHaPyIY8yvtbq1mdsF3Jv5I+0laYzL5/qR/dty9l7CHbP1kEnmn4qS0GosaKruwAdZ+0yWLWZmTwmormiVmGiDKGM1Wi2UZyMJcvCFrHl+syjugDdd2ORpYFqNh4CZqxDQl9OEd9fd63j/6b2laDIWhlDm4Svo6452gUaCtl3HiuDgmTMuPoQh5LnarZSU+hiDZtR2dZ8/IBD0dTi5yUtCE0FbFIoIklxHjawSU+cdHgsvkVbejxFZ2tGjo+GZSccz5FMNoD4/Yt1ODHAyVqNJYJdLjmBe31L2x/vxDYeXCRH7ZMJPlrsO2abEaT4n0amNMdo8svRuUtUJxdrz15Ve0ehsGryf1G1F707c4tnhrnxmOBH6vhjuw5o3Btr5eG+xzjwBvTUYeumRAF7wOI2/HMEmc3XmivbgpGV8MxkkAEoV/nvXOens09r1/3DvaOzj6Hiau9/Nxb+9goK9OetLK+T3eb16+6x/q69Mfx3u9w/rG6XFv92DncNz7+WDgP55nPxwcHurx3vb7g/H+zsEh2u3uHO328AgXe72dvcODox5+Q1bqVv2zwbi/P37fe98/+QU3jk96vffHA3ltcPC+Ry0wDC1Fj7Lbf3982NMt0I+Z+I/9H/jnc5nSIwh6ouISMXJIGnmf0O+eYGSmZh3vFSshXnJJdvsin92JcSAngel6Ojjb/WF8gtg88Sx5CUtYWA3K/T1yt0mzZNO7I8CnU+1dzx6O4aUxctyFB3r5cET7dAg8+jAgN4p/hQ9v4xk9Jh4hCF6VDwfZTZwms2BnOs1pTg//7J+GBv/71EO1k6b5LfX+Pv5wfn774pjsILEO9x3i5nu1oHsyDD14RxzyYJwD74qYk3ojLbL7rkdrIr0FKNTg8peMGHzhSnSr2VK0LmmN5IPl0SSb52DR8+zt2ekv1Ffgk5OQT+mFGbZmQY35B4lOlsnPC3p+re+qYj6tihK/s+UUSK2/vw924a5mIAqezfJb/otQrh9KeoSw6x3CvfFskWQJCFgBcRW4LYopOyKmJC4+7rMwYKXPaV2HvZ0f9WVz4amKb0hh+OgfWqxgDhIldkugGrMhJoK4sXqUvM2GfsgFrTsp2YngSDQpqgyxsKlit72s8uUSQcOi4cdBgc1cBubxxWzR6PMYIRjC5jmhXNkELBY2GW9PyTxTnyviSHIwCUTDGbtWa4QiXUybtr9zdjh4krOJ2xBMWebZjMjCLEYdqw9LMo1qlt7RQ9KG9PPhML/1AppvStxH+O5hsFjuJeX1w+7xWflQYruJ0y+pr1fn56cvPGZty9U/IP5exeU1h+qpu+CYzEV++dCj6eSXoSCFhwukRlh2MdGUgBu3J5PxsEcKPQHT4XEye+D9n53Cr9tLCjPS3H+4x449PkTPz8+HTLe/izjYJNNPjDqeyjEJJqlNHvvtsjVEdGI8FgibPVoaFcAZNQTkc0k/2H7qJmUd31ktmWFI2UfehEBvwW/jNVyQMsuZ/SfCn40shA3MqzpKu0hKeNAGIpnxbBRXHqDv9j0Zob7LTo6FUhK5a4SNPxKY4T1xw8ImGixIgzQi5KPOe9KUSU6waCLv9Or3BI15IB3M9gm3s806PDt5P4Y1Ge/3T97vDLpflPb+24PB6eBkfNg76m75NtliQ81fboWt9Y4B1IIaMQta5HQTXTkIMooiBG0R2DSRRMEGmwOJYs81fiLJnkzE/nsvX+7nxSKu4O8LtiAWYoD5K0JkRKV0BfGE7BN6I6mcQ8qvoFjEfMlwZxl4RncBXcEOfeT1M3qljvDyc28R37E3DH03mTxM1hJdc4NyAh/YHekhTRHtV07zdLXI0MLv+NGveZIFc/+emzxubz34bJVlMBqj8SpcW8+EhX2hgqTMsvyKXCVVyBXZGfkh5qkr18i3CcG693oSSLg911tkQpX5Lc8eiD0qdHR/CGdLO2D+A72Uqsw4EATYXoc8aQb5NGdMs5G0aUZBhxbKy7K3iXqcbshvh9kIPQR+kK3SNGRk9GqH7JpkHqQBOwgdSyOVkcdFqluZKT3aEdCWXkMzrKwRqMAi6GaI5Ju7IDJPsYmTwtvnHFkdXHE5gFd8QargWvc8siKRlON4WiU3SiK3+4Zaf+NsxRqn314pRq8Sz3bRa1uM6flQ89aIYRpNRONbCMmmx4wT29Kq07qBlcKn42y1qtrkulnHju2/EUJZPceD6yVwUoADKYhS1CTquArEJ2y2UxTx3QFDWIGGBBvabGQnMnRfGQkzOr5j7VEys3xYEpUCfqvuehSO2tTRLnbQCtCKDTSU0Y221xsAlD9af9aIhhFd2MKPSi6mJr/mIrJfHD18MXj4In744vjhi9XDFz0/bMiY4yALXYwVviEgIEU+tX3rsEXrGBTX5em54v2VEwNbFuomyTmZrZcbXapKE19DgpAjlNJ54805WSJSt107DQibv1rqgCD4sx6A6FT3EpHjUMKeBQRMw9BARtqfmDNYZgw9pSGmA6LrCenF2+60JkNnEH07NVYsZgpNwpjcZpPv9IhtfrFgpc0yEKU1SWIJsTQzqGmbBGy1lLAOkL3+BXg94WTkZJJkJDNkd2qZEiW/3RrxP2VAw3YnxHNPs5qMHZH91DsTPG/yUot40r5NO9ZzbbI9BQlqRQOiERbQ5UwWBBDWZGGXHIVFAVytAcVKWjbYPxucnfTCtorlS4d0qVQ2OUZXD9emFsdn5PdMVSirwUV5ld+yAwdpDu1usCGHSTKUKvzgu0X4v8F3XQg+EHYXxk8Pj2jnqCXgKOdAgqaAZ12qGf2ICN7MaErc27efkT8RBnCEwy79OX2ODjFwKOI0L5SSiaDcrWSQ0xxi6Iuf5Y8Y9wpWaQ1Dk/ZeSLNuEDljNLsSARWNi9X5I/SZ1RUxmj10zSZnj+qQFYp/yuTfqotgY9iMTX3ZChdZnuLUtjZuwkobwaWpbbJFcSyLqgLdy0hjQ8BFBxnaoCpZv1I8xBZRQPEXofeCkJRQZQP/GO6QqbZFRWf9BBrdxOlK1bUWUKEaIIn+aj62xbZ8H4zGE31syx04B0EYJpIY/ySrBKBvNybDDwNE0rlBk8RD7TL82Ds5Pegf+TVSjHxCjm9GdULwD2+pNtrk2FcQCetPMWxxFKyebmC57yN0R3ecsaQL0zVbB3/og2jmntDYXEW67isg+E6deEauTYLiD8ShTXEjws/m9381Gv2DUkvtZXJcJM1LyYy6ZRrkQJrBTcAaTE0PEU8xTRCeQRSHvSdexLRiv6i4LjV4tbWT3oUiZkQaHzOe1bWhyHnZAtMIlYcJB1QQcCyllki4S2qPaShd7MvFhtQnQRAuRkC3pteODmZKCr+K70rv5OzoCAEtUwsZm6rNiOny3yjcnk/JtdxUuV0QBfNFIzhvCrg57POf1HC36rXX4v2MLOL0N2uzbQlknQvo/Xh0dnjY8Y4Pjnv0/3ypso1JAxsG+tSUQF3E4pYfdZrlLp1GpUWHS8U6YKvfGOqJJI8ZWisGMQgdueAG7m+t2Bq3ICaNG2yqGncsAuzowNnxSf+w//34tLfbP9o7JTvx9RYXsMcSqGZFzRyZ5pe0/lUB8tY8vFZ+zbrIVFdn73d+Hh/vnJ0iQvlloy6exOI2FjFxJJqjCWlyeVUhOLv7Q29vvHdw0tsd9E9+4aS/qqavmHC+NBjrRAPqG984/dO6MOze+HSwM+idcvqBAP22jUVLcJpuMFYl/85/xPvaK0Sy3BZiSa1NWXKYL5b7nMdBnPenGFpirovwIOq5iRZzfKzMWW/gxAfpdCAhN6fNKotVCtE64TowyP1J75TW3GNMQ0tFjtl7WXjj80wq8Ybenz/3Xl5W3pY3+oaojz3GFMag4Gvvjfcl7nrGonir5QwBqjqnwejN//Nrn5O3+PnG9/7yF4kTfONxiZj3+huuTkXf5VUyr7w3ZOn4hlZLJui6pzfwqbBrrWlNCLhjLUK2WlwQSSTiLXzllPVL8T9qnFDsjYT1pXLCjO4BBrf2TANl7tqpxqeXdellG2XULDhzQg1mWZtDfmZR1jhxRc5VfKOsCt+2a9bm6goVC/mlyhS7kwTazp/pyj4Ip4PzEx2io/VIlKEZc3insNL+fE7gz9h3R5K6ddGfE2lwQ6AJquL9t2i+n8aXvrl4h/QHQqxgSmS6OEcnZm83q+RKwnqul0U2d6x5uivxDtv1iGtstnwb+2lMXofT0POW74ByQjlOr2txIyBMbTv9xlM97VGUlLPkEnCnVejyOddGac5DuUhGwJkIC1jNcVTOZtzmKwYN18rKESfRdIkeqQ0vF164JZdNSR9RcyiOzXXrABBiP7oAcY0IjODWIkXN7uIKhriSAna0PX9WL/j82ejxlb5p9wt3/WYn85ykjbowB3IEh9s9Yw4Ydcxg+pHZdLOZrRIky3pRvERKNai1Ao/XadBAQvRctQ2B87juo7V9YcvZsCNY6aV90lGwQKpSnBAmUZVht/ewVlpUC/HBXmlyOlaOYzdPJNk5nCoqOYmBrvTJFJv2o2k4JXrW4fcA43UfKHwpr0s+kCcR+3wapyYQxkaCAWMsNWM8E1F/zYxTPJsV+kiPjrijQAPIH54gZwtpAghiTLhUFFV4Ss30caDkhjq/1Onginhb8lqcYi7FHJPllxoqOyZo004isFfCCmpXEA77zCTDO6vqCifkzO8DHcaRrN4xQRyuMsgXi1WGrB+ZI7JL9DJqjbmSIF1dJhkyf3U6grEOL9KEOWrPrqOhKiJ+xlsKnFifuHhbIxMsyUQ5kvyg5SPyDOhoiCsSldozhVKSNSa6CP1SgoqoI2309oK7OzV+BsSne4+pPHJGo46WyD1Oyu/QJkohFQmrucGiOnJKGj9WIejf+lzciJmtFR5xgIuPjS67/vk5AA/66aIx/aT9uuKDQo4M38RFgtgnh761s0yQcF/owxWFshx+tDdGMcjRzvueWSm06p66SGIOFF6sEtKdwnds5RsFiY0DIjrV97yeALzfDZ6wSJHvJPfWzjFJrGktzLEjQf7TSi3Lh3eaRdy4R+Poh9E6JlEO7NgODHU8ewcdyt11nnus6w19dxK+yXnoqeeF/sUM5pspcoXrBk42b5sZrpdFH2nYZmOaao0y3342PD+/jUbh+fnshd/RMxg2Jzpya++ssi0DXThudGw7nNxUvQZAmchlM6KKowssZ2wATVRTT7xRy96o726p/lIEuO6OxZfH424xDVP7bVdE5B6nMTmmV2NzIo1XQjK0Zi6gyReo4DIujMQqCJSqdC7uUqm9JR094GIQN4bQzpJBVNthKrbAtRXEKUQTqsLWu8e+5DgGe6IC6Rbxh3Gd7UGVo1CfCC4hrE88EkOCBwDEgFZ7KM7ZW2qbFCbRAF/DHL71CvhvnnsMd4dMJZ/l5TfhJpcwnnLOgAk0hWaXAw/OKibfEDElRAE/DFV/ZJjMmFJUkdXGt2GdGkh4HePXcolZ27ZPn5wBEBUnGImi7C5wNScCmBsCms2tjRJS55rfIYqrNF0wPCp8qZcJzs+HkMVR+J0vrGqidvJnkWRjOSO5kW1feEHLl9f4WU+bxWDLOAor9DM0K2+44Zi665LP66sIw//NTMRYKr0dXXN06L5ujrQq5wHWul+pRz0TsAzSe65yuX8umx7Jpgf6fgcjB8iC6xshIjA1t0CNug/D0Iyxyswo93bbIKTaNepoX6Aj/jOIQ6sO4IBtd2WGrJnNesLQnG1g+QKU0s6E1szJTOfatTL73PsnR3j4pI49F1bqM/zExgstZwkt+E5Og0XNVHJjvmM91Q3eq3gXeKiXzQ6HIQFzwdDJJDciWtAjjUNcrYIgg8Tbh74ck22OMrHJFk/Jb9Rv81NHa1nTUcfc2tlIKaURzCzHwwxSh9aVA1j2fHlcnyauc/7mtUjD91Ifs0qJyrXK0G+5qTXHdd50DNGuwvUwtVZ5+oyZOxi2FWmmjdvgwDOVUrdyOGNb4yYXJFmiyymxRgnU2mHaTRPQ59IMJdEdB1IrXdWHMx/twx5gpt/oNmg+ZqL6dUErf9lAn2vb5jNv8dNfNzDSh48bzDZ+3MAdpek7mmlZRoRmNHIzJoUmYcegXfwiZVkf1ZWbZbChM7/drLNHH1GBv61EZWqPzYXCNDV1UcDdD003Iz6/H4ZP6D7p9HeejkMlMKEzUmUEPsyXQ5rH4lz4Z5I8GvWaUwb6YJ2HHkJdE6sUH5BdodoC3XuB+oBAOpApt+tw+JgbwZ++oJ7m9kM3bOJoghVtDCa5tq1suFqnxsrVcgnPOniLV6jrgz4flmpHjziZEs25XxHbJa20w/MiyCWPOTh99LYVJNGbBNdrDWnwpxnM5D/xRNuTS9HnvdpLsNMmtsvLCAmUoB1w56Nu/fHJXv/o8JfWQuQ8G1DdBSZFDaekuFTH6bn1Bp+jN/vR8dzgvT4V38U3M+xLfJLs9/Eh80gtgQG7xJxB+igvMsiGHmF7InF12BgucDefhSFlyKf2oJyY03JT12pQhwR809RippmJl8hQp27yoFD6gyWSYyD7Q+iY3PQYtYG1RisUdkRcZydlgwOe/FkUjupoS4YvkdRg4YBg+3WyLN2EKPvf6tYzyUo5qs5BpgnuTTzeO53SXOQ3ai3Wo48QdE3CX8pdLeSV61oXunVGLuytmzWSM9rW6hLPp/34ZvJCihe0A88hCj6IxycrnchhSRvPPrxT0YkzcPZqwyp0xZCeedOya9fSzJaxHxfaR6WKC4bzwXdJqPMq5+c/fRfs9X86etg72Tk4ejg42tkdHPzYw6R1F9pvbU6Ij+lBeTsz001GjaVBgHUiNeA8aEd/tKlbJ0nlIxjuNbUfE0eMadPBlm4oiDWJq9cdddb7OezU4wZDv7ziYqIp/V/nqzhcg2COIfzIfOUDmVpXC/0m1Vsaa0OJhOS0OCbVZI17J1jFu3Df4LchDzR6dCPYrJ02Q4KOV2cx9Qc+ujoOUTfZ1ra2fuMj+kzqLsbjBXkC4zHKJ3To5+O1FPwNlhQiL/qVc3D2ZKcJJM11VMIoJ7Cnc0SBTAcOe7JqOtHfoGt9bos13gcOWoAV6jOC9QdXYtmL+rtMf6REoVmPsLmUoP4UHE6bqOKpD7V9amK/mc/XKXs+AvLJWXsLxhqJ+zUorzPwjlTpO2tuhCTl/wvFAzjOpQfhumr9u3miSt805+M6G+oOpFRVX9hS6E8tRGiUHdjbxq/XpQgnve8PTgcnO4OD/pFTkPDVeXbc/6l3Mj41B7/u/WV+q4qxyeXzlZo1r4lN1m+slpLmNxn3HM4sn2jJzk533h72uPdkliopeuODSjh9wz4W7xZC0M+Zvt5zd15kxvYPd77HjP3/+/yzL/789/99+YLD4vrIJ8pZtbaz5/CSy4wNFLVQG5xyHeCUP9t6O1rBVnxfaNux03URdMSXpqy4dZruhcezrSMkclKMAXa3xSdQzm6PxgDpwmyp/tMNzN36mwoccGg8rGNvjUGtIeUzSy48NuNkjQNtiLA2dVczuHrv82T9bVNl7q9KOOLmBlal99yM7U6IN5wrS7f1FJzSxHK1WMRF8m/lQp3NNc4dORreOEJkQ7HNXfzdJdgm3S1H8UpgSKRcdTmCjq2WKGi7IeybOibAhjskqNI1+jXQUKNxJCR84pyCBkGcsa1tr62p7Kydg7Dbed+06z4nOrYFC7QeNfavrJNv2EmJZvlh+xUdMaCXeHlDaQ98M2o31QRrNWUvzG3bOqdjlo6Ni6Cor9VdGQyfm7Pfz3mKDrwxYTpCWCOL4JrVJyjlJQz/+85zNMP1ptL/WX36/DK50XWTC/mQJWciLhFUKcR3aNj7+gtUWiU2avYLyX+1AtmcpOIj43DgJEulU9H6E2RdTm3oDhCa3qjaXzaKAMQ/4CnUdRs6aN3gJftBttp+ePUn5Rr4jOsOtuGbBbeiubh0wTCPAG0uOUPDiOP2ZfPzVkBpQfsrEh/DyKfvXOSqjxK5B4esuHAhDWuY2hfoBijYR+mH33HL010f0Mbb152tzlMMJV3p6bih5FquTVHKplNZI8MQK3KMrcbQZSG6/H5DhwZZGNeo8YJVEfwVk4Z7xh8O0b7mZlvoVpDrWrHaStU+xGNnEwm7G7W3S2KO6Lrvmo+XDDeHaT8hTuyqFiKxoj7nKIrRAW1dUiIfNQjuteEJt7171vS6PEFud0T7s+skmRfeILP4eijNzgk+OAuCETiHeTYuiK/5VVgdDspo+0+83XdlhO+NIuPc5fpcvo1P2ATmrLl8I9t8MdvHM1LKKCYge0jvL3J8nq1x+Eb2jHC8QotQf5crDP/0/1YHuZY="], "demand": false}, {"argv": ["/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJytfftX40ay8O/7V2g1NxmJERqY3OTc48SZy4AnYYcBlkey+YzXFnYbFGzJK8nDsMD//tWrX7Ihj7tzToLdanVXV1dV17Odzxdl1QT1Xf2XaVkFRTZXSbDImuskqMtlNVZBXgT96KWaZXWTj2fLulFVuphld5dleVOnRTlRs/zyZRK8lI/p4g6/vQiq5XTaCYryX1kn2D883traToKzN1vbwSY8KuqgLAJ8pb4owjD8Uc0WqqoDAgJaN+t8ooJ6XOWLpgZYVNEE2awsroLbvLkOVDa+lqdpcHzXXMNgX6X/Ax2brJhk1SQASKqsuoNZZncpTHBRXBTTqpwHw+F02SwrNRwGOS8+K4qyyZq8LGrsJa3jsmjU5wbGMU2/1qV9XtbmY728XFTlWNVO05393Kj5YprPlG3I50qgGZezmRrT3Gl2OdYg7WazWXY5g73YB3w7n5qyMm8W42VVAWJSXlCtXz67rlQ2OS7LWe+zGi/tK7ivsB7d7xi+ypPmbpEDbuXBTnGXBIdACpOz5QKnPrtbqJ+yCrFzFnT11yg8C2NsOzg6PRv+cLKz24OH21tB8AI2DOCb1MGlam6VKoLmWgXNbRmUl7WqPjGyg3IaZMGsrAGz5SUOdFGMgc7q4ETVy1kTWRDizkURwD/YyDMYqVw243KueAD4NIdNT4PRSFVVWY1GQV5De1mozVleqGAOG5NdwTJgHxqkCNiwMe6WpgscuVKAw2IMpNcBkm+4sW4mMFUH/lamAeZwGmhG5ztu7WRILwGDzNxFHcBC/1Zerl/VDqIAsJQ1hCokvgpJowJCrhtYTo1MU8AmJcHlsuGeOTy4Lasb6DUpYf+BjIOborxN9aJGk7yGTR9fjwL41MDby7y+hp44B+L8JQ0LDAbj42jAPkKfNGJq4NMj5hNnsQVhy3zVkzlNlfrXUi0VErBFCPVVU+BE6DccRrWaTeNg83t8TTBidySYhoiZe+yU5pNH3FtEiZqs4IT7IFCPwXWG6AiELUms5E3I24Fzw4vRhlAOwZvQqmnjprMSkIuUjPJkkhfUARrCEBryqyKbmZaz3snHkIBnmrU7erIsLHEG+J8sCPFcUeeEhBnMGVRZXiMDZkWgPo/VAvkjyKfQN5hm+aw2O7o/FfrgYXPcsnw204gIsilIiWAkaxlpPkxwJOyMcnTEaxi5u4sfsurqE6ypH8rbsNppuLnJvbv3/PcRWqHxBibdpMm6XyNWmiqaZ58jeTMJttLtOE4CjeKB3vVsQizZJWyn8xJItizycRQHr/QGSNeSulnRmuKWIYiwlmKxbLq0NUkwzhYkzuFNbD2rlsjpyJZ1N6wUHFVjBRCOr9X4pvs+m9Uq1rycNcsa5sCpUsv/LUZGIKQnkMSb/w6AlCJp+Ws32KKtXVnN92atMYpDPgWPD07ebG39NxyAstRoW2AREaWBYTEDf+CAg8HKyjTDS27zNLwXDPe3Bo9AOzkyBh2RAuI9/30MHXkF07RepNWiWBUCutfMkG5NHzURhUiRFi8KUKkBT+vFLG9wuXUU9ze3B65Q1eKcIUnctSTuemXbzPpgNlkETYXcZ2aPLSvzxv8Zbm4JHWRaBtjwLQpIo1LwRAniHRHNaEZuZrANHzFzwwyukDEQdQ2PEDRMxkIGsGJ+OeVzxQpD0CdSnDRynzv9W9sirat05L4ee5tkXyEe1NhdwCkUgRCv7jpGK+n3B6ATDNpIToJlAcLI7YedQJsYADJQ+sN2gyJ5ZzdlK/2KNuHM3YKFgmcjmnPEQzoyM6hBeainORxiI3o2wmWResHAwN4scuj7rV4YPkPtVa/Q7NMfkEa316C/0flKc8ouBJ1uQGBGcbxeDHxnJnH2knrVM6UWEaFj3T7YDQDWm+bVfIh6UsTqk2pthdYR+6JiDAaEVDwmTdMKjYsKULMqMZKRRzA/6oDQfJuPQZJmwVUFEjQA7Twv4RxbgIJgTqMjQJ6j0eEJgzhSRbm8AgviUo2zJVBjZpWbXHQMPKtg3/CY/hVsCnhlAgJohjYFQVaDktQ+nwANNYljZRABiDecgzNTl1Udoj+wQl0wb3VWH/01LF5NIhooBUUQjBLWz50pHeED9gtYIZeKtweW2dF6XqKVHxFI46wYK1YcnpE7RhsGwQNnNRgwqLqMRnAIwgbP69EoCa7yT6JR13CqTZagJWJ3ETSAv1JPTUTJE1uyB1TBBKmrmq1Ruu6hzyPo1IDs5WLE1A0zZmBO1OMMFVM9R96Q+kga6OheWh8DHAAVtlHo4deMvN8gZLhpl0qPBcKboQ20eB3dc4MzXoKAoA5/OUelBo6sqywvHN1uni2GQKbAIWoWTZcFbZ/LMoB6EWBo79Ydy0D8ZJbDyGQGALV9vUXbNcnHTZ828myVl0ajexwJ5JrMFuHX+BF3a0mK3XKB2zKikUewALTQarsntNZVuy2i/jGidwHNq/uEUEX4KIVFR7NsfjnJAgYlYlvehyiWJWsS/l9r5abyEWgIDvSKUXkNVtZwnqGJEdXXWQVnDDZZKtZGab9Bg4YRhEh0cPRLrmYTQFHEbgU+esBIQ8JuFFkl1vDB0WFVFfBcCcSP4oKmNSIHzT8cKJij2ADS+QSaM2wdmnXqE8hisYhS6inHZC2m37KYoTVArEPD8nwitm6rvEEqaMudvKBFAy2gxRyFr/EbKA95QQ0pfo3iFEgOOLZGde91VZaNHpZn0iaSXlnXfZdUfZmFzm9vIn7VwR4qL69RD3epx9nJHigKp002vomIdGr86NAO6lV2L1GJDQvQwkJi8kjDAdOUdZqRoRwZuBNs/Hl49CGOnRFJtoKG4LewzJ4p1qDHN6lCcToUQCPtFknZIFboe8iqu/fQFC0qNc0/d8OU1PZNWCtA0DVQaKnv/iOi6NKEKdK434OtquDotEcIBKxAyxp4rX4swgmJQiHv3pvZHzvBPbyNahV117o1/rsjYnf2yoolOAmHdKDA4uD/0YLcVpaVDkujJZBkEVv8WrvBeJszAOoapK8zUoL+jGtcE7EROUU+5VWzzGZwhsCnspijm8g9AVifRCmDFI80IODYpYCttZwTRRvCR1PsNVrZr8dz0mrCOEWZNby8a1DzZzMgugwvLrbCuL/dMZYA/it5yk+y8iTo6w8bKL3g8bSeKDTBEjt5PHAMqNNvtr5xbHjSVKKNjSkiHcQ4aJprMHlcoSBHPN6oOxAOE2dlGTqK/nZ6dAhqzK+wu0bM7CLdaf8j7CdIjdHoh5Oj8+PuPbs9eOtHozQ4ZSOl1ZnFUN3FM8Ce3/CV2KwuQWC1Bc0CIY3Qy5hOlvNFHfHCXH2D1zy8XNZ3qG24Z5cjgXkxogauw0YGIOEYweHRXi/429E7AItUYRTK5FwFeV3QTsAsKK0XWe6YONpNS49REBIsdqt5JSFOAbxrB7ooXsIR9LQ7uSpBQIOGtqzmKXJynZJ+jQ5l+vCMcxms6raX2PKOsIb4N/OGfM6nOI1YeEC+iVFycKpc1fpUAjmOcFFPGY3k559yK1fa80sHM5zcxm07q5bDMaBerfXJ7sFJ7zplLVOcH2999TWs3rrBDVC/4bXXY7Nhi2+9J4IDht8z6g6e5t5kW9+sTPYiAIXXoJGmrkmhi7bjNNjRRJIVdwFLL+oKhy9ORkEAYIW/n/fOe3sw93143Dvc2z/8AY+43j+Oe3v7Z/LtpMe9nM/D9/7XH48O5PvpT8O93oFpOD3u7e7vHAx7/9g/Cx8vig/7Bwcy37ujo7Ph+539A+y3u3O428NH+GWvt7N3sH/Yw8/IK6bX0fnZ8Oj98GPv49HJL9hwfNLrfTw+49fO9j/2oAdOA0uRWXaPPh4f9KQHjqMB/+noA33cYJAeEaEnKqvRR46cBtYnyveAdWTCpvH38inBVnIN5/ZlObnjwwGMBMLr6dn57ofhCfrmgWbBSljgCStKebgH5jZIlmJ8d4jq06lY15OHY7TSSHPcRQv06uEQ9ukA9dGHMzCj6FP88C6bwGOgEVDBm/phv/iUzfJJtDMelwDTw9+PTmOt/4cwQrMzm5W3MPrH7PPFxe2rYzgHgXRo7BgbP6o5tPE08OBHoJAHbRwE10CcMBpIkd0fe7AmkFuoCnlUvkkaQ8hUicMKWbLUBamRf7Y0mhfTEkn0onh3fvoLjBWFYCSUY3hhglszh870AVinKPjjJTy/kVZVTcdNVePnYjFGTe3o/XskFxpqgkjBZ5Pylv6iKzeMOTwCuusdunuzyTwvckRggxpXhc0smIpDIEqg4uMjYgZc6Qas66C385N89Rc+U9knEBghjo9SrCIKYiF2C0o1QgNEhOxG4pHjNmvGARPUDFKTEUGeaBBUBfrCxorM9ropFwt0GlaeHYcCbOISMM3PxxbMPs3QBQO6eQlaLm8CLhbPZHx7DMczjLkEigQDE5RoNMZu1AqiQBbDpr3fOT84e5KygdrQmbIoiwmghUgMBlafF3A0qsnsDh6CNISPDwflbRABvDOgPtDvHs7mi728vnnYPT6vH2rcbqD0Kxjr9cXF6auASNtS9Qf0vzdZfUOuehguOobjorx66AE45VXMmsLDJYZGiHcR0BkobtQfjoyHPRDoORIdPs4nD7T/k1O06/bySs80DR/uccceH9KNi4s+4e1/mR1skOln0jqeijGxTmKOPLLbeWsA6UB4xBA2erTQIoAiauiQLzn8YMcxXWrj31kuiGBA2KfBCJTeit7G1/ALCLOSyH/E9OlFIaxjXhkv7Tyv0YLWKpKez3px+QGO3W7jGUwrGTlWlWLPnec2fsYxQ3viuoW1N5g1DZCIyB8m7gkgA5/gogG94+vf4zSmicSZHYLeTmfWwfnJxyGeJsP3Rycfd866X9S2/d3+2enZyfCgd9jdCm2wxbqav9qKW+sdoqIWGY2ZtUUKN8E3R4NM0xSdtujY1J5E1g3WOxL5PBf9CTh7NOLzP9jcfF9W86xBe591CyAhUjB/RRcZYGm2RPZE3gftDbhyilx+jYKFjy+e7rxAmpEhUFaQQZ8GRwW8Yjy89DyYZ3dkDaO8G40eRiuBrqnWcqIQdXcMDwlGxK4cl7PlvMAeYRKmv5Z5EU3De+ry2Nl6COlU5slgDu9VNG0D7RYOGQscMivKazCVVMXf4JzhD3w8dfk7xtsYYd17AQIDbhuyRdpVWd4S9Kixp5V49/tobIkBFj7ASzNVaAMCFLbtmIAmJR9gRjC9oI3vBe1bVZ6X3QHsUbihvO0XAxwhCqNiOZvFpBm93oFzjSMP3IEMhMTiSBVgcYHoVhqkRzsD9oXXsBuuzHNU4CKgMcbgm7sgOJ4y7SdFa59iZMa54lIArfgSRMGNjDywLJHXw2zc5J8Ue27fa2x9T9GKFUq/vVakvbI/29Ve22wMz/tCWwNS0wAQ0W+RSdY9Jj2xza0S1o0sFz7tZzOiap3pZg07Ov81E/LqyR9slkBBAXKkoJfCoChxBUgIutlOVWV3+6TCsmoIakObjCwgffeVAROjYzsai5KI5fMCsBTRW2boQTxoY0dM7KjloOUzUGNGOnVWO6BS/mjtWc0amnXxLHyWcxE0/jRllv3i8OGLs4cvsocvjh++WD580Qtjj8ccA5nxok/hT6AIcJKPOd8SOtESrcV1CTyXvb92fGCLSn3KSwpmy3LTK9UI8kUliMlDyYN7b07hJAJx27VgILOFy4U4BJE+zQSAJzNKCoZDjedZBIppHGuVEfYnowiWnkNA6iM4iHQBSBZvhxNJhoMh61vQSLBoEHzE6NimT3cyY5terLLSJhlkpRVOIg6xONNaUwcYbLlgtw5q9vIJ1esRBSNHo7wAnoFzx/AUC/lOa8b/KwFqsjsBmnua1HjuFM5P2Zlow6elFvK4fxt3JOfaaHtKJTCCBpEGuoCkM1klAHRNYnaOUVgtgLI1ULCClI3en5+dn/Titoilrw7qZpzZ5By6Ml0bW+Sf4c8T1WBaDX6pr8tbMuCQm2O7G3SQ45GkMVWF0dt5/M/obRcZHzXsLh5+Mj16OwctBsd0DgzQVGhZ12oCH1JQbyYAEo323V/BnogjNITjLvw53cABceKY2WlaKcWAYLpbTUqOP0U/ZDsrHJDey7pKaxoAOnjF3bpR6szhD8UMyhIXVxcOcMzCZMQIeUjOJkWPjMsKk3/q/N+qi87G2PdNfdVyF1maotC2HG5MSmuVS53bZJPiiBdVg3ivU9ENUV10NEPrVIXTr2YLsYUUxPirOHgFmhRjZQ39aOpgUNusIlE/Vo0+ZbOlMrkWKEJFQWL55T+2ybbUjoRGgD62+Q4pB50whCQ+/POiYQW94wFDDyP0pFMHH8V9MRl+6p2c7h8dhkZTTEPQHN8MTEDwT2+pHNpg2DfIEtaeIrXFEbACbmSp7xm843AUsYQvemg6HcJ+iEjTbYxj/S2VvK8I1HcYJNB8rQMUf8IPrZMb0f2sP/9HvdEflFqIlUl+kVlZc2TUTdMAA1JPrh3WSNTwEP0pugu6Z9CLQ9YTLWLckF1U3dSivNrcyeBSATFiGB8hnpjcUIx52QTTFDMPc3KooMOx5lwipi7OPYapJNmXkg1hTFBBKBkBh9WjJuLM5BB+k93Vwcn54SE6tHQuZKazNlPCy38icXs6BtNyXeZ2BRgs555zXidwk9vn/5LD3crXXvH3k2aRzX4zN9umQJpYQO+nw/ODgyQ43j/uwf/LhSrWBg2sG+iPhgRMEoubfpT46S6Jl2mRUKpYgmT1G1M9EeTRU4tg4AMh4S/Uwf0sgs1rQjbxGuio8lqsBpiI4+z45Ojg6IfhaW/36HDvFM6Jb7YogT1jRzUJaqLIWXkF619WiF5Dwyvp1ySLdHZ18XHnH8PjnfNT9FB+5eXFA1vcZswmDkeTN2GWX1036Jzd/dDbG+7tn/R2z45OfqGgv2rGrwlxIXcYSqAB8xvfOOPDunDaveHp2c5Z75TCD6DQd6wvmp3T0EC6Kth34SO+L1YhBsttIhbn2tQ1ufkybqc4Dvp5f85QSkwlCQ9ZvdTeYvKP1SXJDaz4AJmOmpAb0yaRRSIFcJ1THhjy/UnvFNbcI50Gloox5mCzCoYXBWfi9YP/ehFsXjXBVjD4FrCPe4wgDBGD28Gb4CtsDfSJEiwXE3RQmZgGaW/hf22HFLzFj2/C4Msv2U/wbUApYsH2t5SdimPX1/m0Cd7ASUcNIpa003VPNvApt6uRtNoFnNgToVjOLwEl7PFmunLS+jn5H3OcMNkbA9ZXynEzugUMbu6ZKMo0tJONDy9L6mVbyzAkOHFcDXpZ611+elH2cKKMnOvsk7IivGPXLMfVNWYslFeqUGROgtJ28VIy+5A5HT0/FxcdrIe9DL7P4UeFKz2aTkH50+e7w0ldk/TneBpcF2iOWfHhO+z+fpZdhfrLjxj+QBcrEiVGuihGx8febtHwN3bruVYWnLlDoeku+zvs0APKsdkKre/HA17caTjyVugo5aDlOKOu+I1Qw5SzM/SeCtiDNK8n+RWqO61ElxeUGyWUh+kiBSjOgFhUq8mPStGM23JJSsONsnxEQTRJ0QOxEZRMC7dgsikeI/WnIt9c1ziA0PcjCYgrSCANbsVT5A+XNXgQN5zAjn0vXpoFX7wcPL6WRrtf2Br6g0xL4DYYQhfksB5u94woYJDoyeSR3nS9ma0UJEt6abbAkGpkpALNl3g4YBc9ZW0jwwWU99HavrhlbNgZLPfCPokXLOKsFMeFCVgltTt4WEktMky8v1frmI7l48yNE3F0DquKagpi4FBSmWLDfgCGk6JnDf4A1XgZAxNf6puaCvLYY1+Os5l2hNEhQQpjxjljBAmLPz/ilE0mlZT0iMcdEzRQ80dLkKKFAAA6MUaUKopZeEpNpBwo/wSDX0k4uAHa5rgWhZhrPo7h5OccKjsn4qYdRCCrhATULms4ZDMDD+8sm2uskNOf98WNw1G9Y1BxKMugnM+XBUb94DiCcwlexlxjyiSYLa/yAiN/JhxBug4tUrs5jGWXiKqKHj9tLUWOr49NvK2BdpYULByBf7DnI8YZcKA+fgNWMZYpCiVeYy5J6FfsVMQ8Um+0VzTcqbYzkH269wjKI0U0jLeE2ygovwObyIlUwKy6gVh14KQ0PpchGN6GlNyIkK0kHpGDi8pGF93w4gIVHhyni53hI+zXNRUKOTz8Katy9H2S61uMZVAJ3zN+KKOQl0OP9oaYDHK487GnV4pSdU9d5hk5Ci+XOchOpjs65b2ERK9AREJ9GwYAtH7XWMLMRaET3FupY2Jf04qbY4ed/KeNWtQPPwqJuH4Pr/RDSx0dKEfdse0YSgLbggNy6yrNPZp8w9AFItQxDwG9rOQTEVioQaQM1zWUrN/WEK6mRR+K2mZ9mmoFM9/9tX9xcZsO4ouLyaswEQj6PqADN/fOCts6ksRxLWPb7mRf9GoFSnsufY8qli4Qn9EBqL2aAriXy+7ld7dEf80MbIYj9qX5aFgEQ+d+2xUBuoezDAzT66GuSKOVAA+tHBcoyeeYwaVNGPZVgFKqZlM2l2qxlsR7QMkgrg+hHSVDVm27qegENqcgViFqVxVuvVv2xeUYZImySjfPPg9NtAezHBn7gHB2Yf3BkhhgPFSASKEVC8WpvYW+eaUDDWhr6OLboEL7LXDLcHfgqKRaXnoTzeQaD0+uMyAEjVGyc8GDs4rRt4BMdlGgHYZZf3Aw6Tk5qaIwh693Onma8KqOb/gSobZ9n66cQUWUjWAMFBV3kSs50YG5xqHpb22agzgXekdWXM5mc1KPqpDzZaKLiz7y4iB+GzKpaq8d/5nnxZBrJNeS7asgatnyoj8L2MQGW9pQWOI4fb1yzwxH0F2TfGq+pTj99xoQfVLJdnR16dC96Y5hVYoDrAy/VI8CCZIMhvdc4XK/wZue8qZH0p7gzBFGwaUhRg+MoRYUo+7DONZzLAs9y73dNmRSMY0SsQUStp8RObDqCA2wTpchJMms1xPHuraB+AtVKTEmRDLnE4m1izB7EfydPDxUqWPrwmqp4Qcynguf5bDgO64GS/1QsgfvUEBdY72ydYEPZdlkcGgUEBX0nUiy59FCOeIVcbUSgrQm3i76co5sXcpERzZbSqGXv01PHalljw7jc2tHIzmVhnVmLg/TmjpKXS7AsvXlmakmNjF//Voq6nstZVYzwLIRGfKWG1pzTOd1ZYh2Fa6FKVLl6RozdzLcVgwzrd0GRz1TMxiWizM6oje5SpJFOleJeSlQK8W06wCQujSNSRyOHKmNZPVhzUe72AOJ6TeGjfzHhNTQJLTSzQZS19ahmrfs6dsNNPfh5QaTtZcbuLP4tqMGyxIiSkbNN0MQaOx2jNrJL5yW9aysXM+Dnsz8br3MHjwjAn9biDJoj/5C8WjyZVFEw/f1MAOq34/jJ2QfD/o7q+MwExi0MxBloHzom0P8sjhX/dNBHtF6dZWBFNYFOEIsObFKUYHsErMtcPggUp/RkY6aKfVLyH1MndCevoSRpvaiGzriAMAGNgaBXNlWOrhaVWP1crFAyzp6h6/A0PtHVCzV9h5RMCWd0rjMtgtYaUJwgcrFj8k5ffiu5SSRTULTa0XToKsZNPB/sKLtyaVIvVd7CRZsILuyTjGAErUd7lTqdjQ82Ts6PPiltRCuZ0Ot7hKBgo5jEFwqcUZuvUF19Ho/ksB13ktVfBfvzLAvUSXZ76NDohHDgRGZxBRBepYWSclGOULnCfvV8YyhBHd9LQwIQ6raQ+FElFbqvFatdbDDdzazOtNE+0t4qlM3eFApubCEYwxw/oB2DGZ6hrmBRqJVCneETWcnZIMFnnQtCnl15CTDm0iMsrAPavtNvqjdgCjZ3+o20MFKLlUnJ9MI20YB7Z2ENOflJ7Xi65ESgq4O+HO6q1V5+buRhW6ekav2mm5ecEbOWknxfNqO94MXnLwgBjy5KKgQjyorHc9hDRtPNryT0Yk1cPbbmlVIxpBA7p/sYlpqaEn3o0T7tFZZRep89DaPJa5ycfHz22jv6OfDh72Tnf3Dh/3Dnd2z/Z96CLQMIXarDxCV6aHwdiCTLgNvacjAEkiNKA6ayKVNXRMk5Usw3O/QfwgUMYRNR7J0XUEkSVy57oiz3j/ixMwb9cP6mpKJxvB/iVeRuwadORrxA33LB0ZqXSn0m1hvSaw1KRIc0yKflE8a946zinbh3qO3Pk00eHQ92CSd1qsESWCimHLBR1f8EKZLR85a88Yz8ozzLobDOVgCwyFlUyi6vuv5XAq6g2WGLM/ylWJwJ1xVYur4KF0KUE8X1zFtoifeRqnK1h0GaXAiN9Fh+zxDNy4pXmXJyROjEckGKpNM03RE92ixm1DuXuAjWNRs1txIW9HVEPlkpvBqMqRNZ5hKbaqCB8pxqtFIlEJ6Rp/qJ8JsT3oe/mS+xNWstJkSc8o7WJMO4d5ntzb1wVxdh9UxqvqN++1M81MX0P3RhAUuY/nDmQdWoZTckLZlk6yabP+R9AZTwSb5CZT+LZ91XZN8lYov/dDNi+CkK/liU7X/s0kT2gxx2yQtTWdRoIj4+ejkQ+/kdLhz+oEKHrc5kWIBLMWZIdklpvcYExYzGI4+7PzY26He/+PmR3wLhINTSEIx4FYupsr0dlwUh73e3in54U+toRWikhMKqBi2ZVlgWo6rvKzy5s40vFNXecFhXjPCRO1RloQZ5V/k+i6bHcyQ9jrWBE9eYUGgNOvo5RnYM1TIGDKWYK+H7/d7B3sOuBtRSH1NjNu8aULe/EGyPLEi1RRsUnksSFy8/kIHqnvFRH+0SfmJmexwOSeo6flyjgVu+PFjXuwulvojV8FRJEqfKxL1Nu8CYvWlP1TuyveZeDOdHatqt+SEW5gK10SvNiCgN6nK0nwDEtksJJneNACJeN8xJk2FsyqjPN44MaVvNo+Bi45/u2aJpOnlHanrckIshDJQWPe0sSXV+qMR4wSXdHyOjTrPlLVRdUctUzRhrEPlRfCOU+vefJNufZ0ER1hfu7xkR0f38Ais8gxTBOnOPzHuyElzqovHikTuNAF1KC/wOlMqPNE3PXBKqbhqcKWJM5Lne4hCsyTAYUSlzLRxR8dHmLqfr6abfg8DvPkG6wzYaRaFHvwyjDOI56yVIhIn4UIA3LBsYFTAboR1UCAcu5uLJA8TPdYLHdDlMqok8OLKtanHocObNghPXBQ4sEtUqqC4qCTVJjFlffuoeT5pHKQJxhIrNxKHlOlrxeh1WMnN0EXs7VIXz6tF99p5mFvgFSmLpdxztWoGoEiYoPo/eRUH6UZgGBbW3A0TvUiNw9bkjlpJAFuyoATyO8W3/OEz2rABB9o0UXkAm0Fc5lgdx+Z9FGZx3ji2Zqr2Q1M3sPI1eQ3GHTtlUVBLmno/3NEVLCIkapvnnIS+o6hAQ8lhEJyLkEUfMA9PD74Sr1ApSI1soegdDDxUIezG/VcJ6tztUCleueTssLlWL6vAZJ+rq4yvTkG7zaZM2/gbTcnZ6zpaEmGUJB2A8df/+MPZ8eCtSehvRQ6b63Ss8llEGV8Rvd7fHsTBRhBtB999hzf1boDAhzHCFFaiPksfzAYnkcCTc+CkDfoVnBctqJ3SNFjA+vAa6HlyKxmqiXQpBL6PAlhfYjMaUak1TNDJQIfovHELaRx8GHvz4uISOkdvOx3gCsq5v7iIHwBJG/1s8987m/9vQJHezcFGHL+Fbv1Od8D8Q5GmVdQZXKEMwbwsDFRq3GDb9gp+KH3LrbZF+iVD6zkCZttPU68IDxObs2sM2XrGOyMe/onmdKht4rbf3a0ISTlVmyq0RIdsm5Wy4JCsnInD1/oBpYvi0FonFTL0Z5IjgpNKzTj+Ej7CCs4ewFDunfzU24MPeOnGw/HRz72TdasxAHhDroDl0oF/X8LD+eGHQ/Q87B/+tHMA5LBhphFol4uwtV/5v9dslw3rO1StC0AswOEYNShyAdMYnMsAErE3HTefjGSAhrOyIbngvMun13B+6QxA6JUrCRDFm62h4cnpQo1FxQTi80a8YmgcZuUxfyCpGANxu73lQjp4YZuyNXZPhijLV6O4QKUKLTdMcHKyliR7z4IuGqHWAQcatsc1kTdOhKD/d1aLyxI+tzx9rrUveMOo7AtdaiQZKys1pnmr4jf+PVWn4p7DyH6XFuhk7ulosqxk0mkB1QqlscNHz8dlbavuHsQ/l76ZPBlPPrTd8ej06Pr0G6926TN9DoLNrrNNsMk7pIoP1r5iybL1Hr0EBPjEe1dmqhb9MeUiDZ7XfIcKKI797VaWp8En+wYpe504F+jTl6t4uNIlUx3jmcSvoGZuICSP/rgiIRmIA7De30FfbS6F8ZP5smtg6ofo2Bnqm5GfCPXhvy3XbUrkyRcnZ5+jrYTIatNBrAfVYN09dzonEK+5IZc0EaxjRQ6eyHj2LU2jeuOVAwW5DY1L4hFV8NUQsOQ3sFfkRt1pPyAFzFmbFOtz0KJnTzfWte42Z9kDXkhe1mf6mKGf3CU3cdHsVgpwovf9y6fY+/dsNTp6EIfedq9sYAsDreRdPaaVf+YiYwzYyA1KciOH1j07jqPM5pk9ezfBSL87kgnu6EaAzU07CdivgIyKnd9oYYIZiTceSd2ZmjaUvYWuXKt4NeWNouhEjrcCeGZJf9CP4i8fksFD/5/ycWPwisMSMiWn0TFyp2bGtWFJfTV+ueCwFf7eBN3pHn7p6Ccc81ZzusuCQOus8Lp+HsaDcM02U63H0y/BKta95YCFXf0OaxIC8B9nRHXddbszRX0pEdUtegtXRzKZo/oGagCERqcRLWxggj3IoLonchJ3XVGy7JXTTqMF1r2LGpT24ZI84EPRGVauzng2eVB+saOiynAZQTIG8dKOJcZQYQFbOhO7fW2x0Sw8QcAFW3Wp79Xa3LwGKLpFOYd15TzNyqoNz5oRfZY1z60ri4wn0669ZmISGAid/hbGFTOKDrJrNCMdBCach1w0Puu3LuZ5Rv9x7wH5VX7gQ5yg2lMpN19KTSZpI2jIik8J8xKrZcFRCR5zpGEayZ0n5JSlsvdxg7eN4OuJF6jVFJwEP4BGjpeQjMv5ZV7ID79k81JKW/XlfwK7nG1IZmCYlU02Q3cBeWw02tkt4WYFb1JWcOxfyrPe16mlsgyKMtzayc58rxmGOHlyt80PN8zpVlx+V5xQni7QtvT1YEaxT36jr+Mw9ZYNk3Vh5W/MCLHPKL5XxhFLAuVGl9DA7aihJfj/IVno3WDLui0MXmFfM7xgh/AbheKy1ZiKQnbZbtNncddaJtIuYI0/7zYUVow5b8dTGmnHrRNY7mDy1M4V0HFXudHurYy9oVegNzh23hT9gUdmlvAyJrHJP4GeI/wrroo2DO0pRLUStFgPu+upiv2b5+0Ebh87IFVlGW2CxtVe8oEF6el3DQZ0HZqzAbgMybzG7o867mTdzHh+R21nIv3YBF0dI9RG8sZlku/BYkW5vbmJhLwlxTg5JTVq9+/PUhK+uclRqUDzNN9HN6MbFPEK8TnfoyMyraFCIzxPLllQgea1bOheQcwgmekitXpBhaVdcUZ9D8YvDkGE3d0OxW5scaDFokl+IGrjG94EAZYVeQ6H1sfXy+JGTMl1gsXpyWJwzKSsRctT8gqHjRP+a7pvyHSvXzu8vsZ3wVCCFcUfXNcAYR6eMDSr/g4C7wlXhkjH1afiBw47DvX48ipe7554SgNZ5/u4akFmdgeemc9uB+J5RAIbOiwCNsH4DB/X+C9QAR6CLdRk49nqBWLrbhF0buXM5CZIrDCw17hSfhOloMwxbiREj5pQIeEm9pWao/nM/o7XaMTeOH3JzlM/xpE3xBmoBWAelC3Hy8Y3qJ6tPZFtTu9696ITi13jxPNe8w8pL37pqktU8GysKq8X/rqSWz75KjCB5DUORBvgNTOHG5a3jaBc9yMY1oCpeVtIWyIa5Fw22rrlgm/Q7ARSfSpjOqWnerkmhrp2OqlCrIEL1Tif5uNAnGKmqpXfdgZ2oxkcYmurQX682A3cxn6khwIVK8o+ydKIwgOqXhehqLKCk8b9UBX516O3nU3taRf/vPa6y4itq6eWc6pvoDFJ45uVt6KEXYM9SiUOeBvgq2CbW+tGLbRCwZdolbdJgH3R2QvPMKeXIKQTadsuD/2JHC8eUpZGtPayGp959Q2D5nJwTBemuBim/3Cpuy7XbihV0h5K7apWTJn08iSdqywbTHXgGOdoVIM6LnHoSs2AiyTBktPC5Xfdsk+YMg6sjdkVHDOeImD6ooAWP+vAA+b+6GjWiqMX+5zCwAclV6m2DSSsIaWBHl9fZ/V1+pZSznQT+Ut0RKN1fT2nfEXt6+mlympIPw3lcDg/5TX7NXQS70/8kjrurxUvX4mLbGARfwyFfYFGC6vZEwgP1gYTqV086Oxvso5csq3N5I/eigAESYuKnvXWrfdSy5BXVblceB5y3wJse5tlzMgpnHHneDJe7Qpw3ESsptDHnC7ldxeQrJ6EbnSc+ZxKdrjezR1CMl08u+YLN7hOOo7W0Hxh5CqxclmL8cqR6ODfztnUm9DnxXCJJINCNjlNYcdSctagDUROFb10dtvmBetdiZ7UAaM1EVbY6tEchFwVkpJ7H7IyABqHmQQDjqsJRK3LUkUxlLv08qLteo70rInvZbDeBcKBWakUnro6FA3DyN8M7HACvNuz7UHN5eRY4wdjCnZvIgR5UOk7XRNASI46qCa6kC/a7qAtqn/k4xEEEzcTeukjT+RcHVgP6RYLU5HnM6jnu+Zon4m3tGMtRuDRL434pmDdvfeSFOJOKwjjRZdWwctbSQ7xo4NVArm7LkTG8TB3B/B7t0/IpSn5E8wp+NYLJ9VHSE672amLGwqUHf7D460bC1P9un2ub3JF0Grp7kr+oNZN3BIyd+hbPGu79yEd3WFnzWmOCTuYRxV2nHPl0bpKzM/yUBq1xjCXdbe87om5v3PlwYa+htC5P1y1NYidBRY16p46DRnnmsh5xtV8FafW8z3rI55z5NX2cVnDyp3DJCKlNsFEPv1oo3dAukUJz8Ya9TFGMV+5CwBDLG6sBae3YRZzZYQN1GEHU52u89zt1QB6cEdgPJ/tbi+UuHiZXLzkOy+F1fVgcUz3Zmuct9RM6eToupj/8CwNtHUVNsc4SYvL6kFQUuVG6+bmWOMmeCF1LfQ7vRwKpN3hi3ZUlZF1VgfO9bmclwHTeFRKc6OTbbkInZ+XkCSOmC8valSXskYIZXL7572kgZjcfwmXPwu37Cm/4MHBodZIT5zYmc8PeW5ffnK/rmyVrG2TgPB/4wix9Id2Y5WJ18N10js9/9izCbVd+k0AH0qBJMcfqMahhkNSj3TJgg4KyY9o4S8S49Wv2Kdv6lB9846G1SWYXRRV0Zo6YCNXzQ0cs9YczqD3vDj0iFjShWUh5qDRReFj344xGETmy5vOwExUqxWAjZKONRuDzl9IDuh3twbkpm2uqRl/1SvSP7/BwYZEfgMtxGdIkqB51DT3vMRfrPS0AJZU6IHEHrH8VGEc/+X/Az+cfpg="], "demand": true}]}
    /var/lib/elasticluster-limits/monitor.py: &id015
      mode: '644'
      text: |
        """Detect when the cluster is idle, and keep this node's power-off deadlines up to date.

        Each worker reports its activity to the coordinator node, which replies with the deadlines and whether the
        cluster is idle. This service only writes the deadlines. ``check.sh`` enforces them, even if the service
        hangs.

        Runs on every node. Python 3.8, standard library only.
        """

        from __future__ import annotations

        import contextlib
        import json
        import logging
        import os
        import socket
        import socketserver
        import subprocess
        import threading
        import time
        from pathlib import Path
        from typing import Any, NamedTuple

        STATE = Path("/var/lib/elasticluster-limits")
        RUN = Path("/run/elasticluster-limits")
        HEARTBEAT = Path("/run/elasticluster-controller")
        POLL_SECONDS = 10
        LEASE_SECONDS = 1800  # how long a worker stays on with neither a coordinator nor work
        HEARTBEAT_SECONDS = 600
        FINISHED = "finished"  # a file in RUN, which the autoscaler touches while only a run's results are left
        FINISHED_SECONDS = 60  # how long that is valid
        FINISHED_IDLE_LIMIT = 120  # meanwhile; the job probes must run at least once in this time
        SHELLS = {"sh", "bash", "dash", "zsh", "ksh", "csh", "tcsh", "fish"}
        EDITOR_DIRECTORIES = ("/.vscode-server", "/.vscodium-server", "/.cursor-server")
        USER_IDS = range(1000, 60000)
        BUSY_CPU = 0.1  # of one core
        BUSY_BYTES = 100_000  # per second
        ENCODED_COMMAND = '| base64 -d)"'  # part of every query that ElastiCluster sends
        ACTIVE_FLAG = "elasticluster-active"  # appended to an encoded command that counts as activity

        log = logging.getLogger(__name__)


        class Process(NamedTuple):
            name: str
            parent: int
            uid: int
            terminal: bool
            command: str
            cpu_seconds: float
            transferred: int


        def read_text(path: Path) -> str:
            try:
                return path.read_text(errors="replace")
            except OSError:
                return ""


        def write_text(path: Path, text: str) -> None:
            temporary = path.with_suffix(".tmp")
            with temporary.open("w") as file:
                file.write(text)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)


        def list_processes() -> dict[int, Process]:
            processes = {}
            for directory in Path("/proc").glob("[0-9]*"):
                with contextlib.suppress(OSError, IndexError):  # it has exited
                    name, _, rest = read_text(directory / "stat").partition("(")[2].rpartition(")")
                    fields = rest.split()
                    processes[int(directory.name)] = Process(
                        name=name,
                        parent=int(fields[1]),
                        uid=directory.stat().st_uid,
                        terminal=fields[4] != "0",
                        command=read_text(directory / "cmdline"),
                        cpu_seconds=sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK"),
                        transferred=sum(map(int, read_text(directory / "io").split()[1:4:2])),
                    )
            return processes


        def is_query(process: Process, processes: dict[int, Process]) -> bool:
            """Return whether a process was started by a remote query from `status` or the autoscaler."""
            while ENCODED_COMMAND not in process.command:
                if process.parent not in processes:
                    return False
                process = processes[process.parent]
            return ACTIVE_FLAG not in process.command


        def is_idle_shell(process: Process) -> bool:
            """Return whether a process is a shell that was given no script or command, other than another shell."""
            words = process.command.replace("\0", " ").split()[1:]
            return process.name in SHELLS and all(word[0] == "-" or Path(word).name in SHELLS for word in words)


        def is_editor(process: Process) -> bool:
            return any(directory in process.command for directory in EDITOR_DIRECTORIES)


        def is_remote_command(pid: int, before: dict[int, Process], after: dict[int, Process]) -> bool:
            """Return whether a user started a process over SSH without a terminal, or in an editor's terminal."""
            process = after[pid]
            if is_idle_shell(process) or is_editor(process) or process.name.startswith("tmux"):
                return False
            if process.name == "sleep" and not process.terminal:  # an editor's startup script sleeps in a loop
                siblings = (other for other in after.values() if other.parent == process.parent)
                if any(map(is_editor, siblings)):
                    return False
            while (parent := after.get(after[pid].parent)) is not None:
                if is_editor(parent):
                    return process.terminal
                if parent.name.startswith("sshd"):
                    return pid in before and not after[pid].terminal
                pid = after[pid].parent
            return False


        def find_busy_process(
            before: dict[int, Process], after: dict[int, Process], seconds: float, job_processes: tuple[str, ...] = ()
        ) -> str:
            """Return the name of a process that shows that the node is in use, or an empty string.

            Jobs, remote commands, file transfers and active user processes all count as use.
            """
            for pid, process in after.items():
                earlier = before.get(pid, process)
                if process.name.startswith("sshd"):
                    busy = "internal-sftp" in process.command
                else:
                    job = process.name in job_processes or process.command.startswith(job_processes)
                    remote = is_remote_command(pid, before, after)
                    working = (
                        process.cpu_seconds - earlier.cpu_seconds > BUSY_CPU * seconds
                        or process.transferred - earlier.transferred > BUSY_BYTES * seconds
                    )
                    user = (process.uid in USER_IDS or process.terminal) and process.name != "systemd"
                    busy = job or remote or (working and user)
                if busy and process.command and not is_query(process, after):
                    return process.name
            return ""


        def has_terminal_input(since: float) -> bool:
            for terminal in Path("/dev/pts").glob("[0-9]*"):
                with contextlib.suppress(OSError):
                    if terminal.stat().st_atime > since - 8:  # the kernel updates it at most every 8 seconds
                        return True
            return False


        def has_jobs(probe: dict[str, Any], now: float) -> bool:
            """Run a role's status or demand script, and return whether it reports any jobs.

            A status script reports running jobs. A demand script reports queued jobs, and is run only while the
            autoscaler can add nodes for them.
            """
            try:
                if probe["demand"] and now - HEARTBEAT.stat().st_mtime > HEARTBEAT_SECONDS:
                    return False
                argv = ["timeout", "--signal=KILL", "30", *probe["argv"]]
                result = json.loads(subprocess.run(argv, capture_output=True, check=False).stdout)
                if probe["demand"]:
                    return bool(result.get("jobs"))
                return any(partition.get("running") for partition in result.get("partitions", ()))
            except (OSError, ValueError, AttributeError, TypeError):  # a broken cluster must pause too
                return False


        class Sampler:
            """Detects activity on this node."""

            def __init__(self, probes: list[dict[str, Any]], job_processes: list[str]) -> None:
                self._probes, self._job_processes = probes, tuple(job_processes)
                self._processes = list_processes()
                self._sampled, self._probed = time.time(), 0.0

            def find_activity(self, idle_limit: float) -> str:
                before, since = self._processes, self._sampled
                self._processes, self._sampled = list_processes(), time.time()
                seconds = max(self._sampled - since, POLL_SECONDS)
                if name := find_busy_process(before, self._processes, seconds, self._job_processes):
                    return f"process {name}"
                if has_terminal_input(since):
                    return "terminal input"
                if abs(self._sampled - self._probed) < min(idle_limit / 6, 60):
                    return ""
                self._probed = self._sampled
                return "jobs" if any(has_jobs(probe, self._sampled) for probe in self._probes) else ""


        def parse_serial(deadlines: str) -> int:
            """Return the serial number from the first line of `deadlines`, which has the form ``serial N``."""
            return int(deadlines.split()[1]) if deadlines else 0


        class Monitor:
            """Tracks the cluster's idle state and power-off deadlines on one node.

            Attributes:
                idle_limit: the ``pause_when_idle`` setting in seconds, or None.
                verdict: when the coordinator declared the cluster idle, or None.
            """

            def __init__(self, config: dict[str, Any], now: float, state: Path = STATE, run: Path = RUN) -> None:
                self.idle_limit: float | None = config["idle"]
                self.verdict: float | None = None
                self._config, self._state, self._run = config, state, run
                self._last_active = now
                self._reported = ""

            def listen(self, address: str = "") -> socketserver.TCPServer:
                """Start and return a server that responds to the workers' polls in a background thread."""
                respond = self._respond

                class Handler(socketserver.StreamRequestHandler):
                    timeout = 5

                    def handle(self) -> None:
                        with contextlib.suppress(OSError, ValueError, KeyError, TypeError):
                            self.wfile.write(respond(json.loads(self.rfile.readline(500))))

                class Server(socketserver.ThreadingTCPServer):
                    allow_reuse_address = daemon_threads = True
                    request_queue_size = 1024

                server = Server((address, self._config["port"]), Handler)
                threading.Thread(target=server.serve_forever, daemon=True).start()
                return server

            def _respond(self, request: dict[str, Any]) -> bytes:
                if request["cluster"] != self._config["cluster"]:
                    return b""
                self._reported = request["activity"] or self._reported
                deadlines = read_text(self._state / "deadlines")
                return json.dumps({"deadlines": deadlines, "idle": self.idle_limit, "verdict": self.verdict}).encode()

            def update(self, activity: str, now: float) -> None:
                """Process one activity sample, and update the file that holds this node's idle power-off time."""
                awake_until = float(read_text(self._state / "awake-until") or 0)
                if self._config["coordinator"] is None:
                    self._decide(activity, awake_until, now)
                    lease_start = now
                else:
                    if self._poll(activity) or activity:
                        self._last_active = now
                    lease_start = self._last_active
                if self.verdict and self.verdict <= awake_until and self.verdict <= self._read_command_time():
                    self.verdict = None  # only a later command cancels a shutdown
                due = self.verdict or lease_start + LEASE_SECONDS
                write_text(self._run / "idle", f"{due:.0f} idle\n" if self.idle_limit else "")

            def _read_command_time(self) -> float:
                return (self._state / "awake-until").stat().st_mtime

            def _is_in_boot_grace(self, now: float) -> bool:
                booted, delays = read_text(self._run / "booted"), read_text(self._state / "delays").split()
                return bool(booted) and not (self._run / "current").exists() and now < int(booted) + int(delays[1])

            def _decide(self, activity: str, awake_until: float, now: float) -> None:
                activity, self._reported = activity or self._reported, ""
                if activity:
                    self._last_active = now
                    write_text(self._run / "activity", f"{time.ctime(now)}: {activity!a}\n")
                if awake_until > now or self._is_in_boot_grace(now):
                    return
                self._last_active = max(self._last_active, awake_until)
                if self.idle_limit and now - self._last_active >= self._shorten(self.idle_limit, now):
                    self.verdict = self.verdict or now

            def _shorten(self, idle_limit: float, now: float) -> float:
                with contextlib.suppress(OSError):
                    if now - (self._run / FINISHED).stat().st_mtime < FINISHED_SECONDS:
                        return min(idle_limit, FINISHED_IDLE_LIMIT)
                return idle_limit

            def _poll(self, activity: str) -> bool:
                request = json.dumps({"cluster": self._config["cluster"], "activity": activity})
                try:
                    with socket.create_connection((self._config["coordinator"], self._config["port"]), 5) as peer:
                        peer.sendall(f"{request}\n".encode())
                        with peer.makefile() as stream:
                            response = json.loads(stream.read(4096))
                    self.idle_limit, self.verdict = response["idle"], response["verdict"]
                    if parse_serial(response["deadlines"]) > parse_serial(read_text(self._state / "deadlines")):
                        write_text(self._state / "deadlines", response["deadlines"])
                except (OSError, ValueError) as error:
                    log.warning("Cannot get the deadlines from %s: %s", self._config["coordinator"], error)
                    return False
                return True


        def main() -> None:
            config = json.loads(read_text(STATE / "monitor.json"))
            RUN.mkdir(exist_ok=True)
            monitor, sampler = Monitor(config, time.time()), Sampler(config["probes"], config["job_processes"])
            if config["coordinator"] is None:
                monitor.listen()
            while True:
                activity = sampler.find_activity(monitor.idle_limit) if monitor.idle_limit else ""
                monitor.update(activity and f"{activity} on {socket.gethostname()}", time.time())
                time.sleep(POLL_SECONDS)


        if __name__ == "__main__":
            main()
    /var/lib/elasticluster-limits/stop-first: &id016
      mode: '644'
      text: |
        slurmctld.service
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-autoscaler.service:
      mode: '644'
      text: |
        21899
    /var/units/active/elasticluster-bucket@results.service: &id017
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits-monitor.service: &id018
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer: &id019
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-autoscaler.service:
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-bucket@results.service: &id020
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits-monitor.service: &id021
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer: &id022
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-metadata.service:
      mode: '644'
      text: ''
  compute001:
    /etc/elasticluster:
      mode: '755'
    /etc/elasticluster/storage:
      mode: '755'
    /etc/elasticluster/storage/buckets:
      mode: '700'
    /etc/elasticluster/storage/buckets/results:
      mode: '755'
    /etc/elasticluster/storage/buckets/results/bucket.json: *id001
    /etc/elasticluster/storage/buckets/results/rclone.conf: *id002
    /etc/group: *id003
    /etc/hostname:
      mode: '644'
      text: |
        compute001
    /etc/os-release: *id004
    /etc/passwd:
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service: *id005
    /etc/systemd/system/elasticluster-limits.service: *id006
    /etc/systemd/system/elasticluster-limits.timer: *id007
    /home/admin:
      mode: '755'
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits: *id008
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current: *id009
    /run/elasticluster-limits/lock: *id010
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /usr/local/libexec/elasticluster-storage:
      mode: '755'
    /usr/local/libexec/elasticluster-storage/buckets: *id011
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-limits:
      mode: '755'
    /var/lib/elasticluster-limits/awake-until:
      mode: '644'
      text: |
        1767227460
    /var/lib/elasticluster-limits/check.sh: *id012
    /var/lib/elasticluster-limits/cluster: *id013
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767225660000
        1767261640 budget
        1767312000 lifetime
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        15 900
    /var/lib/elasticluster-limits/kill-jobs: *id014
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "2218324a-6a44-4e8b-9c81-69fb0aeb22fa", "coordinator": "127.10.0.1", "port": 288, "idle": 7200.0, "job_processes": ["slurmstepd: ["], "probes": []}
    /var/lib/elasticluster-limits/monitor.py: *id015
    /var/lib/elasticluster-limits/stop-first: *id016
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-bucket@results.service: *id017
    /var/units/active/elasticluster-limits-monitor.service: *id018
    /var/units/active/elasticluster-limits.timer: *id019
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-bucket@results.service: *id020
    /var/units/enabled/elasticluster-limits-monitor.service: *id021
    /var/units/enabled/elasticluster-limits.timer: *id022
