time: 1767225600
status:
  name: a
  uuid: 92b9cc45-ce99-4d32-9d30-905bab9592f8
  template: a
  cloud: test
  overrides:
    compute_nodes_max: '3'
    lifetime: 8h
    global_var_common_packages: bwa,samtools
    compute_var_slurm_mpi: 'no'
    compute.flavor: large
  config_files:
  - $LAPTOP/.elasticluster/config
  unapplied_edits:
  - 'flavor of compute nodes: small -> large'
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
    spent: 0.0
    accuracy: about
    currency: null
  limits:
    expires: 1767254400.0
    pause_when_idle: null
    budget: null
    budget_deadline: null
  autoscaling:
    controller_running: false
    managed: null
    heartbeat_age: null
    kinds:
      compute:
        floor: 1
        maximum: 3
    waiting: []
    problems: []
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
      running: 0
      pending: 0
  held_jobs: []
  systems:
  - class: batch
    problems: []
    notes: []
    name: slurm
    error: null
    partitions:
    - name: main
      state: up
      running: 0
      pending: 0
  runs: []
config:
  cloud/test:
    provider: tests.simulation.memory_cloud:MemoryProvider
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
    uuid: 92b9cc45-ce99-4d32-9d30-905bab9592f8
    name: a
    template: a
    owner: root@vm/3d88a101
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
          compute:
          - slurm_worker
        environment_vars:
          frontend:
            common_packages: bwa,samtools
          compute:
            common_packages: bwa,samtools
            slurm_mpi: 'no'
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
      batch: c265d7db-269e-4491-b5a1-bea0d6ac44f9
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
      batch: 7655c723-966f-48cc-a2de-c1453f8a7448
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
          flavor: large
          security_group: ''
          image_userdata: ''
          extra: {}
          host: ''
          volume_zone: ''
        floor: 1
        maximum: 3
        scale_down_after: 300
        template_floor: null
    limits:
      lifetime: 28800.0
      pause_when_idle: null
      budget: null
      hourly_costs: {}
      default_idle: false
      idle_mode: ''
    timers:
      expires: 1767254400.0
      term: 28800.0
      template_lifetime: 28800.0
      budget_deadline: null
      coordinator: frontend001
      installed:
      - toy-1
      - toy-2
    ledger:
      prices:
        frontend:small:
          hourly: 2
          source: list
          currency: ''
          fetched: 1767225600
        compute:small:
          hourly: 2
          source: list
          currency: ''
          fetched: 1767225600
        compute:large:
          hourly: 2
          source: list
          currency: ''
          fetched: 1767225600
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
    overrides:
      compute_nodes_max: '3'
      lifetime: 8h
      global_var_common_packages: bwa,samtools
      compute_var_slurm_mpi: 'no'
      compute.flavor: large
    has_worked: true
    waiting_edit: null
    fallback:
      settings:
        setup:
          type: ansible
          args:
            groups:
              frontend:
              - slurm_master
              compute:
              - slurm_worker
            environment_vars:
              frontend:
                common_packages: bwa,samtools
              compute:
                common_packages: bwa,samtools
                slurm_mpi: 'no'
            sudo: true
            sudo_user: root
          section: test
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
            floor: 1
            maximum: 3
            scale_down_after: 300
            template_floor: null
        node_storage: {}
        overrides:
          compute_nodes_max: '3'
          lifetime: 8h
          global_var_common_packages: bwa,samtools
          compute_var_slurm_mpi: 'no'
        backup: null
      kinds:
      - compute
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
    rosters: []
  generation: 544dfc43-4203-46ed-be31-32ba74860ba0
storage:
  /.history:
    mode: '700'
  /.history/92b9cc45-ce99-4d32-9d30-905bab9592f8:
    mode: '700'
  /.history/92b9cc45-ce99-4d32-9d30-905bab9592f8/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "92b9cc45-ce99-4d32-9d30-905bab9592f8", "name": "a", "template": "a", "created": 1767225600}
  /.history/92b9cc45-ce99-4d32-9d30-905bab9592f8/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"limit","level":"info","message":"Limits: the lifetime ends at 2026-01-01 08:00 UTC"}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 1s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 0s: ready","details":{"action":"start","outcome":"finished"}}
  /.history/92b9cc45-ce99-4d32-9d30-905bab9592f8/instances.json:
    mode: '600'
    text: '{"toy-1": [[0, 1767225600, 0, "small", false, ""]], "toy-2": [[0, 1767225600,
      0, "small", false, ""]]}'
  /.history/92b9cc45-ce99-4d32-9d30-905bab9592f8/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600.0, "last_running": 1767225600, "nodes": 2, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
  /.owner-3d88a101:
    mode: '600'
    text: |
      root@vm/3d88a101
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
      2027-01-08 13:17:16 Running preflight checks
      2027-01-08 13:17:16 The cluster pauses when its lifetime ends: its nodes power off and keep their data. Running jobs are terminated.
      2027-01-08 13:17:16 This cloud may keep billing for instances that are powered off.
      2027-01-08 13:17:16 Elastic compute nodes may be terminated, which deletes their local files.
      2027-01-08 13:17:16 Creating 0 nodes
      2027-01-08 13:17:16 Waiting for 2 nodes to boot
      2027-01-08 13:17:16   frontend001: done
      2027-01-08 13:17:16   compute001: done
      2027-01-08 13:17:16 Connecting to 2 nodes
      2027-01-08 13:17:16   frontend001: done
      2027-01-08 13:17:16   compute001: done
      2027-01-08 13:17:16 Configuring 2 nodes
      2027-01-08 13:17:16   frontend001: done
      2027-01-08 13:17:16   compute001: done
      2027-01-08 13:17:16   frontend001: done
      2027-01-08 13:17:16   compute001: done
      2027-01-08 13:17:16 Result: ready
  /a.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"call": "list machines", "at": 0.001, "seconds": 0.0, "failed": false}
      {"phase": "preflight", "nodes": 2, "at": 0.002}
      {"ended": "preflight", "at": 0.005}
      {"phase": "create", "nodes": 0, "at": 0.025}
      {"ended": "create", "at": 0.025}
      {"phase": "boot", "nodes": 2, "at": 0.025}
      {"call": "list machines", "at": 0.025, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "boot", "at": 0.026, "failed": false}
      {"node": "compute001", "phase": "boot", "at": 0.026, "failed": false}
      {"ended": "boot", "at": 0.026}
      {"phase": "connect", "nodes": 2, "at": 0.026}
      {"node": "frontend001", "phase": "connect", "at": 0.026, "failed": false}
      {"node": "compute001", "phase": "connect", "at": 0.026, "failed": false}
      {"ended": "connect", "at": 0.027}
      {"call": "list baked images", "at": 0.3, "seconds": 0.0, "failed": false}
      {"phase": "setup", "nodes": 2, "at": 0.301}
      {"node": "frontend001", "phase": "setup", "at": 0.301, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.301, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 0.301, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.301, "failed": false}
      {"ended": "setup", "at": 0.301}
      {"seconds": 0.324, "cpu": 0.158, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: 92b9cc45-ce99-4d32-9d30-905bab9592f8
    name: a
    template: a
    owner: root@vm/3d88a101
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: c265d7db-269e-4491-b5a1-bea0d6ac44f9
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
    uuid: 92b9cc45-ce99-4d32-9d30-905bab9592f8
    name: a
    template: a
    owner: root@vm/3d88a101
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: 7655c723-966f-48cc-a2de-c1453f8a7448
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
    /etc/group: &id001
      mode: '644'
      text: |
        admin:x:0:
    /etc/hostname:
      mode: '644'
      text: |
        frontend001
    /etc/os-release: &id002
      mode: '644'
      text: |
        ID=debian
        VERSION_ID=13
        PRETTY_NAME="Debian 13"
    /etc/passwd: &id003
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service: &id004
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
    /etc/systemd/system/elasticluster-limits.service: &id005
      mode: '644'
      text: |
        [Service]
        Type=oneshot
        TimeoutStartSec=120
        LogLevelMax=notice
        ExecStart=/bin/sh /var/lib/elasticluster-limits/check.sh
    /etc/systemd/system/elasticluster-limits.timer: &id006
      mode: '644'
      text: |
        [Timer]
        OnActiveSec=1
        OnUnitInactiveSec=10
        AccuracySec=1
        [Install]
        WantedBy=timers.target
    /home/admin:
      mode: '755'
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits: &id007
      mode: '755'
      text: |
        #!/bin/sh
        [ ! -e /run/elasticluster-limits/reason ] || cat /run/elasticluster-limits/reason >/dev/console
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current: &id008
      mode: '644'
      text: ''
    /run/elasticluster-limits/lock: &id009
      mode: '644'
      text: ''
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-limits:
      mode: '755'
    /var/lib/elasticluster-limits/awake-until: &id010
      mode: '644'
      text: |
        1767227400
    /var/lib/elasticluster-limits/check.sh: &id011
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
    /var/lib/elasticluster-limits/cluster: &id012
      mode: '644'
      text: |
        92b9cc45-ce99-4d32-9d30-905bab9592f8
    /var/lib/elasticluster-limits/deadlines: &id013
      mode: '644'
      text: |
        serial 1767225600000
        1767254400 lifetime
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
        {"cluster": "92b9cc45-ce99-4d32-9d30-905bab9592f8", "coordinator": null, "port": 288, "idle": null, "job_processes": ["slurmstepd: ["], "volatile": null, "probes": [{"argv": ["/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJylW21z48aR/u5fMYFry4CWwmrteOtKFyaRJcqWrRUVirLjongECAxFWCCAYABpeaL++z3dMwOAlLROfFuJBQzmpadfn+4ZJqsiLyuh1uqLRV6KLFzJnijCatkTKq/LSIokExP3K5mGqkqitFaVLP0iDdfzPL9TfpbHMk3mX/XEV+bRL9b09qUo68XiUGT5v8JDcXZxeXDwvifGXx+8F/v4lCmRZ4KGqJvMcZwfZFrIUgkmAq37KomlUFGZFJUCLTKrRJjm2a14SKqlkGG0NF99cbmulpjsG/+/0LEKszgsYwFKyrBcY5V07WOBm+wmW5T5Ssxmi7qqSzmbiURvPsyyvAqrJM8U9TKtUZ5V8lOFeZqm31Tefs9V86jqeVHmkVSdpnX7XMlVsUhS2TYkK2moifI0lRGv7YfzyJJ0HKZpOE8hizPwu/NU5aUZSUICcXbEJV7Nl2pdJGCU+XCUrXviAnKNx3VB84zXhfw5LGmrY9G3r64zdjxqOx9ejWffj46OB/j4/kCIL8F9MCNWYi6rBykzUS2lqB5ykc+VLO8150S+EKFIcwU25XOa6CaLoDRKjKSq08ptSfAObzKBf5DKGDPldRXlK6knwNMKEvRFEMiyzMsgEIlCe57J/TTJpFiBy+EttgGmViRecD8i1lsh08ylhISzCHp0CP2tdKOqYix1iL9l04A1Og28Yued5BTPeBC0Pe1u6hwb/TGfv7yrI2IBuBRWzCrSpJLkXEIrVYXtKLKADELqiXld6Z4JPjzk5R16xblUsIJK3GX5g283FcSJgtCjZSDwVGF0nagletIaxPOveFpYC+an2WALRtl4Rr+hz86YxJ3NZsyt5tUu1mkq5b9qWUvSxpYh3FcuYFboN5u5SqYLT+z/lYYZjrQSEQuHOPNInfwkfiLZEktk/Iwnug8R9SSWIbFDGBtjH5FUjhYHrY2Brl5qz+gPU93jvbP4FmkOFpM+k4uIk4w7oMFx0JDcZmHatIwHo49ovS3zutD7JCspa5gsb0zrcyvtUZ21iivo/2azJIOSO/fYa4ESUYaJIuMMMyE/RbIg2xHJAn3FIkxS1Uj7bGF0R0+bkDiTNLVMEuEC7kAEZoeBtdEezUSdyWEGemcBa0RYSqYoWiZpXEpa1egV7zTQo+BOR/DxWLeUNRZU4o5WDTU7BJiYZxwUILQwJptNZVWxu6kgpyxOpbg6+/7sYtxVN3rIC+0n+mKycPb3NWn9R/33CQxHI621zzvrf4uWPXcyJebotWWqpJigF+QvqSmLnak31bOH5e09Te0YhtBosyJJvHRX4SfXfOuJA/+95/UabZlaNQ5j9jF9Vhx/lcMG8yyJXE+8tbpkuubcrXX8PukgEQEBZEVd9VnLeiIKCw42GEmtpEY97WdU3yklAmkkQWu0lNFd/zTEFj3rnMKqJm7RUn7r0HY8ExFhekK7v/6zgG24puVPfXHA+vhsN39t9uqRf9cx+vJ89PXBwZ8Rns1W3feGFuNzLTHab+IPwi8my8umGYO6zQvn0XB4cjB9gsInZOkcwA2Jj/rvk9NxwFhmZyDvluKE0fpHa9f+weLJar5DmtLyhbXFEO6rIk0q2q5yvcn++2k3Stj4pCnpdffS6+7XiK3ZH1Yzm+ClyJE0q3utb9KCd/+AY9rxouRpNMGNsyGP3wAevVCP+E6M1mwmg9dkN3aoPRJWII21ZDUU9RsbYWq0Ghs1wI71YF8Hyta7A+34tKjb/d7pvyMW0/pcj7rDvS0htUPYBhvPry1oRvDKhADCRYcMh3q6gYFcpgO/2Ij5upLKfFpZhID2C23S9Md83TN/84dMAhZUFOUn6EwmXk1fHHInZTGj3TaBg226Z0IH9eyKk4mHPIl8+NZ8lUQAfms22rgm3Lf2xRHYu5rnaRIhVmZ35KfNtiE2QgkLYIv8QcZN7PjFBJuA9gfvT4GkXoXqToQFLAFQQAQNpQETrVFEnsZMCykWxiYL0MMRij3IjkPP5AP2R+z2SddmlDu4C8d/5CZ6e/Ifc+XfyqpIYtd78jHC8ZrBfp3RftxVoigkzvI7do+edcYa3rM/wCx5ITMXo3r0Mpz9MhpenP8KGfDb8WhwNLYvg38en8PF5x8+fCAVJB4Qz1hY2iugxaxSleuOGrPJYI5FzKu1JCA4PcxhkAijxJ7OEGMXWkW2m1l1MFm0xNetyfa4u/dsFksqCbWjKs8nRMetCTs7sv+ITv+hhMd1jQH4kgOIdl2EQsh1RM1nDpOe5pBpemnKBVLApfuc9kafWHlZBeARgHZd7+Vt1NR5axeZ6rs8kPyq6+HPLKROM4rhOx9W5oO3QwnxR62zqDNxpwdpnbEdXsl8WiQZmd3hdsdX1dM6n7qIw+o13/Oy23nV48DZvOY8jO+gptZ3nCd3Uhwu6iw6DLpOMNDombJejofLRphA9IsFUmwAPO1SH5YSnwlK41PcBghsKsTaf1hrmmDBIkuUZpDHekGabZvh1ZjBXqsxJVDJjDmFVgAaIuV5EmG4ols6/l+XLWiM5nOHo/3maTusaFhvBVrAkbrIceAUmgx8MpkiZZ7uhuyeqDPA424/6oRkewrekaxAiUzDdRviD/xvWJDjrQgg8S3gNQM9ZSdtEAr6rxZw2CLgbwEFSc6+NTGI9EWCvv9t90PfqFJj42Ur1H8f2z4sKRqRpHhNE9PFYV8wma7nvQwq/9Is0hEZ91IpuO8yO16K6q0AoEGLpFzNqIzg6uqC3BGFrYdMTAY+nTJTKYtsmp4hJpMhK51pB2bmgNQnL8Hu6iGJoC6U5VBALmSZ5EjlCuTPTVAdgnmdgof10zLL61uo3VxGYa0omDe5f2JScMqOIDfKYn+j3Epir7FIqX7GlKnweXAFGxSDe9kwwvVaHMZhn7o8t47JtE0RDOfbks42+xU2L2OXJ/Lhk+AddC2qs2TH32mXOpdaPNjmoS2D9GxtwMDbiFyEzqg/g2KbYhHQBvxGuebMPgiQUkHAKxXAmd0m96bgpJAjxXUqS+puYCv4l9ulWSn1wq3ag1VYwO9WLl6oSTyizxMwEZhNiTBrN1YM6ypXAGSybNZIKs6luUATPJrWJ0ETUD0jcLb428x8VhFlJLS5tHMhFdDUCgvWg0fd0JmPsRuVuOYryuuRAN2GSdYpfazCYgY1hYXI1KVwQOLrmgxYbxwYITJ12BqQ/pImmFlHpL749oDFFSdRNWFBjp/bUhA80kzwa2Y1l169J5JWzbUN5OoQS8AzB9gAeXXVysTUPbOoLksKMLocq2y9csz9L+FBB59kVBMApBIkEG6PJbMirTGFYQiCTSGTMKiksqbK3Hw+j8sUMYor2mDakRft26VPPtjqpuFqHodCb9bVlfHtPXuGqdZI/t7WjH3zCC1FAlpqYS1zYJZVSDU+Vy3DEjkRNbV2Yku8E51rsAhITB0p/JpIgPQgMNFOp0pBwKaDuMnOpqk80uzYVQmrzmFe5JB42capUf2VJhIrckxQznuEeCgH1VXlPby9KUn63NOkdcrUXgGQqBzHxsnT6vWMYyTsSXq269mSjDcNbSOc5Drv6A3YOsm4wadXYDwoNZRDkezflXle2Wn1SrZGaXfW745lpGJWYWCytVCL1HpNvcF5R/Unp6M9HUkOkNheVWHESIVdenTX0R2qA7SypKKLkwHROaysrqUDywCahlypdhu6OZn5ZTb8ydsFyduJif3HeWJfkwBgBm2ZGUJde8jg64q0JGMKy/UpA6NSLpJPfcfnMtM+9goK+g0Vuxja8ocKMTQj6fh2D126FMOrATMQXEHLC/S29Rzj/jghIe/w2Kz+dCgeMZrKANzd1oLo35qVvSOrDvhWcsYhC5vDf92CD4FaU9pNtU0xfGkPlbSYQxDFGLidqUcHCkvaE5sRn0rcJ2VVhymiFJ7ybEVuqxtjdP2DvAxpPOmAIafdSlje1ivW6EbxqXT4jsrc76IV4ybH20LAumzlzp2bmwPHm7w/bCpX9C/XS96bnffExD7skffiRCiWEePgZnFv2in4XX04+LBVSoH7dff2FsR0BApg2Rc4eVlSqCA+3sk1nEPc2RlVmcWPV8MLAKXfIN3GzRyT3jVOu6ADlCD4fjS8vuw/6nMHLfog8MWVLqrtdNZuSPUpyrQIAa9sZiqHw9p1NAVR6tKZnR/Xq0K5emNdRKP3PJvXak14phsdOx5Yb8YAzZe4EYIkmkNcDE8G4sfhdyCLwTY5ZT6qhL/OWBJYhbx1ESadkpw99OTP5AiZllbUeicOLeH02p7YyFcIQa8fzpY5HDQwYF2ufLJk5TOCp+NZfvjMUa3Yf3bm2tqOMQ0TsCnuYitXtIypSHKqa2EULZVIZaMSla9yXWKys7H//EOHtKU9R+XAjMjdwIi0rGcRWC9fPBQ9QaTvnoq2RnF9efDNt9h9e6jcEPU7Z+B2bl2IpVGnrHAw+JMGUFE031rs4MOzxb4UgNQNG3lpxZDRfe9ROdAoSZithfZe3BXBlxbjI3WYwj+uB9eDE6z96FwOLk7OLr6nEDf45+Xg5Gxs3kYD3avzPDvdfv1heG7er36enQzOm4ary8Hx2dH5bPDPs7HzdJP9dHZ+btb7bjgcz06Pzs6p3/HRxfGAPtHLyeDo5PzsYkDPZCtNr+H1eDY8nX0cfByOfqWGy9Fg8PFyrIeNzz4O0IOWwVbMKsfDj5fnA9OD5rGE/zz8iR/3NElPxNCRDBUdPpGlIb8l/y40CmduNgeuOkroPFwhbs/zeK2DA9IQ5uvV+Pr4p9mIDsehs8hDirb8UzonSOjhWbJofUHw6crk7/HmkvJARo7HlOPebi4gp3PCo5sxEjV+8jbfhTE+Q0cA8iu1OcvuwzSJ3aMoykHT5h/DK89mGA5mqI504XfzMfx0c/Pw9hJxEKrDc3vU+FGu0KaXwYcfoCEbm36IJZQTs8GLHP8wwJ7gtwgKbWn5PiMGR2slTWvUUntdeI3kU6ujSbbISUVvsu+ur37FXK6DNCSPMCAm0azQmR9gOlmmH+f4fmdaZbmIqlLRc1ZEhNSGp6ekLjxVTEyhb3H+wH/pvNTx9P0EYFeqmoswXiVZQgykvAH/Q7N2TNkFlBJafDlkY6Cd7mFf54Ojn83r9sZTGd7DYTg0P3mxkjVIO7EHgGqiBkpE5sbuUV+ceGEepCvNJIqTCD7uVcKW0rgwoKq8KOiQq9zKFMmBAeyeXYwHo9E12YM+HaO1AJyuCgLGpJ5lzYedu+QyemEa29sIaV7zeXI4pwoSJ9BRGiYr0u3h6Oj7wfNNgLoSaQzPPpe3oPwzi9B2mD2ckxG+ETlsgY45IDE0zmuIvOqaJY/TwZi7UekKGUcO7K5Vi0QY8xE2iAXowCw17AyJOVIDSmLv5DPxI8JAFU+Prs/Hr9orbIiKUEWexRA2Gw4mlp8KBHwZp2t8hI/H4+Y8fxAu6E1hU0Ctm/GqOEnU3eb48lptFCkx7PcWc727ubl6K9hgW1v9iQ7RKzqB0TzYuJcIgvntZgBy8ltP45/NnG5csEciQlPAUe6PQLg5QZii0xguZCXxhrU6vqJs9SQp7UoLZ6N1Y/NohPm08fdubibMwb9rc29vsfzCqOq1SywaczUhnSsfWkgkxLU2+PZ6SmFdHF8loNp2rgvQ7TxNF9VUyOqCDQLBzBcBQH3Jo/nECi9w1jmbd6B1LXh+iYVpa05NTbXeQkC7Xnuqqj/Q3LtteoWmlZO4Firq2ufWMe5nSlssne4xrT2d1UgKHp/sv7lYBZIjyZsGe6Plv3OIywuZw2UHeQnH5PPr0ccZRcvZ6XD08Wjcf6Pa9u/Oxlfj0ex8cNE/cNrLD+3R7zcH3s5+ZwRE3SYj0GhY36qw56Hc5vs+lb2pNGxrsRr7vFyK1XjF4EPYeBBofCP290/zchVWVM/Q2AkqxAD6NyoygktpTYZKXgDoFPa5IHtfkuPU4Vkvd52RzpgpyGtwwcIXQzoWaWrk/F2swjVn++TPg2ATBLt5xMKiONeh3ISuaxiOePaAOa1XfLPF6Tn+b3mSuXDR3OXp8GDjMOrQi2GNraGUugtbWHc0F/RVmCxfIhWUpX5DHNUPOvz29Tvdo9EM6z8aIp46F19ssTd/YOopI/FLc9o+oWTSJJjOBoNSmdkECYD0vcdEcxIDmonMrUsU23XkSZuq6G0fgnt8/J8/TLIpzeA6blanqcfI792RY46MTAdOgHotj2SGjBJOXFqSntoVqC+GUTfa2VYhhjaBRj476m4IYSu0lWaqZvCdlaZ41NUA3vEcruDOzDxtTSJRszCqknupa9+nllu7Z3M752v6RKCLznfNGN8nRremDENBiMHvZCQvfWYcvGut5m6Y21rh63XExlW9lJq2iSuHdWuEevdcUW+2wMcqXCiiKkzDol7XgTjAnkdlGa7PGKJr6AtYtKtGLSGT7pCpVsZObtxkzKwsnwpwyeVRzdR8MWybO6aE4O6UuHUMtJwxnQ6fd6Ck46nN161pWNOlWPhZyyXS9NNCm+ybi82b8eZNuHlzuXlTb94MHG/LxrrH0cwXG4XvAQn0leAmvvU4ovUsIuszeV3z/rZT4ytKeZ/kfLnMbJfuaBjmG0jgcQVWT741coFIBHfbb8kgY3PqwhQ8+YTXLgA+NbP4SIwUxTMXwNvzLFCFfEI+A7RrGJImRA4x3RBkNt9OZzwZTcaHzQ1p7FgsCduMsXeNtvXOrLirLy1Y2VUZMqVnlsQW0vLMoqZDGFhd6LIVZS7mifBxwMe5QZBksBnEncamtJM/3Fnx/6uAVu1G0LnXVU2v7SN+Gsm4e9u6tMM83X+Xd+zndtn2GiRoHA0xDVjA3JduQQCwJhu7PoNpUQCf/ZNjhZd1T6/H16OBt+ti+bXDulRfne4EXbPcLre4/qSfY1nR3Vx6Ucv8gRNUsmavlQYHcgpJllOl4/5t5f2P+7c+GT4h7D4FP7M8VXOnOwZO1yvpAKqkyoGSMR58wJsYJPFsf/kTMgvPpUTf6+PP1R5NSAt72pwWpZSaELpPrxjkbC8xcXTG5UwZ92qssrMMiBZvdbe+63fW2J5KG6j2uLQ7Z0pzZs0NVaMe5hcefDrWlOToMq5K/lf2qZjqbdfevtkph7U6xZcDTHDTqvQiuLQXpNtb92yL+pay8g02JLjYQYZt0RjRT+lccYcpxPG3nngLJKW58oL+WO3QpO6aijk31dDoPkxr2dx9JBdqAJL2X9uf25/mcDspGhP6tGt3pDlUZGImdS4sEkA/3CKGP7p0UsAdtlk8MSnDz4PR1dnwwmmQou8AOX49bQ48/7BITdBGil+RSbT5FMOWjoM15Lqt9n2G7zQdn8jixU7N0cGZOMQ026Z5bN+aK2GA75hEWLu2BzBNnX02W8Ftz2ZUNGeYk1S/U0N//kOnka5yPNCxvkaGD6E2VXPKX+kqEF8S8U0iaX420mY7NE5nFcBjqySrK6n+swL6f1LR1kn/74x55bCh+UWTrTH2NHbtAsTudYbEKG/nnMVATNdu2gDBLsC8YtZRJZWr3FlsH9k1eeYeyES/TumArqHHZmKck+tVJs0MzUALvy30Npe+O+tOd0FqY/x8rkZcM9i4T79FILPjHyRo6+abk0lmSwP6JrufqDi5JQ30ehYo9Q+s8SX0oxvSdsiY/IfVTsewTfOSdHd6+AWH9rXy6ScKk4OpubjLzXSK6NrCmP7Rn/0JoEPfHI/cDoAzjV/ldAdnCx9ox1StC0k9PHM1wvO++D8JHM+/"], "demand": false}, {"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJy1fX1328ax9//9FCjSNKBN0XLS5jyHKdsqFp2okSVVkpP2SLwkRIISbBLgBUDLupLuZ3/mNzP7AhCSFTfX5yQiFot9nfeZnU2Xq7yogvKm/N08L4IsXibdYBVXV92gzNfFNAnSLDiLvkoWcVml08W6rJKit1rENxd5/r7sZfksWaQXX3WDr/Rnb3WDpy+CYj2f94Ms/++4H+wdHG1vv+wGp19vvwy26FVWBnkW4JPyPAvD8MdksUqKMuBBUOlWmc6SoJwW6aoqaSxJVgXxIs8ug+u0ugqSeHqlb3vB0U11RY190/t/VLGKs1lczAIaSREXN9TL4qZHHZxn59m8yJfBeDxfV+siGY+DVCYfZ1lexVWaZyVqaek0z6rkY0Xt2KJ3Ze7e56X9Wa4vVkU+TUqv6Mb9rpLlap4uEleQLhMdzTRfLJIp992LL6ZmSK/ixSK+WNBe7NF6e7+qvNAvsUk0OPPFET3qm+pmldJC6Yud7KYbHNC+zk7XK7RzerNKfo4LTPU0GJjHKDwNOyjbPzw5Hf9wvPNqSC9fbgfBF7T6tBizMrhIquskyYLqKgmq6zzIL8qk+CArF+TzIA4WeUnLlF+gofNsSkBTBsdJuV5UkRtCp3+eBfSPduWUWsrX1TRfJtIA/VrSDvaCySQpiryYTIK0pPI8S7YWaZYES1rl+JKmQYtaYXtp9adYerPJaLlIaIezKcFRn+C3ksKymlFXffpb2ALqwyvgHr1n7NNszB8RtC/8Se3TRP+RX7TPagdLQKsUV7xUgKQC+1wQVJYVTacEBmS0Sd3gYl1JzZReXOfFe6o1y5OSsKAK3mf5dc9MajJLS9r06dUkoF8Vfb1OyyuqiT6w5l9xs4Qt1D5aI1xQYOMWe3Z8psV05k0249Wyj6Yzr6hI/nudrBNAo1sQrpvMCa2o3ngclcli3gm2/orPdEXcjgTzECtzi0q9dHaPvcWSJLONNZE6GNR9cBVjOQLFMaYRaRXKdqBv+jCSrp4p/PCouzx33r75IqclBjyDRMzSjCtQQRhSQXqZxQtbcjo8fkOll0W+Xsk8gSXFmlCWJybw7Hb7eJ05wA3wn04We1Bw5S5TLRpJUMRpCeSMsyD5OE1WwJ0gnVPdYB6ni9Lu9t5cYUeaTbGd6WJhFimI50QOgonOcGJwtIuWUBkEcyIzmzBExEXCI5pepYtZkaBXhSue6US+InJ6TDSe+i2SNXVYBu/RayzLEdAi5hkzBdq0eAacXSRVxeSmon3KZoskONn7Ye/g1Ac3/MhXQicGwdk83NqSoQ1u5e89LTgVoq8tntngz1TyLDobYXGk72RRJsEZ1aL9T1CUzcJRZyStx8XlBzQd6oLga+0RO15Ey/hjpO+6wXbvZafTtdAyMmAcz5jGDBhwesuccDDP0mnUCZ4bWNKqOVdzhL8HGMQgaAOy1boaMJR1g2m8YmZDX6IUYNQVOlMOwiIhRjpNaKzTq2T6fvA6pil2DHGKqzVWC131HEFrUCYMQmsSdH/9p4BwI9KS3w+CbYbHjdn81c61A/ouPPpo//jr7e0/EXvWqUYvdSxKc81ghG7SH2K/1Fhe2GL6yC+eh7e6wmfbo3sC+BSYzgxch3grf+9DjwBTN40PebbgEwr1twave9vzewP5ISDFrQtDiw68V64WaYXpllHnbOvlyOcShj/JSLr+XLr+fHXb7PyoN50EdwVCYnvvONokGx99BmFqUFFQGhmwJTag+FbgkY66WHcstCwzEF6GbfFQKBL1AIg1w7IjGlgc4dEIGCsY0Izl454wSkfdSdrpodPIf+/Vb2yLlm7Ckf95p7ZJ7hPGQUv5BYPGEK+UBUAu6rM41JUCFuQyYfzBXXBxUyWlvloaCYHKDwSl8UffPtO/+XWWkFhQgcufUWWgeDVq/eR9kqzGmK1lHIzTXWUdqOlvJw+e9hPDJ9qaL9MpCX43jLSzNeS+m16wQ8u7vMgX6ZR4ZfYedFqnTdsGKWFOskV+ncws7/hFmc0E8yPqD0ayXsbl+yBeESaQKBBM7EgnPGiRIvLFjMcCwKJv0zmNhzkUU5AGQc+Sa5oflrsHWBtDd4jmYe+Wi/B037vNy95lUq3SWdS579EXYcd+3FtnmE+0TEuwxHH+nsljxxBjEe+ZHlAr+SrJIvqqi4fD8S/Hhwf7/6Y94KdXx8OdU/Mw/NerfSLx+bfffgsQxBpgzXizhCpQifZSFTceGDPKUBvzGffmhkDM6fqCEJLYKJbH+0TxQkCkXsygQ41Nr+htrbFnXL2z0YoZKjbVA5XNBqlirUFvRuYfxtm7LojiRooAvYQZiJAuSCEgHVP7mtlkR1ZIi9qanJMKeBVtjt3CEwMvgwBRBJJ2o077NNaoXJtFVg4i/hB0NerQn3GMSmPw8MaLpb7oNEaC9SlvsqnXsFcDUKe4wz3pq3maAe369YoPgqchPuvVLK4eoj3tZOdBikPE5iHiobQDRY527Kfvk6A/X2fT/sQnghORnqH1Mj+8sptJEv18Tio2CXhCUq+vEnoNUZpezRyDoEnF1PdnQ41lFrxlaSkL1GG4AGSbYqJqvMAdBzEFSSVjXikqJYEGQ9lUInRVpMSj/2K2wDeyzt6KDuyvOlsRsd5s6IoIaUQ6DhEFq4GfnY1IZR41WXY3WGckHvv1UImU7RGtHfaKRpIs4hvH4rd73/BGntY4QELvJtznRJr01IagJPgv50Swgwm/m4BJsvYtgyFOv0qp7ndmPngHS43hl25Tny7bXl+BG2GnuE/l6UF/EPAwo06nXaj8i+3E2zKuVS5o9SNejjau7jaAIGieFssxzAiRWBeSxlYYe8iZauCjES8qtEhbtCExqYZciqY90ZYnAJ+8oOWurtMpgQu0HDDkVVKkOalyK9KfLVM9pMXzDB6GTidZvr4ksLtIpvG6BDO3un+qKji0I9o3aLHvoFslNNdZsID9jEdWxpvMlZahZOE+sQsRdZwcxmwfVTax42zkVARdeWfSqS9/SZNPZhE31COaRNRBbFFelx69E5J6kcj20DT7xgzSNbYBFW+nIBGiUT8ixVpjEUkbRDeKG9bsJxNSqWiDl+WEiNll+kENTiXpSLP1IilQXcVWWr/cdM1AKR07sKelog56vuWixSZxS3XuSSaixYYizNBNPcbrKi9JIEsK20dasS7NBprJrZbeB2gA9oxJWFtf2/JehZFh0y4S0xapAjLawAjrk1sp8Npj2Q0mrosl9HpSgC7jNPNMH8t4NSYwJQxJFhHYAbbPRxlaeiVgkMjKvkMgebNIqWXhSIPgz9u8XbN0Wp3xRp5u4tJkcouWiK5pbxEeO/fYrTXbNkhXp22ZcMsTmgCoeun2RO2e2XRdFGAwYo4tjb3ylOsfEQUdfkymawiAMEGShNvlnVkCatQwTBvBqJAlhFBpZVCVV3OznYhHxFLcyjFTb78w7wiverSs0SJeXsziQCYbiWW8PueOLqpBkr87m3FPfxKUkgJayGZd5SSzLGPY+KLyKi5IJ0KRwxNj4j0TXYO3ANvk7cK/04SE9MlEuZ2oSpMJow7xTSY21vKI1mlWBWF1TugFgsTdWqIG+ysaCpYgTAScH4jFE3DArpp8IGqvJske11S1rlTbKwlIMMcxcnKz0p8SRsiegLMmZUsznjRBG+SkKHyBJ5Kt04wLengkGY+AmoCjxN6/KPK8Ms1KT8ZGaWY28L9lSUV7YcGk1pGT1LrW3hC+gP0p9KDH28khKbYnVTxlSYVJ+vS9BzuwA7i9hNElzEiiCxlYIzMO6oZE05gt1ZEdNyszv4wPf+o0heS6YmL+sZ44kCGQYEbQMtaBRsbJ0BOLdAJkioub1ywYFck8/TgIe2xm2qK50ggGdhRNGdqsDwwxaBEwXq8hpsvg8GTIC0irQiUt43X2HCV/rJCAOtza3u/7wS19DTMAVze2IPy7YWD39soTvstkzCyLJkf/j1bsBHKo1FS11Rh+ZZxKss0xDYplYNdSFw6FK8yJ0Yi9Eh/SolrHC+JS9CvPliBbPo8R+weoDCAeMKDDcVOJi8v1kiHaAj5Mhy9g5n4xXbLcFHZqErCYraKL8Px8O+ycvexbyxX+5dLlB515NzgzP56BerEiNEumLAfbzjsjz+B38u32tzVTCpHf6NmzORadGAXJsi0reVSAVWAd3yc3RBxm3sxgZQ7+cXJ4QILSO9pdS2ZeAe4s0V7BgTKZ/HB8+PZocCt+B9n6yaQXnIhRrVFZyFA5AJdxEgI9MpqVORGsJqFZYaQRfHa92Xq5KiOZmC/RyJzHF+vyBvKMzx09CiyTUUGzbTViGhLaCA4Od4fBPw6/p2GxsA2izK5KotcZ7wT1Amq9ilPPJGecnvwahJDH4rZaZhKii7DratJEviIW9LBztsiJQPdqb4ka0Rr0gNdlb5HMiDfBWyu/HnHdBlsbPliHS4oqysDBh2lqP5HkKXhVrFew+7IAzsy/SKxcfHGDdpaEBR9gljpWx3DsO83gGiIO0MUL5+tl4NoJMJ9gkcT0OX1lvCNYRww1EZmhit/T64T032kFvddqBGJME3mMezdfi78EtCGBuyG4ItA5zy7koeHUK6t8VXbV80NDKSGMsO5Nk4NcAU2NaN4VDZKIS/GBZFphwUPAxgXcbCAhRMIh204mvDsvZKdWNwwuZZmIU6/P/sf+5MSIwxM0rZaAJQmHhCDXVzlxPWLfMo0+uiIUYt/hxDF+iPik94h4mq+zSni5oprsKUMvFoqE9UQnyQPjqoW/YLyu6n2iFVnxHAlXoRaZbn/EbjW/lFbxTWNlMZOU+r/O1/QZU+rrlO3HUxAeAA6b5GJaL+kMb2jepru3GQmIdghsG78yI3D64DVtsh2Q3WKWN2YJdPlKW4eSaZp2dHAyQVOTiWmMu9DRMDSYT47l0fUu+7S3K8CWq55jDPrsR5K1WZnOeL6mwx7j2W8R2DCfZtWiPcxB/HPtcQ2/Iozhla3gAhm6wQlQj1Se/yykwa7AJ4JUzOfGUwJzT7dmQuoqR+gCHNDsyenO6bAbHL89cGz7Q1y8oNZe1HrbYqQIiRxrLWqgvcZ5tndwOjw+fnt0OtztBqyb/3J4/NPw+ASSqEcxIZNCRx4rRoZg3ddXNwbGxNZARHD3zd5BN3h7MjxGC/FsSSoifUtAX/A371OoyvlcMLeLX4pYJP2zC4LthYA+tgWcZ292/jWmkZ0MMaZvdMg/7+w3Q0K+I9kXRgRYpWIi29lNMF3ka/ZMnaygmeW0AAkv5PHp26PxyfDV4cEuWv3Tn8+zox0atFf28mtuXLx8MsQNWhvDYMNqsPjNFU2tgxyw+/3O6asfWZ/l9hjZVvS18Zt5gRyfCOKAdFsUMS0O3CeM4STK+mq8YGhqwxeMqYcelZhYMWinqor0Yk3Cne87w4xgDTD0k+13WgpXkw2/IeV6KtSDgHR69V2wbVQwobo6gJ5rG/vdD/psRp0wmBAR1EeAC9sTEYrA+hwccfbzh8JE7HDFYrDtgkdIejL4zLYFemv8BDIO49j0l9+ysYc2ockd8xWIBxOaR5d1ncGsUYce9pdySzN+760USPtYREA4MkvfeK6gZ6Ny4qwklrGxzIxJJZaTMZAalHAt6pSxNc+U25lYkCSbibaeM1Mg0IodI/KanxP6juNFCluoWCqE+4Jx5PNNRmzU/7SwvFwNq81GiV0uYvhmH2zYNcjSy1UMqsMIJ/qTYLklWikH9QHlm12BkH1GL+DtDvBvDPh5rZdJVSEgiXCbYKfSeCiRUdqbv0AMm5X6PE1+RhJuOr8Za0xHnwXzmijKjVDpZcKRNHF2mbANUrozGKzybdm1840VuRpKPpMTbcXFNernm4gopiiLigLi9tED4ZrFnE3jbCn3kdFVqSHtyKo7xpLJMsuT6/uw2vIJD8OXBqQR71sPJD/re4GzX/upAaLawunE6p46QxKboFL7Uskfb4188HeqSJSrujHumLkRvz8ZMdciRWxpdBz72LWdGlndZ33O0dFfVDRFQGEQX3AoTd2iDsDpBYeQA2IjJIsPQwP0oAqx7e8D28NFz3mcBvNYlQizc4TwkSE8R1xMYcQR0gHBavd2PVyU+Ia+JRTxMrekUsRmp4XYeTDfVVJXw2wz3P4nCI9SBqmsyg7K2fAolEeIkd+2kN7+Y0qFmmOZs7MTjSddm3DycbouH5+xkKyU9W8SdDAoVtvE7kKAX/oMLYfK2KdluqbJVjQvq8phldj3Ehvr7galkYhOYmKVhnR23Sr3HdNuWkQElQgyx7Z2VwvUoOiVs2wdvICXxJYqSEMDCRtNpuVYIk54M2ybNspgYwS0cTOWN9hC5zXBNmGvBba5sRHVb0Q/Z/vRIo9nZeS3S4whvL0Pm70qxDsHiqEE+AiRMFEoakA3uL1vfiwwr04/7wspp0/EHVf7xhocNr4yb9q/c4RLpDK/O3nDFvGN7hSgB8GtWNPOtkd9lqHVbNhhnim/WXb1BiTfynjuGw0r+G9OQ1+0z8IAuVtvjsyqTUfqmAX3yC9VcbS3AcQ6AZpmnWPr7vW93e42auhu9Y131d/aP3rf9d4nNwS2neb3dt/qLZjijfpmu/r1jd1oVle/0aoKmx/ixTppG41Z/vpnZrf+WIOKh2akO9D398yr44ECIWoERESwQYvhFoZ1DwkbDodaLIhD726AFhsujjqJQAUfNCTOwcKGgy4vuIBnthlgwGRdOMesYIOWFe6Zk4jv33iYDQ+jt2W+TC7y2Y3ojoa9WhMx/nEHA+Mc7jMtB7ap0bhBeHtWHow69SVuVmwKM5G30JZMQC0PNBZK5AOJyq/qTLNlmQX2e1OqUPgUFkMniMHQMdTIoUbTGcbhZTfGMM6rhx9nVDjiLxArxOptiw/KH0M8m0X0UQMYkoV2kLEqI524wfkILKvd6BmadEvHs2ThoTt/8vjoZmk5jYu2EdqaFjA2Z1JnB3+0cOKDCAt5BtdNHAmqqXBzz2b+BoVqpbmAQ3rdVwlE97Krj2bVpG4vJY1bO/T20QNKlXVR6uOhVStVBHkG+k6C8CwZuyAKP1SujZTjcNmmzdfTtNkszOLahpjWin+CGPx+HLPGAm9OE7LbVnwTrCNv8RW4sGVm/TyTUnPiLp4O37BO9wDMyF4SW6UljRHpLp10A88O+Qiff4DabICSD0btzL0nAZM1zrMplzAN5zFHNX7tffzANr9i2OMdhHSrto+aY6ZN6DceGVhufEPGZ26+1GA8GAv8s2uxUyfB3GdelOB08gVrr7Zcvum3kFOdSWSrtrE2w6C3Bq6rJ680Mw44vNxisw2hLtX6jNBfHA0S9Hqzc31sqhvE4Kw+rdswhRTCRCZkbTLsi1Z5X6/oSBGrnAaVBAuUEj3EXnxSD6jxmELLMo78RbPbwpQqhRbQMDW0Qe0Y8f6kZ43ZzJlYHcPyZm2WW2znnZCX8dKQbqM5E8NOK4nr0cAz0tAxL5jO6wvwKKeqb6qnHm4gwZMEJglcXibVVV/DXiViWQIeCwmIZZOmzNzQa2MVM5q7Z5SDILLO+KhODWWNJFzH3cfknu4DIIxgZj18uCEZtQmWpvIgsOeCGwAn4wX2Y7nr++nzcSGsbaLOqIXePx2cpP8WMcOEhrauwwN8uk7tBAPEEFmHhDYMIKFwkSZQQc/a5NmmgmI4jTBJdDKqbZM217YrbVzIW5q69THShjq12QvrbRmrmUWdDwJYePdkxCNT7mPXulwRjShb2rTduSkbWuRNZ/QAUWiZHIftmg7lAJvpnU0iGwKKJ8MxABocUrEO6jVT2m3EkL/cgPGNz/86CDzHoie/ePD9qBRjRuE7TR+QNeS0Ayy/Y93wTXHYylK/tfTjoUaD130COYiYM6/wjagIgRPo0Pk/hcNhTPKa6IUn6DWUp02AtPhftWMI2/YjDKrDnfDw1KJWNTiEL2E8IrcdsQsaRN3XL0uOOb1hSV0UdWYRyEshLAFRlmyfTuaVjb3QOEOlc3V+0AzsLNerVQG6r3GMnb51FnNAsbjQREcn7SI3PkHS0/gU3ny9WLQgDBuW6szDzMsIe7561eDb9QY/SdDRUte03yYJtvEyNwaJvGm0qc6QVotJo1LkBdNtjLUtHP0B59HTJKa8mCWFGAnFGOWEIuCEyAfAa3jUou0ugUYW6UfE2zkqwKdxNppb65xJC31t6bl8MXpidDfODI4lkC5qM5aL/lqOcehlyR6DDdXVxn+L/8YL+97Pp+9FtZFIPQ7gEpkJy44oOQ6aiDleyXOOPB7mlLoYzVOJbeCto2ZWOdVn9+u6QIiYgL76msT2I56gddaV8JGJN7cJ4kKunSuaurqGl0K64ngs0csQMWIZHYjrMr7xfDF+/ODFTZDWnKJm370A9yyIXMiOv9W2Tm/5nn5H7DVoHDll+hAh1qfVKbGgLQg7chA1vJbToCjzAQpxVL05SiP8r6sl+4evfhoP/+VhoWxjN9CANQbq/QbsdCTwqHUw9ruwhtlC+/SVdY1oKLrbnoADTisDTOIXaXJ/89IaYZomiEH9c5+HmBFU+XpaOy0qEd3yYXM1LOU0FMVTRB9yPj2imD50/Eujp1wcBnvgJSnHTXUFaZOQIRUmoIlH0g/pIrlMvFMsMuS2XZP3ykd1Zm4mzDS1VLBU8lqMmudKH56zRxHlxHIb4RHw9N3A3kJrD95Se6a2/7tuXSdezxyW+qReJRSxJ38ifTrZ+wEJW0wWl54auXA2YCz5SMyOwKw3tic+HjjsYWWCn5KbizwuZntmzD56yBFJkI4Gzlwkl3HmzpU0z0i6QybmX/s5jyYENA3WcvwiOuFYJpxP6ZqzGN3gZ0ilIs+Y4Nh10XaU3AwS2VG01qZhRCqBfsgv0mjcOrbJ6jelyesgh8+Jdkls//l5Fjbar+2Inu9o9P8wOXYUsPPYSXPvGCRSwJhARshMWfTn4FkQbRxk3ZJtpN36drvT4QMTJY4jgbkiyt8LKGv4Ecq2dfZG8JIba5gvvGOiesLN2GxIwQriK82zs1YjQgumetjErPVp2MQyziCIQgmJm1YLuHy5WLLxZPnWBTM9z/nfQ9CR/6wSge6sZjvRJmdbJB3Q18j3k2dbMQlbH5LBbS3qUzP/YJGKLRMkM9iZTtdFPL05SaaDl8jlw8MypHWdbQw6X4Uto3JpTb7Z5qXnzFEaT+6ZhDmsumHha1/nzUk+NARZKK9/wxf4mA3Y0eBsVKODaTUmcWbsQONJ+4hvJSKRlYlaogAGvw0K0+oi9CwyQl0ccdnwszZP4Xul5kA9ivg4vQ6Nwz38CGA9Hj94WTuOwyj9pGkbYWcDFtJyK8mgbMw2tqOzkbgG4iPesOT4aSBvrkQLILZhD/ftcY/Hdtqv9yCXrekRIsI2hoYTI58AOGuxfgrDj7PKRWcIjU8zjpyx59Q6vhj9n8gk5oWabc8eMf232EJ82arF8ygzGW10b1YDdpYzdDhq2ntGfhoknLQxGr3oorpEf6wPQEMi2nIlbfI05OEIPPMFSFOZqLXo9vyrbnD+Ve9dTozLDqBjY5D8fVaPijskTp88ZZv5yJBvmPIUd/ONZrkY1YNjQhbjaF/4rxfdEa50w0Tp814otod9g/f+S1AmeqNnsMf92vRa9IJa1ImJoeGmxeAtL++9aZ5hI5Cx7ezlaFTDv6ccqitJXFrqMTo2seDgnPiMf8tDdCfoRtN8Veb8Fb5BV2liFWxE/+eSt8m0xoeSPyvzaWHO47B9hLiJPZu/KNbjaUxL1XosZ5fAxj+X406avj3a/ubPNHt3eu/zzuzgq9cmNGu3HmTnd7b97UZnX8DIapeRuy5ZjSWhDDm2FNFhj5AjwVxVDSl8vKF3nv3z7fDtcBeQHx4ND3b3Dn4ArR/+62i4u3eqT8dDqeX9Hr+uP/54uK/PJz+Pd4f7tuDkaPhqb2d/PPzX3mlIwPrT3v6+9vf94eHp+PXO3j7qvdo5eDXEKzzsDnd29/cOhviNA6i21uHb0/Hh6/Gb4ZvD43+j4Oh4OHwDKzAeTvfeDKkGuqGpaC+vDt8c7Q+1BtoxA//58Cf++UyGdI8FPSbMQkZH0Ek5rBMHniXHnpcQSVOS29gwJxavPiQZr+vJ6dtXP42PkXGWYBaR/C6nUhHuJiuETWXTmwOYnE40Kc7s7ghSMxvwXiHo9/LugPZpH0ke7k5J7uJfnbvv4xm9xmkM6rO828s+xIt0FpGICa/V3T8PTzombUdILVQ7kk3t7k388fz8+vkRcTACHW67g8I3yZLKpBt6geCSO2vCAlWi1oiKvPpxSHP6x+H30DbrMdx8DD8UqESzCpZijCWqkX50MJpm8xwgep59//bk3yyvE03Op7EeEFtSZf5BqJNl8pPlDi1Nivm0KjiaM1tNwSwOX78GuHBTMywK3s3ya/4LRTAUlYeUj4ubjeMsEKGpWAhTdkBASVB8dMjIgJk+o3ntD3d+1sf6xHFOF0GIRgsqGIKsWYZH458vkWzELe3kxB1MIyVn5tCzYCY/FVso9RgqhuynXwEBm9WO4UnKSfR139880dIcLqcE4DG6FL849MaZii/0sK96EgHbh8c7Pww3J0GjK+LLhFsnhTPVYzHtnWA6vDyc6ATG+AAsE7kD+fQraaa05ZWPlvydsE2uhnxQwSnHIwpoYQtnEgnFB2oTnIqawabLp60X8NS3nGYiUHy983b/9EF8PWAJplzlfL6JEYcaTj7C1ZjMFjD4yqHau/38mjT8JF4QTuXFzd3pcrWblu/vXh29Le9KADHh7yW19eL8/OS5BJc5XP0JUfB8Lk/W4C46IiaYX94NaTj5ZUdMCndyggwUyRwRMkaRu11iU0hxyDJWOrtjqJ6dIAXMblqYnubhncDG3a1u5v1d79n5+Rmv4N8F3d3Zi1847uih82wSlWRZOqcTkk0SEzcjvDXKT1aGxHF+Xni8NP7BtWOrGAmiDNYrRghiZr1ggmOg/DWngSz5ZGXO6D0RWJtsxv/z2OyJPXUvmbwKpj//RB9eoO1mmfRgSzkzihNMxTlVy436SL4o3h0/96k5yCuSFFH88pHjkk/JjGpO67N6n2QfmCfvvz1+Mwa3HL8+PH6zczr4snTl3++dnpwej/eHB4Pt0GUUbij+tfmKwm3TbEiKCUlVbJKMclmv15MzlM7QLbJPu4Fb5BWVD0scSxf5Jtjaep0Xy7hCkiCRncwxnHfI3CVWfYhxRAVIOiX8nAPfr0A4hT1Ld28zwIw2AarBp0b1zJCNm+T37MWBdgt6PpncTWoghh82wD4KkfADOZDNCQKpMM0X6yWniw67oSg9RKK5yn1/+y505wyw57VPOYLcZKsLZRWMTg5rGukc/ER8VH4I+x3IM4xVsmCDWx3EvZdN2mhb8G7R6JHmo1doCtszZGhRbTi8C8X/aM5FbAUv5XAEZwahMWOYtczEdc+BF/8m0+7rURbq+iwbscUijLL1YtFhye/FTqh5GLUCZxXpujVKsvUS7sXEDMkLnENd+oydpzSzmk8Jk6BCTsjoT4gjwt9J+jaor0HNFedDAM/4gkjBe23Zc3ak5VjsgpJQ7rVZrWbCy0bSSkmz50vnTTRmPV5ga2QCZ1R+1xiIjdcsBzexVT2mkcPCh5NzWVLVlu/FZYNhtm6QUGbPASR2Cmr5IPUSqY3sEnV9AhKS7LmDo+l7LKKL6EtiUROM3EDO/E9GnaZ9w6ahYWD5uKJVivgr2zRnW6+vjgbZRo24P+GBZmW0Un+zApSOe+fJNahhUBe88FHMxdDk11xQ9suDuy9P776M7748uvtyffflMOzUcMzP8crrYrjwBxIJJFWF5W9d5mhdI5ENeHg+ev/ZM1atiuRDmnPGdp0ux0dJJyoSdDitmTRe+3JOnIjNa3YYQLZwvdIsYpw21XRA62Rb6ZFiVIKfRSR4d6x3QZ1gnilRhnSG4WDRdUA6edecUjI0JkGPZmhMWMwQ6gtjEnjX4U57bMKLE1aaIOOFPTlMYgxxa2akpj4h2HoluaCguegvyMcTzmkwmaQZ4QzxHYtTQuRbzub9RwBowO6YYO5hUJO+/Rj8Z3VYaiye1G+uHdO55rI9JBJYQiMphUq1NTsh4OJGkF0SGzopgOOQQFiJykav356+PR52miSWH72lW8h9JB7T1e6aq8X2J/k9SypceMFW86v8mhVUYLMX0MOMnOP0dKWKMPrbsvNf0d8GQHxI2AMwP+0eKdJGDQTHnQXI6ljAclAmM/rBcWw0JG7tL78nzaITQdHvDOjPyTM0yCfGBJ3mRZLIQHBJTclCTr2Ls1A0rnDEcq8x0Na6oUEHz6XaIOp5fdSbEgQViovZhWxmzey1Dwoeem0SByVZkxzcm2X6P8kA9txO3fb2TcMc5mCKT0srcxNQahUuTdhQI5eGXP1R9lQ2hLjoSYYuExtxv1J0xcaiYMWfd4LnJEnJqrTAj4EOGWoTVTQZqYhGHJFpLxQACVUBSehX/bW774rLAWg80Psm3gFyYGTiRfJuAYCA3q8Nhl9GSL/HFepLfKYqw8/D45O9w4PQSoq9kCTHr0c2i+hnb6kybVLxK6CE06dYbPEIrA43ctD3yLqjOU5zSg+maeYO4VmIRTNlssbmyeZZJ/GdGgkMXltv0a+3s5sriWBeN79/+5R1omWyhWSRl5KgxQ8f4nTp0rkxyAOo/ZOeaWXP2LP2xJOYVqwXFe9LFV7djUcuGg8jdoF7sCO5a6E4CM/LLiIXZgh0SQLdDBnq+IouvgbI5Cmpcm7WtNp1mZWY09yUCDM7gMHORETF5tzC/1WKMe/ytIJWMF/WnA8m11guJq3Pv0atcWXahj+DJQtkN/tE+jF3z4/1dQx/Pni7v98NjvaOhvR/+DtbnSKfn6bM5tb2s6J361m4u7UE0Dal2fpTXT3gxDJdK2EQhqC+M8lb4f1WwlYr4gRHfgGzqlqJkwC7ajg7Oj7cP/zBSwP2raTtisUQr1l4Vmzb6+JeFE6BYbODNS9NY1pk7kTjTGYccIJEZrXb7Agt4InXEFKD0WxNWKSXVxWMz69+Gu6Od/eOh69OD4//zZmCk2r6ghculApjdaRw+jKvfc1utjvmgNQTdq+QQN93tnYxvveR8030u/Ae36tWiCAMlx9eUoCXJZv5Yr2tBZowLL6/xKASc70bAKieG2s428cQul7JpYtE0zls10uEK8fP9cRKymmpgPfHQxg72W4NCgBXf7BVBOPzTKLfzoI/fBFsXVbBdjD6jlYfe4whjLGCL4Ovg29QGhiOojFtgfXZsPQW/uFlyBlf8fPrMPjjH8VO8F3AAVPBy+/4Cia0XV6l8yr4+jyTgrCeR2xXN/Ahs6ultMYY3HUcIVsvL5JCbd8CV95lfHJlH1KvZ2x6D3ATljMz+tcOvvNS4qugzE17SZroY70RoillWBCceaYGM612k99m1i8OHePwaUvC+27OJn8n0hznl0mWsDpJQtv5VxpLDuT05PxUTXQ0H7Ey1G0OPyaY6eF8TsKf4e8eJg3sXQSepcE3gabI/hN+j+qvFzEyg8jDj3DvwMQKoIQnj32QwvZeZZU8iVnP17KI544Vpgdi73BNjzgx93bobD+1was5DS1v+1GKOODiWt2wG0HCVN4Z1t7qsEe9tJyllxB3GvE5X3AAv0IefD2Z5BmEWM12VPZrSKDaMn6fODxiJ6HeHEBkw6QNvSaVLZE2evWu2DY3sAYg2H70xNLGIrAEt2EpqjcXV2DElbjMUPf8Kzvh869G9y+00O0XShthr3Pc3ofgab1GU+Rwt2cMAaOu6UxfmU03m9kIJ3Wg14tXcBlHlipwf93aGoiJnq8m45hPThbd2L5OQ9lwPTjspX1SK1gkqaw9E6Y5zqUpxFqRuDUbVez7icRPh9RdJTsxOBuZ3Bnp3Jo0DC8dl1P4+SCGtoFs2eX70mX7hB95YQxhzCRYYNQLyXgkQv7qHqd4Niv0Ik61uCMABZI/NEH2G9IAYMSY8A0W7bH0XmZmTIhd6KWw4xh5POe1VeATdw0nAmslTKBeiYTDOjPh8M66usK9tub3nppxxL93lEuM3qt8uVxnesUZ8SX6GFegcKTEYn2ZZvABWncEyzo8SWPmsJpdV0VVWPyMthR5tj5R8bZHxliSJXoNJiuv9/AzoKEzPBGqWM0UREnmmOrdOJdiVMTlE7XWnnNzJ0bPAPoMbjGUe/ZoWGuJlHHQwQ5tomRfJ2Q1BYyqIy+O77FrBcwhGIxsI1s5G7j45ubVIETsd5eBaoDK9BO3iPlnb/DvQ1yksH2y6VuVZRIJX8v6SIgcT4df7Y4R7HKw82ZoZgqquptcpDEbCi/WKdFOgTvm8rVbDGq3IKqr75kdALTfFk1YsCj0nHsbl3WKrWnDzLEjRv6TKlmVdz8qiPh2j9r9hobqGJc5ZMemYagbuBI0KKWbMHdvgxZDfxChPUssQ5fjc/RLkmaZIUoSsM1WzddmhJt5C12uRO9E6Ybx7ez8/Lo36pyfz56HXR3BWX2gIz9hvyO2ZaT32Rga2zQn10mvEaCM5bJuUUUwMeMZM0Bj1dSB167YqV0K0yD9pSCwbY7Rl/vjZuWeN7kwxs2Ilnu8iEkxvRqba1d5JoRDG+wClHyJCDWjwoitQuNBWF0qVVtS6wEHu/g2hKaXDKjaNFMxB7ZcEJfpGlMVtt6/21RuiWJNVES6ZfxxbL09G7fc/eqbugjx1gvNwWgzItsbs+spbvUqIM5wWUB/C/zLs3fMMUn+EmpyyYmc+UoguReZc8bwPUzeLCbfIfUEmyighyGqEdmztU8Jqsgs861xp5okvCnjW7zEqF3dhy/0giAqSjAcRdlN5FNOGDBbDJr1rfXDoYGK68ViyeJREUrkTHR+fgZcHHX+FgqoGqud/Fmm2VguAm4F2+dB1NDlVX7WYTMamIMQszXaOTMzr6nhGLqvks/tUw/d/9UMxHAq3Q4bi31rq8OtKomEm82vE5OAESAD955PXG6fyab3ZNMjm0wIx4bgBdeCDiwwFlpARv2XnY7pY52ZXrygaS+pQFd1ga7oz1gcnH6CAtYfyAiZMpv54PC9uyhUcimIMqGUOZ2VtZjnL4J/soWH07+46+pKvpxoLodgBM9SmvCNJKrr1V3JtfGOdagt2qtoF3ip0x5JyhNZgo3zjjWLFuhI7W65RkCQkcSbd9F5LNscKGaWLZpSWDv3wG89quVYh7W5Nb2REkpjc0t5kjqortwL525+j+2V2dbnbz7rqfhe6u1vCz/Ln37lu9Y81bntdkQ3C1/D9DK7tV9953eGbYWbqXUb/HNBC3sesK9yky8kuUV/p/nFvBCojYM3bQPQ6/LMSppktzDRcXwfLopq3hDVcuau2WxUf82LGtbOnJvr9vp8OCy2KY+dhV64zq3BvntOUc7ajFiF53ywrKHk1nVHMywHiKCMBm+QN0HMjhuHuCQs61Fa2Y6DNZr5l3aaPXqEBH6aiMrQ7usTBWuq06KImz8zzYz4kvpO5wHaJ40+MekCIp3HfLSEhA9zt249l4Iv/hknj0q95hSF3sYn9yhrdGyS8EH5dSEnV6hS8hGGdEimXK/L5mOuBH36glqaL258eyAGWNHGcD6AtrN5D54+/h6fUNN7h5qZpGE+8fIMNO+BJpHLSzpw8H3DSFI7p9co1CN9nvr39GvwPp1cpWGsabvfu2lw18u+j3dx2Xczuwlfggep7gKDoopT3FHUDVpvfsY/Po9o9gM3rzjjvTmNuN172UxW8DQ4ZBixGBixSswepEdhkYVs0JF3ch2QWF2SgAP42WAvxJCv+gNxYkjLTVyrkTrE4LtYOJlpZuwl0tWJ7zxAPh2+KUV8DLj4agdqeozYQEvRigQ7Iqqz57JB+vdMEuFoPDL9eZ8uFlZY2COx/X3KF8pbhyjr38l1YJyVcoMuG5kmKJsEvHfq0lzmH5INW48ekRgYh7+EuzqRV54tLfTjjHyx11arOWeU12qI58N6fN15IcELqsCzicLLJO4sh4jzl6RhtXgsL1Vuyyw0YmgjX6GnWprRmjxaiJJJ4oLF+ehvaUf9Kufnv/wt2j385eBu93hn7+Bu72Dn1enez0MMWptQvbU+IL7bD8TbG5lWGdWmBgRWR2rEflBUhhljYJ2kkhHAf6b6SBoypk0HWG6kYfHpej2HStf2G52F5RUHE03p/+qvYnMNjDlm4fk6hlmaDeCprWX/+dSqNyhWS4iE+LTYJlUHjVvPWMW7cFuDtzPuaFTLH8/UqV0k6AbWi6n3jg/UDmGr9JXX2i8eoWe/Nu6Co2wRZWFupHss4oJvL8PNe+peZE8dJ+D107D6eX3EiMH0ip0iGEAwmbRcWziZWCFVCBMf5PzPzjg+EDngbib7dU77p7reP3Upo73qzN3txWniun4+qSVn8vyVjn4nv+n6OJGvuyFI/iZhBPYknMYBcJi1/jYnifTRvxpNSvQsmanuRyRIuNOD4QlPiEUw89ZABE5RwKfBIuvWg9fg7ckRj5kfTg+PjugnffB6b7jP8QpPc5A2XZ3HTkut+zaPijQv0upmP88ufcXVy9ZgDWmeEc0cl3/c5yqDbjpXbYg3D4ajGVEKC7BPBkllHZs8rOJONRJ+093a9Nh1nHtULNVw4VnAqPtwcXPaoO5ohb/PnLjVPNln/qoZj2CNUfqjlatcpO1Hw/+f5CBucIbf2MNqYjEG7T5J27QZPo3MQO7jPmg1wNV7k6SycnugadkFtA4YpH8krHvLtwlyC0yUbOUauMon21qxme2Iibz6Zp3b11p2Hzh0oHIbr4kmKu3ysBve2XealtZctr7gBIGNW+laLvFl7iThEZr7RETXfM5+1AKnWC4mExM3lyEYWKHKGKFN+oCZOJWdDViCnD8ZGE3jgb+s8L1NNCKX22G6LgqJsG7xo5BkCrCbQSKdPe8EvWfBKxn1ySqZDsKuGUfHWZ05eIiNi828s7A5qgVPEcN270dXbxiAsOD4a45rSQ8dZwf6VnLwsMnRpvljO+NmUpJPb1yLAUqSPnhDQH7IWv+uIy+Z6TvOr1G7KKw1alaiYR64VuG+Lfzlcw0272yGY+rzPzPRuAE1zDRn9Xk0DdA167uacx425YwaC+vyKD91ce2RAiamTjbXKCy7ZvbAka/VqXPLHNSpZby9f2zW9uwTW0xxxoEl01IkQmttL/0Jgo2IQbIW8KGurq6cO3V2KM/ko51AZW5kwd2wymhVR4olVa+c9VGZqLPZgJeUSTkf8xE0JY5dPeHs835DZFJSPQTEfE0SmuP5+QWctWP87tzJmZC7+tH/u/PzZ6HxSStjqsMb1iEyfdDqG8mvJy6o+mw7HQYsOwePh3EYXla5d53gr7LmTew2roFfBX81x/BTQQcmzwZYlC5So+tnh+7Uojs2AOyEZKLdt/t8k6+7G1VZlYSdmkAEBHrYy/+6TjrsanpLm+vdkbpuAzu7bqFUBE5x7xtGRwoUOPl4DCVjPA51mTiVkB2kDeI31aAZahzBZ6iJ7k5tE5UwV+3QWLr4Mmx33j0ug3+cHB6wnctcHd/IrsfmM77Rle0KNqGOODKwd7Ll7GP43Hj3enB7e1y6vRMbSQyS4qGLrX+twlkPDrdXWtOr31QPtSmX/mN9MzKSUcPbpIqZZ/jRkg1Pl6hrv3IYclTYaPcGgH8T/RaJWVpU2zqB1EKT6aZNn5VDmV1LjfXQr6+wPiXkvhZg74obuu7x8Ie9k9PjndO9wwMv9B6Xch/+Mjwen5gULrchp4Iem6h1fkpm9WeC4c2C9UoC2u39RnDbyv3bb092vt8fcuvpbJHI8S5OziE3BJIwx5sOgfIZr2/wzB8XMfXX+zs/8I3p//vF77/8w9//a+s5B4Bp8iYc3FS7nsuok15mbIpFPuoW97OG8sifvm5HI6wIqc9cAs0qscd9e/xoDtA28uI8D3i0NhZAsqOwK2nQgBPOUee1aFiQHkGWc24b8o4k1hDtqPbSShO1Tu2hYpNspnA2UNmajt74xkkGk5nILRDaxXXAQaUgqjkn0nQ91Qeb1TLBICCpTp3rsUi3IQ8i7JtD2eG6hN/aFLjRWZu3PyuGGhYf+joE7yQfzWIZF+n/JL5noP1IsLmewc+40ZZrmrPgPfXEstHMJYdNCZfLSu//5tJYLsEj7e5DUsQLj8k5ZVJiEAaGg0SqPtcyKHQeONbv5I0zZ6p2RxC7G2kD3HY2r8DkuMC+iOeNV7X9cxIQdlKCP8LN6y7tvZQ8vTOpD0F4tHHTpSxYoyqLvH7dRloLM3VsXA/UnlMynj0zqeCeRQ2Nw0S1rJPOyDk86oc15PaD2dPSH9Sj28zB+K9sMrrL9IMeM1yy7CCBe5eIQSha7qHH0cJ3OOdhZGPfR6YCfyPui0V/ziAHf6cv9KturLYmK6M+D1r5w1YtZt6ZZR4wMSkssWejzoRMvw13Bofp9+HKjK6F/LFdzwCP+KX4hBYqultLm7kuW/OVP+BSOqldCaFGVD/PhkMX3ziqrrNBBDMO7Hhh1z/N7btMXXjapm+y+xBA1W267zavn9kwA/pWTHOtebWevvcoRt2419KgEU+M/lf7wJEITsVZ82Zi0AN1zbYz1E6rUm9yZagyf99tW8JBK/X2l5gDoPxvi5wYx7IcnLVHNf2KsCqftEAA5lIvBalThryKtBcJdT6H8VQDxfSohhgOo1vlUMRnb5klaNi/FPv3aOq1u9hJs0p2TAr3T1LaWFcb9X/HcGFSn26P2HlbXXFx8jGZRiabW5mviyknB8EduiHeEfVGkH7JGYCXOXTTWlIL2VxSaRLU6Ij2S/9+9/8Bx/q0eA=="], "demand": false}, {"argv": ["/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJytfX1728ax7//nU6DITQPIFC07p3nOw4b1USw60YksqZKctJfiISESlFCTAAuAllVJ3/3Ob2b2BSClvNzqaWMQWOzOzs7Ozjuy5aoo66C6q/5jXpRBnizTTrBK6ptOUBXrcpoGWR4Mo6/SRVLV2XSxruq07K4Wyd1VUXysunkxSxfZ1Ved4Cu97K7u8OuLoFzP570gL/6Z9ILD49O9vVed4OL13qtglx7lVVDkAV6pLvMwDH9IF6u0rAIGgu7uVtksDappma3qimBJ8zpIFkV+Hdxm9U2QJtMbfdoNTu/qG+rs6+5/UcM6yWdJOQsIkjIp72iUxV2XBrjML/N5WSyD8Xi+rtdlOh4HmUw+yfOiTuqsyCu00rvTIq/TzzX1Y2/9oyrc86Kyl9X6alUW07Tybt256zpdrubZInU3smWq0EyLxSKd8tjd5GpqQHqbLBbJ1YLW4pDw7V3VRalvYpEIOPPGKf3UJ/XdKiNE6YP9/K4THNO6zi7WK/RzcbdKf0pKTPUi6JufUXgRxrh3dHJ+Mf7+bP/tgB6+2guCLwj7hIxZFVyl9W2a5kF9kwb1bREUV1VafhLMBcU8SIJFURGaiit0dJlPiWiq4Cyt1os6ciDEvcs8oD9alQvqqVjX02KZSgd0taQV7AaTSVqWRTmZBFlF94s83V1keRosCcvJNU2DkFpjeQn7U6DeLDJ6LlNa4XxKdNQj+q3lZlXPaKge/VvaGzSGd4NH9H5jnWZjfomofeFP6ogm+j/F1fZZ7QMFhKWkZlSBkkqsc0lUWdU0nQo7IKdF6gRX61paZvTgtig/UqtZkVa0C+rgY17cds2kJrOsokWf3kwCuqrp7XVW3VBLjAGcf8Xd0m6h/tEb7QUlNu6xa+EzPWYzb7I5Y8v+NIN5t8r0n+t0nYIaHUK4bTqnbUXtxuOoShfzONj9C15TjLgVCeYhMHOPRt1s9oi1BUrS2QZOpA2AegxuEqAj0D3GPCKrQ1kOjE0vRjLUjtIPQ93hufPyzRcFoRj0DBYxy3JuQDfCkG5k13mysHcuBmfv6e51WaxXMk/sknJNW5YnJvTsVvtsnTvCDfB/nSzWoOTGHeZaBElQJlmFzZnkQfp5mq6wd4JsTm2DeZItKrvah3OlHek2w3Jmi4VBUpDMiR0EE53hxOzRDnpCYzDMicxswhSRlClDNL3JFrMyxahKVzzTibxF7PSMeDyNW6ZrGrAKPmLURNAREBKLnA8FWrRkhj27SOua2U1N65TPFmlwfvj94fGFT264KFbCJ/rBcB7u7gpo/Xv595EQTjcx1i7PrP8nurMTDUdAjoydLqo0GFIrWv8Ut/JZOIpH0ntSXn9C16EiBG/riFjxMlomnyN91gn2uq/iuGOpZWTIOJkxj+kz4XSXBe3BIs+mURy8MLSkTQtu5hh/FzQIIGgB8tW67jOVdYJpsuLDht7EXZBRR/hM1Q/LlA7SaUqwTm/S6cf+u4SmGBvmlNRrYAtDdR1Da3EmAKEtibpf/2dAeyPSO3/oB3tMjxuz+Yudawz+Lmf06dHZ6729/6TjWacavVJYlOcaYIRv0j90/FJnRWlv00v+7Xl4rxge7o0eieAz7HQ+wBXEe/n3MfQYMA3TepFni3NCqf7e7Ovu3vzRUH4ISnF4YWpRwLvVapHVmG4VxcPdVyP/lDDnk0DS8efS8eery2bnR6PpJHgoMBI7eux4kyx89DsYU4uLgtMIwJbZgONbgUcG6gDvQLSgGRtewLb7UDgSjQCKNWBZiPp2jzA0QsZKBjRjebkrB6Xj7iTtdDFo5D/32reWRe9u0pH/etxYJPcK70HL+WUHjSFe6REAuajH4lBHbrAgl8vBHzwEV3d1WumjpZEQ6P6xbGn8o0939N/iNk9JLKhxyg+pMbZ4Pdr6ysc0XY0xW3tw8J7u6NGBlv5yMvC0ngCfeGuxzKYk+N3xpp2tIffddYN9Qu/yqlhkUzor84/g0zptWjZICXOSLYrbdGbPjp/1sJlgfsT9cZCsl0n1MUhWtBNIFAgmFtIJAy1SRLGYMSwgLHo3mxM8fEIxB2kx9Dy9pfkB3V3Q2hi6QzQPu/d8C78eu/dF1b1O61U2i+LHLr0Rxvbl7jrHfKJlVuFIHBcfmT3GhhmLeM/8gHopVmke0Vsd/DgZ/3x2cnz0d1oD/vX2bLB/YX4M/vb2iFh88c0334AEgQPgjBdLuALd0VHq8s4jY94y1Md8xqM5EOhwur2iDUnHKNDjvaL7QkikeZtJhzqb3tDTRmc73Dze6MWAikX1SGWzQ2rY6NCbkfkDnN3bkjhupBugm/IBIqwLUghYx9Q+5mMyFgzprW1dzkkFvIk2Ybf0xMTLJEAcgaTdKN4+jTUaN2aRV/2IXwRfjWL6Z5yg0RhneOvBUh/ELUiAn+oun3odey1Adbp3eCR9NM9ybLtes+GT5GmYz3o1S+qneM92tvMkxyFm8xTzUN6BW453HGUf06A3X+fT3sRnghORnqH18nl4YxeTJPr5nFRsEvCEpd7epPQYojQ9mrkDgiaV0Ni/m2rsYcFLllWCoJjpApRtbhNXYwTHjmJKkkrGjCm6SwINQNlUIhQrcsfj/2K2wDuCZw+jfXvVPFZErDcLuiJGGpGOQ0zBauDD4YhU5lH7yO4E65zEY78dGpGyPSLcYa0IknSR3Lkjfq/7NS/kReMESOnZhMecSJee2hBURP/VnBh2MOFnExySrH0LMHTSrzJq+2czHzyDpcacl25Rf71se3uD0wgrxWPqmR70+gGDGcXxdqHyWzuIt2TcqloQ9iNGx7ZT3S0AUdA8K5djmBEisS6kraUw9pChauCjESMVWqS9tSExqYZciaY90Z4nIJ+iJHTXt9mUyAVaDg7kVVpmBalyK9Kf7aF6QsjzDB6GT6d5sb4msrtKp8m6wmFudf9MVXBoR7Ru0GL/Ad0qpbnOggXsZwxZlWweroSGioX71CIiip0cxsc+mmzujuHIqQiKeWfSaaK/osmns4g76hJPIu4gtihvSI/fCUu9SmV5aJo9YwbpGNuAirdTsAjRqJ+RYq2xiKQN4hvlHWv2kwmpVLTAy2pCzOw6+6QGp4p0pNl6kZZormIr4a8wQzNRysCO7AlVNEDXt1xssUncU5tHkokI2VCEmbppxGRdFxUJZGlpx8hq1qXZQDO517uPATqAPWMSNvBrez6sARkW7So1fZEqINAGRlif3MsNrz+W3WDiulpCrycF6DrJcs/0sUxWYyJT2iHpIsJxgOXztwyhXhkYJLKq5zaQPFlk1LOcSP3gT3u8XLNsWg95IS8299Jkco+eiK/paBF+xo9YrTXbNkhXp2WZcM8TmgC4euXWRO2e+XRdljhgxBxbGXvlBbc/JQ46+JxO1xAAYYIkCbfDK7ME1ahhmBaCt0Ke0obKarNVGZub/UQMEUtxK3eYeuuFeUd41CW0RotkeTVLAplsJJbx5pxjRarZJP/tbMZdvSQqJQW0lMW6KUhmWSaw8UXVTVKSToRbbp8YE+9QdA1eAiyTtwp/z1IS0icTPe1EVZpMeOvQucnMxloe0TvNqqRdXdD2AkPiYS1Tg/0VHQVLMCYizk90xBNxwK6afiJurybJLrdUta5S2ysJSDDH8ebkbmU8ZYyQPUFnbc6W5TxpojbISVH4Er9Its5yvtHFT5LxiKiJOCqs/cuyKGrTrYxkbJRmZn3/XZZUdBQWTBoDOUmtY+0N4UvYn0KPeryVHJBie14nU5ZUmKVPP3q0AzuAW0sYXcKcJLqQiTUycNAwJJombKmOLNyszPw8PvkxbgvJTcXE/LGe2BcQSDAjahkroJFxMnTFIp1iMyXl3TsWjMp0nn3uh102M+3SXAmCvoWiLUMb/MAQgx5B480WYroMTs4HjEDCCt3ZAq+z5yj7Y4UE3OHejv7YC+7pbZgBuLmxBeHvjondWytP+K7SMR9ZNDn6b7RiJ5DbSm1VW43hN8apJMucEFAsA7ueOnAo3GBOvI3YK/EpK+t1sqBTiq6KfAm25Z8xYv8AlwHFgwYUHDeVpLxeL5miLeHDdPgSZu6X0yXLTWHckIDFbBVdhZeXe2E8fNWzliv8FTLkJ515Jxiaix1wL1aEZumU5WA7eDzyDH7n3+x90zClEPuNdnbmQDodFCTLbsHkaYmjAnj8mN4Rc5h5M4OVOfif85NjEpT+Qatr2cxb0J1l2is4UCaT789OPpz278XvIEs/mXSDczGqtRoLG6r6OGWchEA/eZtVBTGsNqNZAdIIPrvubL1cVZFMzJdoZM7jq3V1B3nGPx09DiyTUUFzGzYSAgl9BMcnB4Pgf06+I7BY2AZTZlcl8eucV4JGAbdeJZlnkjNOT34MRsiwuKWWmYQYIuy4ljSRr+gIeto5WxbEoEkGXJfLLnZy1WUJHu5ZvnjGVRvsbvhc3d7RraEHNs5dmso5hlGLJKu6RozCUFlamVMJ5qtCTEymN+afv8tJWxo/Kh/MdHJbMWJRrsdTQn261Sl6QCe97xV1m+LD6d7Xf6LZO6eyBeoXfOCmbzHE4q13THC04Q+sQIXTvDHY3jcbg30RkEht0chDVywyRq9imAOVSJL8LhDuxU3p8MVg7FKnrfDXD4MPgwMa+z48HRwfHB5/jyNu8LfTwcHhhf46G0gr73r8rvnzh5Mj/X3+0/hgcGRvnJ8O3h7uH40Hfzu8CB8v8x8Pj450vO9OTi7G7/YPj9Du7f7x2wEe4cfBYP/g6PB4gGvsFdvq5MPF+OTd+P3g/cnZ33Hj9GwweH96Ia9dHL4fUAsMQ1PRUd6evD89GmgL9GMA/+nkR77cEZAegdCzNKngfMJOI/0W/D0QKZyxaR2uckqIHl7RuX1VzO7kcCA1hPF6fvHh7Y/jMzjHiWZJD1k5808ZHpBCT5wln94dQ3w6V/199nAKPZAlx7fQca8fjmmdjiCPPlyQosZX8cN3yYweE42QkF9XD4f5p2SRzaL96bQgmB7+enIeGw0jpB7qfTH8PrxPPl9e3r44pXOQSIf7jnHzfbqkezIMPfiBKOTBqB/BDREn9UZc5O0PA5oT8S2IQg0q32WJIRSqRLdKlsJ1iWtknx2NZvm8AIle5t99OP879RWFpIYUU3phhqVZUmO+oK2T53J5Rc8/6t20nE/rssJ1vppCUjt59w7kwl3NgBQ8mxW3/C/8pWEs8Qkku8JqHiSzZZZnQCD0Bvof3RbGlB8TURIVn57wZsBMd2heR4P9n/Rnc+KLNPlEDCNE/+BiJVOQMLFbEqoBDRERthuzRwmc2NIPqSu2k4qVCHb3VoExpbFhoKqL1QpOrrKhKYKBkbB7eHwxODv7gP0g3jGMRYLT+QqCMcizXLOzsw0uSy8Mo4tGWBRr9icnV7AgsQI9XSTZErR9crb//WBzEgRdSWoM936VXhPkzwyC6TB6WCeDfBMUtBfg5qAVo5tXa1ry2t+W/J4cxtwMpivSOAqS3YW0sIQzdmETsCR0UC9r2mekmJNqACX2Y7qx/HTCECm+2/9wdPHkfqU9BCPUqshntNi8cajj9POKDvx0trijh8Tj6fLhqLgNIoJ3QXuKpNaHi+XqIKs+Prw9/VA9VCBi2r/X1NfLy8vzFwFvWLdXf4QTvYYHRnDwEJ3SIVhcPwwInOI6Fvnn4QoRF8yRAOiCxFFuTwfhwwEdU/DGsCErmz0wVc/Ooa0eZKUZaR4+CG083OtiPj50dy4vh4zB/5bt7qJYfmap6qkgFpG57JHOlg9ZJCzinWx4F56yMiyOQwlg2y7EAO36sU0qayFbr3hD0GHWDSYk1Jf8Nnus6Acx64K390RobbIZxMKwWa+pWuuNCGjGc15VeYC+2/dkBHuXlTgnKorts+HGfca0xavju2mNd1YkKeL42P82sIpAnqY8aULv9ObXOHF5IHUuh6SX8Jl89OHs/Rin5fjdydn7/Yv+l5W7/93hxfnF2fhocNzfC13wg3P9fr0Xt+Y7hiAaWY1ApGGJqjD+UL7X7XZh9oZp2NhiRfbZbooVeUXlQ9rjk4nIN8Hu7ruiXCY17BkiOxEJsQD9DxgZCUuLNTYquABJp7Q/59jvN2CccjzLcB9y0Ix2Aa7BBotucAK3iLWR8/Ngmdyxtg9+Ppk8TCZtPWJupLgohG6CcA3FSGwczIv1kiNbwk7Y/UeR5RGxaG7y2Nt7CFnqkMFojMarUN0DY1gPBQsSCpMXN6QKpqX8onNULuT47ctvxNEIwvr3CsSjF/hijL3FLUMPjaRbqrd9CGVSFczwgV5apLlRkEggfRUz0KzEEMwAsxFE0bQjD52qItPuEfbY/V/cDvMReojCKF8vFjFLfi/3Q3UZaQNWgDoOR2lOGiUx8dSA9OhGQFt6Dc0ws4YhBpOgm+w78idEx1ZiLM2wZnDMijUe+RTAM74iVvBRex65LZFV42RaZ59SsX2/M9hq++Za/jXxCPjSeXsb0/Oh0taIxVACROV3bJJtj1kObu9WjQ2L3C582o5oWdU21dQprnysm00os2eLup0Cu1XYUAQrjEVRx2cgIcme+2WZ3B2yiC6iL4lFbTJygAz9V0ZCjJ5ubDVmJpbPK8JSxG/ZrjkwrIkdNSFELRO3nIEGM9qot9kASsej09fN1jBbF2fhszsXoMnVXLbsl8cPX148fJk8fHn68OX64ctBGDf2mO+OZryYU/gTiQQSEmzPtw6faB0jkfUZPH97/8mz8a3K9FNWcHCZThcxGop8FQlitsBK540353QSEbvtOzCw2cL1Sg2e7OE1AxCebC9dUowqnGcRCd5xbARVWp+EfYBmDAVpCHCAdAVIJ++6U06GztjZbEFjxmJAaCLGxBo16U5HbNOLE1baJIOttLGTeIc4nBmpqUcbbL0SsxU0F72CfDxhd+5kkuW0Z+jcsXtKmHyvNeL/LwEasjsjmnua1GTsLp2fujLRTpOWWsiT9m3cMZ9ro+0pkcAyGiCNZAGNl3ZCAMmavNnFB+OkAPb9g7ESl43efbj4cDaI2yyWf3qoW0jotHfo6nBtbLH9Sa5naY3YXPyobopbVlCxm2O3GnyQ40gymCrD6M0y/t/oTR8bHxJ2H4efDg9r7qi1wRFeCQdUCctBlc7ookvizYxA4t6+/QNpFnEERT/u0z/nO+gQA8eyneZlmgogiKevWMhpDjEMReMKRyz3iqzSGoaADl5Is37U9cZodiUbVDguZheO0GduI1SVPDTDg71j1iSHYNwq+1fahzE1btrevm6ZwxxNcXCAHm5CSluFSxMg7aLueS9KlHLVVdkQ4qInGTqjMZ1+leiKLaQA4y/i4AVJUoKVLfRjqENAbW8V9ZuKaPQpWaxTG/sIFqoCkvCv5mOXmsP3QWgM6GN734FyYGRiJHkBixDQew1g+GEETwE3aKJ4qCrDT4Oz88OT49BKit2QJMfXI+vw/N1Lqoc2qfg1toTTp1hs8Risghs56nsG7+iOPbL0w3TNp0M4DIE0c09wbH7ZkDAS36mTwOxr44D5HXZ2kz0B87q5/rda239M05VqmWwhWRSVeH79QBeO7JLBjUEeRE0PYVkxTWCvgZWKtSeexLRmvaj8WKnw6pIzgqsU4fd4r0o5AENGhB3JZbB0kb6QsWkFBtVKYnuFusTXT0NpNhFnLFCfJIJwOAe6Nb121FgrQRB1clcFZx+Oj2GwMwkViUkL6TJe/h1pXvMpqZbb8rxKwmCxbDgfTLpXISat35/x1cru2vBnsGSRLH4x+culJFhfx+Cn4w9HR53g9PB0QP9FbOtWp4gzA/1Wl4cNA/IDuDrNgKFOI1alw8F2HZDVLwz1hBPLDK2MQQ4EjcLmBv61MrbGLWyTxg0+qhp3nATYUcPZ6dnJ0cn34/PB25Pjg3M6J77Z4wy5RAzxzKiZIhfFdQch3ECvpeGN/C7mRSZ9K3+//7fx6f6Hc9gqv24k3tG2uE1km3g7mq0Ji+z6pobx+e2Pg4PxweHZ4O3FydnfOaghracvGXGhNBirIwX5Bq+9/mleGPZgfH6xfzE4Z/cKCfQ9Z2sX4zvdYFmV9LvwEe+rVohgABfKJtFKVcVmvkQDy6EJw+L7cwIuMdcwRmz1wljD2T5WFcw3kB9KPB2SkO+zZ5bFLIVty3gf+/5sAGMn263BAeBDD3bLYHyZSyzjMPg/XwS713WwF4z+TNjHGgOEMTD4KngdfI27gTlRNLA3sD4blt7C//MqZOc0Ll+HwR//KHaCPwccZBe8+jNni6Dv6iab18FrOun4hrIlY3Q90AV8yuxqOa0xBnfciZCvl1eEErF9C115eYOSXYgosZxN7wGSdpyZ0c+Q9KP3VFDmrr10P3pZg1fbUoYlwZlnajDT2m7yM5NyhxNHHN0kn1LHwntuznpc3SAio7hO85TVSRLaLr/S2EhsTk/Oz9RER/MRK0PT5vBDipmezOck/Jnz3dtJfRs26VkafBNohtS68Ds0f7dIrkPz4we4d2BiBVHCk8c+SDn23ua1/BKznq9l0Zk7Vprui73DdT3iGKK90Nl+GsCrOQ0974WeUE5Sjtfrht0IEqaenWHjqYI96mbVLLuGuNMK5PmCY7+U8uDryUlwJsRCrGY7Kvs1bos1Cw0fU7eP2EmoQY7ENoJCaOGWVLZU+ug2h2LbXN8agGD70RDODSSwBLdhKWp2l9Q4iGtxmaHt5Vd2wpdfjR5f6k23XrgbNjuZI9GQujAZvyKHuzVjChh1zGD6yCy6WcxWiJUjvW6ygss4slyBx+s0cCAmes6iwoYLOK6ltXxxS9lwI7jdS+ukVrBIom48EyZhlcVuzUvYuokPDyrj03H7OPH9ROKnQ9pyxU4MTnGQ9Fbn1iQwvBBEp/AHEOO1DwT2VB8rSWRgi30xTRbGEMaHBAuMmjvFkAj7a3qcktms1JxhtbgjAAWSPzRB9hsSADBiTDjYFlGGaTrTfOPsE3V+re7ummhb/FrsQq/kOKaTXxygbkzgZiNZCloJM6i3IuGwzkx7eH9d3yAF31wfqhlH/HunJOJwFEWxXK5zzcaic4leRrQ2R0os1tdZDh+gdUewrMOTNGYOq9l1VFSFxc9oS5Fn6xMVb29kjCV5qhm7rLw+ws+Ajob4RVvFaqZgSjLHTMP4r8WoiDjZRm8vuLtzo2dg+/TvAcojezSstUTucdDBPi2iBIrRZjU3eKuOvJDN5yIgw1vJ3gJkG4FVbODiIhOrfnh5CYEH/fTRmC6R8ORnpuHvU1JmsH2y6VuVZRIJ3wl+JPmNp8OPDsYIdjnefz8wMwVXPUivsoQNhVfrjHin0B2f8o2Ay0bCprr6diwA0H63aMKyi0LPubeRVyy2pg0zx74Y+c/rdFU9/KAk4ts9GqmYhusYlzlkx7ZhqBO4O+hQ7m7S3KONpwx9IELj81DQi1KvmMBCAyJH8G6hZPO2gXAz7PtYxTZn00w3MPPtH4aXl7fdUXx5OXsRdhSCYRPQkR9b6JhtFWnoveGxbXNyk/UaAcpYLpsWVSR/8D7jA9BYNRXwRjZAI369xfor2cC2O96+PB53KylpEtvuZkToHi8SUkxvxiZDnGdCe2jjuAAnXyJCzagwYqvQeBBWlyrVltR6wMEuvg2h7SXDVm2bqfgEtqcg8v6NqQpL76dhS0ILa6Ii0i2Tz2Pr7dlIyPvNSUW08SAAsUCrGopX3IPaZqVxNJisBRyTQQn9LfDrfOwHSAJmxYfehJpc4fCUTA0p4QDOLikj3iwmfyZkiokCehiiGulgMmNKUEVuD9/G6dSQhDdlfLsvAbVr+3TuEQRRUYLhKMrvIp9zwoC5xaDZXNpuRuxc6R1bcb1YLFk8KkOJnIkuL4fYi6P4TSikaqx28s8yy8dSs2Ar2b4IopYur/Kzgs3bYM8oCmv0MzQzb6jhAN1Xyef2VxfD/8UAYk4qXY6+Sb66t83hVmU/wEb36/RRIQHJwL3nM5f7HVn0rix6pPc7GDmCF1xvxLDAWGoBG/UfxrEZY52bUe7dsmGTqmrUUV2gI/ozkEOzjqCA9foCIXNmM5849nOaJQ1UlAnlzNlMfe3KzL4I/soWHs51cpl1lRYJIjJe6j7LaMJ3kk/XbbqSG/COFdQt2qtoF3io02aFw6BASo54nuSGRQt8pJEG1woIMpJ4O23OO7JNMhgf2aIphY34dH7qcS13dFibW9sbKaE0IjNLgp2R1MF1JYXNFalJbHUP6/M3r3VVfK80UW2RelnC+pbvWvNU522JnG4WvoapXOXpLD1/MCwr3Exbl8ETz9IFdSvJJz2Vm3whySFd8uwaIVAbxS22AaCZfQaT6E5r4Eh8H3Ja2sksIKZf6DZqPmakhjZgl0snaWZgj7MGk6fLJ5ndh+pJs63Vk/xRmrqjAcsRIjij2TdjYmhidozawS8SlvUsr9y+Bxs889vtPHv0DAv8ZSYqoD02J4qjqcmLIu5+aLoZcT2dOH6C90mnvzL7D5HOJJ0RKyPhw5QBaKb9+eKfcfKo1GuyKDRxUEo+aHRsmnKK8RrRFug+iNLPMKRDMuV2HTYfcyPo01fU09yVxeMjjgCsaWEA5May8sHVyoqr1qsVNOvoO7xCXR+ecDJY23rEzpTunPttl6wgkUses3H6+LuWkaSRo9+6qTUAPPXv12fsPTkVzWdrT2FrKZK2wV3rkpwdoC5JayKSrwep7gpAUcMpMa60E2wtUoE/rkRg1qMT+MZ7rSvQRw0r9xJnyv06OmQasTswYpWYPUjP0iIL2eAjfJ6IXR1nDAfwm7pzxAw5KxHMiSmtMHGtRuoQg+9i4WSmmbGXyFDnvvOgTLXqmfgY6PxBNZwUKk6dWo5WplgRUZ09lw0SWHMpgqHxyJlUM7PCwiGJ7R8zrn1jHaKsf6e3gXFWSrI/G5kmuDcJeO3UpbksPqUbth5Nkegbh7+EuzqRV35bXujHGflir23WcM7oWeuqqT2hxzedFxK8oAo8myg40ZAzRz3LIeL8WYf3IjqR4+d+bZmFRgwp5M2TXVVLA60pAYIomTQpWZyP3mSx+lUuL39+Ex2c/Hz8cHC2f3j8cHi8//bi8KcBgNYuVG9tAsRpiGDeHmTaZNSYWskFi9iRGrEftKNVIfvWSSpFqfzf1H5MFDGmRQdZ+qYg5iQ+X/fY2eBvcceOGw3D6oaDiab0X/VXsbkGxhyD+JGpugVPrc+FfhHrLY61JURCfFpsk2qSxr1nrOJVuG/Q25AHGj36FmzmTttFgk5gvZhaIqWvdgjbpKdnrX3jGX72W+MuWEeuEGYhV//WmIufcYslZMQUsvuDBzE8CuJ114X+I4PdBFCY7pceW9TQC/EviPFFZLPflQm55BCAdlrkE8EG75MVHP9P1Yv9Rff/L/jk1RmvfviGZo+uzwb75yfH4maertZwK//15Px98vntan2alh8qTVkD2XJGzbXf6HskcUkrcULjhBedB8ZPPgaWl/mYKPBsI+/HBrhFb3pgiZeXUfwmgh0hvryM31wSAb6gMUivqk4/9JE5IzcuMOgHiYfbSJLghYeG5KtnrcjrjmfvQ/W47eYkpqcUGoUUXzaZUb7zFIlpSFIiGoSF6S4gtDBj/XB40EhKD4U6rfm0ZWBh46lmFlLn55LiNciJBqdqTN008BhVz03Z0/++MB6Vio7renldth0qKM10lVSmJMRzcZM0qf7zMXZJVRXTMY3CuYCL5Lrq/7OowrgdWolR1tDxHFJpPEMe9tjkGMcWG9Xt3Y4GhCX4ZW8kUZhMOZElodAbpyXTOZwNOZ/Cs1RHbKnuAM5R0+5i/kSSQBHTPSYgU8tEnIGghdgPE+SnHPvMB6NOxDuRdQ82B2oakx28XrmZNKmIGUEJWRE8ykeErFH7CsV0/9V+AHpvmbxxa3ucQJPyDTNd5xo1AjEODNUUDxeDEAqb0LjNmgwAcRhaTSgcbSFn5T/alnsMR8EO9zbEwwruC58LPdH0mps+epZ7krNW7GiJXnW2vCU3ZITYg7daQTIzDu6o+WKn9Z5x+JW8D3EEdKdptoh45JdsABTwtAiP14O9w/6UZqN23KpiSRC+o+PttN9q4sk01uEsflwczL6lL0cJP3BRJ85L1QxABHx43KYuArjLDTc0AYJLqVkstM0BR+VMohXE8r4qs6LM6g2Vd0ySS1Zr2Woh3qpFvRukvFEHAn9crXrM78O2i3/bDxfp3Plj/TPDBwgZrLVC42UZ6bL5KQGy3XhrOEuCF/LrmQWb28y6Zgg7E35/IiVP+HiBp4FlXlHnbm/uXABXpU58q6zh70yUICkJkmH5WHSYMMATbFSTcI8I1YVsX4kWQRkZ2K6EP3UbwLofijeHRD66JACCjgkQHl9DIuBsoZYOgjg7dFGUpoAQCJJBbfAEj+IZK64iEO9pPsSIN+PFXpMRdvzlH6KBpizhkoX1xpheMlvzARQvfsV/VwbO2GkW8Q8ZQTQhGMswO/3lu+NxOx41Z8Bc4nPk9/MMoIwytIxRSvHOSPK41eP/MiMKG+pYVmt6xTDy4Hr5Utrzr445fYwTsg01L5tt7k2Bdwd71myiE3jcMLILFnNyJsPQ1hL9EdoHvYN0t29HIe7loNg4O9qwGGVlPF4mpNyMOfQ75Y8ZPK+EcAHnBQ420T1Y1ziTZHhbVIVzO9zhyBUzPT4IvtgsWYc67vKRDdxfJpDg2Upc6P6dTNiQwTVrut3uhL8qIDENWmpP7IXqExAzs8vypyM3my1SfKgBirTXTZnuprl0xJt6MlELNj/jq+qJmMAn3aS/M7j7elFcPa0hbftUx9Y4bftVDlBZWv7Cpzvs7d+tXrWiqyXn/jerZM76rYHsbTeMrdrobv3mQYxkqZPzRMZ/Q1C3rUuiUdmc9KrXpq6D/vQqZOgdrexhmvvx4ZJ8oj9cyqr8/ncFjxt3jH9P03NMNDlMJT+fnP04ODsf75//yMU9XklA+Yp2q0TIS5kO68pDJPfJj/s/DPa59X/5ceJ/JprEEJpYSdjWgvmJWenL/HgwODjneKRz53AKIc2ECirCV4XN2DunKj7ZG9+hCIiEu9oeZukBR4vbXv7JIUBFvY9M0UbDiuHJShR+0dsmivMiqT6q9s9YotUfvzscHB144O6Q4oq2NtbXvmlDf+VCs91QecgW5uEySIvsGmUOTcDuIJ+ZS5ec3LGDHa+XDDU/Xy9R8gOX77P8LcRauZS6IByRZxQ7jf617xJiTflYLmukkrM3EuQZeqKijA/CxWlavi0kI5FgwGS5z5oOhV0us2N/Ee3s5pptbG8Q7TR+I2iXKyelCSc6xh1bG8RZNqTq1C8XdWAOfnXH/gw9lazETQfEwOhgWq5tMhFkYUqnH3DTJOJpzeo7vjOHj8fpdF8E30nu0etvunt/6gQnKLC0vhJPcP/4BDIZ7Hn8ZRX1frEX+9xU18g7WtSStIMsx9ehODPflPqTnDu1TWCmHa+nhnM2Cu2UCIcR17LiFT05PUFuc7aZj/cX6uD1N0jEVs0ubMCv3XidNKJZNMvei0hXAHfc/rA28n6EQhHER/u7q04Wdkxfzj7D69oJGoG3lS1YwAIDLxBOeXAiWiXO5U4l675r9BVOi22i5vmsWmIzCLYsfUMOKLMpssMtuxG8bqqYtWsBNNz+/CGOBuZWqJG5Wmsp5U0/CXjFTA05QXcnsDuZ5gwLlE7SxTki+ZgF6SccL60O3wREKoap9KM3f7i85ETPy8s4Fq/M5iCtGXrCKmNFOxSFwQBkQm68oPHQR6t50xhDkCxzl8pXU/CM6WkkgZKG5hv4tJ34e3ezHxe3n1vcN/pxNS88uxL8/VA6tsSl23CauXCqStOMh+G+qUCgPKxyeaqdsGnCyOHo8vbvhpZlO9+IN0u7xNRIK+J3EDhWhrS291934DNph7qiJLBHgLawfFJW6XiZXidS2hP2P5fy6uIneUixN5poN1gbZ93Rizgavv/+4nT0xiZkN0M2rO2HM3Yifn34ipSrnSB6FXz7LT7ltkMHFfURdmkm6Wdtg2xe5lgyuAS+tUGH+aYFtWfgftKaR6Kv1uWG5MxFC/E+zgdTZHUyMUajXkKyT++1XwjBw4f1F15eXlHj6E2vF7mt9EBI2hkmu//a3/2/I47U3R3txPEbajbs9UeyGzlScBN1FldgccirgUXV4Ab3Xm3gh9Nv/GpJoF92lD1HwOK7M9SrvM3aK90cQ/F+oqbhw//CHRoan2Y7bsrP6O9Kqi1X2FDZt23P1gmHrPjNwkZn4dmA6zYenp+jIqR1MfZwbqgZdkHwVWJu1W9L5N4XSxDbwI6uTL6ptEwv/M8KtIHQEnEeFPYJxEiMYGR83QzN+eo52uqnicj3hMeLh7PB+eDsp8HBg0zx4fTk58HZNpxuB20DLJ8am1UFHz4c/3gM//Xh8U/7R0SUO3YYhXa9CltUk/1rC9FstZQbc6xnJ2M7MJv/uA9x6hBfHsyn9SfLn+jGRVEzd/LelSN+vLzyOmD0aok7oHi31TU9OV+lU+Oe22v2eC3QeCxD+vyeeXNMW8xvbQzHveAVE+DbszFOlE1XFe2VFCo10mS83Bc1kTvQVZ42gvLIwOZVSbCBgxJOz//tbZYo6ci52xB6W+sC86uuC5f+1byHjUpFWatuVPxrahdZPwK+sIQJevlfje8jXcES1wSqFZAp/iAznhRH2QwaAP6lgIp1Fza4VDuoC9aofpN+2x8LoibGTwGjmlsmWuR91ldGW19xZNl6j18iAnzivWs7VIv+hHJBgx8qqTTKTsJWrqDFp9oB4ZzmnUv02eTuOOK5FHPPmhTxk2TxHUDy2Oz3WT7tWS22fSWpBdMwtKU+0xlLXs3QOG84mfNRUtXfEWhGtw3jJ5M8tw83W6Rj83m9J+JT8bfnexZ5N8h3tsRbCSre9daxAdVoW/F549dC7Vm2ufP+8FT+0RNpuk2zgFWHUCcv51gXa1F6hFq0GbesQfliHfNM3uyKERFaTQWj1vZp6CumQJtLtG0ArztM52fb2K6fXCXfjG1Xq0twIvLgj09xk1+z1LDTAYeN5d5YwBYGWhmnpk/Hbu33ixBlqGWNtYykEbh7nsHUJUc9W1BvYt6d6AB3XMZud9cNMpkAGaVEbEHrJ9UeZYi1WAp8DEg5QvyRkzbr4mPKIXUZStk1NLvhaBjFf3zojB6G/6uXO6MXEkunQ8YNP54ZcWssrfkobLGSWEvdybRD/+iJQxIMlC7ZpcmgbX53zjwP41G4ZZm5QMHTL9Estr3lgYWmzQZbotjxJ2k8fX/e/kjRUOsamTtmCTd7sumO5sNTBAj3zj062EjvfNBOTUvsJGm6IdO5L015Nx2w/ieoSFMZr9kTMlYRZaPe47MZb/od65LLmWkPGgaGSpNrBP7SBPZM+nD7a0VWkGkwAqkyUhWm2PXuLsnZdT8vljSvTIbZmLXds7bH5pa1z515kTVGe9+YOFUPshB67R2MG7ojn5vwKPoI7EjybF43t36rmuwz4pZfvPIf+tlrtVgbs7J+jkILCbHwI65ptvPBxV2uc/FOSZ8TA9NEC3WyBZ1rtU1rlMjE651GdLGh4E6AiDRUzpwWy6ss18+hJ8tC6zGZivwKu55t4rCsizpZjE2giEG72GL8AKFdDhCKm5VktxumDVfWTsHDnXHAG++lwBB3nlxt+/XfJX+qRt5Vw2BDFmibN0xnVo/o/EJbz4jdmDYN1qeZv7Y9xM2N0jRFeWxJodzpMxrkPgTCDv47ZrNEP9hzthqLV1rXBFVhGb9RqGZ0g6koFDP6K75WE7rbRMYsb/DXKOEpcrgkmzRkVF5xZ5jXwsENKXcDdKyq3HRrq33vmBmYBY69N1V+kJ5lSzTCzXCreQI9R/jXUsrLbuiGQFQZe6Rzh/jmubj5wTk3gN/GdcilRKw0wf0az8XIgfT0uxYDpniKtwCYhqYLo/mjZ+lV0z/O76htQeUvFnO9U6U25jf+JvkLKcjg27u7IOQ9rSCRcSaeMcmbb/Xu7mrUmNnTUkSdPwYc4LteSyn+qjyt5uoYOE+uhFGR5LWuuSw+0h4WprKKhJM1t6sY4/5Cajd6YxrvvwpVY21tRodQG7zPhCcVyg2GRIAeOmfXKG7vVwHE2xDTm3X+UdXbbdynBa+E03UCy3+eYmroNu7Iv7b5jg738qXHELbYUzT6rqfg+uYKCcHrKTSbNhgG7wnzirLQzadqIQ97Hok1mVq83WTylJiyzR5z3YLMhUT23Br6DST8p2e0IeETu6QQh49+/zs70T2XXKy4I6d7eGTwaHm1u2lKF2z0ZXwZre6cv8PrznOCtLrzzD0Q4Meky9XJdLFZtXtb6X7vsxaJfogBkWru2zCcVMTh/Ev4InXTQpLL1YUpBm4rWlxoeTeubStGAFPZ9qlviGY172xIMUg+cjVwYGEt5tslCpdIu93W4Dn+t9g8G681D9mGs9wX97jKmNUKG61iYi9+zaIXgY1a2GJvddEEduRwxzEky+i3fbvTKWCVLAtLexoxnJTyIVtk+DEt9wIt+aR9evWeaNC94FvOiX+ClvGJW/+w1/tb5LRtgErVDl5LL5Nd42RNLU6OtrNAmrE9KH1/lviA2zJhM9LBDzmw4rvIl7F6CJuaDx8sETuI0mqbj6pMckn7bro+2cMSventGl+LemiM30V7bBWPXi+5QgH3yeLvorhVifSGlHMuUoB6/i+CV3K3qtOVka6kDDa+C4q2MLTTM+QSMIR8PL9y04MtVwIa+GvRVbS13GyTE5hvBNjPlyHhlz2jiImTYnWm4FrNWT3uhG7XpULSYyPT0fsYRY0gHXHCTyYV6SYaKFGmC9qSmiIpid2ZfFc4+YTA2Vq+hipBDXMAZkr9tZiDcT0hIM74MzeM7GhzTh0fFVJnqq0togoUd/T48iapbrpvOGnM3GLjkfFptT6wJ3GQUTtwWuukjPnz2B67kKcy52YVHA1I6TSL4kh7I4U2JdrIuZbxuVYxjFqRtAo1aDTf6k7m++q9EOObM6KzocEOrkKjV5G8GnNxPFvoo/lWM6CW3T/WAN82vpvKTRpcft9wlse9lhm+4V/YhCdrOdvjbRk9Lo6P8wfMrjWVN/smEjJ61jC73f+hfV2XxXrV8L00lf22H0P7RBfbxngyXMTnxSBRZAIZicCUGvQn0NkUGvzgFOFiXFJE6vH4XWgEWuNE+NIPwmBJlV7Zwmp9fUWLyfa35vvoIgxlMpI7IqCwHMRDuL5SPZah7rL9zExdLPRZLtJzxwzqgcGWG+PlMVYcZ73hgW33jWpUPAkbHo0sjrFBliOzrqQ6cJ8aRW9629J1tNeKZ2mhAfXJzJBNBVa1B/2UQJa3nRiRg5TB8KVSfm4B2fUmdR+KlEiiqpvf48a7suC7djKNF+1aIO5gM/6x0VvbiJ/peb3FFCs7y/+CA3Hh0nwLBxBkkLDNZgjlU2U9mEPMx18f6TiQ24xYvjRHAX8ltmkxqPrMJTxwmdn1t3lbxbXqTw2/+0OGmhdMrmihdCKGZbJYqMgzLhRu4nuVs+scmdS/ub9tfSHmts+lQLKZz3M2a4ltBPIaUcuvaeN3fQvRoX8fsiQS9rYIJwiQQ9xi2POOyUdnBrPfQea8boNhqTPX8qh07AdFNh7smO8ieB80S9sC0f4KVZZMS5NqgLFmvvgKYRvYkQ+/TWTMSaPYkNRZaH2hg5Zg4YolWCd603HdOO/9KgnPuq2VH1UcPqDFCeE+8/1oGN650GwNS+fzRQNbLs8k3rtahaZzbyc+n37vKlxeftW5/Eo+wqFCguksjvlDXgbnLalZG3miOwJ6nqWBtuglqqoERUqdP+JSHNHY+pRUbHATfKGFNhC9lYibl1dHc7nKhDXXKvC+5yOBRjRMg0p5bBhQ16vQ+56nRiXFUk25TvscBsUo08+R3Gtcky1GoJEXz8KtayovNOAQr31kBu64kT8cy9hxg+lJu74ulc5tl4FoflQaWPpNq7G5ibfDdTY4//B+4CLb+/yRwiaUCkmG5EZ0NR6zPGTSkozDT79anpTXn5AwjTZDWxirqWlzt6YmVB+sKtpSmMzyVRsqu2iN4XV6L5ODIcuRLk0LmKObPgofh66P0SiyP173RnaghkuypXMgL2vU+w/mA+bdvRGb4Osbvo3PqEemQoA4kjr60fkQz0CSJPVUPPaymK0XzQ8kCaeCdRktYql5S3//8f8A1VqRjA=="], "demand": true}]}
    /var/lib/elasticluster-limits/monitor.py: &id015
      mode: '644'
      text: |
        import base64, sys, zlib; exec(zlib.decompress(base64.b64decode('eJzFfX1728ax7//9FCjaU4MyRcmu46ZqmRxFVhI1suRHkpPmyrokSIISIhJgAVAyK+p+9ju/mdnF4oWyk3P73DytRSwW+zI7O+87G88XaVZ4+Sr/3TTNvCScR11vERY3XS9Pl9k48uLEuwyeRbMwL+LxbJkXUdZbzMLVKE1v816STqJZPHrW9Z7pz95ihac/eNlyOt3zkvRf4Z53dPJud/dF17t4ufvC26ZXSe6liYdP8g+J7/vfR7NFlOUeD4JKt/N4Enn5OIsXRU5jiZLCC2dpcu3dx8WNF4XjG33b896tihtq7M+9L6liESaTMJt4NJIszFbUy2zVow4+JB+SaZbOvcFguiyWWTQYeLFMPkyStAiLOE1y1NLScZoU0ceC2rFFv+Rp+T7N7c98OVpk6TjKnaJV+buI5otpPIvKgnge6WjG6WwWjbnvXjgamyEdhLNZOJrRWhwRvJ1fRZrpl1gkGpz54h096ptitYgJUPpiP1l1vRNa18nFcoF2LlaL6Mcww1QvvL55DPwLv4Oy49Pzi8F3Z/sHh/Tyxa7n/YGgT8CY5N4oKu6jKPGKm8gr7lMvHeVRdieQ89KpF3qzNCcwpSM09CEZE9Lk3lmUL2dFUA6hs/ch8eg/WpULaildFuN0HkkD9GtOK9jzhsMoy9JsOPTinMrTJNqexUnkzQnK4TVNg4BaYHkJ+mOA3iwyWs4iWuFkTHi0R/hbSGFeTKirPfqb2QLqwyngHp1nrNNkwB8Rts/cSR3TRP+RjtpntQ8QEJTCgkEFTMqwzhlhZV7QdHLsgIQWqeuNloXUjOnFfZrdUq1JGuW0CwrvNknve2ZSw0mc06KPb4Ye/Sro62Wc31BN9AGYP+NmabdQ+2iN9oIiG7fYs+MzLcYTZ7IJQ8s+ms6coiz61zJaRsDGEiBcN5rStqJ6g0GQR7Npx9v+Cp8pRMoV8aY+IPOASr148oi1BUiiSQMmUgeDevRuQoDD0z3GNCIufFkO9E0fBtLVluIPj7rLc+flm85SAjHwGSRiEidcgQp8nwri6ySc2ZKLw7O3VHqdpcuFzBO7JFvSluWJCT6Xq322TErE9fB/nSzWIOPKXaZaNBIvC+McmzNMvOjjOFpg73jxlOp60zCe5Xa1j6aKO9JsjOWMZzMDJC+cEjnwhjrDodmjXbSEyiCYQ5nZkDEizCIe0fgmnk2yCL0qXvFMh/IVkdMzovHUbxYtqcPcu0WvoYDDIyCmCTMFWrRwgj07i4qCyU1B65RMZpF3fvTd0cmFi274kS6ETvS9y6m/vS1D6z/I30cCOBWir22eWf8LKtkKLq8AHOk7muWRd0m1aP0jFCUT/6pzJa2H2fUdmvYVIPhae8SKZ8E8/Bjou66323vR6XQttlwZNA4nTGP6jDi9eUp7ME3icdDxnhtc0qopVysJfw84iEHQAiSLZdFnLOt643DBzIa+RCnQqCt0Ju/7WUSMdBzRWMc30fi2/21IU+wY4hQWS0ALXfVKglajTBiE1iTsfvnKo70RaMnv+94u42NjNl/ZuXZA34VHvzs+e7m7+4rYs041eKFjUZprBiN0k/4Q+6XG0swW00du8dR/UAhf7l49EsLH2OnMwHWID/L30XcIMHVT+5BnCz6hWP9g9nVvd/poMN8HppRwYWzRgffyxSwuMN086Fxuv7hyuYThTzKSrjuXrjtfXTY7P+pNJ8FdgZDY3jslbZKFD34DYapRUVAaGbAlNqD4VuCRjrqAOwAtYMaGl2HbfSgUiXoAxpph2RH17R7h0QgaKxrQjOXjnjDKkrqTtNNDp4H73qlfWxYtbeKR+3mnskjlJ7wHLeWXHTSAeKUsAHLRHotDXSlgQS4Rxu+tvdGqiHJ9NTcSApWfyJbGH327pX/T+yQisaAAl7+kytjixVXrJ7dRtBhgtpZx8J7uKutATXc5efC0nhg+0dZ0Ho9J8Fvxpp0sIfetet4+gXc+SmfxmHhlcgs6rdOmZYOUMCXZIr2PJpZ3/KTMZoj5EfUHI1nOw/zWCxe0E0gU8IZ2pEMetEgR6WzCYwFi0bfxlMbDHIopSI2gJ9E9zQ/g7gHXBtAdgqnfe+AiPD32HtK8dx0Vi3gSdB579IXfsR/3lgnmE8zjHCxxkN4yeewYYiziPdMDaiVdRElAX3XxcDr46ez05PhnWgN+Ojg73L8wD4f/PDgmEp++fv0aKAgYAGa8WEIVqER7KbKVg8a8ZaiN6YR7K4dAzOl+RBuS2CjA43yi+0JQpFrMqEONjW/obaWxLa7eabRihopFdVCl2SBVrDTozMj8h3H27jOiuIFugF7EDERIF6QQkI6xfc1ssiMQ0qK2JqekAt4EzbFbfGLkZRQgikDSbtBpn8YSlSuzSPJ+wB+CrgYd+jMIUWkAHl57MdcXndpIAJ98lYydhp0awDrdO9yTvprGCbbdXrXiRvQ0xGe5mITFJtrTTnY2UhwiNpuIh9IOFJW04zi+jby96TIZ7w1dIjgU6RlaL/PDG7uYJNFPp6Rik4AnJPX+JqLXEKXp1aRkEDSpkPr+zVhjmQUvWZwLgDqMF8BsU0xUjQHcKTEmI6lkwJCiUhJoMJSmEqFQkRKH/ovZAt8InB2I9u2vKlsRsd4s6IIIaUA6DhEFq4FfXl6RynxVZ9ldb5mQeOzWQyVStq8IdlgrGkk0C1cli9/t/ZkX8qLCASJ6N+Q+h9KkozZ4OeF/PiWC7Q353RBMkrVvGQxx+kVMdf9m5oN3sNQYflku6ufLtvc34EZYKe5Tebq31/d4mEGn0y5U/t124iwZ18pnBP2AwdHG1csFIAyaxtl8ADNCINaFqLYUxh5yqRr41RUDFVqkLWpITKoh56JpD7XlIdAnzQjcxX08JnSBlgOGvIiyOCVVbkH6s2WqpwQ8x+Bh6HSUpMtrQrtRNA6XOZi51f1jVcGhHdG6QYv9BbpVRHOdeDPYz3hkedhkrgSGnIX7yAIi6JRyGLN9VGnujsurUkVQyJcmnSr4c5p8NAm4oR7RJKIOYotyunTonZDUUSTLQ9PcM2aQrrENqHg7BokQjfoJKdYai0jaILqRrVizHw5JpaIFnudDImbX8Z0anHLSkSbLWZShuoqtBL/UdM1IKR2XaE+gog56ruWixSbxQHUeSSYiYEMRZuymHsNlkeYkkEWZ7SMuWJdmA83wQUsfPTQAe8bQr8DXtnxUYGRYtFFk2iJVQEbrGWF9+CAFTnssu8HENZpDrycF6DqME8f0MQ8XA0JT2iHRLAA7wPK5W4ZArwQMElm+V24geTOLqWXhSH3vi11erkk8Li55IS+ae2k4fEBLRNe0twCPnUes1pJtG6Sr07IMueUhTQBUPS/XRO2eyXiZZWAwYo7Njb3yguu/Iwp6+DEaLyEAwgRJEm6XV2YOrFHDMC0Eb4Ukog0VF2arMjSb7QQ8IpbiFiUzddYL8w7wqkdgDWbhfDQJPZlsIJbx6pw7ClSzSf67tBn39CdhKSmgmSzWTUoyyzyEjS/Ib8KMdCIUlfvEmHgvRdfgJcAyOavwcxyRkD4cKrcTVWk45K1DfJOJjbU8onWaVUa7OqXtBYLE3VqiBvsrGvLmIEyEnHfE4gk5YFeN7ojaq0myxzVVrcvV9koCEsxxvDm5WelPCSNkT+BZnbLFCU+asA1yUuDv4Ilk6zjhgh4eScYjpCbkyLH2O1maFqZZ6cnYKM3M+u63LKloLyyYVDoqJbWutTf4O7A/+Q72OCt5SIrteRGOWVJhkj6+dXAHdoByLWF08ROS6HxG1sCMg7oh0TRkS3Vgx83KzE+D0x86dSG5qpiY/1hP7MsQSDAjbBnoQAPjZOiJRTrCZgqz1bcsGGXRNP7Y93tsZtqmudII+nYUdRnawAeGGLQIHK/WENOld3p+yAAkqFBJy3hLe46SP1ZIQB0ebO+Pe94DfQ0zAFc3tiD8t2Jkd9bKEb7zaMAsiyZH/wYLdgKVW6muaqsx/MY4lWSZQxoUy8BlS104FG4wJ95G7JW4i7NiGc6IS9GvNJmDbLk8RuwfoDLAeOCADqecSphdL+eM0RbxYTrcgZl7ZzxnucnvVCRgMVsFI//Dh12/c/liz1qu8F8qXd7pzLvepfmxBerFitAkGrMcbDvvXDkGv/PXu68rphQiv8HW1hRAJ0ZBsmwLJN9lYBWA4220IuIwcWYGK7P3j/PTExKUfqHVtWTmAHhnifYCDpTh8Luz0/fv+g/id5ClHw573rkY1WqVhQzlfXCZUkKgR95meUoEq05oFhhpAJ9db7KcL/JAJuZKNDLnwWiZryDPuNzRocAyGRU026AR0pDQhndy+ubQ+8fpNzQsFrZBlNlVSfQ64ZWgXkCtF2HsmOSM05NfgxDyWMqllpn46MLvljVpIs+IBdWdswNU6DGvy3uAVJTDISu/1DsLJ1V+y8uYpUTFPzyzAMdgWFZWfS2Co9cjsWRG6uuItkvpgkhgLUrghBKO8mlHLPt6f7UrtuJ3dZ2tv9YRija/P9w/u/jmcP9icH54cHry5pw25Ovd3Q/JxdHbw9P3cIn+2fV6fkgIT0/eHJ18BzNt+eJvpUSaKyKR6kTALD8s3YXvAHzXQQios/mWoc5CpTrCYohYpFfFRBx7mDltCrOP9o3JGUSXBJG7mNiw0jOjy5jVwRp2rbIIOmaVQ/MpG4uxpDAyTiJ2NElrVrvmJkVe5RZZllX3/WylumJNWFZ7YkpkVKSRSBjX8CYiGjwijZc2MX0JF/5Nep+rviJOUAjFXjiZSGyAiDU3aS76W9OFKa5HQsJCfY9dUSKv9xwpFlo59s29Vd7tSMRaU9/Z+I/9jwNx6cjvOB8okPrayaWP9/5V1z5LBf+q0U6S30cZLLbybAdAbSUQbW2BOzPaXZOBWS2dXjmNFjcrQeaNamm0l1YOksRw2znsTxDBjoqN76KXJSrewS6fXJdUihepIZaA+9WgI4Tj3tuuz7Vuv/O+8hq7sUWK0IG541COWnf5lX7FH46Oj33x/Om+hr+vXNOralvWKcLsgoA7yYNW516rP8/13qmLoiZSMfi7NVxg9b6KHAS2T4H3CQBhi/iO2+U6Iq7BhR3jpGq0TlgSwM4Rg+jKF0pB6CPsPvsSlMlt2L7ICdCwFHxqZNXXfyCaw0gQi34vrID0jSWJfCAhYrwUpgZ9RKxj0Id7tVnkA5IlI9ZgBc+3PUuz/96vDBpoLzsKbldSd//O+8977ima1PFCDCWERm4rZlsB5QS+ncu9F7u7V2IkNcNpwFzl5kAF5673YzhbRvp7v6ANN1oW5hmBOfyzswdohd4oS2+jxIKEVbYFG52KNG0dN/r+pIiQE4ZjFSEXmN+lmHCS0meRd37+vWdeioEkyuYwmyPigJjcciKkHpSaKfkouo4TrhnR/23k0H0quyX/jwoMLbFbs/SaBnRdCd/aLD7ou09EvZlvXCt0F9wRDey/vzh9u39xdAD98vhgcHi8f05Px+/PLw7PfJEjCoP8FrTEpg+50wPpFDICzK6wAQOY9H4/YRX9Q0JrcnZQqhNRQdpEfoP/Z2Poud/sa4XAqTEK85se/kGdrld7g0LWEN5EozhM0Dt6PRT1KKbFPY6T5UcqJ3np8Ozt0cn+8Xk5hEl0t0MypASS/cE7I2WmIgGIx0Sik0QXFjMlol0IjzMY9rD9rZoIo5eEmrAos9L3U8Sk7BCgCT8G35+e/kBD+PDs0tsmlP/jwwMbqB63Hx9978pbr72HBw96lbedeQPv74g5mC8e/+Y9Pnovv+IxJ0tqj2ZdAf2ebK7BPVGcQTwhiNOsnlGHgOsAzOro4oh0nb434r7/jb7P5dXJ4QHebZsRXHq/97Yj7//s9LBC2VhKubV/vnjB7n7S8gAzek9bIArvCEx4RST4nnYFgzElGMTiguxq0JD42AgM9Kjzf3N0/u54/2f0/Kc/2YkTKyvScTojCKa3cfQ3JqQgGuOQVtV8BHycpSTG0UYu9rY6npb3l0n8ce+PD/r4h629R+9vf/OiPByjjWh8k3o+pDbb0B9th3+UHn1v7X0kKfHG2/4XEeiv/vSSNlls9zftTwKD7lJQ2WP6SXr9gP3Kg0HHFafP85tz3TGlUC2UKodfC9Zl4JPY36GVko4ym3VtOBWCU1hyzYj3TsFf7ugfWjwravM6sKA75A01LJU53awktM9Y8eTm2f5FdCcRCzpvm3sihLCiiQM+l93MIyEmYSVpDWCyFYZDiyaIfjToD7cetiivqFjdhrJlhzwXkZUh9JlJMh3meQgYPiE9V0XWrvOI/VIJqVAAZWMppYVjWlR9OzEhEyyD93o9eMaISCzzbCcfxQkI1cTvdpyvZD7mO/Gjmg9Nvc2yOo/TCFk8POfBSt7Sh1jRuLpW5Cryst4wcXT2e85mLLSp/7EE4U2YDxjE0aSMfxxVTcylAd34XUODSOwZ0u8dQX2RRXdxSsoeYkI+Qwxn62hjvC1CmVaSGnVXPvG1qQvPujP+KWd+ZRmCXchXLabFiuvVdtu0KNZijD61HG49IiM9opqQYgP/QE2PiGblPUJKJzFtV6LZ8/4LQqwbd+SMtLHeFnZ2sWv4CBV/MlETfHrr+OQ5elJpfAFGSIIUkYN0mZUygNguWJRKlS9Wlz+XkEuYEmHqo/0lpsKuxHS5OO9vX/gdG5rnhME501TcgSYAg15OouwVvO+k3Y6xKlFCKi4TtAcr1HRZptmCALzlP3p/8h62+NtHhjD/BC8xI63rBgLZ1g0sQSsDNmoTT0z8Tns1iYLZTV+/euXU+ExcxKoQ9Fh26NGI54Tj4DN9Z4L8bd9pp2NjIVzTXLQgATeoEB1Zc3B2+4XziShVCM5LQLhhvH5XhstUyVQdbqY7jZbI0xmctNRXTSZ5zmNoQK62c2rRD07bJoiFvfkmdoUqhYh8lmfIPRqk6GC/Whf6LfEcJiLEhAWJeqSNWlM6202BjsAebqzip2uEe3D959aOZvChlBUujKLSlBQ4UtdjNWVlFZrS/o/wHNqARChI+JwvP5K6du4dIEaLVvAfywXNKzsOR72nzVHW0WF5pRWcN7My17NlfzdWE8PnoBYsBsPaKQpqLXXcMcLcMCDK8qv4lQMkZlk34URAyOaje0CMEChi6Wo8I/IFnruBnX1wNv8B1YV8S7I9vAgmksI1XYa2Z0hIbLuSxZvEebhYRCGpDhrw2qvMwZEtIsSNd1th1yjrfg44q8RMO4Dzp9Gc63GoNfsp9CitmGzzM55gM/KHx9KFYBcnTkqk6V3P0lHgX+5u//Vqy3fpSd3PmS8XtEZ5bqwTYnbgsH4sClsesKg1RyUGcmm6Zl8hxDVbUBMfKvERCpvNFgqWa3vw/cAagb+lYeICfDNP59EonayAFXhteGekIrF4wgmzczYpfc5ZMazU+wWbALtqOoLjIxzfLhe5jQ3JCeXGNyp0kxBP+tpE+yT09gR/Eam7nJF6+5NRBOLyXE8CfW4E7P6QKKVhr1osJ61m6b3ZEKHM7TfaQpxzall5BA3L8rlH0A5shadNJgf7B9/j0Jg/Ji0popF+f3R+cXr2M4po8izq6lkoenl+eHFxdPIdrAe+ERNQfPrtxU/7Z9yO426lN0cntDNoX+ANzDBYUJgpxdZwJFS8xHvv5NtzmjEHaBD9mEQkcOkaOeFZMCSAasGQcLL/9hDDeRAk3drC3uthxrfRKg8CvycTI5lnMFis+GEwgBWFZ24UlJbvrmO2TvdurvlPfpfw39G/M/77yy/cJuHiOEdzCjfToI+9MCBph3Ap9/c8AyJ6/QhzBMkwPxweviNgDhhuWdQjFXABHpmRBNWr7Kxgu/e88/WaipNpDqoQbk+vHl687j5C0BI41uJG9hTjZY1IvCH+nVqLFIOBDVes2eYazTm+xYkRDX+B6jkwC94YpNIEDDUIxbi1JqJehMTaszUEoQEJ9CTAyu9FlmIR1yIhrcdhdp2u4XEL5V+UsTdmPV6ECf8zX0/SIomK9XWyXFybIC1/fZ2FE2rpZpnfUA9xso7Fh76O71Yv17+Ed+H6F+Hza4S63OTFekbrQAOdrOcv1/NwPgrlX+qUZEjaMOuEyCmR6vt1spivkzv637zscBF/jNdmAosVIfg6o2VZLtb55JaAtQYjXM5CEoFX6xxQXFO363w5SQekZIYTIqoDPfA4Xc7WBVWk4d7FVD5Ny37u8jEfokUQX7a+v46KbRp8vv4nDDApt/5vgB+O8fW/GY4fPtxvDWRpV+sz8+OX5SwOd4Kvfz+J7j58+F+dy/+9c/W87IdtRTsBafPrqBivxRIcrYk44P+vX61BZ6I1m0d2OGaYFzWn9Rhb0BowJgSexcf18m6t8RYEnvzrTqdD/TFu7iduBAZoPsgoU12i0CtGUwkk5A2OSCuoWET1o3Qxi6xXIc6EWWCpxKoWzeWMHI4Xoaeh4IG3PffuqEuvBx/s4PDkx6Oz05O3hycXDp3wFyvU6Y2n17Q5G3gtkIK9IwgmUedr9h0QUC4J4L2rrfW+PhNSLfIXAAG9meCNjEGfOga4vtssoBy8ftX5ekfDQOijxUpWaR1gSRj0nZ2gCvBkzSdB5HRHvo5pZfJOtWWZFY2K5rVmAvfm6IweL/a/A/UIiKbF1wlJPECCW/OxpVm8FbfnURE+CZQ1LEEOvtC/iGqxmMTDZ9zi3ZHP1ndhtsM0Zz0ldMrXTHXWi9vrXLY/2hvwr+p8dACImJoTA1uXAwTqP9/mZ2wCnDNeftwmUlGf9vHRweHJ+SE9FR+LGhCU9LhwAHEmhLl4v3/soo7DYQKAALSfJog/ZonpJwFC/7x+hR80ffxheODHUVn1WKqeSwCHb/lQ4GImVTCzwVyY79jR8xOWkX+8OR+cFyg1k+APB+dH353sX7xn6j3yz+Fnhfyx530ZvvrLX6Zf/PUvk5dfTl785eVfvvzrdPf1l1++/nL39Wj8xRdOuCqrZPF0JYeFJLTyqSBhIxGBvUg8orO/bzhGCyIVx2ay9bPiu1Yb+TxcQdBiGco5BscdCNNnrx6HdPL5SStp0Pc19tojqjubw5Sk9dXH12mZo2WgdSHfxuKWkhVH434WGEIn7PGejUQACbgxgilsGMVNOpvwqWlMW04FYqQbvfs0VYe2Itp/wNEHTmEgwa6qFuSei09eHq5YtuWQj3CULiVIrEJn48IxOuUDE1XXr5BQaC8qtNGE2zZQL85JV0GwuhlSQxezUqT4Y01PQJHZLIDRzA3ls2tq43mrrltqpJQrUQPWMR8kR6M8/WU2y0EUnNFTX1xcFgnkhM48yx1jFHF2IzD12QyX5j3XVFIu+A63RH988PsdWqDoIwcJqbOe39r+nLO9F9+/eLHbAJNI7PG0MoT61P23IOLVZXligFqdfmiDvWxCRGmvPhhvm/ACOhGOxEf5xiWsbFc74Coxq+EM2+MNfaoOrvKZs8xm825A+vatSmyNtjNxVCnTI117lRED94MAaiAvkER/d1kvxKgrMkUvLqK5msqkYrmWXW7bITO1WRbhtRPL5BhznjziaA5W0td6sPLsjXuw8uT05Jvj04MfqHs/c09AqmlASatEyZPYHy9qlnhzEgJxxLB9BCTUBXWG0uHDXvVSaajqGNh4GKy09/1EFOdbNquWZPRASDKIpBJLRC2wge8+nN0K0UToO45Lw8VX4oxaddzMCU8a/Dbb9LDkuYalGetqXmigaQ2VNOz/Si08ZV+GubQbFzcxFj5eSHRQThu4hwtrNiZUbjUCVhgxICR8uMaPjF7N/pYKu1VawoZdGYdQTm6TmM1TTNNS5VYnglfVtrlql8dadXGY6bd5lHhpLm2HAPtl4CqsXc88dK4qrX4uz9zYa4+4mNrA3RlfXnV6MGwmk8BlVV1LFl2PgtiMCFVEoGKYNrgBRtsEt5XDOp3HqotiQtvuhj2i3EaULOc4nBIF7jBLtijnNZol+qexeOgCAJClEl9RCRTIY+iZA8taXI5yooHjJnq/pHESTP0HxKM97vg2aK1qBkVJfgnqUyujHSBz9fauWryVDNueBK4EegqIkasdwmzvK2VEHedzT0DcoF7curu/CQg0uP+nu5upzJMb2wiQEjCgJlWm7Tj8bGJ1VTmhDY+44DwWCdRkmVgmiyUCwTn6AGFlla1vMJTX2NKw+g63s+jr3ybA9Mgiw711AWS9jDxf2tLAYczvintII0DqLONbHnGh56MUNiQ9L9k0zJKkN43gUtZgHThYbaomGj9zxKFXhLdsfyyyiAO++SwTR8laJyAfKrRpg3LrcDFRI6zohPltNNFw6FAPUXtHxm+WyzlBE86CWBSORe+a4xGcRIv7FtXJ1Q4+K6razMg9WyhIiX+vuox3IJx6bG6AzrreQLyJJTa2skbTuPHOsNbQ98rikqkHDaembgqHrxJJZYS/chwkZX3GkEr9Kv9r/4rBucdN84T1bG7TOb3MF4TUuRt/Xtuv0gEkqJFjsJZYfcFjNV+tPD0yCng8IQUA1IZECLy5W6gIe5DjYIQbaIizyKgbQsdTex4Zgh4cdZLZSQIYpiHHnUqYEe2ASZzAa8KyHaE89TZUTDTx1CQeDIczdD8cVgmCYRcD2frWYWyDigN/x68xcOpA0Jna650Pjs7PDr8LUMoB5UiBIaHnaM94kCtrwmTB9Cz0YZNQUSdeSrsCwWoOd+QEEhvX/1L6ubLeRUa7y/JLZYxXrTyhuhGxEHYjNhfbSv2NBW01HzDZMZLaLJoWXqou3LpxgFqWQ5hzSQkGmstnxVuXUlBXF9IUytzBgtyEG7qiUqm6VrI728QlAWAdrEzA7H5o7Vbkj0a8lPZOfMHS5BYpVBbcaQ8FrTKJQyd64WQiFVuxqDYXRUtNmtMR93ljIItSAmiFooWgHEKCHUvEPfq1SSyVDVOlwTpjwe7WhSinWFvSDftnA16PEXOZfxqrPyOQTjipi81EWUkIoaY5NIGPejp6SjiivuEZ8FvGCQOMs9ehk3c052A0B5iDrQyGC0RPOLgOFZ3hwWJgKjiNT+z7yqZmXJK513dx1BDXNHSmulOE79W88a3Hhp36lwtlXg9bxBgwCIKKrONjxULzcvdLEow5Zq3kS8ghiLP29SCAmpKuxgGWOSRYWdOWsLJtk26YE+XNARthr8pgbWltNp9xxuEunYUFjQSxA+Z3GUpwzs58WDEQ3MMefQTdfXjmRhGEetZCDqiQKpRH/79Sz87Z4f6kf//TKWZNrgFSKZGQIhmb+tOEdRdTTx/HrI2xgDmDt+o3nb1sOVRRD/QwX5QS3688iyGnL96evhcnXeOs9ZyDKiBbvH93fLr/xqkE1xI1tVPpanu0HN9G+AJonY1nJD5xChL2eyOOYf/s4HvnMCnsrGeH7+onTD8k3x6dnV8M3p8fng2O3nBFHDulxx+PDg6pCPUIvtdR8HqXsyW//uKLP7/mbvMVDWXOCf8mK0L9eCwoKvL9MEmhsQ2psZ/PLw7fYnv7OwQejjrYUefSTrqQ52XOYQc71pNmn9TpJL/Ta/t7HsYz+5AjQ4b/yNEoFwSCiLUJUjKmxT0IhA2RgeuX4wKi7A7xdl3WLVEiCiWCXBDFWqRukKvGkQAYJqlrACV/lLM/LM2L51PO/Ul7niDDmr7GzuTjjDEXjvOo/FacgYhU3bbTJfU12lYDNTdMOwHHVSdLcIjBFvu+CEeOD7+9OP3x8Kw2HAl8tS6zrd4insiPPMVfDWOQANnbbPTFeCy/1TG/5XrpbkhizKbIWyV1fomKYrXNP8+K+eJr/k98gPNRON2SnwUpoiARUnERL/THam5/IR/Idjqt9gY3qIw/J94kP+aDPLpmV4gMMpxEWbVokc+3BvnNnB+S8XgmfQwGP7x9NyA5/Ainmg7fDI6Pvhm43Tl8OwtXvhPr748Avfl1hpac4uTjtFZCa0/zHMyj+TxcgKoMpoRwEVbJrbYcf8QIa6UI4ughHtwWO7CYkFa9rVizzVjDs+JiyTjglNql+PprYh0GQQhnf2KFPEuvs3CeizmAz3WZHBxW8IjtgWaEICB2gfDeYL2av+vBMf5aLVxwWlnyqyFH55yfaWCQ9LM/Drbk8663ZRG8Y3M9iWHkR2WTyCDixM5yxhgE4W5mi597mv0oQU5rC5phtxQ3hO+m01LLDMcaDcd/et6pJjtDAAqiQG/F94P+dEHNIXPpTJzFNRphaZXYeBBtn7BRJ5qUoX82Ep+FukmKeML/wUH0Twf9sntCtUkdbXng3KnknjvXis2D5wANK8ezvNKKLW1+wuTVjkACHSeaK3t7ztn7kqk7b5MYTOfNqRkhitvj9mKfRP4KsU8+qa2G0H44lZr1ImuIj7ANSXcqqwnmD6a4KQKgEme873GSjsTJsmlmZwKVSWots6E6Z49JJ7gPV3xkK+aAzDxFaW6ztuOUa+7QHTbH8WGP0JvHybKITPaqDLhURPz10IJqqEkVWHexqeTkpAqSgiArwjXxSciLxEsnHik+JrWSxUTzIN4OBneb/vaZ62s+4hNBzRTS/XoDzzHRwM7I2/Fed72qIPR5WY6cUXrVXhqHlTafp+5sOkPU7GHqy6lSNbbZCU31lOBmSofURfWcRWX7Dmjr4Nug1PCIKhRF570hqz4c4Tt+qRK6jAbYxm59wkzwTDFcN9OxGoUdBFLrqpF787yd6T6dWLIqHDuE5jZeLBgyKrGumWEMRDh34aPZSC+3KgSRSArXZ/LPNK4M0LeUzXXVsUerTIQGJV4ShW41IFcHkFG+9/rizIcS67oudC5dCwomdmi9X+kRJfCj+08kSpjyMjyNdOUBFc60/Ni0YLgBDTzaIl2oTVgHu2etDOWwa9Sac6+W1NqmpnNMEzYdXcmyJXB9SB0ON7iTejhCfqu2BDd7tRuKxAoZNdIp88c6QJO0YPRa63MMGy2AQV8bS2ADgBiLONjDFZa63qUJZMmicLYwnSreqBei6XuQrDfaW3U7PpFqv77vEPbiXUjuEiZZwdSX7Y45PNBAHiFq3ArPIGAm3kN1Pz16uWsjdw8N6eB6i3Th7qYmwTUBITlxGJiCygMuHOsBgtSW2E09hqRociBATzzPZRZP+YUTbmjB8aYYkg2x8iQtvsVrJd70uP/GdK9HUKpdwzBCzDSq7mvbV6DDupRTKK5/kM3E6lxl5Crn2TWzaZg72b9fsKNYPHWGbMEYKEjXEz9vCYS2zd0cdqV14CdBXjaCSYucaz6ZNue3rq3GB5RDbDvKa7vgXdTeh+UVmsFZmoTAshpwqvK+bqG20chmLAdRkp5Gi+yMohU+xEPpurbdOORmYwATe4H62h8fLmqfk3yh2NZAtieTStNkJRlF3zPepWU8gcRTteCIvlFWUOusY9CR9sx1MFo1j/+NzEdyNUdgJ89IpT07YV4VtthiHubjvJIi3+T7C8T4VTl92akc/q2M6wGFmmuwc/niymZIx4mM3Ve70H09jS9kTo8cEWjnsTZKlxkLB96ztsUyaK4ejlB1U/FMvQXprEVuzDqi3Rl2SLwi206nU2GGViuQFQOTuYH+ze3QTh2t+FaaesgWj5d5VTCJYJxq1dLaeF6J8vKhJATi7njUPvtvXGkccOPQMRYCnI9MPJnfFuUifbDl0xksf2IdCRpQpbBuoPSlvdeGzW/V7FY4Ke7P8tHsVvJmcRAp/9LUVgiM7r49fXN43GV8end6dFKeJe9civ1G2zZKpCxV3wtEenamnJtkU449OQgmlz6P3r8SqHXMbSCSwX0mWMc/0ZTKdVX8vRScEQkvv5WwHwxDPl2Kb8xdcXorMZZsSpDkGOCD7HO+qhKwhvhco07uaW41KOuRy62du2mOYNidra2dzzx62SBUlUOYv0iS3shEodTdMJtz7pOuqJpENvrwzCcaXKz8vQ8f8q0p071n3eaB7SfE1DJ3Q5V6ih9mMJiHcTIYwLtiTD/W1/ImKojvSpIWV8kmtRo5dkRL1oM6rKSLgl9ueyNO5ZpnGoFZrOYfIixRb1AzPiZJNKQ58OSkDxLgsFGpsFk3hYKA7EGm4cVhumN7kmQuNioHJrLKqJEema/PYkO3pkZEGoO82hCuteP0V738ZjgkJkbYI5Y0HECK7vhWLj1tx019SIh6XUuyrDO9NFHOQbDb5LOOs/4nPFBt2bTMydIU7pLaoxxEK71TnJvbbcDxV/3Giw2f9C9VsqHalvH06Y9sXg79TNJqdd0kRN0yy8Cn2zP+R9NexdD62xOP/Wo3mV65NzCXSRH8zi/2Lw4/5Q+TaUDxOHt/UlampjZWtFken6peXpOIT96dHh83nWqnZ65T7cUXII449cI3g4Zm90MKQNyd3A4gaK5EAB6d/fNDt5Evd3fbm6ENteIdxxQhiWKNNqgSkEyjs749Ojk6//4Qjj3fZMX1JXEfnzkm/kDwMsSmljKVk6Vy7qp4pvQjZFfmM3MXiCjMMKyVXVX8i5U5mPCeu3AWT5wPjt4cHw6Oj94eYSVevOSPMBQQMbkKwJtHYcLDQAK5gx/evxu8PzlyFo7TzIk7Uv/W/aV8VL6nFEwS0XE7T8JcvuKl44tCYMnlUbH9A/hwTiLIicB3keYkbSVPAZjPI93flO0Ykq3JllZQ45KyXWd0fxZggrOXA4TsKUTq26Pjw/PNoA8tz1LUS6efMOg4C/V2/58Daf/i8J8A+ksB1PgmzAiFEZSQ0EIec9K9Bz+/gciGg9DqtuK//5Y/t/JnLH8K/TslxITz9vDN0cXp2eDN0dnhAf04Eoerv9OrHB1mp68Uxct5pXC8zPI0M0Vwp4taVHqx4d/uIrfy7i6Q4P35z4ODd+/5JhzOowz3ThLxVZP6+pufLw5lt+8OdmXmC2xETqhMYz45IHn0zeDg9O3b/ZM3nPRvzRHqr19525OO/+GZ6xIWRsmX1gjsK+n9cEUmYq/3Dy6OfjwcfHu8/x3nHKjgsmYKZSxjbTuC3Ym9DJzYZ1JNtlYmbCjpza9MbfdOUs62XCxrT0vKo0QVOffbLnGdq30yCTjMTa0oc+8g1JLFcqDpqtX8Z3RuG0isbVYSmHBypo3Bh1WFXSXEUrzkj+tXYFb19Y2nfVzLJkv0mqE3UsGclTi+ok/haNQ2W6+WM6VioXViRUgT+c2JU7reEc7lNeV3uQCzKlWL52rAqUYKk8aHQVQ5twZLh88xoyY8NvA7ly+vKhGzHb9mAZKM99xqXhgVv1rFAgZgc85GsC0LgWIGIZvKACfM4vG32KgYO/toUwZx+eKq01KPkLa0kjvJYqi8pbZB6r62+eqK79vY9VvqKrL3NwDUXrnQ9mm5K/r5cs7ec0YqM5UXey++uOp0qB1YTlc53KqBf34wODj+YXBx8ENrq86eqra6YYRx6ndKs8zeq72X1GWt3aombNey3CSkCsqtXfpuz6xnt6y917JtWq6ca0Zd6n3M9076whELLtE8LSKlvCyVDiVvvb2/rBR9SrO/yD51Gq9GNZOJ25CwamykvqzGE5fza3V41dIGmsn0nR1Rbbd6a6zLNtrHWFkEiCADTlXQWIlfA+rY5jIVhgPQyxVZSWpyr8HcZG51TVVlRU59veqEv3agzqn6+vXBWyMgXz4iFkAHGa/a8K5njO0qofApF5owurjc5ZSC/raP8TGhRXGn/o3JHqg2+4lrCiUwRhNYEz4JQieSt0Lga5NscoCmVFTt/z6MkQTnP7mbxHgQxoW56Dxn26bkJ1FZVrPZIimdCXpgwHB+WRbI5MZ316VWWSQsBd8N55fXMur7UnCA0FNpGXucZHTFM/6eszziKjfjjKuBv1wzxj6x55k7d0qg9e7guNejz/y6V4bnV7dhleS1bq2O2tKr2MKlLhQUn/094qSKnoCoX1lxoWVGSQ4WKmR19WBw22p3JY/Mb0WEMnFxNHHxQjMU26vkQydlYZpJGkNntWwGNudCHEPieHyXNJcrix5N5NZpdJ70lQjR1kMWcJHzN2zfLjuxZ0A3XG4bV/a21G0n2nUkrbIBOXAqS+sYdTnP8KYGYyY1esrb7AVn6M2e8IkLQp1dmz3U4BEfv0A8jpFXVZr6TTjU9aoSO98FNHDoT0vW5Y5eIrspuQgTBTkdpEgizvsbCbTS6+RM5FTMgYtPxlv9g2+fUUHA3NbYrSbdFruqqFiC9aWUjiR6rE2B7CFK0gm4ww82u8eTbskZE0U9zaHgLHcUZrM4wj1kAm85b+N8LCHW5qpO5/w60/c5NuYy18AwWy2v3FPVKo98HiZyUFofGT1w/D+cbefTYuG3ChR2RoRdtVYQJNZvcOIKZrj0z7B5Z3SVuo1TPbyQ/XaK2LXJNYVi1CIMCJASldGiQ9jxlCK3t21WrFL6lWctCFvlFUv19pwpuodhyybdUm1SrA4bGq1NhtGUZmI6WQr9sLYPt3+lHHq/sbsyUFrUhua3IgNWk6/kYbDjLJeBItrCIKpnwPgztxsj4RiKVtcDWoi7rHNDoKvQNaN/axr+cE6UxqEo4txxXC64Ot64cdyLQjiXrMnhJGaVtkyx7Cr5zHz1nhj398TBXPXmXjVopPVCd50k4I5Fv3o9t3T1ROZ5BoSNqeSR2LA/Tkfd6Xq7vd36d+qP6HuX7IsIJDy3W2/Vms9FfJJaSiDo+0YAb2WuzqCsBYQ5RG3DdxsGlcYsrbdDnu0VMByl2fCEBJUDb21XWdUDhX/bhVaVxMJP3WTlxgJftNx8BwN79HERJTkxJL7xdMV+kt8UxvvJNMQ8/n59cWpr34IwrfVgX6ytXtfFPrcdIadIHf8xqDaybe6pcp0vbtZ0ZBzSOwv6NaRwRTvnVKm9UMi9I6HWpGRy7texqlcmqa4lqwcJ3eu3SFXVHM8VYPGsu20bZAMNnPpGtJDrZKrx1eW45WZvM9ENwbVOamb6xq+2IEmonPsIql2Fo7y5Tg6dwc3rLZHXr3c/42h7jV5twL0/eGdLlhPnntlipPKFEhtvXBnq7bAJBOYpJ8XhC6s9I0AiEZxQdTc+RsKwL3kYvSahsCPSC8lQrYx5btBAN/GW5tcHUnalI4nAdbLeh1lO6mOUxeEssI76MishSWWtErN84SXL+Qg5Ecq007i3ncOkkPzANmhvPOR7sTTIYDjUVk7c9Ag2XKwox+OEZ7GKXIYmMPLsulz5rYRcOEd2snB8WznSAP1QDAl8Ro8Fh5YAi1RSZLHz2l5BaW4pc81qrILrTeJ8Mc2wdnXScGjyB8vC6W6k1cTSOMjgsASBslAre/dbM16kvIU6Y+XEoI7TKGnOkAf2nKgTx4U7iQhuEAcrzU/02LIzvv/5tZMM7vLOHHjb+c4OW3T2/mSjlOECmdsrZRRzrAdVGud56lzW7POyPcyzLptYmNW6KsWhkn7UxJaCz5iZdE6JHZ/OX29Iqzbh3Mvn9avXIGpDTF6cCzSJfOqlwHp0pWbQNddojG+jyWC5GLC823WKqcw5vEDSWauIpkePnIcB+2oHjJKW1RiHtBTriDa1aeYi7XHlenBilChahZNJxpZGQimuKUKSE1XTuzh4d86/qnLTOd94XSYW4guHMrmOKkTsSL7gvaVhUQpMkocWKdJ4s10PcLrOmEBLzE49YwK3YTmHPruCltCk72kYM9x67477vKAW52eIEM0LrdE4ISTx8dTDF26rBlQ3/NXGxHvmv0977NyLGH+IVs0rGJuN2vW85ww4HO8VKAQC9x5R1MlsBkTgW/Bq96+vzYHLKqRkJauAujDhUnal6+MJOQQ6i0B0FWMIZJOQ9MdkICuHguqdS7KCDP0BX/Eroclwv7989aGyRRlt+mZwgXbRrez/Sx9Y7V8hgb0upkPXzRR0MgEh53VU9HWG/GcA4e0Om1QGzrerdsRE0XpkSmLKHIpsoK85RWRuraG9HONYNUFq9UtfeYB/Vd7lYWZoX7WLVqOmbPU03bJ92htFORC2/ml13TYQEW1LYou5UGKR26o7jbEEgGASZh57dd6A0BHDQMxbW9Dlix0AXvNKHx8bq+Xcw/7gWxGDc4Mb76fDPuD/LCvh6t4tLn9072AqF17T8ynFVFDqiSeX//Lca6S0eXXXO+uJiRx9k0VQ0f6ku/JaSyelWiVoVeKXrGDF+ljlQGp2XXdO6gjNidq8fpdJW/hQzciiF30zY19JAIDmuN+kk4b34W1kORfDKti4LFx5mysLfu1WtbPahikFLUJtGmQLhdaELjAq8kwD5bm0cvVrlOWsXjSOCQPKW8yd8bd9NYtCiPjMDmuyRYshtbpdYOm3xqz6XoJmdIt4FUc8dQTLGz4fXG1dFT97BfSetQCkep+cu+8ZEJtzTTmDbLnZudKPe2G8Oda6sd0nhLEmPBufNLFBiUJpFjAFf+9XcK/tvZkpYaPaNAdi0mhbNvOdiKkcYyahlKKsGqPoOEzGOA8PV/qymKT3zp6cLK1VxrSGcy/OlJ97lRBSl9I5t5OV4i9COUBaaTn9B2p+r7c7ffT0QlnfAskRx92c8jwm4W11EFiph3ds00335M6t38Vevd8QpokBEsgMrjNEAQhlrV09X0vMhepyDHaG2Mt+g7IrMKQeiPoTpB9NlBEHjamh60AaKg85VLsZLzO45agRe+GcuZj+76xcm8+fq6qNLqFfVyChtKaVszioazlMDUQ1aleSrF9BZbpe7Wy/HUYb4frE3t2Mo86d5oSnzKvGjGYgqI973oOp8PvwsXYto3v5aFWrdHf3Vwx7O70GjqGftimVdq1PKa4lgjytXpaWT6e8sp6dOkFo/QT3DgriIk+DqmwV2Qlz2qAj1s3r7jTR53Z18TTQwcCgrE00MtiuhcZbNuxKm2IpamHWDp1TVxH3ZFcq5GgU1ZnblqkOc9t9G5vZpDADOZ579XDsz8ReGx2+CXmd8TTxd5MUULITXgqHLDjCipCGUrL8FA0gyesHvYeI2VJeNALF2ZoIb4cc8vnGZC3JkX2mTFticgnNq0p5xWLR0BI0s067WtAgNZsX8Gm7iOmoq8taiZl3AV9FFUuhv3I23EajS3UnVrpoT1zpmlucSZYXJ7dNtx3POr1lguPGAVIa4HxgeivqagVNqjvnc5iotdtAftEzEQu1R+JHnE7cZNGVXNGiGRAtgmqAnjWArJ4ER1pVf03JktiqPwljvqXYaBh8Ei+0ZlHNpImDDmZQSohx0p+19yeS0qA/50yJZcyfFaBpMaVm0iuVdAcfWpf/s22BLbxB0Lh6kKU26vIoVaDO/XHBWfNYbJSztUm6PdKkcS4gONi6FQhVzR/RF8skkWiKzR3GuTm40NKNvQxaDtpy2JveSSa3KdZG4PRZyk+tkKsmrnFYYtdr2K4b+6Auw376dtKGwoOhbVf3qzn41BB3aQ71U1Sbj7vCu+Zy9ZbjVE0RtfygAher5zXEyZKFtBEGte6YQ9zGkmIMUnubDFVdR7Lbc3a7Woj2pNvHT+cIEYtkb0xCO0f/JIkkFQ2CJzT+jRbCLzi9yCKK2tIzobiH4zmIHiZ+rnNntt12o3ZlnPzxnCQ5cwQaMVswNG8w4YrNMI+qx+PlE7myRoy1LRTFxYmawGBaNT6ZrlNiTGZXLU26UqD5Qix6pRWuW6vK4WucEdE1PxCTB2FuMUBUXJ7lsEp72xXS1tRqfdpI135evCGwtXzqAscdhSMo/IZEX0j6eB9moFyBf8DnnD2CZO1oN8ta/0X77r9yv46tNVTmTtrJdI1XVYi38TTjUHxQlwg1lqeamsECW87jEqzcDIq+wcWz9ye9+S1SxzAjdUQQvNVPqGl1CNvoIicuROvaII6+GwMV4Hwvzh7lN9smMoEvhLnJxn05BW2+l0AwfC6/Arvh2TvvZiqsxF74TvyVtmWPR/erJ6Ntk6aCL65wKZY9Yl/pzV6ls9JW/LRJ0sBa3XCVnE+Ab4s+D5lBJl4LXzBtOXuV805IadPkU5PiqV2brdomWWy0aZMr9tksYjrvcF8WnI0e9N4FpesEvxvSyfg+oE5zGKV4TvSY42G8B+Ec/uVe9dTqVROUap+34NJ2zPMjxEeNsulWg+bEAuowJ7zkkwdBLUiJsxfAKy+HKlmuMZkofF0z2YLIU3G19ztG3FXeC7PrO47/5zOKvxNyE40Dk0Q1T5cZgqIkAb+PdzBe3YVIXk/f68XM7kVOcqivWC0i1OjoBUudzu/+L9ypEzI=')), {})
    /var/lib/elasticluster-limits/stop-first: &id016
      mode: '644'
      text: |
        elasticluster-holds-slurm.service
        slurmctld.service
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service: &id017
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer: &id018
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service: &id019
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer: &id020
      mode: '644'
      text: ''
  compute001:
    /etc/group: *id001
    /etc/hostname:
      mode: '644'
      text: |
        compute001
    /etc/os-release: *id002
    /etc/passwd: *id003
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service: *id004
    /etc/systemd/system/elasticluster-limits.service: *id005
    /etc/systemd/system/elasticluster-limits.timer: *id006
    /home/admin:
      mode: '755'
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits: *id007
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current: *id008
    /run/elasticluster-limits/lock: *id009
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-limits:
      mode: '755'
    /var/lib/elasticluster-limits/awake-until: *id010
    /var/lib/elasticluster-limits/check.sh: *id011
    /var/lib/elasticluster-limits/cluster: *id012
    /var/lib/elasticluster-limits/deadlines: *id013
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        15 900
    /var/lib/elasticluster-limits/kill-jobs: *id014
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "92b9cc45-ce99-4d32-9d30-905bab9592f8", "coordinator": "127.10.0.1", "port": 288, "idle": null, "job_processes": ["slurmstepd: ["], "volatile": null, "probes": []}
    /var/lib/elasticluster-limits/monitor.py: *id015
    /var/lib/elasticluster-limits/stop-first: *id016
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service: *id017
    /var/units/active/elasticluster-limits.timer: *id018
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service: *id019
    /var/units/enabled/elasticluster-limits.timer: *id020
