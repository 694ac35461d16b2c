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
  version: 8
  cluster:
    uuid: 63d1ce10-f5c6-4bfb-8176-0665db900e03
    name: a-run-c0bd11
    template: a
    owner: root@vm/34f2bd2d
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
      batch: 1bd4c8c2-ffa4-46ac-903c-6e97673321fc
      public_ip: null
      private_ip: 127.10.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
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
      batch: d3ca3abd-9283-4a45-8564-88deef960878
      public_ip: null
      private_ip: 127.10.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
      market: ''
      pending_uploads: ''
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
          compute001: 1767225600.0
          frontend001: 1767225600.0
        seconds: 0.0
        incomplete: false
        upper_bound: false
        assumed: 0.0
        settled: 0.0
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
    - name: a-run-c0bd11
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
    open_ports: null
    node_storage: {}
    autoscaler: null
    stored_on: ''
    notify_url: null
    overrides: {}
  generation: a1700cf2-3fc7-4c12-8c64-c1f11cda605a
storage:
  /.history:
    mode: '700'
  /.history/63d1ce10-f5c6-4bfb-8176-0665db900e03:
    mode: '700'
  /.history/63d1ce10-f5c6-4bfb-8176-0665db900e03/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "63d1ce10-f5c6-4bfb-8176-0665db900e03", "name": "a-run-c0bd11", "template": "a", "created": 1767225600}
  /.history/63d1ce10-f5c6-4bfb-8176-0665db900e03/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"limit","level":"info","message":"Limits: pause when idle for 30m"}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 0s: ready","details":{"action":"start","outcome":"finished"}}
      {"time":1767225600,"kind":"command","level":"info","message":"run a-run-c0bd11: submitted $LAPTOP/job.sh as job 41"}
  /.history/63d1ce10-f5c6-4bfb-8176-0665db900e03/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600, "last_running": 1767225600, "nodes": 2, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": true, "cost": 0.0, "cost_accuracy": "about", "currency": "", "hourly": 4.0, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
  /.owner-34f2bd2d:
    mode: '600'
    text: |
      root@vm/34f2bd2d
  /a-run-c0bd11.key:
    mode: '600'
    text: $PRIVATE_KEY
  /a-run-c0bd11.key.pub:
    mode: '600'
    text: $PUBLIC_KEY
  /a-run-c0bd11.known_hosts:
    mode: '600'
    text: |
      frontend001,127.10.0.1 ssh-ed25519 AAAA
      compute001,127.10.0.2 ssh-ed25519 AAAA
  /a-run-c0bd11.setup.log:
    mode: '600'
    text: |
      2027-01-02 11:43:43 Running preflight checks
      2027-01-02 11:43:43 The cluster pauses after 30m of inactivity: its nodes power off and keep their data.
      2027-01-02 11:43:43 This cloud may keep billing for instances that are powered off.
      2027-01-02 11:43:43 The instances will cost about 4.00 per hour.
      2027-01-02 11:43:43 Creating 2 nodes
      2027-01-02 11:43:43   frontend001: done
      2027-01-02 11:43:43   compute001: done
      2027-01-02 11:43:43 Waiting for 2 nodes to boot
      2027-01-02 11:43:43   frontend001: done
      2027-01-02 11:43:43   compute001: done
      2027-01-02 11:43:43 Connecting to 2 nodes
      2027-01-02 11:43:43   frontend001: done
      2027-01-02 11:43:43   compute001: done
      2027-01-02 11:43:43 Host keys of 2 nodes were accepted on first contact.
      2027-01-02 11:43:43 Configuring 2 nodes
      2027-01-02 11:43:43   frontend001: done
      2027-01-02 11:43:43   compute001: done
      2027-01-02 11:43:43   frontend001: done
      2027-01-02 11:43:43   compute001: done
      2027-01-02 11:43:43 Result: ready
  /a-run-c0bd11.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"call": "list machines", "at": 0.008, "seconds": 0.0, "failed": false}
      {"phase": "preflight", "nodes": 2, "at": 0.009}
      {"call": "list prepared images", "at": 0.063, "seconds": 0.0, "failed": false}
      {"ended": "preflight", "at": 0.065}
      {"phase": "create", "nodes": 2, "at": 0.082}
      {"call": "make machines", "at": 0.083, "seconds": 0.0, "failed": false}
      {"call": "make machines", "at": 0.084, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "create", "at": 0.085, "failed": false}
      {"node": "compute001", "phase": "create", "at": 0.086, "failed": false}
      {"ended": "create", "at": 0.087}
      {"phase": "boot", "nodes": 2, "at": 0.087}
      {"call": "list machines", "at": 0.087, "seconds": 0.0, "failed": false}
      {"node": "frontend001", "phase": "boot", "at": 0.088, "failed": false}
      {"node": "compute001", "phase": "boot", "at": 0.088, "failed": false}
      {"ended": "boot", "at": 0.089}
      {"phase": "connect", "nodes": 2, "at": 0.089}
      {"node": "frontend001", "phase": "connect", "at": 0.09, "failed": false}
      {"node": "compute001", "phase": "connect", "at": 0.09, "failed": false}
      {"ended": "connect", "at": 0.091}
      {"phase": "setup", "nodes": 2, "at": 0.424}
      {"node": "frontend001", "phase": "setup", "at": 0.424, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.424, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 0.427, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 0.427, "failed": false}
      {"ended": "setup", "at": 0.427}
      {"seconds": 0.498, "cpu": 0.493, "error": ""}
instances:
- id: toy-1
  state: running
  tags:
    uuid: 63d1ce10-f5c6-4bfb-8176-0665db900e03
    name: a-run-c0bd11
    template: a
    owner: root@vm/34f2bd2d
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: 1bd4c8c2-ffa4-46ac-903c-6e97673321fc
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
- id: toy-2
  state: running
  tags:
    uuid: 63d1ce10-f5c6-4bfb-8176-0665db900e03
    name: a-run-c0bd11
    template: a
    owner: root@vm/34f2bd2d
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: d3ca3abd-9283-4a45-8564-88deef960878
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
    /home/admin/elasticluster-runs/a-run-c0bd11:
      mode: '700'
    /home/admin/elasticluster-runs/a-run-c0bd11/baseline:
      mode: '644'
      text: '{"input.txt": [33188, 5, 1798890223043715223, "", 1798890224065036003],
        "job.sh": [33261, 156, 1798890224414141402, "", 1798890224414141402]}'
    /home/admin/elasticluster-runs/a-run-c0bd11/command:
      mode: '644'
      text: '["/bin/sh", "/home/admin/elasticluster-runs/a-run-c0bd11/work/job.sh",
        "two words"]'
    /home/admin/elasticluster-runs/a-run-c0bd11/job:
      mode: '644'
      text: '{"id": "41", "note": null}'
    /home/admin/elasticluster-runs/a-run-c0bd11/launch.json:
      mode: '755'
      text: '{"script": "work/job.sh", "argv0": "/bin/sh", "environment": {"ELASTICLUSTER_RUN":
        "/home/admin/elasticluster-runs/a-run-c0bd11/work"}}'
    /home/admin/elasticluster-runs/a-run-c0bd11/launcher.py:
      mode: '755'
      text: |
        # ruff: noqa: INP001 - runs on nodes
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
    /home/admin/elasticluster-runs/a-run-c0bd11/lock:
      mode: '644'
      text: ''
    /home/admin/elasticluster-runs/a-run-c0bd11/original:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-c0bd11/original/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-c0bd11/original/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-c0bd11/script:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-c0bd11/tasks:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-c0bd11/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-c0bd11/work/input.txt:
      mode: '644'
      text: |
        data
    /home/admin/elasticluster-runs/a-run-c0bd11/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-c0bd11/wrapper:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-c0bd11/wrapper/job.sh:
      mode: '755'
      text: |+
        #!/bin/bash -p
        #TOY --tasks 2
        export ELASTICLUSTER_TASK=$TOY_TASK ELASTICLUSTER_TASKS=$TOY_TASKS
        exec /usr/bin/python3 -IS /home/admin/elasticluster-runs/a-run-c0bd11/launcher.py "$(/bin/grep SigIgn /proc/self/status)" "$@"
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
        63d1ce10-f5c6-4bfb-8176-0665db900e03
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
        {"cluster": "63d1ce10-f5c6-4bfb-8176-0665db900e03", "coordinator": null, "port": 288, "idle": 1800, "job_processes": ["slurmstepd: [", "sge_shepherd", "condor_starter"], "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJydWWtv5LYV/b6/glU+WNqOtePNA4XbCZqmm3TTdG3YbotiPBhxJMrDWCMqpGTvYDD/vedeUg8/0KI1kIxEkbxPnnsuV+8aY1vh9u5Naayo5U7NRCPb7Uw409lcCV2LZXyiKulanVeda5VNm0ruN8bcu7Q2har05mQmTsJj2uzp7Qthu7I8F7X5VZ6Lj58u5/Ozmbh5Pz8Tp/hUO2FqQUvcbR1F0V9U1SjrBCuB0VOnCyVcbnXTOuii6lbIytR34lG3W6Fkvg1fU3G5b7fY7Mv0d5jYyrqQthDQxEq7h5Rqn0LAbX1bl9bsxHpddm1n1XottDde1rVpZatN7WhWGM1N3arPLfYZhn5xZvxu3PDouk1jTa7cZGg/Prdq15S6UuOA3qmgTW6qSuUsO5WbvFfpe1lVclMhFh/h78lTa+ywss47a+GY1Bvk+sU3W6tkcWlM9eGzyrtxCcUV9vTzLvEavrT7RsO34cN39X4mPiEVipuuIdE3+0b9Q1ryzo1Y9K9xdBMlNPbzxfXN+ser777/gI9ncyG+QMCgX+HERrWPStWi3SrRPhphNk7ZB+9sYUohRWUcPGs2tNFtnSPPnLhSrqvaeFQhOb+tBf4QyBvsZLo2NzvlN8DTDkFPRZYpa43NMqEdxk2tTitdK7FDYOQdzEAcWsoIBCynaPV5QTtbBR/WOVLvHCnf+kHXFhB1jl87DEDGZIAlTt4ptMWaF+GAVFOjfoahP5nN61Z9Ry6Al2TLrqLks5QaFonsWpjj6NDUCNJMbLrWz9T48GjsPWYVBvFHGov72jymvVFZoR2Cnm8zgacWqzvttphJMsjnJ7wtDhj2p91wfEJ+8o7poF+/oy4mxtbsreG1FzYZsurXTnWKEnh0CM9VJU4i5q3XsVNVmYjTb2lZ8MgYEVFG5JkDTUp1caTYkktU8cInfg4pdRRbSe4Q4VgyrOg28uEg2VgYe1FvQ/6w1jO2ncNXVgYupnwmVCl0zRMwEEUY0He1rIaRmw9Xf8PonTVd4+2kU2I7nHI2zOfzGO2rrh4TV9B/wViKgeXJMwY6aCKs1I4Op6yF+pyrhs6O0CXmilLqyg3R/liG3PHbagqnrqreSUKWQBCRBQuz/ozOaCeaTBibecsyzghpFWuUb3VVAGkgNeQVW5r5VUDgK5QFyLWqg0An7kmq9O4QcCKQiuoIgiYLOrOValuGmxZxqotKieuPP378dDNNN3owjceJhViW0empV21x8L9HOByDJOuULVt8jZG38XJFzvGyVeWUWGIW4q9oqC6iVbLyu0t790BbR8EhtDpIpIjbeCc/x+HbTMzTsySZDdmy6tNYFowxC06cdGdwBk2t8zgRv+1zKUw1PG2sFSnlICmBANRN1y44y2Yilw3XJ6ykUUqjmccZt4isQu3NFXTNtyq/X/wgYWLSg5NsO/IWiUpHQHuGTKREmInsfv+VwNmIw8hvFmLO+fjCmm8HWxPCd1/WL3++ej+ff4WKHkyNz4IuAXN7ZTxu4gcVG5sZOwxj0XS4jA7Bw8v56oiE13TSueYHFQ/+9xhNABhini1ka6lOhKw/9Oc6nZfHPvMjypTRL5wtQfHUNZVuyVwXJ8vTs9W0SvT1yWsym9oym9obwjbYB2nBCBZFQDJIT0Zs8oGP/w9geoaihDRe4QFsCPEHjuQFzcjv5GjvZjrwXu3hHHpEggTK2F6tQaPFcEZYG5/GIQ1gsV+c+kI5ojsIUkpC4+n3yfxnYQmjL/Noujx5EqRxCZ/B3rsNymqMqmT35wPNWi5XIDmr506eia4GoE3n0STQoxWcQTCPcIMZ78egzNMvOQg30xA0Ct8ylpn5LSdALxzYkCs1qnLG3zIyi/mSVwaxaTTm/r43jL4RHe8tHOL0P6DRIyBdMWFgmSEK4nwhWM04SV6HgT8MQiax5FmuUqqJ2R2vxWEMAI5eqe1uTcQv9nxQPQtFT3qXgTOtVuxUqvvD0IscD5zGeW6UhZ0zyCdSi+FHnQNJqS4BQQXaDW1QfBswnqGEXsB5E4pKBY58pGrT3aEl2qhcdshGObI1HUgT1TPEjXjHL1QNFWxFF0JNEmvmwPqe1ze4wTEcq8ERcPxwckgyT3lJiparEdSD50cS/tT9DsarIuaNUjBbdFm+4ZiInIAPGjK0VRvlwwMzz3viOuvZXACkXKKsew70H3BnoPcAHhAMdGTExbIMRRAB3rkMVONOP4QWwaGqFR1oL00PQAP/mV40J6UXPKY9XAUB6ZRrvsIiD5hzRJMAZxN14eyGRIn+yOWSmHYvQ7fMfphSZ4cwehS0ATHQLHri32Hnjy1pRkHbqH4vgLfXVvTwmh38wGS/GSlCTclmR0wMJetO6npCVneyWSNNcUJUFZddzeGbHhm4PgAYNfDufDxA/kulsTP3Nci2r+ccrkLn7ZIDefPyLGXZgXYCrgVpMb0mR4pWx2wU7AphyXjnDAZQy+nGmLCtLxvRmOcn5N4Gwy/jRFrF9CmF0XEld5tCCq9K7C8nnmqUBJP7FP7j2Lan4RE5hIJuvSu3aBvXO0k9U+y2ILjFmobGLO677GVLHZp3EDlx4qN/aVUVcFHs70l86UHXSYndKm6zxk6OdodVFmfOIPkJLljsADnUz9JGYkewgdR5AN1H6KhPVQ/A4tDipTwzlEkXetmurqi94aPD23p5AbYerW4pC57jjq7ZaOQCXQHE0Tt6A3nQNQ+k9BonKVIOJ9YR3XtnjWn7bb2kvufrLVtM13J/EqRw/X4iyC+deI/Iyzvi89PsmUTyA4jCdSvz+5hTx9HjJHeIV42xJBIb1WBhER/yuNcDYoxLJXf+8aD3jAb/ub74a5JMdmRsBUN4OuIxu1KeQef3qSI4XQdF4/6eJ/UdvqLLFGn3P2Aobqwq9edFlDJtP4Wt0GAxaNGj/vSPk2LBAlPK8aczfCsoLq4/sAPhFYy8ou/IjwM4UVIoOruHQfrxXBywmmgVT++5Nf3tOdknsRphCZVwzQUFxuH/ccP3cONR+mQGlsDIEi4Xtv29ng+zhFJboO9kpxld0GzJJj5GfMvzoG3byQo1BE+m3tG917QCeD5JKEMZTzkQ1BlNQa/V7Tijh8SnVuwdXRu8y3fMaqIkJcxab/YtMX/fBsSb6PZ2HiXLs/OhE6A/40U+BMtnYtk/vCX0wufSFYpasNkoPFlNGqjrb+bfTC4lmKnEb9+W5HTAOJjmK568tATk5Md7tQc4FBPLqGsXP11ffAKN+QXRHWDme8q7/kIV8QRqZNmPVxd/v1wc/D2OD32WpeLaNynPJnsYcguqAWP9xisfM2cAWM+BpiFNY7o2TYtu17jYGzblG97m9aZze2Ib09o1QWBvTKCBr3lDQiXaQ3y6+PMH8dPFn6AWU2ECZb4tBl7XHAlIIbRupJ60OP29M38mIGRdxlB7SyISgbM7bnRbn6AExSdrFBUAzZquvn2PF+7BBw09lrMDKKP5GHg/c+aX4KRP7qn/y417f1fb93Dej7Q6ZFFA0hC0w2hKBF6FJWo+P4tw8CPSQuEp0kVFFwtR58j9GKGrh+PstZXvn640ZcmHZ7qYbyYwgOOE+NOsUtZ8Y9VZFfXb9r/EwjXfvSyWh4jgjlaQT2nTQVDX0Gu40MLAe7w1oNr+7cvjqt+uz85lxN0SmH+NKrRlmKRuqoj6qYAfhXllRI2PpkuDWhxCC357ksv2FmG8PXmn2hzly7UMxSdJ34MeeSPOg9X5G9qQkIiudZZz6hIJOd94wFZ5TA6kcuD/baX/l5aIvkXIowdpXUzrd4ZYsEtBVnFIJF02ePbT7htFM5JAf5Lkzb8BciK35g=="], "demand": false}]}
    /var/lib/elasticluster-limits/monitor.py: &id014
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
      text: '{"script": "/home/admin/elasticluster-runs/a-run-c0bd11/wrapper/job.sh",
        "directory": "/home/admin/elasticluster-runs/a-run-c0bd11/work", "queried":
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
        {"cluster": "63d1ce10-f5c6-4bfb-8176-0665db900e03", "coordinator": "127.10.0.1", "port": 288, "idle": 1800, "job_processes": ["slurmstepd: [", "sge_shepherd", "condor_starter"], "probes": []}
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
