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
  version: 9
  cluster:
    uuid: 68f95321-8fd4-463f-b12d-ce4e2304fc3f
    name: a-run-394cc6
    template: a
    owner: root@vm/ec02f10f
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
      batch: eb2c5971-e7a5-4527-9b2b-f560b8e79a62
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
      batch: 14260fbe-3b26-46bf-a023-387908451a44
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
    - name: a-run-394cc6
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
    bake_workers: false
    image_builds: {}
  generation: fd07308b-36e1-4a83-8ec3-6dea8771caf5
storage:
  /.a-run-394cc6.inputs:
    mode: '700'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy:
    mode: '755'
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/files:
    mode: '755'
  ? /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/files/demand.py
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
  ? /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/files/job.py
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
  ? /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/files/status.py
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
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/meta:
    mode: '755'
  ? /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/meta/service.yml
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
  /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/tasks:
    mode: '755'
  ? /.a-run-394cc6.inputs/68f95321-8fd4-463f-b12d-ce4e2304fc3f/files/tmp/tmp7zwos39p/laptop/.elasticluster/roles/toy/tasks/main.yml
  : mode: '644'
    text: |
      - name: Create the spool directory
        ansible.builtin.file:
          path: /var/spool/toy
          state: directory
          mode: "1777"
  /.history:
    mode: '700'
  /.history/68f95321-8fd4-463f-b12d-ce4e2304fc3f:
    mode: '700'
  /.history/68f95321-8fd4-463f-b12d-ce4e2304fc3f/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "68f95321-8fd4-463f-b12d-ce4e2304fc3f", "name": "a-run-394cc6", "template": "a", "created": 1767225600}
  /.history/68f95321-8fd4-463f-b12d-ce4e2304fc3f/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"limit","level":"info","message":"Limits: pause when idle for 30m"}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 1s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225600,"kind":"command","level":"info","message":"run a-run-394cc6: submitted $LAPTOP/job.sh as job 41"}
  /.history/68f95321-8fd4-463f-b12d-ce4e2304fc3f/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600, "last_running": 1767225600, "nodes": 2, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
  /.owner-ec02f10f:
    mode: '600'
    text: |
      root@vm/ec02f10f
  /a-run-394cc6.key:
    mode: '600'
    text: $PRIVATE_KEY
  /a-run-394cc6.key.pub:
    mode: '600'
    text: $PUBLIC_KEY
  /a-run-394cc6.known_hosts:
    mode: '600'
    text: |
      frontend001,127.10.0.1 ssh-ed25519 AAAA
      compute001,127.10.0.2 ssh-ed25519 AAAA
  /a-run-394cc6.setup.log:
    mode: '600'
    text: |
      2027-01-04 22:54:58 Running preflight checks
      2027-01-04 22:54:58 The cluster pauses after 30m of inactivity: its nodes power off and keep their data.
      2027-01-04 22:54:58 This cloud may keep billing for instances that are powered off.
      2027-01-04 22:54:58 The instances will cost about 4.00 per hour.
      2027-01-04 22:54:58 Creating 2 nodes
      2027-01-04 22:54:58   frontend001: done
      2027-01-04 22:54:58   compute001: done
      2027-01-04 22:54:58 Waiting for 2 nodes to boot
      2027-01-04 22:54:58   frontend001: done
      2027-01-04 22:54:58   compute001: done
      2027-01-04 22:54:58 Connecting to 2 nodes
      2027-01-04 22:54:58   frontend001: done
      2027-01-04 22:54:58   compute001: done
      2027-01-04 22:54:58 Host keys of 2 nodes were accepted on first contact.
      2027-01-04 22:54:59 Configuring 2 nodes
      2027-01-04 22:54:59   frontend001: done
      2027-01-04 22:54:59   compute001: done
      2027-01-04 22:54:59   frontend001: done
      2027-01-04 22:54:59   compute001: done
      2027-01-04 22:54:59 Result: ready
  /a-run-394cc6.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"call": "list machines", "at": 0.01, "seconds": 0.0, "failed": false}
      {"phase": "preflight", "nodes": 2, "at": 0.01}
      {"call": "list prepared images", "at": 0.023, "seconds": 0.0, "failed": false}
      {"ended": "preflight", "at": 0.023}
      {"phase": "create", "nodes": 2, "at": 0.058}
      {"call": "make machines", "at": 0.058, "seconds": 0.0, "failed": false}
      {"call": "make machines", "at": 0.059, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "create", "at": 0.06, "failed": false}
      {"node": "compute001", "phase": "create", "at": 0.062, "failed": false}
      {"ended": "create", "at": 0.062}
      {"phase": "boot", "nodes": 2, "at": 0.062}
      {"call": "list machines", "at": 0.062, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "boot", "at": 0.066, "failed": false}
      {"node": "compute001", "phase": "boot", "at": 0.066, "failed": false}
      {"ended": "boot", "at": 0.066}
      {"phase": "connect", "nodes": 2, "at": 0.067}
      {"node": "frontend001", "phase": "connect", "at": 0.071, "failed": false}
      {"node": "compute001", "phase": "connect", "at": 0.071, "failed": false}
      {"ended": "connect", "at": 0.071}
      {"phase": "setup", "nodes": 2, "at": 0.44}
      {"node": "frontend001", "phase": "setup", "at": 0.44, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.44, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 0.442, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.442, "failed": false}
      {"ended": "setup", "at": 0.442}
      {"seconds": 0.562, "cpu": 0.19, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: 68f95321-8fd4-463f-b12d-ce4e2304fc3f
    name: a-run-394cc6
    template: a
    owner: root@vm/ec02f10f
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: eb2c5971-e7a5-4527-9b2b-f560b8e79a62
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
    uuid: 68f95321-8fd4-463f-b12d-ce4e2304fc3f
    name: a-run-394cc6
    template: a
    owner: root@vm/ec02f10f
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: 14260fbe-3b26-46bf-a023-387908451a44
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
    /home/admin/elasticluster-runs/a-run-394cc6:
      mode: '700'
    /home/admin/elasticluster-runs/a-run-394cc6/baseline:
      mode: '644'
      text: '{"input.txt": [33188, 5, 1799103298534549298, "", 1799103299829091793],
        "job.sh": [33261, 156, 1799103300192946498, "", 1799103300192946498]}'
    /home/admin/elasticluster-runs/a-run-394cc6/command:
      mode: '644'
      text: '["/bin/sh", "/home/admin/elasticluster-runs/a-run-394cc6/work/job.sh",
        "two words"]'
    /home/admin/elasticluster-runs/a-run-394cc6/job:
      mode: '644'
      text: '{"id": "41", "note": null}'
    /home/admin/elasticluster-runs/a-run-394cc6/launch.json:
      mode: '755'
      text: '{"script": "work/job.sh", "argv0": "/bin/sh", "environment": {"ELASTICLUSTER_RUN":
        "/home/admin/elasticluster-runs/a-run-394cc6/work"}}'
    /home/admin/elasticluster-runs/a-run-394cc6/launcher.py:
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
        from typing import NoReturn

        ROOT = Path(__file__).parent
        NAMES = "HUP INT QUIT ABRT USR1 USR2 ALRM TERM CONT URG XCPU VTALRM PROF WINCH IO PWR"
        RELAYED = {*(signal.Signals[f"SIG{name}"] for name in NAMES.split()), *range(signal.SIGRTMIN, signal.NSIG)}
        BROADCAST_SECONDS = 1  # the longest that a scheduler takes to signal all of a job's processes
        DRAIN_SECONDS = 1  # `tee` outlives the script briefly, but other background processes may never end
        TICK_SECONDS = 0.1
        PIPE_SIZE = 1 << 20
        F_SETPIPE_SZ = 1031  # in fcntl since Python 3.10


        class Stream:
            """A pipe that replaces one of the script's descriptors, and is copied to that descriptor and a log.

            An `ordered` pipe holds a single write. Since epoll reports pipes in the order in which they were filled,
            two of them can be merged without reordering anything.
            """

            def __init__(self, descriptor: int, log: Path, *, ordered: bool) -> None:
                self.descriptor, self.error = descriptor, ""
                self.reader, self.writer = os.pipe2(os.O_CLOEXEC | (os.O_DIRECT if ordered else 0))
                os.set_blocking(self.reader, False)
                with contextlib.suppress(OSError):  # above the user's limit
                    fcntl.fcntl(self.reader, F_SETPIPE_SZ, 1 if ordered else PIPE_SIZE)
                self._log = os.open(log, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
                self._size = resource.getpagesize() if ordered else PIPE_SIZE

            def copy(self) -> bool:
                """Copy the pipe's contents, and return whether there were any."""
                try:
                    data = os.read(self.reader, self._size)
                except BlockingIOError:
                    return False
                for target in (self.descriptor, self._log):
                    rest = data
                    try:
                        while rest:
                            rest = rest[os.write(target, rest) :]
                    except OSError as error:  # a full disk does not end a job
                        self.error = error.strerror or str(error)
                return bool(data)

            def flush(self) -> None:
                with contextlib.suppress(OSError):
                    os.close(os.dup(self._log))  # closing makes the data visible over NFS


        class Relay:
            """Passes on the signals that were meant for the script, but not those that it has received itself.

            A scheduler signals either the job's first process, which is this one, or all of its processes. An idle
            child, the witness, tells the two apart, because it receives only the second kind.
            """

            def __init__(self, script: int) -> None:
                self._script = script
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


        def save_status(path: Path, exit_code: int | None, outside: str) -> None:
            tasks = int(os.environ.get("ELASTICLUSTER_TASKS") or 1)
            temporary = path.with_suffix(".new")
            with temporary.open("w") as file:
                json.dump({"exit_code": exit_code, "tasks": tasks, "outside": outside, "session": os.getsid(0)}, file)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)


        def is_first_job() -> bool:
            """Return whether this is the run's own job, and not a copy that it has submitted."""
            job, claim = os.environ.get("ELASTICLUSTER_JOB") or "unknown", ROOT / "first-job"
            with contextlib.suppress(FileExistsError):
                claim.symlink_to(job)
            return os.readlink(claim) == job  # noqa: PTH115 - Python 3.8


        def execute_script(*, is_copy: bool = False) -> NoReturn:
            """Replace this process with the script, undoing what Python changed when it started."""
            ignored, *arguments = sys.argv[1:]
            for signum in (signal.SIGPIPE, signal.SIGXFSZ):
                was_ignored = int(ignored.split()[-1], 16) >> (signum - 1) & 1
                signal.signal(signum, signal.SIG_IGN if was_ignored else signal.SIG_DFL)
            items = os.fsdecode(Path("/proc/self/environ").read_bytes()).split("\0")
            environment = dict(item.split("=", 1) for item in items if "=" in item[1:])
            environment.pop("ELASTICLUSTER_JOB", None)
            settings = json.loads((ROOT / "launch.json").read_text())
            program, *command = json.loads((ROOT / "command").read_text())
            script, original = ROOT / settings["script"], ROOT / "original" / settings["script"]
            if is_copy and arguments:  # they replace those of the run
                del command[command.index(str(script)) + 1 :]
            if not script.is_file() or not filecmp.cmp(script, original, shallow=False):  # schedulers run a copy
                command[command.index(str(script))] = str(original)
            try:
                argv = [settings["argv0"], *command, *arguments]
                os.execvpe(program, argv, {**environment, **settings["environment"]})  # noqa: S606
            except OSError as error:
                os.write(2, os.fsencode(f"{script.name}: cannot run {program}: {error.strerror}\n"))
                os._exit(127 if isinstance(error, FileNotFoundError) else 126)


        def start_script(streams: list[Stream]) -> tuple[int, Relay]:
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
            execute_script()


        def supervise(streams: list[Stream]) -> int:
            """Run the script, copy its output and relay its signals. Return its wait status."""
            pipes, events = {stream.reader: stream for stream in streams}, select.epoll()
            for reader in pipes:
                events.register(reader, select.EPOLLIN | select.EPOLLET)
            script, relay = start_script(streams)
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
            return status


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
                execute_script(is_copy=True)
            Path("/proc/self/comm").write_text("elasticluster")  # out of reach of a script's `killall python3`
            task = os.environ.get("ELASTICLUSTER_TASK") or "0"
            result, out, err = (ROOT / "tasks" / f"{task}.{suffix}" for suffix in ("json", "out", "err"))
            if "PBS_JOBID" in os.environ and "PBS_O_INITDIR" not in os.environ:  # PBS starts in the home directory
                os.chdir(ROOT / "work")
            # HTCondor copies the files in its scratch directory back.
            is_scratch = os.environ.get("_CONDOR_SCRATCH_DIR") == str(Path.cwd())
            outside = "" if is_scratch or ROOT.resolve() in Path.cwd().parents else str(Path.cwd())
            save_status(result, None, outside)
            if outside:
                warn(err, f"A directive starts the job in {outside}, whose files are not fetched.")
            merged = os.path.sameopenfile(1, 2)
            streams = [Stream(1, out, ordered=merged), Stream(2, err, ordered=merged)]
            status = supervise(streams)
            for error in {stream.error for stream in streams} - {""}:
                warn(err, f"Some of the job's output could not be written: {error}.")
            save_status(result, get_exit_code(status), outside)
            exit_like(status)


        def warn(log: Path, text: str) -> None:
            with contextlib.suppress(OSError), log.open("ab") as file:
                file.write(os.fsencode(f"WARNING: {text}\n"))


        if __name__ == "__main__":
            main()
    /home/admin/elasticluster-runs/a-run-394cc6/lock:
      mode: '644'
      text: ''
    /home/admin/elasticluster-runs/a-run-394cc6/original:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-394cc6/original/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-394cc6/original/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-394cc6/script:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-394cc6/tasks:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-394cc6/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-394cc6/work/input.txt:
      mode: '644'
      text: |
        data
    /home/admin/elasticluster-runs/a-run-394cc6/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-394cc6/wrapper:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-394cc6/wrapper/job.sh:
      mode: '755'
      text: |+
        #!/bin/bash -p
        #TOY --tasks 2
        export ELASTICLUSTER_TASK=$TOY_TASK ELASTICLUSTER_TASKS=$TOY_TASKS
        exec /usr/bin/python3 -IS /home/admin/elasticluster-runs/a-run-394cc6/launcher.py "$(/bin/grep SigIgn /proc/self/status)" "$@"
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
        68f95321-8fd4-463f-b12d-ce4e2304fc3f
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
        {"cluster": "68f95321-8fd4-463f-b12d-ce4e2304fc3f", "coordinator": null, "port": 288, "idle": 1800, "job_processes": ["slurmstepd: [", "sge_shepherd", "condor_starter"], "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJydWW1v5LYR/n6/glU+WLqudevLCwq3GzRNL+ml6dmw3RbFerHiSpSXsVZURMq+xWL/e58ZUi9+QYvWQLISRc77PDPD07vGtE7YvX1TmlbUcqdmopFuOxPWdG2uhK7FMj5RlbRO51VnnWrTppL7jTH3Nq1NoSq9OZmJk/CYNnt6+0K0XVmei9r8Ks/Fx0+X8/nZTNy8n5+JU3yqrTC1oCP2to6i6C+qalRrBQuB1VOrCyVs3urGWciiaidkZeo78ajdViiZb8PXVFzu3RbEvkx/h41O1oVsCwFJWtnuwaXap2BwW9/WZWt2Yr0uO9e1ar0W2isv69o46bSpLe0Kq7mpnfrsQGdY+sWa8buxw6PtNk1rcmUnS/vx2aldU+pKjQt6p4I0uakqlTPvVG7yXqTvZVXJTQVffIS9J0/OtOEkOQnC9Scu8Rq+uH2jYajw4bt6PxOf4NfipmuIzs2+Uf+QLal6Ixb9axzdRAmt/XxxfbP+8eq77z/g49lciC9gfRijsGKj3KNStXBbJdyjEWZjVfvgLSdMKaSojIWZzIYI3dY5gsaKK2W7ysWjCMn5bS3wB6/cgJLpXG52yhPA0w4eTEWWqbY1bZYJbbFuanVa6VqJHaws76AGjOrIvbB+TqbvnUyUWwUP1zni6Bzx6/yidQVYneO3HRbAY7LAHCfv5KdizYcQ7dVUqZ+h6E9m87pW35EJYCXp2FQUSS35uUVUWgd1LGVADSfNxKZzfqfGh0fT3mNXYZRFFjhxX5vHtFcqK7SF0/NtJvDkcLrTdoudxINsfsJkkS2gT9SQCyHYmGI6yNdT1MVE2ZqtNbz2zCZLrfq1U52iaBwNwntVibTCvvU6tqoqE3H6LR0LFhk9IsqILHOgTakujuRbMokqXtjE7yGhjmIryRwi5BhjhHaRdwfxxsHYs3ob4oelnrHu7L6yMjAxxTNBRKFr3oCFKMKCvqtlNazcfLj6G1bvWtM1Xk/KkrZDyrJiPp5Hb1919Ri4gv4LypIPWt48Y9SCJKKV2lJyylqoz7lqKHeELrFXlFJXdvD2xzLEjieryZ26qnojCVkCDkQWNMz6HJ0RJdpMgJl5zTKOCNkqlijf6qpoFXENccWaZv4U4PQKGA++rerA0Ip74iq9OQSMaGouCnCaLChnK+Ucw42Dn+qiUuL6448fP91Mw40eTONxYiGWZXR66kVbHPzvEQbHIvE6Zc0WX2PlbbxckXE8b1VZJZbYBf8rWqqLaJWsPHXZ3j0Q6SgYhE4HjuTxNt7Jz3H4NhPz9CxJZkO0rPowlgVjzIIDJ90Z5KCpdR4n4rd9LIWthreNwJ9SDJIQcEDddG7BUTYTuWy42OAkrVIYzTzO2EXUKhTSXEHWfKvy+8UPEiomPThJ15G1iFU6AtozZCIhwk5E9/uvBHIjDiu/WYg5x+MLbb4ddE0I332Nvvz56v18/hXKc1A1PguyBMzthfG4iR+UXxAz7bCMQ9PlMjoECy/nqyMCXlOmcwEPIh787zGaADDYPDvI2lKdCFF/6PM6nZfHPvIjipTRLhwtQfDUNpV2pK6Nk+Xp2WpaJfr65CWZTXWZTfUNbhv0A7egBLMiIBm4JyM2ecfH/wcwPUNRQhov8AA2hPhDw+MZzcjuZGhvZkp4L/aQhx6RwIEithdrkGgx5AhL48M4hAE09odTXyhHdEe3kxLTePp9sv+ZW8LqyziaHk+eOGk8wjnYW7dBWY1Rldr9+dAzLZcrNDmr50aeia4GoE330Sa0RysYg2Ae7kabux+dMk+/ZCfcTF3QKHzLmGfmSU6AXlh0Q7bUqMoZf8tILe6XvDDwTaOx9/e9YvSNeutew8FP/wMaPQLSFTcMzDN4QZwvBIsZJ8nrMPCHgcnEl7zLVko1MZvjNT+MDkDqlbrdranxi30/qJ65ou9gl6FnWq3YqFT3h6UXMR56Gut7oyxQzsCfmlosP+ocSEp1CQgqMDtog+LboOMZSugFjDdpUanAkY1Ubbo7zDcblcsO0SjHbk2HponqGfxGfccvVA0VdMVIQRMPS2bR9T2vbzCDZThWgyFg+CFziDNvedkULVcjqAfLj034U/NbKK+KmAml6GwxMvnpYcJyAj6YrjAjbZR3D9Q87xvXWd/NBUDKJcq674H+A+4M7T2ABw0GxivqxbIMRRAO3tkMrcadfggjgkVVKzq0vbQ9AA3sZ3rWHJSe8Rj2MBUYpNNe85Uu8oA9RwwJMDa1Lhzd4Cg7Z2wuqdPueWjH3Q+31NkhrB4FEaAONIue2Heg/NGRZOS0jeppAby9tKKH1+zgFyb0ZiQIDSWbHXViKFl3UteTZnUnmzXCFBmiqrjsanbfNGVg+gBgNI3b8zGB/JdKgzLPNYi2r+fsrkLnbsmOvHmZS1l2IErAtcAtptfkSN7quBtFdwW3ZEw5gwItYMGOPgmTap13LRpHl/oB2vYT5g3vvwSCfviscrig5aGxMo8z9syOoiaM8nAEp0KtkFDa9anK1nxJJ2aJEnJgg+WXkUB6x/QphVnjSu42hRRe2djfZTzVOQlG7ZPkj+OUn4ZHRClahtY7a4vBdL2TNJXFdosWuljT0pgn/VC+dDQDeheQmyZe+JdWVQEnxP5axRc3zLWUOk7xIDfOikQdWrXIaoP0IkBitgOo0cRMhMSOgAnB+YCBAsFBk7B6ANqHITLlnaEQ2zAtd3VFAxQnJ5P1/AIwPrbaUZw9RzZds9KINrpkiKN39Ib2RNe8kNJrnKQIagSHJd+/a41xPVnPqZ8qe80W07M8AQUu3CE8YeSPTqxH7dE7mhiiSfRMPPkBrci1k/l9zKFj6XESO9S5jb6kNjmq0edFHKxxLwfYGJtKvluIB7lntPjP9cVfk2RCkdEbPcjTFV8VKuV79Pw+VQTY6yBo3F8Lpf4OQVEyyXb/A5biplWl/ryIUh4MTqErJFgMUvR1ZfrHQbFghinF+NMdftgUF9cf2ICwClZekXfswAP8UVAoQofDwP14Lg44TY0bb++7d/rbc7BPfDUCH2rtmksWlMP/44av7cZU+mSGPoSxK1xfbPtrQO9mCaG2wPcJpRldAW1JJ04jvkd60K3rZIUqhSdT7wi2pjXGd6yEMhTxFANBnFEVTHPdjiN6CHwa9t7RxcS7fMd9U5SkhFnrzd7RbOEHjXgT3d7Oo2R5dj7MGvRnPMuHoPlMLPuHt4Re+FzaQtGQNxuZJ6vJiHb9zfybybUH90Lx27clGR2FAr3sK5a8bKlUkB3v1R7gUEw0o3sB8dP1xSc0Sr/AuwPMfE9xN4B2Q1deWfbj1cXfLxcHf1PkXZ9lqbj2Y9CzzR6G7IKqzNgh4JXTzBoA1nOgaUjSmG5Z06LbNTb2ik07Gq/zetPZPfUz0+o4QWCvTGg0X7OGhEhEQ3y6+PMH8dPFnyAWN9sEyny5DLyu2RPgQmjdSD0Zovprav5MQMiyjK72mkTEArk7ErqtT1CC4pM1igqAZk035X6KDNfmg4Qey9kAFNGcBt7OHPklut4n19r/5YK+r9X9lOjtSKdDFAUkDU47jKpE6NxwRM3nZxESPyIpFJ4iXVR0dRF1lsyPFbrcOM5eO/n+6UlTlpw808N894EFpBP8T7tKWfOdGFqNqCfb/1Kfr/l2Z7E8RAR3dIJsSkQHRl1Dr+HKDAvv8dagmfdvXx5XPbk+OpcRz2OYLWpUoS3DJM1rRdRvBfwo7CsjGq00XUvU4hCG/NuTXLpbuPH25J1yOcqXdQzFJ0k/5R6ZEMfB6vwNESQkoouj5ZzmUELONx6wVR6TAakc+H+K6f9hJqJvEeLoQbY2pvM7Q322TdEOI0kkXWf47sftG0U7ktD+JMmbfwOBgMcf"], "demand": false}, {"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJy9XP9z28aV/71/BcrejEEFgmQ36fXUsHeurSSKHckjKc3cSRoSIpciIhBAAVAyT1b/9nuf995iFyBlO2l7nklELIDdt+/7t0W6LIuqCep1/Zt5UQV5sjRRUCbNIgrqYlVNTZDmwUX4zGRJ3aTTbFU3porLLFlfF8VtHefFzGTp9bMoeKY/43KNq98F1Wo+Pwjy4m/JQXB0/G5//3kUnL/Yfx7s0q28Doo8wCv1ZT4YDL4zWWmqOmAgaHS3TmcmqKdVWjY1wWLyJkiyIr8J7tNmEZhkutC7cfBu3Sxost/Hf6QHmySfJdUsIEiqpFrTKtk6pgUu88t8XhXLYDyer5pVZcbjIJXNJ3leNEmTFnmNp3R0WuSNed/QPO3Qz3Xh7hd1+7NeXZdVMTW1N7R2vxuzLOdpZtxAujQKzbTIMjPltePkempBepVkWXKdES2OCN/er6ao9E0QiYCzb7yjS73TrMuUEKU3XubrKDgmus7OVyXmOV+X5q9Jha2eByN7GQ7OB0OMvT05Ox9/e/ry1SHdfL4fBL8j7BMyZnVwbZp7Y/KgWZiguS+C4ro21Z1gLijmQRJkRU1oKq4x0WU+Jaapg1NTr7ImdCAMDy7zgP4RVc5ppmLVTIulkQno15IoGAeTiamqoppMgrSm8SI3u1mam2BJWE5uaBuE1AbkJexPgXpLZMxcGaJwPiU+OiD+bWSwbma01AH9rdoBWsMb4BW9a9BpNuaXiNszf1NvaaPfF9fbd/USKCAsJQ2jCpxUgc4VcWXd0HZqSEBORIqC61UjT6Z0476obumpWWFqkoImuM2L+9huajJLayL6dDEJ6FdDb6/SekFPYg3g/BlPS9JC82M2kgVlNp4xbuGzM6Yzb7M5Y6u9tIt5Q5X528qsDLjRIYSfNXMSK3puPA5rk82Hwe6f8ZpixFEkmA+AmQc8FKezR9AWKDGzDZzIMwDqMVgkQEegMsY6Im0GQg6sTS+GstSO8g9DHfHemXzzrCAUg5+hImZpzg/QwGBAA+lNnmTtyPnh6Q80elMVq1L2CSmpViSyvDHhZ0ft01XuGDfAf7pZ0KDihyPWWgRJUCVpDeFM8sC8n5oSshOkc3o2mCdpVrfUPpor78i0KciZZplFUpDMSR0EE93hxMpohJnwMBTmRHY2YY5IKsMQTRdpNqsMVlW+4p1O5C1Sp6ek42ndyqxowTq4xaqJoCMgJBY5GwUiWjKDzGamaVjdNESnfJaZ4Ozo26Pjc5/d8KMoRU+Mgov5YHdXQBs9yN9HQjgNYq1d3tnoKxrZCS+ugBxZ22S1CS7oKaK/wVA+G1wNr2T2pLq5w9QDRQje1hVB8SpcJu9DvRcF+/Hz4TBqueXKsnEyYx0zYsaJlwXJYJGn03AYfGF5SR8t+DGn+GPwIIAgAuTlqhkxl0XBNCnZ2NCbGAUbRaJn6tGgMmRIp4ZgnS7M9Hb0TUJbHFrllDQrYAtLxU6h9TQTgNAnibtffBmQbIQ68ttRsM/8uLGbP7d7HUK/i41+9/b0xf7+l2Sedavhc4VFda4FRvQm/SHzS5MVVTtML/nD88GDYvhi/+qRGD6FpLMBVxAf5O/jwFPAtEzvRd4t7IRy/YOV63h//mg5fwBOcXhhblHA47rM0gbbrcPhxe7zK99KWPskkET+XiJ/v0q2dn+0mm6Cl4IiaVcfOt0khA9/hWLqaVFoGgG4VTbQ+K3DIwtFwDsQLWiGwAvYrRyKRqIVwLEWrBaiUSsjDI2wsbIB7VhejsVQOu1O3k6MRUP/vvd8jyw6uslH/uvDDpHcKyyDFrslmdWQrFK1Pmh9pouLK3JyrvpIjoJVTgrNfw4PkXt0RciAmidyk5u7dkTZj3/PRDj3SVAaujfhNScypafog5q8oXqeklWe8L0JtsX+kgBDtClTevZPdmO4B9/a7rCl0y/QRvek0g07DLymUiE4GAUMZjgcblcDX7eLeLTkp+rMmDJkdGyjgyMAid48rZZjOH6h+IOmRwrrwV6oz3R1xUiF3W+HNnhcfZpafKOJzjyh9eHU0vB9OiVNCrtEGjSg2CEtyPiW5PG0JvSEkOe5qDBwwJHJi9UNxTfXZpqsiBsT562l6jTBnhHd4Hf8DGtoaK8UUiDiYchq8vr69o3QULM6Ni0iCPGt5GBlfmTTKbq4ckpdMe+c8C76a9q8mYU8UUyeLYVMEj14S3rKh6IripGujZCHtnlgHdfIenOqkKYJmXXxgT6id1r3nhQPORgUXsEXm0zICBKBl/WEXI2b9E5DhJqs2mxFbi8eV0VD+Cvs0syUsrBje0IVLRD7vuYWL/KBnnmkIIGQDdeFuZtWTFZNUU8TeNp2jbRh74dd6smDjj4GmAAe6GTQwW8781EDyEC0a2PnIuUt0AZWvU4eZMCbLwIgCEqul/DEyGTdJGnuOavLpBwTm5KEmCycr3Imny8yhHpVYIjG6wMnQHInS2lmjmuI277aZ3LN0mlzwYQ835SlyeQBM5Fe09VCXA4fQa0Ve6PkXRFZJjzzhDZQkVqoHU00Us2nq4ocxyaWALq2EeY5P/+ONOjhezMlElQcNGbFfcSUWYJrNJQnQrAo5IYEKm2sqDI2N+cJGaIhCFjS8CYnYN8hbsWE1jBLltezJJDNhpLL6O55qEi1QvJfLsqP9SdxKbkMlRBrQYHpeJkgKgvrBbnQszGGnJzYoPyiQQwoJACZPCr8d2qyGREhlLSKGDeKayE6jeFAzsWKmJ12VZFUFyReUEi8bKvUEDFjomAJxUTMeUcBBTEHImFzR9peg8iYn1RDXGu0vMozBFAsnDytrKeK8b5KG/BZX7OlOW+auA1JhnCwhytyT9KcB2JchsOYmJqYowbt96qiaOy0spKNKu3ORv67HAHpKuwhdBaSVz3swT3aQ8Qw8LjHo+QhuSJnTTK9DZl1avz0eAeem6Ml3ORBTn7egJk1tHDQMkUdJ5xbCFu4Iwz+ND55Mxx6M7L2Jh+kOyJWITPio09vYwOFPVZAQ5sWiiWHYCBMSbX+hobCsjLz9P1oEHNgsEt7JQhGLRTWrvj/mClGvGAMHu8+IcFmcHJ2yAgkrNDIFnidB67qD0xhoB0e2tUfD4IHehuOGz9uvXf8WzOze7Ryio9s7ZhNFm2O/h+WnLZzonRctH4I6y5NXyxsGlDInBBQC9Lv3kwRUkAL7InFiPNId2nVrJKMrBT9KvIl1JZvY8RjhZYBx4MHFBy3FYrmVkvm6JbxEeztITGxN12y3zQYxtBZ4+t1g9hCAo3wenB5uT8YXjw/aGMN/CtkyTvdeRRc2B870F50e17PDIK8yC0+vPJCtLM/7P/BS3uwLxTu7MyBdDIU5MtuweS7CqYCeLw1a1IOM29nyAsE35+dHJOj9DNRt1Uzr8B3rdIukfKaTL49Pfnx3ehBMkVC+skkDs4kDOo9LGqoHsHKOA+BLlnM6oIUVl/RlIA0RJY1nq2WZR3KxnyPRvY8vl7Va/gzvnX0NLBsRh3NbdhICCTMERyfvD4Mvj/5C4HFzjaUMieXSV/nTAlaBdq6TFIviLJpar4NRciwOFLLTgZYgmTXTXSZPyMT1E+nj/EAMggxSZRB9hx/NZFOa74lV1mcpaJcs4RTnAp9n7IocKqcub6pkryeQ/n/a3LiRPO8aK/IPV746XE/I07v/r9luI9Oon6WGzC/+u7H4zcIrYOvvw5ecCKbxRT3fifBAefYyNyQHpkacpaF9AgiBJ+ctecgm6R8GSHQgqLJiHsbk2U1p+0YIER4pNQ1QZFwMo8QShw+fv3y/GUUjE8Pz47+5/A1/Tp7c/Tu3eFrRJ2sKCL++1z/viCyjI9//OEvh6djvEGP/bEDu01Bn92mZWlmrNDDQ5tM7CXXa4QuFRFhRWoZ+hzqSncmLgKDnYpTQDdr6CMIATsMqWQh2YrdJTnyzTPcrRfEabeWhyxEhwgJnkqJO9PPkUNMFMjWtOLNKksqYWriqDvEY3X6v0Zcx8kSQRHnJknIclL+mu3xs/3gEy9Nveyl/Wky75In9K5J6m/1ZbeRb5BcfGIjucAftUEHI+faLFKkaZ0Gfdk0FHqtiGieXsiKaSL+/j1JrnHvFxVDAgpkGfy+2Pd1kZ2WF4jhMnbOiXaElFk6n3PZDEw4sbNPWMJZSSU8rTfZdJHkNwhlOBfMxYEeZoMf8yy9NYIphDMowIDlK/Iv6QepxmkZ7Jak+t20dymZJ85lYBda0Ag0wYmsNIlTvt4sQTAuD4RzlCAtikTgHQbctduEJSOvz2QLPrDGJ7HBH99y1EVGAbJwC+aiJ63vgUtH429IZRX3vBU2kfOkEu/CrBn7LYomE3ZiderJRLGVwxHnVL+p/cQbhyzsSpCtL+XNJMMPhsq3c2k9hruT5h685CdYIUoRF2KMob92sZEuQrjmF+GUN/XFAYGdOydWRodXyBn3BplpvPgjD7wlu/DVpZmmSRb6JOyD44JQYl82VonKj5T16mJ6axoJyshtTEuWhJm54+yOqFsXh5P5SykU6mMUdzl9G5+Nj85OD78VkGIoAk4rtvdeH53278klSO3tjizb2Kq7UKuC6jp/3g7Zi14assYiC4m45/fIRJjMNKJFVTzIG0q5qNLwA1IQ29ilpHHZAoMsIf+KD49PDo/Po6C9Oqc9tpe84/bq7Pzl20Nvl2Pm0LEEhW6/Y4mf3zkfvrt5z5/SvNYmuvzgiFfpBwP3SXarNTvEirqcFvEi62RBDP3UCAv4VcT4R9ZWA/4xiT5KJ/peTYbRfwtTf/KlIh/rXrsvRnbvNAN2jhm2Iy7S+mCbEhBoHZ+IGxfAt0OPhUTLksoLDsXxQMq+liCKJgSPwJsmDkF6xoKItI0E8hNsdYJQLlvBffHNj2jitHZcdr1mpU9h1Y1pQLuJYJg88vpWJB/M2s4ulcTrqrg1OUCZptUUxrrvtnOwP+I/VhWGQ782jBRFw/qItBbnfZUkSJ7VhCoaFu9dMB7H8dVHUGkdcEFXHsjE3VgWPEwwqZLNyKLcmXFThACyFzwjGiQ0SoJoS0iMeD3NV72A+olwny3QCPVR0o4NLyf1R57d2zHKUMGeAMj3tiyc5GOhEAJyzBw7bcXuhzUj5j36CsSIeAW98++eP98Pdjv2aHMZ2r+3EqaFTMOCOCOURAoADNZQPYs0d9uRCoPMEfKj21D5WSjyForHyrwh2feRTLs5K2f0kGSR5DghBTxGdiv0pmoLdq0h8DEq5kAqzFcdDL7Y/+MnMym9apj9Z+VVM5F+VevT/CWJFIZx6w04fCJXFywHe1LYZ9LIL3brCDMkZ+FOS6gOflspVRsjEyoeWZ5TkkBgEplTIVXHS/FoaC2GWA8Ow7uuHEs0C7JTia+1QOEcYVR7nB8rXpd6DBNMPYlb1ZaTUuTAixQqNNUymSGEEWH3sj35vIjYhYzkxVELWJyBI8KhA9UlFX12eXv8JsQ0cd2MmVU6mWhvYqv+7HRDzhdWUmW7dcM9If2KhNRF7J1MpZNBWYgVWI/ZdHHnVIpPKS8wcYg9WLo0SWt7DDjOYj+fXm93KMPtfnF7nNddAYKX1cGICE+4HwX73ZKVxFISGoog+O9FPhCCxg41ZA/2jamFpeOqLcYcPYb8fy8hhNKuKzUiK7+1zDhLb0g0NBmgZbwJoJpIzI07NiWknZF0cwhvvxBvj0NllLFRNszb2N+VcnkFbn25cvkjNxdEVYB3dFWoRjbLEteL5MVXfwg9BbJpgjhD+q6NJ+KiJLd/UF0POA+OJbbarIq2OK/hE+RkJSiyAhmFLpxEeUqVC4zxqpwljWH0M6uHS+JWflG3t6vzD/28dVeP9lZQjMVJSTuYhYOB/yIx2scfV7gW5r38auuwbdWIH3dMhCyJMhHvv89FkWaAaPjkgpniqld263LXT5w07zEN0tmRbXdTFpL6KbJP8E+mixVFnJPIbyK7X6xhi4N7RP+1pHwcZ+kAscnD4wZnyYKWwXRjH2MfebdiPhhzXptjwnBjPqsL6NGvZQGR/m2MIpiLuY4QYr5NHvAzWU8ZVN0pG7urSDNVXFmpNOSIvN9k1pFHD3vmtgNLm4f7gqNjmXEYN4Vm8/0kHJmF6/RmgM4Lfa5blhfg/NCqiz01iIwyzlpYRhi36amuwytMpjjoUuoXC7lhf4vLC7B2LKf4X16QYFiFv+ET462vFeJNqkpQ5xNu6wS/HXX3SWZPC8DTFVSuTbJKlIx+i2s0GNuQZXNd8X5sMpXIEWKZXYHzE8TrMTvQUBtzG8q7m6LQV4oqAAbtUk/qRZaGUeCpQAFQNeBW95uTM0mToGPHaVEWtKEK2BMa+FNk8FCGNDThC+to6u2Tjuzm7KSJAfCWgF80QNsip4PspvZC/662C+WYgadZI41QO0NT8iIaJyf9WiFaUXPxICPYa8kcTfgta8bRAGvew18lDRq85ES9vzfu3KBY6X0jLElBkTR/JDM/2yxbUPo4iHiNbpHZJ6vs8tOEFZQfnnzTI6a1XEw9rXpz15cgxj0ozQrsitJSz4cdiOzNkbBDv4LNaFft2DfkvM6wX3jm0WC3w+/ypG+vuyur7B5smwlhYRODa1SOGQxfmIeb0txfwOp1LucTEW5IXx78gplBGt7LVtp0xIEnkSWGsdRuw3537/Djvkuf4h8vEHJOGmVB/uFKhGcmqYjjtQxhE/Ft9tEWBm0yVQL1/8ejM93K4T9SKfxEfVDvfazAGrj6pUveuUArslEcJjv98fgM7Sad+XZxzILQ8v3JX8avj04PX52fnB4d8nMxCsED2DkyGxTb4ghFUJfEB38Sf1C75/7t/Id39CooVXHwatPC9wvTdj/CdBCm3hyeHh++RYTmtSEMiE30sl7XYFpak95LbS0tye6Tdc1Ni6TU7p3+nROHjLXvplv68CsUrstn3unUGbXNEIgrB0PXr2OfeKr/x64Ph4DXrwUAP/PHecEnorS2DKFMreUz9GK65icmdD91bqNyu6eWwqGHCy+m5Aob8QyX3D6R/9cltllEVBe2J+3fnpy8czn7lz8cnp+cvD05/tZPrcwoTk/na6/+85HGTFuovgbej15HWkJhFZhK+8GWWFXOnbSnjTiL6BrN7gs5nxcgW9xi+i7JVkbqi1IcXjMlIPJJmqMWSbSALV4U2rTA9G8TPP3kcb93q16VZYWWK4tv36bm88ImdSVxs2Eg54MHZs/LZ9qss673yC7kJtsjFTgrlntA0TidXT7T1h3uxRraLvTHgwebbCAUeleExccuVw0Gvk9Dsq31DHXyhaE/VouIpO5jWzn31XTWn1W78A4k9XoQZWF+Y1sXIjIqGiGSyuOEi8ahrJ9c/XbCG5mINARNEWmKVx8kneK57gK5V33gW1wLvVc+g3evhVsteIEntF0Yrc+B3yQgs3otuAkfgmoSFCMk/+yxk7Q68EGkWtuKpzgal+Zbuipdv9hk8ve9mB9FNgdsCnAtc0vtXNPLNM1yo1+J9DMfWKMwgswG6zQkeax2kcACdDaSZPQ1HyJoxoKGzr5TpxP7DUVMMIu+kX0iLosSM/NMHVfPFkcAWsA9oH5BOQp2xKpIfRTlDw4mN5yyfmoa08XJbCaPfyyZ4Atr1pdWnrzdTD+9t1mf8fP2TyVi7T/WKBTt1sQ9SF1LVSSRjnUunKM7ObkzXIBek0En14MEzrG2Y+tWNzJ/f7ygwYIXGqmOcMpFF+RgOEbFfL3kNLCYBoxwap1rayw/oU4xvNpcSikefEErlZKq4bwhr66F2JJLSTHzXQ08hIN4MLzy+UGYlHluS3GBXenPSnv3wLKpN7/LYluXqt8fKiqsQ+p67Bpmn0g0P5VBfCpx5OYEhraY9m6IZB9nJaIc+ueRiqr04DGltomLvzmuLX/MmycXknhwBv9dfzpv/pS7HDWK5fImA44qsDh30ugKPSUNJzQhUTZD986nXXo++Y3TEq4NVA30koOwsoBB0nx4x4e1LRnLZA2lzM6Ea4RiQLkdVBblg5BQ+5f59u5TWmKyJK9BDqiiDTXmjwH8MwKOm6z49MH9ynQP7H9eGPID8Tqr/TOcC2HF+6vjEYnS9I1ePBEFiD4i57BHrVfo25JIvI9fEPhsC3W2vLzxlYegRRv+aHg0fnt0/OaMW8b/vvcAiB/3dgZMx/asArMrM6O0GdzTNdekwRernDYonYWIqy6f8QkGqDrf5xe/pLDx6NHxOdmvlxwVbaBtgHNKX7B6Q57g7OSb859enh56EZRp/ACqKBvvalVXGk4l9kC+RtEIye4TPsQ694+H4TQ0zvPIiZazw9O/Hr3icDAciH2Z7ZZVekd7Rif/oM6Tsh1oluWAF1vl8HG4G30j1mGrxL49mV4+QrVH713mx4fnP52cvhnz3ioTT4tlieMD1SCf11/+54dpOq8/1Mvr338gTbn4ALpW5sO1MTc0Xt7N6xcf0CifFnT5H+WH+YpU1mUc7wBrP5z8eHx+tq33nbVEPRj6HZOv0/q2dt6mpCMYfFVPUB1F3dMnXLXFbOiHykkZSL6uPaYiR/JYzfRTcGPyyNNGPzgQySxbzxLgH39LYGyX9jw0fk0MpOg+bQHov8qnDfIEXwJ4sNNISZU5wQ6xv+UvZb+pgjuWZR/7k/PXUEZbY1JaBBLlb1wsWFPYNRQBbZWhH6AqRaShP+nKIxr+nnCR+eAWqXkN7MirymZT0upeQyOb/6QBZrQQ46cB9rzulJJmI96qwu7QXVKpIR32K+LPn2xbWWLT4mfr4uTMQtvH+F/YjtFOVlVN0QUfuhcad4mzvd3j3zdiSrTCyJtsYkWHMBhDG7KNlE1q4hQ7vziCS8sYCnenMQpZg+I+19KjENImvyWME4XfrG0BqQ0YP0FmqEskBGQ2a7cX2k8hQdfETo5+YUl+w48Q5jB6ZkQO/Paons5bwPTQlL0ajVzmQtYedqMPy+V6k2jHliw3DXTtWHQLTrH206TaTSBuVW/Up47dMaNKAvCRhs0iI/1IyAnhcIM4QKOZjRUJSiE8etAaf24s2EaNPvcweO1U0grhKQBVJ3vBAIgYtOYItshXIwxoB87OvC2I3ZLj5/YPd9jIdrT2MwHcn5GpK0ogTbxpJxq5dwL9BACRx3iT5F1GsiGzHxl3s+XS9k7CLvqZRYp/0bpbOcfGQo7MDslqJ/zw6sn8E87hHRcNt69oJko0RaOHe2G01ka/uIAD4lsZ1mfNbcVxlBQ3x8MOYwB5xBfXCY3KoTOJp/32nC2TfJr1d1oMD7e8r6rt4zP47eFt8+DGU0za/hqb2TuVbs/KdzRqx9Q9xb324zt9EDq6vyNAG9ThZbxLT4S80W7uzt3Y8R/6Na3IDvefnQnUN7fhw6YnJEVpu1B8mrpUUcfV6SSGWn0qgHmkEy1Avi5P49pPNLm4kaOwScePmNku0SV/wwfu+O3W29Y7fiswA9M9ptB9fDvf/JIktEIbbjCYDTOGgQK0kYyxkYF+j8PLY0OSV+kM5nO/k2RuJcKrnWxoPNvi5ldP5CboApWhB1MFWXzQkZDlHTgNxdvvHGYddj6b0214uWj7T2LboVvhLNuXOM02CKzNGttvCVI4NyMUjdkREsiIHVz4Es9XWcYeUohHoaDd9xJS+3Uv5+TbkwLaU+5GxPrTkAbprjurey7IHhXYJsRb7DvwOLQN/v3mA/mmH/lKEwZHLaBN2PQSKIlXng0mCm7vFc+8thn1n/h7EwwvGg8l9WPsfqUGA6ONUia3htsTYF7CiI/XbaTg7THcCfY9cenufmDOSZqiLAs9j9BwPCdRnR+xcqfarSmbfrp8hhiRMMmxooZevh4Wsac4wbVMbVNoNplJstKmH7Y7i7xgvMWPUx/Km7HFo8olh0XemJvK+euuB8t67bVtT2PkPuHCdtOe3hkml2OU1TYiPc25W0nk09/McqOLHQIJh+pbHIrk4fi4iFKKkBm0HY+BucF4DMEajwdWX0DMdnAsHl8xu3h+QLvY2eGz2FmBphW6Ix+Dag8x2ymQtLRhQj+FmUyb9A6BgRY2CuIObpOdz73U5T0fT80K/hrPzDSoyDDT8TcNdWrs4idUxxN7hz8QxEzN/lck31DkOMt+atGXkWLOD0jnhBw/lUoWQEC3D870tk4vUjkLbairpU4vB2b/yWnTy3yztC142gWSTJXgFOFnpXX/FZ857XzIlD/QQuTb9iXTfzj7+WSy85+f2exk4O27rJZ+bSL07PDl6avvxmeHr06OXyNrJgfObR4rVz7JU3wdJ0HzDapP+CpC37ort4adUM2Zd2ftve8d8J3NvgnmbpUVDh/Zz/FFgtkNbMmmpz1R0Q3oODmgoup/AkHLXl5Lu5U9tDr4bSaSxRpKhmaws6fPDXwN+SkfLAr+itYDLxTj9MSKey+sAuAvg/qKgVi+q4TdV47bnAU+32D1XB0qbH5zwBDHYJb11vZmPU2nadInTnIVd6bKkhLGr3uuyiYrWh+371XaHIrv5HZP5PbXIkW/JdDsQGF9aYsArGt//3YzgbM5m+Cf82cggiU7CFFL5ldS4dugkONHWi5ssS3nUmKhjK7bdTm1WtlxCz2HMNi5K3DyJzNbs8AeziIxrxyh1Mmckwv8ARbVGFFgZ0Lp3ndWIqcB48M7gtcmK6w4jZ4U4Y6jIzgKt2WqNUgCl6jL0cnuELtHbU6vG3uDQ7zbngPTZ1vdd8xdCRYu2Rk+NthuUb7HpVwwEqAJeYkhPSZJVf9VCXTC7tjPZBPDrm4cdtwX6NkxOwlmtK/1VwYOfwGfchn6Q/A/NDtYn2I0IA/VNOIrCIIGv9rbYa/m6uA3uNuO719pBwMP4+M9oS2xSEOvjW8GuIcaEqe08f6ywKfvaiCZSJ7gC6PK3OvS4ImhfpFsOPzN/wES1/yN", "", "/tmp", "/dev/shm", "/run"], "demand": false}]}
    /var/lib/elasticluster-limits/monitor.py: &id014
      mode: '644'
      text: |
        import base64, sys, zlib; exec(zlib.decompress(base64.b64decode('eJy1PflT41aav+eveKNk03JHqE2n0zXjxF1LaJKQ0EABPbspcMmy/Yw1yJJHB8cQ9m/f73iXDqA7s0tVN7b0zu++3iNZb/KiEuVd+cUyL0QWr2UgNnG1CkSZ18VciiQT5/4LmcZllczTuqxkEW7S+G6W51dlmOULmSazF4F4oT6Gmzv89qUo6uVyJLL8n/FI7B8eD4fbgTh7PdwWW/AqK0WeCexSXmSe5/0i040sSkGLgKdbZbKQopwXyaYqYS0yq0Sc5tmluEmqlZDxfKXehuL4rlrBYN+Gf4WGVZwt4mIhYCVFXNzBLOldCBNcZBfZssjXIoqWdVUXMopEwpuPsyyv4irJsxJbqafzPKvkbQXjmEf/KHP7Pi/Nx7KebYp8Lkvn0Z39XMn1Zpmk0j5I1lKtZp6nqZzT3GE8m+sl7cZpGs9SwMU+wNv5VOWF6olIgsXpHsfwVb2p7jYJAEq92MnuAnEIeF2c1Rsc5+xuI/8eF7jVMzHWX33vzBvgs4Oj07Po55Od3T14uT0U4kuAPgBjUYqZrG6kzES1kqK6yUU+K2VxzZAT+VLEIs1LAFM+w4EusjkQTSlOZFmnlW+XMBhdZAJ+ACtnMFJeV/N8LXkA+LQGDIZiOpVFkRfTqUhKeJ5ncitNMinWAOX4ErYBQK0QvQD9OYJeIxlHLiRgOJsDHY2Afit+WFYLmGoEvwvzAOZwHtCMznfE0yKiTkDtqbupA9jor/msf1c7CAKAUlwRqJCSCsRzAVRZVrCdEjkgAyQFYlZX3DKBFzd5cQWtFrksgQsqcZXlN6He1HSRlID0+Woq4FMFveukXEFLnANh/oKGBW6B8XE04AVFbDRiaNanR0wWzmYzgpb5qidzHhXyn7WsJVKjBQi1lUtgK2gXRX4p0+VAbL3DbgoiFiNi6SFk7rFRmCweELcIErnowITb4KIexCpGcAjFYyQjkspjdODc0NHnqV4q+qFVB7R3Qt8yzQHESM8oIhZJRg3ggefBg+Qyi1Pz5Gzv5AM8vSzyesP7RC4pamBZ2hjTs8X2SZ1ZwhX4T20WcVBQ44CkFqxEFHFSInPGmZC3c7lB3hHJEtqKZZykpcH2/lLRDg+bIDqTNNVAEvESxIGYqh1ONY8GOBI2RoE55Z1NiSLiQtKK5qskXRQSZ1V0RTudci8Qpycg42HeQtYwYSmucNaYwSEAiHlGSgGQFi+QZ1NZVSRuKsBTtkilON3/ef/wzCU3/JBvWE6MxfnS29ripY3v+fcDABwe4lxbtLPxd/DkpX8+QeDw3DItpTiHVoB/iY+yhTcZTHj0uLi8xqE9BRDsrWZEjBf+Or711btADMPtwSAw1DLRZBwvSMaMiXDCdQ48mGfJ3B+IbzQtqaY5NbOCP0QaxEUAArJNXY2JygIxjzekbKAnPkUyCljOlGOvkKBI5xLWOl/J+dX4pxi2ONDCKa5qhBZOFVqB1pJMuAjVEqj79RsBvOGrJ38ZiyHRY2c378xeByjfWUcfH5y8Hg7fgHpWW/W31VqUzNWLYbkJv0D9wmB5YR5DJ/fx0rtXED4fTh6A4BPkdFLgaon3/PvBcwQwTNPqSLtFPaGo/l7zdThcPmjK95BSLFyIWtTCw3KTJhVut/QH51vbE1dLaP3EKwncvQTufhXazP5gNrUJmgoFiZl9YGUTI97/E4KpJUVR0vCCjbBBiW8MHp4oQLgjoBnMyPC8bMOHLJFgBqRYvSyzorHhEVoNk7EiA9gxdw5ZUVrpDtZOiJP67nunfQst6mmXjtzugwaSbBfiQQ3dDahVH7RScTcyNtP5+QSMnEkbyIGoMxBobjtsBObRBICBYh7QDWbunUXKMPyWkHDmomAj4d2U5pzykI6gFyVYQ+UyAa08pXdT3BbZS7wYwM0mgbbf643hO7St9Q4Nnj5DGt2ASJdkMNCcCgtiNBa0TH8w6BcDP5hJHFxSqzKVcuMTOPrwYBEArLdMinWEhp/P9qBsoUJbsOfKZppMCKio982jDo0rm6Zk22iqRp7C/GjUwuObZA6SFPUSSFABvkOSg/LdgMVjVOgRAM8xUVHBIYxklteX4N/M5DyugRpja60lymhCfQZ4Q7vjH6gNJewVXAr0eGhlJVh9bf0GYChJHEsDCAC84RycmZp0jaLziRXqCvLWCG+Cv4TNy4VPA4Vg2YLLxN6DM6UjfMC7Ah9pJhk9sM2RNlwDbc0pgTSPQa2zDfSE3DHmPQgeMDDAvUJbbDoFJQgIXpdTMDUuk2vlIpSg1RY1mL3YXAkagF+upyai5Ikt2QOoYILQtTV7rMh7aPMATgIAG00Xom6YMa6rvJzHaGnrOZKKrB8yqaf36umDwAHQAp16DfiakfcrXBkibSb1WCC8ebVCi9fpPT9wxgtwIeiUzNZoiYHKuoyTzDFW1/EmAjIFDpGpv6wzQp/LMgB6JcDQGy9HloH4TZrAyOTXALV9NyR0LZJ5dU6IPOvy0nR6jyOBXFOz+fh18IDYqskaBesK0DKlkaewgQLEQmlxojzVbF4XYDhWITvQpfYwz6j9MUjQvVs5BxQU5DSm+U1AmFkj1ShXHhBBrJBJYKik0qxK0OyO49OKBojADTzuUgLu28dXIYDVT+P1bBEL3qzPsYzmngcKqJpJ/tN6+aH6CFQKJkPByFqBYxqtY/TK/HIFJvQiwkeWT7RTfl6hD8goQDQ5WPg9kekCkOBzWIWVG/i1yDqVJEfO+oo4OuyqAK7Ogb1QING0Rqihx4wDiTUKJiDOa3AogDjQE5bXIO2VExlSS6WIS+Ut11mKDhQxJw3L8ynBeFMkFdJZW7IlGW0aqA2DDL73Cr+BeZJk9CDEr/4gBKIG4igR96+KPK/0sDyT9ir1zsZuX/KA1CxkITQm4q4O9NA8eoUeg+dQj4PJPTBFTqt4fuUT6ZT40aEdtNwsLtFM9jKw8zwiVl+vA6bJyzCm2IJv1h3gw/+Kjn4bDJwRSXqDDdJ8wlohlWyjz69CiQI7Ugv1dVgo5BiCRGaKi7uf4JG/KeQyuR17ITkGW7BXWMHYrELrFfeHiGJME4ZI480W7GyKo9M9AiBABZ70rNda4Er8IVFIlA73ZvaHkbiH3mi4UXNtvePPHRG7gysr+EDXRqSyYHPwv7+hsJ1lpcPc2CEku1T4YqXDgIzmGBa1AvnujBRgCGiFeyI2ojjSdVJUdZyCloJPebZGseXqGLZYUcogxSMNqOXYrYA3V6+Jog3ho7P3CgMTr+Zrspu8QYgyK5rdVehbsKPhz7yLi6E3ON8eGV8Df3Ke8lrtPBDn+sNLlF7welkuJDp5gZ18MHFctNO3w7dO2INsIf/lyyUCHRQF2LI9kDwuUFUgHK/kHQiHhbMzjAuIX0+PDsFQ+gdg14iZXaQ7I7Q3GPKaTn8+Ofp4PL7nSBGjfjoNxSm7Qa3GLIbKMWoZayHAV2KzMgeB1RY0G1ypj1HWcFGvN6XPG3MtGt5zNKvLO7RnXO3oSGDejDI0+6ARw5JwDHF49H5P/Hr0IyyLjG0UyhRcBnmdESZgFpTWmzhxnCgdpqbXKAhpLRbVvBMPpwDetQNdZC9ABbXD6RE2CEnXlSFCSpYYQudPKp6OYcXyitBY5CDFL14YgONiyFZGwAJ7SAzNCzBLUnBnZ8AuNmgEDZZJhmFD1ijPh84pOv/ZwfNGpNwNj39u6BrH/GVv5+Tsx72ds+h0b/fo8P0pMOTb4fAiO9v/sHf0EYPY37px6osM6PTw/f7hz+hY2xffW4u0VIQErhMA03a0Ad5jBL4b0kWok8NNUCejUoUuEzSxwK9KQDiGuHNgCs1HOzpIgEIXDJHrBNSwkmfal9HYQRwGxllEOWacQ92V3HtEaQgjLySFBnk0bcbykGyv0ohky6qES3qnfMWWsXwFPgda5iBG2RqRrLimKwkyeAYeLzAx9MSkyyq/KZW/wmFrNIpFvFhwNofNmlVesv/WDTpzsBiIsFLR4oCdyMuRY8WiV458c2Ocd7OSEdFLm7PxhyLGEQfh+HNSRgpIYzXJuYfvvUlgvnMDb9IZJytvJBgJeiyzABgrQ9PWPHB3Bty1iDS21PbsNnoC4wCZ98pLA166c4gkwUCro/6YEMyqKFzCflmmzDuMpGSXVkoRkjpmCWq/FnRYcNyIrfZeQ6Re1GtVtCaifCc63NhjRaiFuetQGrUdpLWR4N/2Dw48jtUqvsYIrcXppDmWCWORugDgLkq/NxzbG4F1460qqNQyqQj8QYsWyL1vEgeA7TnwPgEgZBHPCZRdStAa9HCgw4qd0YFKfIxzJCh0uYeSINAJuc+8RMnkDmxelABojBQ8t7Lm6y9B5hARJOzfsyoAf6MGkw9FCGcsWKmhP8LRMfSHw9YuyghsSUkeLNP5ljAy+4dxY9FI9sxRGCgHd/cH4j/xjVBk0qYLDpQAGbmjaLZCkmP4Ds5H28Mh5RfscjowV3azrwznQPw9TmupPu9UwHCzutLfMZVKHwcjhFYsZkV+JTMDEnLZNhR0qvK8d90497MmQgkUjlhEu0B/tmbCYQ7dpDg9/UXolxwgkcU6AU7DHBEouXrBoh4lNUnymbxMMmop4Z/J9d7kzC3l/6vB0JNtT/NLWNBlI+H+uPmg3j1Tp6D7AMNgl52PZ0cfds72d9GjPNiN9g52TuHbwcfTs70Tjy2HSpO7ASYo5j2aZpenQasAA60Y9UXwwfudjJzyiwywcLJrHQhZgf9QrvBfMUfP9scd1cB3WszichXif9gmEK03+JB8gvdylsQZzo6z7rFDlAA6D5KsvoXnYCHtnXzYP9w5OLVLWMjrV2A1crL/S3EC7ktD59ebRVxJziCz98uBScxIAuUWGMpDhjeOIYa5OB1Ixsuder/EvOErADRQRPTL0dFvsISLF+diC4j8q/t7Ckk9bD08eGIi/vhD3N8L9KTEViEi8QPmhdabh+/Fw4N4/Y7WnNUwHuy6AfoRs1N0AzImShYAcdjVC5gQ4Rqheto/2wfvZixmNPe/cO5TfnW4t4vvtvQKzsVfxJYU//MqRAwVc35Ko/339jalZMCvQ5jBeyB6GV8DmPAVCN0b4AMCYw4wSEoCZaASu/IWs/4ABviq9v9+//T4YOd3nPnrr83GQXlV+TxPAYL5VSK/J9GJYmIeA1Z1J6THNAfDDVi3Gr0cCPV8XGfJ7eire/X1y5ejB/H990KW8RzHkPNVLjy008xAX5kJv+IZPfGHuAW7cCW2/gki+d3Xr4GtEsPRwJEABsWXKFcP4CN48lGEyIyigWtAn5arU8Ux1oxm2VQKxBfIR6QnjrijHwpeSZoGJuWNCUSyVQvQtkvUKNfwHyDPGNeEBzJtp8RQU+u+KWYFMz0lV5OGp4gXSJqMY+bENjcg+jBuRgyA6yEbH1cCasHYzirJbBpMp4ZMsEJFkz8WLiCLEkY5zjZllp3SXtg6RjNPb5IkL+2DwfCMvdw0UgPnK/ILm8buU5yanwLiSBY13y5GwnGbwzDEXBgIibosXpWzJENBtfCCgdOL96P70YSmo273uHVO69RmFS3P+WJsbZ6D42bUXDWkJvyyPTDocEQDhtXRTCPTzgXhKi4jArFc2BqVWTOobEPmQJ8UZYo1IVEuSPV3TPNNIa+THNw7YMf0Ewxviod21ttjhqlG3MJv2aagyZYuPB0rPUZZ3TNeXoY1vvIbaPCHaFH1BBOVNcJVL2babgyxlQd+Dh1uOxAjIUhNtFt9b1cFG7HiiHgE3ExQ064NMxL/gWarmxt2VtrBt4GdQXaLHtGpXyxU0D2/YuYlF5kqXJSMr1ARgukE4iCvC2sDcLSCjKdc6cUm+ksui8HgIQb3gL84OBhw3t2leW/rzBuY8gmnVMHZpqIdtP0xhFeC8TrBkg/wZ+eIFZmBU0sC7d4YNQHZNC/R5H3pPYivxf1L6vtAEKaPqEv0StveAEO2l4FDUv4RhbFBJ2beoL/ZfLXOF/4wf/vmjdPiE2kRsQLQI9shhBWvgcZRz4ydDVLfsTPOIJRUJuOyDDDpBkxavyF0GOeo2U0Ppwu7UVhAkaHgxnA1pStYlTfFVBtuejrsH4IPkqeYloW5WjbJN7SGDuRanMMsaOodnLGVtKe45UhQBBorGJYxVqfxd7R7VCGJQ/0qnjAWaoU2fo1ktrH79JUTqgY1wXOKlCI5IvXQYG79gE5k6AkwbB+V9XKZ3PpemMkbl1pMa0VSvBCa4Bs1dm/rfsqy71VpFQGqYZacaS+oa5RQ4ZYgH+jOeEs2uYAlX8DrIJPAzl3Xt+ALnopdoBy0VH6tN7Dy4iCehU/HukwWxahlY6M/rjXdtJn53CEcXH6EjFWaOAUh13nhD9ylYQgjAtn1WRrRgQ0pxVW8YMhRSOoGAQUkKsl+m6cgIFGrP6IwLxzxsgtt0YIG7wEzE7o6ww2HxmZmtMEoHsY4WyRlvNnIGJwTVfYUNvbgWC8SqweDJ0DmPAuegGJTSqpxMY/UGaVBDJ2hDORt8JNChROXpdQC7x+aEsrggaR4g1DCyzSf+d75cOtvk5deW0S1E6ZlvQHElKUOc3D8gio6ERMUwkBMdg0FWtq5XgglHtESNA9alkkHbgpCHPKIonWcZFGEgQwdTzdhjfeygq2x5+DGmcDZQsePSw1UFIoyzwsK129yoPKtfLk0tU6lKndAN5cocA8dBlV6rQPo7P2qUCw5dViLm6OTh+l+ldLhkDjKGvT9CarY0M7EHgZzDvyHQqixaszSU91tcY0xG47QoyAsmwNhPTxFYcJyBQ6HzAD9c260DjDvT0XEHKWgoS6yVQw6nfZ3ok5bcHkABZI+4czE/1kcp5EL6gvq6DRRPr+SVesrFTUV9uQElYi4AzhnKf7kiYhHYkc9STkzMn57vpMxFvW81m7hsE/gOsmBVU2fHctS1fORrguFHZ2e7Zzt2ajPdVy8gj6vGmNu8UJRH598PLSNYahHG5rw/1PN7YkH7HJ8dHDgpO62hzDd3vHRiZvP2/4OJc4qvxF0yCfW/LiOgf3iK8llY0x4ii0vsoO9ndM9d5C/Dof9wwCJ3xEPEI9mMlHeXZOlySi+usiODt5Huwf7e4fuCr992xmcqivZFYhhdanEMA0Ll9fhdjgkvTRDt5+UGpKg69FcZD/tH+6f/rL3HoNLOi/rceiYQh8g1wExWs60knaUrqNYSpIq0RFTYPOFrkblov9ULis7VSOH2tiProC8jtNk4XTYf3+wFx3sf9hHlG+/pk64FJRfXIwm1jLOaBkY0Nz97eNx9PFw36EQCnveAWmsF+p3i2Bm8fyqBj+WhRcHRmmcJ5HLvYhGqFQVM2G0KgoKAg/8sndAoc97r1yhG4QGO/5eqN//4l9X/GvOvyr1ewno8EDj7oG9fnQSvd8/2duFD/t7pxwjCa/LOZ1UIxGFPdSjpF43Hs7roswL/Qj29vF07wTAiuMUIKWlvz0cgvcDBDYc4tY/nv4e7R5/pApkyl+D7YPWJx7KUK9//P1sj5lpGA0ZMBukc0pkw5oPd4/eA+52jz582Dl8T6HXPzByIt++EVuLgXfxgrpghQ0MzpqByZnIoBFkxcMkmBzf2T3b//te9NPBDibWvSYGVYaGiHez4YJZ4APMTZJ7tWiGvJSVF5cOO39mgPGYU309R7C4ANCcW+LCNOckWI0Hn8w3bavoM034zK3WV082daTKBFQyV/VW0clC6jFtqQqYeuQiW2+tlQBuxoiUSWS9MurcPiyibM9mMKY7iueUnDreuus44oPe8qtnXLhqvdGrYJPHeF1o+fseOHiIWJRgzrqoMI1W4uPEg9abJdDRym9GCZblXTb3+TX8l+XGR3/S0cMtY2lGpJLB5NlqCxtQFGjS0Ta2aefY2GhfO3WYmVsC5g0eN6+fM60DsQ8LvO2a2Xw6pmlhcwlrhMXaVFtuqcIu7ZXw0Mj2qACT07u+53uD89eTsHAeDbxWnI+Lq2jUUsWd2oFGAxgEm52TzPwB2vmaB7uOAUVqaP19pYrIkGMckxdxvj0Z9LQDPrU1j44rAc97Wms+Hqsx30yotHPo9bRV/D1+BKCmuq+vqxUE47Je+xjdI6LSW9kebX83GQxgHCBh0HZYaOJ7p7tgUvwWne3+1juqI0aaoz6ywiT3dLUh1hm+Gb2GKVvjNo8OGFxaJknKiA+IqHcjjc/Ath71sE07UtAXN9eHNW+cuPmMLBS5zivp2k5TLpEyR2WsjWNDqmzktNWaikHpog8ttRthU/2Sia7VRZa9Qc92vFpvZuxwRHPc5pEyV1P2r9EiARMTdUY15osmOv488Bm4iS0to6CWa3yyFuYTLWlyJW1uq1nkuAFWM9t34RaCtFqDYHWBXUZ69HEb7G5X8oofBSQJl5CzYShMfY9yUM1YuDMVn45tQs6h33bowykIbghUEu9LVeJ7D9t+eKWaeu0ECczvjkJFlZ4Nuz+MPY10p9njpTY2ydLOZRguRaM2oqRkh1U/hxcTk2Vl9CNv8nGdLNdRYYza6TOBuYpbYH2fKrum3g5bUhJh3KZuo5WpEBqMYNGQVpM+wUR4R6Apq53q0mDDOMX5kJId3paH6yNU4eNBu4/Oa+AjWtqgAUa5wJDSsyA0ZXV3fsMCaG2yayJ0PYXm/Cz6tJfub5QZGqjoYR+3B3zk9c8KAptgxyP2hhB0Jt0cS4+deDceGOGiQgIXupMmnOeUamuJSOs7h71MTH6gl2LpgGcHCfTUpYAG52OYvWFddcWzI+GJGJBM6Aydp8uhzXtr6KOT4u6P5gRPUvEA9Sdxh0fe8o0TaU9mqcrq+cwQSAT6RALDIrzGEjGVTaFXWgiO22KxKdSQ4EjvayAFZr5OqV4XEKwhfTXVSCGGqt8sivS8A304p5VuSBp8wm37Z24DtalzqedjkvyRARNiWxVI17hzlt6dCbu4BKh295QwpfpcLMvXzoEyXf8UBwai6RFSjb/1OnprKwbqFom+A5Zo/BARU65DsxiXiGDZtT0mhiFAiiFnyOLEs+0qYJ12+JWqypXVpU9hBs3SGlbJ7MKzzHCUdZqyt44+HbzrnHvtsRKY9LoWgoyLNJF4vojhTdTpdqa6NnMEV59Ly4srEtZrFGt1qcrVTbOycf6k1/j7NEqkEyEgP+hsEVDaVrmsQI70WW9mR0BdrVHwRMi4o9UalOEKPa0yndU12g7a3EKIHPfrk8AkuAgFrb4ISAQYkGGPU6bXY/0bsaUx1nj6TpgI1Ut7dKI9nrNFx7lxhnSfqiE5qvXIoK3NEJnCTvQkNcsPE1tz51eSY+BanowZ9BBVZNLrJQbEJpXaE9jxdg0NRRwLF9EU4tTNnca9GIbMwo6tyqh6WszaE32t+I4qtovXIGkcicLZMieHRSa/you5BcCUz0WxQjEICtv1ZWsp9/SJVWmCsyUjPuLfPNQx6chIasQnm22pj5MXEX+QkgJU4C+e6on6MgKEKSSjlZhvebqI5kB7WQW0LDN9swLVogzwVpgh/dceUyV/xuKcEj8+nxwJ2jOazAhX4XMrJTygf+eASQMOzoJNKIq0R0sYBJ3IVgcCJp/E303ZN2W4O7mmZkVA3/EVBE+ESYR/6xBLI/H/1OkVtybgrOe0G6Y05O1GZiUoKzrlfEcpMKraigXsqq6kPnheoC6tJCXIpmYjU3Ueqn6+TIDWP24jp4X7HoLpbYex7Rb2ApcE3XFY1GLx2K3fHGRLn01x82pu3VRsnOOAvnCNhN4EPsnkjW6CS2gRSmjrQloVaCgxR+MeI6pZVtHYv7qWqofmHxF5S09bElwj7jXWYDfEF3ToffSP5TklEtDHa47Apz2cqEhzqnhWdkHviBW8QAUG9w1diVfiLaZxHtlYszzQjmNQ0yGnLwVeLoZJfqG5BjySmI/X6JM3Ki2q7yUBquewBN47IbS9KG8rJcTdEpKaTsad0zLCLu+bFalzRdjM1pp0xJraJs7lq6I5lNEBTzTA8/oNYdMhxc+pyyX17xblNuNbDTFylC6otIMStOYKCgy5IXASAOZN5sjGMiej1x6ewZvTLrMcDRWq31a+Fl9GxWVhTrEOjajOgzwmX5LeuF+Le9pk9JgSe4R4nIpn28iUJFj3j89jN16HbrV0t9jJHdnp3GKS9kLfiW5e3alsjItSQsMiiVPf1L3Y9FSSVb3+EvcQWb2eoTfOZblS3cZDdYTgTE3NgOYcK512UjU706ka5XA6dS/K4lv8MPNh6nBMEGtC7r2t9CFZMnRtsg9cweRcdlnEc3WB0NyeHKKENbowjIi+eqU8Iyqj2hJzsFifPXMj2BR1UffD0OGDaet4zHSqy32Zj5VwBqJGSnCo1VH6DGXWR+ZEX7f8yt4tUpBrqiWJM+i1LNAaHDlFXE79xUIC3JDHGsPT2M31/fuHiQnc9lwElspQXbZ5dPLx8FEb0wUy3xRmLFR9phibdE4Ut+0ozZR2PNxn2/o0MGtNZY1hKxpahilu0pQw1plZn9p/wKfgmkM4py35nHO7AWsb51g0yAJ11YO6TrOVO9Gl0nOUc/UmIqkZOI/hmXPXmTXCLYbpnH2m8BsvFgVFb5v35DnVYuHZ7vEpfWrqkFO6UMS5oDMW3IEdIBh1k6sbqpAE1a7A9MRb5lQ4EBfMd0+qWrRm1b8aw6m/pe+uMmLh8AtdlVn4jXWfVjDi+gRvmyor1aJzzYy6R24svnNH1aDiKzgfPfSgf57PUrvnXH+Td90Trt1BDbZvnFy/goDvHtPGNgW1KRTi/e+Gw4G6uqwJKEZkE05nugrQILq9HNDf+Q1AH4WfIhgsnY7Bi88idb+VKa53OxYM/IguUIjK5F+Simxev7losApRzVgvzldTBA0+PPeQU7wJGD4al66VoLagNuMDbV7Kaqx2SL8itKmvkVl44XR2fcCBoh6trEslHcmogc+co/bWFo1scd21NMlSNz/3lCz2Jra8We/QvOq3eGddk/dp+WHmNOe1JygU212beGPliVVeJHdHbbGKNV1a9uq35gG8VCJWv1JfHzoAdi6mufeMdoZuNovoSF7M0ttGeJfBS3r+4B5RsbjiY7daxqndq8v5WhdIdA8yHeu8Dlpzxvcme4w9YR7dHvLliE+e0iFFp1qaq+eMCUK+aUPAxTfxFfiGZAaMeU3+o9unxlvU2KNEz7DpT7ZoydoCgHVYVI/sUlXucp4A/OylKM6qCFqtUCHZ/WyxtpVaT/y2SWyYYDAxtDYlood2hWVYjl3kWDQruoi7kzxGkjc3SoxMcCFXh9Xs8H1CtrO6nhsiGhM4F888OtwTWr8Lv06XLk4VC1nnQD/4YdygoL73zpELFTqNODrShybdj+0hKpXkOlh2knXslW9p5Ox3XS3A3bNjLWoT4NGjAcjcLX8jGoXGtqtTV2etLCzOQTEUYFEADM6XFKuz6Z4BkWP1qUsnBi3R3QaA0enEdd2k6JPc177IpXlUEgMiETjdVUTXqfbfW9NyyrE5ymKqvC0btRQNYHA7FIBPiEkcwpYIdLaGU/s80MAE0pvTqLspYRBzdk3favMD+XC6+zfKo8Mp0Y1rQEJJll4p7BCucSSelsxWQH2GTAlEK1DwCPd+Euc+RqHOdShApSTm50RkKDzxfj/d4C/xQ+t8p3uKuem6uJz9jiBvNtehMJynb0M2lvacd2TJ42kfxgZQnecNbLZD6J01NEb8RrtXeEJZeSUNYwO3JraauNBcb4cGSedvtY5BGJXoGkUcWHhG+rXFFwXe7Hiw2aQqlbdFsOdhWVU69N9s+CliwPhVOKEqyN8ox11dyxy4PpdzGkpdhQOApPtEYvwbCPSnHRrBux09qgpZNa5Ci8E0TujIduMeotjED/jOSDowoBeliCkTyrx+IkaH8zkHGoxo+aSiQQP9lu9rrWiHrHqZ+5Od5h765iuSmqcoWqu2B4Z8lQOdVylWa5Ha48u5snxrloLv5QUNQFABcC8QmqY5JqlVCeL4iQmTUp8f6Jmm/YcFsMKHWscYx/I6ysKZ02qAXsg1SN/l50B0gjwdPmhr4efPVHbsNL5yrSGZ9ambjsKGPbSP8DxeUohZCVck9Zzl6SpZ26EBF2OXthRinzBQ7pu+lU37StpLHD3mPQaORhqZaR5cf7lzmwb/GQkKC4RzMC2oEEJf7eL7T/gWj7rp3/FN01K277TAH3wc4kkYLEoEpan2Suqx7wqBxjqp8xo0Dnpf+lZiDPY8EkZhx72UrfvtqAsFTfw3w7+9bU/XUUUtLaFH1QHKwHmineDJM0pZ9+Br1axfHbSaUiVPTokXB/jgovK16B1eaMT/7bKsBz3BP1vSavW8293nQnWMop6OLmjcNTie4+M3ww0euxul784TgGPr0DAlMf5DX3jyJCG3b0Nh2unTRg3xbO+iB0HRtlxV4UKD8iyo+VwpwMq98NSUSJ98PAzXV4uk8ElVRvkVB634reoCQ6vciCmlcJLg+u/f6EzV2C0G8fGcKp54KVdbOmerbwQa86Fa3Z8rYrA7f/INu1Pe0r0CtJGV9pxCFPvnGz41SKGhokLW+pgU5QsREj3eAepvXmIrBavHcngKVqKfdh3I7ipUUMnMpErVjYBFK+heyVCgQ7xQDFWuP3jw+nCCP84fqWjVH9ApcEzH8Fk90tP6RL+n9s0Eh+f9J6MvCE13ZYj3dFKFNx02+4KZS84BYesNikv+Q4T6zxJ6+A7dyWuQBT72X+d4py+et67UTSXq7v/qbiOxxUBd/j8YfPG/sDVDxQ==')), {})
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
      text: '{"script": "/home/admin/elasticluster-runs/a-run-394cc6/wrapper/job.sh",
        "directory": "/home/admin/elasticluster-runs/a-run-394cc6/work", "queried":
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
        {"cluster": "68f95321-8fd4-463f-b12d-ce4e2304fc3f", "coordinator": "127.10.0.1", "port": 288, "idle": 1800, "job_processes": ["slurmstepd: [", "sge_shepherd", "condor_starter"], "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJy9XP9z28aV/71/BcrejEEFgmQ36fXUsHeurSSKHckjKc3cSRoSIpciIhBAAVAyT1b/9nuf995iFyBlO2l7nklELIDdt+/7t0W6LIuqCep1/Zt5UQV5sjRRUCbNIgrqYlVNTZDmwUX4zGRJ3aTTbFU3porLLFlfF8VtHefFzGTp9bMoeKY/43KNq98F1Wo+Pwjy4m/JQXB0/G5//3kUnL/Yfx7s0q28Doo8wCv1ZT4YDL4zWWmqOmAgaHS3TmcmqKdVWjY1wWLyJkiyIr8J7tNmEZhkutC7cfBu3Sxost/Hf6QHmySfJdUsIEiqpFrTKtk6pgUu88t8XhXLYDyer5pVZcbjIJXNJ3leNEmTFnmNp3R0WuSNed/QPO3Qz3Xh7hd1+7NeXZdVMTW1N7R2vxuzLOdpZtxAujQKzbTIMjPltePkempBepVkWXKdES2OCN/er6ao9E0QiYCzb7yjS73TrMuUEKU3XubrKDgmus7OVyXmOV+X5q9Jha2eByN7GQ7OB0OMvT05Ox9/e/ry1SHdfL4fBL8j7BMyZnVwbZp7Y/KgWZiguS+C4ro21Z1gLijmQRJkRU1oKq4x0WU+Jaapg1NTr7ImdCAMDy7zgP4RVc5ppmLVTIulkQno15IoGAeTiamqoppMgrSm8SI3u1mam2BJWE5uaBuE1AbkJexPgXpLZMxcGaJwPiU+OiD+bWSwbma01AH9rdoBWsMb4BW9a9BpNuaXiNszf1NvaaPfF9fbd/USKCAsJQ2jCpxUgc4VcWXd0HZqSEBORIqC61UjT6Z0476obumpWWFqkoImuM2L+9huajJLayL6dDEJ6FdDb6/SekFPYg3g/BlPS9JC82M2kgVlNp4xbuGzM6Yzb7M5Y6u9tIt5Q5X528qsDLjRIYSfNXMSK3puPA5rk82Hwe6f8ZpixFEkmA+AmQc8FKezR9AWKDGzDZzIMwDqMVgkQEegMsY6Im0GQg6sTS+GstSO8g9DHfHemXzzrCAUg5+hImZpzg/QwGBAA+lNnmTtyPnh6Q80elMVq1L2CSmpViSyvDHhZ0ft01XuGDfAf7pZ0KDihyPWWgRJUCVpDeFM8sC8n5oSshOkc3o2mCdpVrfUPpor78i0KciZZplFUpDMSR0EE93hxMpohJnwMBTmRHY2YY5IKsMQTRdpNqsMVlW+4p1O5C1Sp6ek42ndyqxowTq4xaqJoCMgJBY5GwUiWjKDzGamaVjdNESnfJaZ4Ozo26Pjc5/d8KMoRU+Mgov5YHdXQBs9yN9HQjgNYq1d3tnoKxrZCS+ugBxZ22S1CS7oKaK/wVA+G1wNr2T2pLq5w9QDRQje1hVB8SpcJu9DvRcF+/Hz4TBqueXKsnEyYx0zYsaJlwXJYJGn03AYfGF5SR8t+DGn+GPwIIAgAuTlqhkxl0XBNCnZ2NCbGAUbRaJn6tGgMmRIp4ZgnS7M9Hb0TUJbHFrllDQrYAtLxU6h9TQTgNAnibtffBmQbIQ68ttRsM/8uLGbP7d7HUK/i41+9/b0xf7+l2Sedavhc4VFda4FRvQm/SHzS5MVVTtML/nD88GDYvhi/+qRGD6FpLMBVxAf5O/jwFPAtEzvRd4t7IRy/YOV63h//mg5fwBOcXhhblHA47rM0gbbrcPhxe7zK99KWPskkET+XiJ/v0q2dn+0mm6Cl4IiaVcfOt0khA9/hWLqaVFoGgG4VTbQ+K3DIwtFwDsQLWiGwAvYrRyKRqIVwLEWrBaiUSsjDI2wsbIB7VhejsVQOu1O3k6MRUP/vvd8jyw6uslH/uvDDpHcKyyDFrslmdWQrFK1Pmh9pouLK3JyrvpIjoJVTgrNfw4PkXt0RciAmidyk5u7dkTZj3/PRDj3SVAaujfhNScypafog5q8oXqeklWe8L0JtsX+kgBDtClTevZPdmO4B9/a7rCl0y/QRvek0g07DLymUiE4GAUMZjgcblcDX7eLeLTkp+rMmDJkdGyjgyMAid48rZZjOH6h+IOmRwrrwV6oz3R1xUiF3W+HNnhcfZpafKOJzjyh9eHU0vB9OiVNCrtEGjSg2CEtyPiW5PG0JvSEkOe5qDBwwJHJi9UNxTfXZpqsiBsT562l6jTBnhHd4Hf8DGtoaK8UUiDiYchq8vr69o3QULM6Ni0iCPGt5GBlfmTTKbq4ckpdMe+c8C76a9q8mYU8UUyeLYVMEj14S3rKh6IripGujZCHtnlgHdfIenOqkKYJmXXxgT6id1r3nhQPORgUXsEXm0zICBKBl/WEXI2b9E5DhJqs2mxFbi8eV0VD+Cvs0syUsrBje0IVLRD7vuYWL/KBnnmkIIGQDdeFuZtWTFZNUU8TeNp2jbRh74dd6smDjj4GmAAe6GTQwW8781EDyEC0a2PnIuUt0AZWvU4eZMCbLwIgCEqul/DEyGTdJGnuOavLpBwTm5KEmCycr3Imny8yhHpVYIjG6wMnQHInS2lmjmuI277aZ3LN0mlzwYQ835SlyeQBM5Fe09VCXA4fQa0Ve6PkXRFZJjzzhDZQkVqoHU00Us2nq4ocxyaWALq2EeY5P/+ONOjhezMlElQcNGbFfcSUWYJrNJQnQrAo5IYEKm2sqDI2N+cJGaIhCFjS8CYnYN8hbsWE1jBLltezJJDNhpLL6O55qEi1QvJfLsqP9SdxKbkMlRBrQYHpeJkgKgvrBbnQszGGnJzYoPyiQQwoJACZPCr8d2qyGREhlLSKGDeKayE6jeFAzsWKmJ12VZFUFyReUEi8bKvUEDFjomAJxUTMeUcBBTEHImFzR9peg8iYn1RDXGu0vMozBFAsnDytrKeK8b5KG/BZX7OlOW+auA1JhnCwhytyT9KcB2JchsOYmJqYowbt96qiaOy0spKNKu3ORv67HAHpKuwhdBaSVz3swT3aQ8Qw8LjHo+QhuSJnTTK9DZl1avz0eAeem6Ml3ORBTn7egJk1tHDQMkUdJ5xbCFu4Iwz+ND55Mxx6M7L2Jh+kOyJWITPio09vYwOFPVZAQ5sWiiWHYCBMSbX+hobCsjLz9P1oEHNgsEt7JQhGLRTWrvj/mClGvGAMHu8+IcFmcHJ2yAgkrNDIFnidB67qD0xhoB0e2tUfD4IHehuOGz9uvXf8WzOze7Ryio9s7ZhNFm2O/h+WnLZzonRctH4I6y5NXyxsGlDInBBQC9Lv3kwRUkAL7InFiPNId2nVrJKMrBT9KvIl1JZvY8RjhZYBx4MHFBy3FYrmVkvm6JbxEeztITGxN12y3zQYxtBZ4+t1g9hCAo3wenB5uT8YXjw/aGMN/CtkyTvdeRRc2B870F50e17PDIK8yC0+vPJCtLM/7P/BS3uwLxTu7MyBdDIU5MtuweS7CqYCeLw1a1IOM29nyAsE35+dHJOj9DNRt1Uzr8B3rdIukfKaTL49Pfnx3ehBMkVC+skkDs4kDOo9LGqoHsHKOA+BLlnM6oIUVl/RlIA0RJY1nq2WZR3KxnyPRvY8vl7Va/gzvnX0NLBsRh3NbdhICCTMERyfvD4Mvj/5C4HFzjaUMieXSV/nTAlaBdq6TFIviLJpar4NRciwOFLLTgZYgmTXTXSZPyMT1E+nj/EAMggxSZRB9hx/NZFOa74lV1mcpaJcs4RTnAp9n7IocKqcub6pkryeQ/n/a3LiRPO8aK/IPV746XE/I07v/r9luI9Oon6WGzC/+u7H4zcIrYOvvw5ecCKbxRT3fifBAefYyNyQHpkacpaF9AgiBJ+ctecgm6R8GSHQgqLJiHsbk2U1p+0YIER4pNQ1QZFwMo8QShw+fv3y/GUUjE8Pz47+5/A1/Tp7c/Tu3eFrRJ2sKCL++1z/viCyjI9//OEvh6djvEGP/bEDu01Bn92mZWlmrNDDQ5tM7CXXa4QuFRFhRWoZ+hzqSncmLgKDnYpTQDdr6CMIATsMqWQh2YrdJTnyzTPcrRfEabeWhyxEhwgJnkqJO9PPkUNMFMjWtOLNKksqYWriqDvEY3X6v0Zcx8kSQRHnJknIclL+mu3xs/3gEy9Nveyl/Wky75In9K5J6m/1ZbeRb5BcfGIjucAftUEHI+faLFKkaZ0Gfdk0FHqtiGieXsiKaSL+/j1JrnHvFxVDAgpkGfy+2Pd1kZ2WF4jhMnbOiXaElFk6n3PZDEw4sbNPWMJZSSU8rTfZdJHkNwhlOBfMxYEeZoMf8yy9NYIphDMowIDlK/Iv6QepxmkZ7Jak+t20dymZJ85lYBda0Ag0wYmsNIlTvt4sQTAuD4RzlCAtikTgHQbctduEJSOvz2QLPrDGJ7HBH99y1EVGAbJwC+aiJ63vgUtH429IZRX3vBU2kfOkEu/CrBn7LYomE3ZiderJRLGVwxHnVL+p/cQbhyzsSpCtL+XNJMMPhsq3c2k9hruT5h685CdYIUoRF2KMob92sZEuQrjmF+GUN/XFAYGdOydWRodXyBn3BplpvPgjD7wlu/DVpZmmSRb6JOyD44JQYl82VonKj5T16mJ6axoJyshtTEuWhJm54+yOqFsXh5P5SykU6mMUdzl9G5+Nj85OD78VkGIoAk4rtvdeH53278klSO3tjizb2Kq7UKuC6jp/3g7Zi14assYiC4m45/fIRJjMNKJFVTzIG0q5qNLwA1IQ29ilpHHZAoMsIf+KD49PDo/Po6C9Oqc9tpe84/bq7Pzl20Nvl2Pm0LEEhW6/Y4mf3zkfvrt5z5/SvNYmuvzgiFfpBwP3SXarNTvEirqcFvEi62RBDP3UCAv4VcT4R9ZWA/4xiT5KJ/peTYbRfwtTf/KlIh/rXrsvRnbvNAN2jhm2Iy7S+mCbEhBoHZ+IGxfAt0OPhUTLksoLDsXxQMq+liCKJgSPwJsmDkF6xoKItI0E8hNsdYJQLlvBffHNj2jitHZcdr1mpU9h1Y1pQLuJYJg88vpWJB/M2s4ulcTrqrg1OUCZptUUxrrvtnOwP+I/VhWGQ782jBRFw/qItBbnfZUkSJ7VhCoaFu9dMB7H8dVHUGkdcEFXHsjE3VgWPEwwqZLNyKLcmXFThACyFzwjGiQ0SoJoS0iMeD3NV72A+olwny3QCPVR0o4NLyf1R57d2zHKUMGeAMj3tiyc5GOhEAJyzBw7bcXuhzUj5j36CsSIeAW98++eP98Pdjv2aHMZ2r+3EqaFTMOCOCOURAoADNZQPYs0d9uRCoPMEfKj21D5WSjyForHyrwh2feRTLs5K2f0kGSR5DghBTxGdiv0pmoLdq0h8DEq5kAqzFcdDL7Y/+MnMym9apj9Z+VVM5F+VevT/CWJFIZx6w04fCJXFywHe1LYZ9LIL3brCDMkZ+FOS6gOflspVRsjEyoeWZ5TkkBgEplTIVXHS/FoaC2GWA8Ow7uuHEs0C7JTia+1QOEcYVR7nB8rXpd6DBNMPYlb1ZaTUuTAixQqNNUymSGEEWH3sj35vIjYhYzkxVELWJyBI8KhA9UlFX12eXv8JsQ0cd2MmVU6mWhvYqv+7HRDzhdWUmW7dcM9If2KhNRF7J1MpZNBWYgVWI/ZdHHnVIpPKS8wcYg9WLo0SWt7DDjOYj+fXm93KMPtfnF7nNddAYKX1cGICE+4HwX73ZKVxFISGoog+O9FPhCCxg41ZA/2jamFpeOqLcYcPYb8fy8hhNKuKzUiK7+1zDhLb0g0NBmgZbwJoJpIzI07NiWknZF0cwhvvxBvj0NllLFRNszb2N+VcnkFbn25cvkjNxdEVYB3dFWoRjbLEteL5MVXfwg9BbJpgjhD+q6NJ+KiJLd/UF0POA+OJbbarIq2OK/hE+RkJSiyAhmFLpxEeUqVC4zxqpwljWH0M6uHS+JWflG3t6vzD/28dVeP9lZQjMVJSTuYhYOB/yIx2scfV7gW5r38auuwbdWIH3dMhCyJMhHvv89FkWaAaPjkgpniqld263LXT5w07zEN0tmRbXdTFpL6KbJP8E+mixVFnJPIbyK7X6xhi4N7RP+1pHwcZ+kAscnD4wZnyYKWwXRjH2MfebdiPhhzXptjwnBjPqsL6NGvZQGR/m2MIpiLuY4QYr5NHvAzWU8ZVN0pG7urSDNVXFmpNOSIvN9k1pFHD3vmtgNLm4f7gqNjmXEYN4Vm8/0kHJmF6/RmgM4Lfa5blhfg/NCqiz01iIwyzlpYRhi36amuwytMpjjoUuoXC7lhf4vLC7B2LKf4X16QYFiFv+ET462vFeJNqkpQ5xNu6wS/HXX3SWZPC8DTFVSuTbJKlIx+i2s0GNuQZXNd8X5sMpXIEWKZXYHzE8TrMTvQUBtzG8q7m6LQV4oqAAbtUk/qRZaGUeCpQAFQNeBW95uTM0mToGPHaVEWtKEK2BMa+FNk8FCGNDThC+to6u2Tjuzm7KSJAfCWgF80QNsip4PspvZC/662C+WYgadZI41QO0NT8iIaJyf9WiFaUXPxICPYa8kcTfgta8bRAGvew18lDRq85ES9vzfu3KBY6X0jLElBkTR/JDM/2yxbUPo4iHiNbpHZJ6vs8tOEFZQfnnzTI6a1XEw9rXpz15cgxj0ozQrsitJSz4cdiOzNkbBDv4LNaFft2DfkvM6wX3jm0WC3w+/ypG+vuyur7B5smwlhYRODa1SOGQxfmIeb0txfwOp1LucTEW5IXx78gplBGt7LVtp0xIEnkSWGsdRuw3537/Djvkuf4h8vEHJOGmVB/uFKhGcmqYjjtQxhE/Ft9tEWBm0yVQL1/8ejM93K4T9SKfxEfVDvfazAGrj6pUveuUArslEcJjv98fgM7Sad+XZxzILQ8v3JX8avj04PX52fnB4d8nMxCsED2DkyGxTb4ghFUJfEB38Sf1C75/7t/Id39CooVXHwatPC9wvTdj/CdBCm3hyeHh++RYTmtSEMiE30sl7XYFpak95LbS0tye6Tdc1Ni6TU7p3+nROHjLXvplv68CsUrstn3unUGbXNEIgrB0PXr2OfeKr/x64Ph4DXrwUAP/PHecEnorS2DKFMreUz9GK65icmdD91bqNyu6eWwqGHCy+m5Aob8QyX3D6R/9cltllEVBe2J+3fnpy8czn7lz8cnp+cvD05/tZPrcwoTk/na6/+85HGTFuovgbej15HWkJhFZhK+8GWWFXOnbSnjTiL6BrN7gs5nxcgW9xi+i7JVkbqi1IcXjMlIPJJmqMWSbSALV4U2rTA9G8TPP3kcb93q16VZYWWK4tv36bm88ImdSVxs2Eg54MHZs/LZ9qss673yC7kJtsjFTgrlntA0TidXT7T1h3uxRraLvTHgwebbCAUeleExccuVw0Gvk9Dsq31DHXyhaE/VouIpO5jWzn31XTWn1W78A4k9XoQZWF+Y1sXIjIqGiGSyuOEi8ahrJ9c/XbCG5mINARNEWmKVx8kneK57gK5V33gW1wLvVc+g3evhVsteIEntF0Yrc+B3yQgs3otuAkfgmoSFCMk/+yxk7Q68EGkWtuKpzgal+Zbuipdv9hk8ve9mB9FNgdsCnAtc0vtXNPLNM1yo1+J9DMfWKMwgswG6zQkeax2kcACdDaSZPQ1HyJoxoKGzr5TpxP7DUVMMIu+kX0iLosSM/NMHVfPFkcAWsA9oH5BOQp2xKpIfRTlDw4mN5yyfmoa08XJbCaPfyyZ4Atr1pdWnrzdTD+9t1mf8fP2TyVi7T/WKBTt1sQ9SF1LVSSRjnUunKM7ObkzXIBek0En14MEzrG2Y+tWNzJ/f7ygwYIXGqmOcMpFF+RgOEbFfL3kNLCYBoxwap1rayw/oU4xvNpcSikefEErlZKq4bwhr66F2JJLSTHzXQ08hIN4MLzy+UGYlHluS3GBXenPSnv3wLKpN7/LYluXqt8fKiqsQ+p67Bpmn0g0P5VBfCpx5OYEhraY9m6IZB9nJaIc+ueRiqr04DGltomLvzmuLX/MmycXknhwBv9dfzpv/pS7HDWK5fImA44qsDh30ugKPSUNJzQhUTZD986nXXo++Y3TEq4NVA30koOwsoBB0nx4x4e1LRnLZA2lzM6Ea4RiQLkdVBblg5BQ+5f59u5TWmKyJK9BDqiiDTXmjwH8MwKOm6z49MH9ynQP7H9eGPID8Tqr/TOcC2HF+6vjEYnS9I1ePBEFiD4i57BHrVfo25JIvI9fEPhsC3W2vLzxlYegRRv+aHg0fnt0/OaMW8b/vvcAiB/3dgZMx/asArMrM6O0GdzTNdekwRernDYonYWIqy6f8QkGqDrf5xe/pLDx6NHxOdmvlxwVbaBtgHNKX7B6Q57g7OSb859enh56EZRp/ACqKBvvalVXGk4l9kC+RtEIye4TPsQ694+H4TQ0zvPIiZazw9O/Hr3icDAciH2Z7ZZVekd7Rif/oM6Tsh1oluWAF1vl8HG4G30j1mGrxL49mV4+QrVH713mx4fnP52cvhnz3ioTT4tlieMD1SCf11/+54dpOq8/1Mvr338gTbn4ALpW5sO1MTc0Xt7N6xcf0CifFnT5H+WH+YpU1mUc7wBrP5z8eHx+tq33nbVEPRj6HZOv0/q2dt6mpCMYfFVPUB1F3dMnXLXFbOiHykkZSL6uPaYiR/JYzfRTcGPyyNNGPzgQySxbzxLgH39LYGyX9jw0fk0MpOg+bQHov8qnDfIEXwJ4sNNISZU5wQ6xv+UvZb+pgjuWZR/7k/PXUEZbY1JaBBLlb1wsWFPYNRQBbZWhH6AqRaShP+nKIxr+nnCR+eAWqXkN7MirymZT0upeQyOb/6QBZrQQ46cB9rzulJJmI96qwu7QXVKpIR32K+LPn2xbWWLT4mfr4uTMQtvH+F/YjtFOVlVN0QUfuhcad4mzvd3j3zdiSrTCyJtsYkWHMBhDG7KNlE1q4hQ7vziCS8sYCnenMQpZg+I+19KjENImvyWME4XfrG0BqQ0YP0FmqEskBGQ2a7cX2k8hQdfETo5+YUl+w48Q5jB6ZkQO/Paons5bwPTQlL0ajVzmQtYedqMPy+V6k2jHliw3DXTtWHQLTrH206TaTSBuVW/Up47dMaNKAvCRhs0iI/1IyAnhcIM4QKOZjRUJSiE8etAaf24s2EaNPvcweO1U0grhKQBVJ3vBAIgYtOYItshXIwxoB87OvC2I3ZLj5/YPd9jIdrT2MwHcn5GpK0ogTbxpJxq5dwL9BACRx3iT5F1GsiGzHxl3s+XS9k7CLvqZRYp/0bpbOcfGQo7MDslqJ/zw6sn8E87hHRcNt69oJko0RaOHe2G01ka/uIAD4lsZ1mfNbcVxlBQ3x8MOYwB5xBfXCY3KoTOJp/32nC2TfJr1d1oMD7e8r6rt4zP47eFt8+DGU0za/hqb2TuVbs/KdzRqx9Q9xb324zt9EDq6vyNAG9ThZbxLT4S80W7uzt3Y8R/6Na3IDvefnQnUN7fhw6YnJEVpu1B8mrpUUcfV6SSGWn0qgHmkEy1Avi5P49pPNLm4kaOwScePmNku0SV/wwfu+O3W29Y7fiswA9M9ptB9fDvf/JIktEIbbjCYDTOGgQK0kYyxkYF+j8PLY0OSV+kM5nO/k2RuJcKrnWxoPNvi5ldP5CboApWhB1MFWXzQkZDlHTgNxdvvHGYddj6b0214uWj7T2LboVvhLNuXOM02CKzNGttvCVI4NyMUjdkREsiIHVz4Es9XWcYeUohHoaDd9xJS+3Uv5+TbkwLaU+5GxPrTkAbprjurey7IHhXYJsRb7DvwOLQN/v3mA/mmH/lKEwZHLaBN2PQSKIlXng0mCm7vFc+8thn1n/h7EwwvGg8l9WPsfqUGA6ONUia3htsTYF7CiI/XbaTg7THcCfY9cenufmDOSZqiLAs9j9BwPCdRnR+xcqfarSmbfrp8hhiRMMmxooZevh4Wsac4wbVMbVNoNplJstKmH7Y7i7xgvMWPUx/Km7HFo8olh0XemJvK+euuB8t67bVtT2PkPuHCdtOe3hkml2OU1TYiPc25W0nk09/McqOLHQIJh+pbHIrk4fi4iFKKkBm0HY+BucF4DMEajwdWX0DMdnAsHl8xu3h+QLvY2eGz2FmBphW6Ix+Dag8x2ymQtLRhQj+FmUyb9A6BgRY2CuIObpOdz73U5T0fT80K/hrPzDSoyDDT8TcNdWrs4idUxxN7hz8QxEzN/lck31DkOMt+atGXkWLOD0jnhBw/lUoWQEC3D870tk4vUjkLbairpU4vB2b/yWnTy3yztC142gWSTJXgFOFnpXX/FZ857XzIlD/QQuTb9iXTfzj7+WSy85+f2exk4O27rJZ+bSL07PDl6avvxmeHr06OXyNrJgfObR4rVz7JU3wdJ0HzDapP+CpC37ort4adUM2Zd2ftve8d8J3NvgnmbpUVDh/Zz/FFgtkNbMmmpz1R0Q3oODmgoup/AkHLXl5Lu5U9tDr4bSaSxRpKhmaws6fPDXwN+SkfLAr+itYDLxTj9MSKey+sAuAvg/qKgVi+q4TdV47bnAU+32D1XB0qbH5zwBDHYJb11vZmPU2nadInTnIVd6bKkhLGr3uuyiYrWh+371XaHIrv5HZP5PbXIkW/JdDsQGF9aYsArGt//3YzgbM5m+Cf82cggiU7CFFL5ldS4dugkONHWi5ssS3nUmKhjK7bdTm1WtlxCz2HMNi5K3DyJzNbs8AeziIxrxyh1Mmckwv8ARbVGFFgZ0Lp3ndWIqcB48M7gtcmK6w4jZ4U4Y6jIzgKt2WqNUgCl6jL0cnuELtHbU6vG3uDQ7zbngPTZ1vdd8xdCRYu2Rk+NthuUb7HpVwwEqAJeYkhPSZJVf9VCXTC7tjPZBPDrm4cdtwX6NkxOwlmtK/1VwYOfwGfchn6Q/A/NDtYn2I0IA/VNOIrCIIGv9rbYa/m6uA3uNuO719pBwMP4+M9oS2xSEOvjW8GuIcaEqe08f6ywKfvaiCZSJ7gC6PK3OvS4ImhfpFsOPzN/wES1/yN", "", "/tmp", "/dev/shm", "/run"], "demand": false}]}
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
