time: 1767225600
roster:
- First name,Last name,Email address,ID number
- Ada,Lovelace,ada@a.example,1001
- José,García,jg@a.example,1002
- Jose,Garcia,jg@b.example,1003
- 明,李,,1004
- Emmy,Noether,,
- Jo,Gee,jg@0.example,1006
accounts:
  current:
    ada: 20001
    emmy-noether: 20005
    jg: 20003
    jg2: 20006
    jg3: 20007
    u1004: 20004
  former:
    alan: 20002
handout:
  ada:
    name: Ada Lovelace
    email: ada@a.example
    user: ada
    password: $PASSWORD-ada
    url: http://127.0.0.1:8000/
    fingerprint: ''
  emmy-noether:
    name: Emmy Noether
    email: ''
    user: emmy-noether
    password: $PASSWORD-emmy-noether
    url: http://127.0.0.1:8000/
    fingerprint: ''
  jg:
    name: José García
    email: jg@a.example
    user: jg
    password: $PASSWORD-jg
    url: http://127.0.0.1:8000/
    fingerprint: ''
  jg2:
    name: Jose Garcia
    email: jg@b.example
    user: jg2
    password: $PASSWORD-jg2
    url: http://127.0.0.1:8000/
    fingerprint: ''
  jg3:
    name: Jo Gee
    email: jg@0.example
    user: jg3
    password: $PASSWORD-jg3
    url: http://127.0.0.1:8000/
    fingerprint: ''
  u1004:
    name: 明 李
    email: ''
    user: u1004
    password: $PASSWORD-u1004
    url: http://127.0.0.1:8000/
    fingerprint: ''
config:
  cloud/test:
    provider: tests.simulation.memory_cloud:MemoryProvider
  login/test:
    image_user: admin
  setup/test:
    provider: ansible
    frontend_groups: slurm_master,jupyterhub
    compute_groups: slurm_worker
    global_var_common_guests: $LAPTOP/roster.csv
  cluster/a:
    cloud: test
    login: test
    setup: test
    image_id: any
    flavor: small
    frontend_nodes: 1
    compute_nodes: 1
  cluster/b:
    cloud: test
    login: test
    setup: test
    image_id: any
    flavor: small
    frontend_nodes: 1
    compute_nodes: 1
record:
  version: 10
  cluster:
    uuid: ca64752a-63de-4c43-ad71-8b359f0919be
    name: a
    template: a
    owner: root@vm/a733c1a5
    created: 1767225600.0
    cloud:
      type: tests.simulation.memory_cloud:MemoryProvider
      args: {}
      section: test
    setup:
      type: ansible
      args:
        groups:
          frontend:
          - slurm_master
          - jupyterhub
          compute:
          - slurm_worker
        environment_vars:
          frontend:
            common_guests: '[{"user": "ada", "name": "Ada Lovelace", "email": "ada@a.example",
              "id": "1001"}, {"user": "emmy-noether", "name": "Emmy Noether"}, {"user":
              "jg", "name": "Jo Gee", "email": "jg@0.example", "id": "1006"}, {"user":
              "jg", "name": "Jose Garcia", "email": "jg@b.example", "id": "1003"},
              {"user": "jg", "name": "José García", "email": "jg@a.example", "id":
              "1002"}, {"user": "u1004", "name": "明 李", "id": "1004"}]'
          compute:
            common_guests: '[{"user": "ada", "name": "Ada Lovelace", "email": "ada@a.example",
              "id": "1001"}, {"user": "emmy-noether", "name": "Emmy Noether"}, {"user":
              "jg", "name": "Jo Gee", "email": "jg@0.example", "id": "1006"}, {"user":
              "jg", "name": "Jose Garcia", "email": "jg@b.example", "id": "1003"},
              {"user": "jg", "name": "José García", "email": "jg@a.example", "id":
              "1002"}, {"user": "u1004", "name": "明 李", "id": "1004"}]'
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
      batch: 7be89d2d-4b9b-4032-8e55-59dcd3db0d19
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
      batch: a2fa8d52-90de-4eee-b21b-60225afdd2bc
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
          since: 1767225600.0
          hourly: 2.0
      spent: 0.0
      incomplete: false
      upper_bound: false
      uptime:
        began: 1767225600.0
        since:
          frontend001: 1767225600.0
          compute001: 1767225600.0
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
    has_worked: true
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
      compute: 1
    rosters:
    - $LAPTOP/roster.csv
  generation: 632a205d-dffc-46b9-8162-c50ad59607c5
storage:
  /.history:
    mode: '700'
  /.history/ca64752a-63de-4c43-ad71-8b359f0919be:
    mode: '700'
  /.history/ca64752a-63de-4c43-ad71-8b359f0919be/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "ca64752a-63de-4c43-ad71-8b359f0919be", "name": "a", "template": "a", "created": 1767225600}
  /.history/ca64752a-63de-4c43-ad71-8b359f0919be/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 1s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225600,"kind":"command","level":"info","message":"setup began","details":{"action":"setup","outcome":"began"}}
      {"time":1767225600,"kind":"command","level":"info","message":"setup finished in 1s: ready","details":{"action":"setup","outcome":"finished"}}
  /.history/ca64752a-63de-4c43-ad71-8b359f0919be/instances.json:
    mode: '600'
    text: '{"toy-1": [[0, 1767225600, 0, "small", false, ""]], "toy-2": [[0, 1767225600,
      0, "small", false, ""]]}'
  /.history/ca64752a-63de-4c43-ad71-8b359f0919be/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600.0, "last_running": 1767225600, "nodes": 2, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
  /.owner-a733c1a5:
    mode: '600'
    text: |
      root@vm/a733c1a5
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
      compute001,127.10.0.2 ssh-ed25519 AAAA
  /a.setup.log:
    mode: '600'
    text: |
      2027-01-08 13:17:14 Connecting to 2 nodes
      2027-01-08 13:17:14   frontend001: done
      2027-01-08 13:17:14   compute001: done
      2027-01-08 13:17:14 Configuring 2 nodes
      2027-01-08 13:17:14   frontend001: done
      2027-01-08 13:17:14   compute001: done
      2027-01-08 13:17:14   frontend001: done
      2027-01-08 13:17:14   compute001: done
      2027-01-08 13:17:14 Result: ready
  /a.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "setup", "started": 1767225600}
      {"call": "list machines", "at": 0.006, "seconds": 0.0, "failed": false}
      {"phase": "connect", "nodes": 2, "at": 0.03}
      {"node": "frontend001", "phase": "connect", "at": 0.031, "failed": false}
      {"node": "compute001", "phase": "connect", "at": 0.031, "failed": false}
      {"ended": "connect", "at": 0.031}
      {"phase": "setup", "nodes": 2, "at": 0.044}
      {"node": "frontend001", "phase": "setup", "at": 0.742, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.742, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 0.742, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.743, "failed": false}
      {"ended": "setup", "at": 0.743}
      {"call": "list baked images", "at": 0.769, "seconds": 0.0, "failed": false}
      {"seconds": 0.818, "cpu": 0.416, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: ca64752a-63de-4c43-ad71-8b359f0919be
    name: a
    template: a
    owner: root@vm/a733c1a5
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: 7be89d2d-4b9b-4032-8e55-59dcd3db0d19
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
    uuid: ca64752a-63de-4c43-ad71-8b359f0919be
    name: a
    template: a
    owner: root@vm/a733c1a5
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: a2fa8d52-90de-4eee-b21b-60225afdd2bc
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
    /etc/group:
      mode: '644'
      text: |
        admin:x:0:
    /etc/hostname:
      mode: '644'
      text: |
        frontend001
    /etc/jupyterhub:
      mode: '755'
    /etc/jupyterhub/passwords:
      mode: '755'
    /etc/jupyterhub/passwords/ada:
      mode: '400'
      text: |
        $PASSWORD-ada
    /etc/jupyterhub/passwords/admin:
      mode: '400'
      text: |
        $PASSWORD-admin
    /etc/jupyterhub/passwords/emmy-noether:
      mode: '400'
      text: |
        $PASSWORD-emmy-noether
    /etc/jupyterhub/passwords/jg:
      mode: '400'
      text: |
        $PASSWORD-jg
    /etc/jupyterhub/passwords/jg2:
      mode: '400'
      text: |
        $PASSWORD-jg2
    /etc/jupyterhub/passwords/jg3:
      mode: '400'
      text: |
        $PASSWORD-jg3
    /etc/jupyterhub/passwords/u1004:
      mode: '400'
      text: |
        $PASSWORD-u1004
    /etc/jupyterhub/revoked:
      mode: '700'
    /etc/jupyterhub/revoked/ada:
      mode: '644'
      text: ''
    /etc/jupyterhub/revoked/alan:
      mode: '644'
      text: ''
    /etc/os-release:
      mode: '644'
      text: |
        ID=debian
        VERSION_ID=13
        PRETTY_NAME="Debian 13"
    /etc/passwd:
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
        ada:x:0:0::/home/ada:/usr/sbin/nologin
        alan:x:0:0::/home/alan:/usr/sbin/nologin
        emmy-noether:x:0:0::/home/emmy-noether:/usr/sbin/nologin
        jg:x:0:0::/home/jg:/usr/sbin/nologin
        jg2:x:0:0::/home/jg2:/usr/sbin/nologin
        u1004:x:0:0::/home/u1004:/usr/sbin/nologin
        jg3:x:0:0::/home/jg3:/usr/sbin/nologin
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /home/.elasticluster:
      mode: '755'
    /home/.elasticluster/accounts.json:
      mode: '644'
      text: |-
        {
         "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
         "guests": {
          "current": {
           "ada": 20001,
           "emmy-noether": 20005,
           "jg": 20003,
           "jg2": 20006,
           "jg3": 20007,
           "u1004": 20004
          },
          "former": {
           "alan": 20002
          }
         }
        }
    /home/.elasticluster/guests.json:
      mode: '600'
      text: |-
        {
         "ada": {
          "active": true,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "email": "ada@a.example",
          "groups": {},
          "id": "1001",
          "joined": 1,
          "key": "80acc35c2c8ebd35",
          "name": "Ada Lovelace",
          "uid": 20001
         },
         "alan": {
          "active": false,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "email": "alan@a.example",
          "groups": {},
          "id": "1005",
          "joined": 1,
          "key": "14d569e26c6cddf8",
          "name": "Alan Turing",
          "uid": 20002
         },
         "emmy-noether": {
          "active": true,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "groups": {},
          "joined": 1,
          "key": "6b10f3b3edd560b5",
          "name": "Emmy Noether",
          "uid": 20005
         },
         "jg": {
          "active": true,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "email": "jg@a.example",
          "groups": {},
          "id": "1002",
          "joined": 1,
          "key": "64072394853ec72b",
          "name": "Jos\u00e9 Garc\u00eda",
          "uid": 20003
         },
         "jg2": {
          "active": true,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "email": "jg@b.example",
          "groups": {},
          "id": "1003",
          "joined": 1,
          "key": "5e1ec7e00908fb9a",
          "name": "Jose Garcia",
          "uid": 20006
         },
         "jg3": {
          "active": true,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "email": "jg@0.example",
          "groups": {},
          "id": "1006",
          "joined": 2,
          "key": "291d64fbdcd0b1be",
          "name": "Jo Gee",
          "uid": 20007
         },
         "u1004": {
          "active": true,
          "class": "class-ca64752a",
          "cluster": "ca64752a-63de-4c43-ad71-8b359f0919be",
          "groups": {},
          "id": "1004",
          "joined": 1,
          "key": "3233656ac935b060",
          "name": "\u660e \u674e",
          "uid": 20004
         }
        }
    /home/.elasticluster/lock:
      mode: '600'
      text: ''
    /home/ada:
      mode: '755'
    /home/admin:
      mode: '750'
    /home/alan:
      mode: '755'
    /home/emmy-noether:
      mode: '755'
    /home/jg:
      mode: '755'
    /home/jg2:
      mode: '755'
    /home/jg3:
      mode: '755'
    /home/u1004:
      mode: '755'
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/enabled:
      mode: '755'
