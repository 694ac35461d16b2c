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
  version: 3
  cluster:
    uuid: bbf0d853-102e-4776-a03a-9a31d2ce0bc8
    name: a-run-35a7d0
    template: a
    owner: root@vm/e35d09c2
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
      state: ready
      instance_id: toy-1
      batch: 366cf9ce-07de-4f57-9846-0d91326b338f
      public_ip: null
      private_ip: 10.0.0.1
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
    - name: compute001
      spec:
        kind: compute
        image_id: any
        image_user: admin
        flavor: small
        security_group: ''
        image_userdata: ''
        extra: {}
      state: ready
      instance_id: toy-2
      batch: 2931d442-1d35-4554-8b5b-d5c928485e67
      public_ip: null
      private_ip: 10.0.0.2
      ssh_port: 22
      host_keys:
      - ssh-ed25519 AAAA
      failure: null
    min_nodes: {}
    ssh_to: ''
    start_timeout: 600.0
    start_failure: keep
    ready: true
    secrets:
      ssh_ca_key: $PRIVATE_KEY
      ssh_user_key: $PRIVATE_KEY
      toy_password: $PASSWORD
    extra:
      cloud_account: project
      home_server: frontend001
      runs:
      - name: a-run-35a7d0
        phase: job
        script: $LAPTOP/job.sh
        args:
        - two words
        upload: $LAPTOP/in
        results: $LAPTOP/out
        owns_cluster: true
        keep: false
        fetched: ''
        exit_code: 255
        error: ''
    elastic: {}
    limits:
      lifetime: null
      pause_when_idle: 1800.0
      budget: null
      hourly_costs: {}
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
  generation: 52d3a7f0-97a7-420b-bc9b-cba4f565ede1
storage:
  /a-run-35a7d0.key:
    mode: '600'
    text: $PRIVATE_KEY
  /a-run-35a7d0.key.pub:
    mode: '600'
    text: $PUBLIC_KEY
  /a-run-35a7d0.known_hosts:
    mode: '600'
    text: |
      frontend001,10.0.0.1 ssh-ed25519 AAAA
      compute001,10.0.0.2 ssh-ed25519 AAAA
instances:
- id: toy-1
  state: running
  tags:
    uuid: bbf0d853-102e-4776-a03a-9a31d2ce0bc8
    name: a-run-35a7d0
    template: a
    owner: root@vm/e35d09c2
    created: '2026-01-01T00:00:00+00:00'
    kind: frontend
    batch: 366cf9ce-07de-4f57-9846-0d91326b338f
    node: ''
  public_ip: null
  private_ip: 10.0.0.1
  ssh_port: 22
  launch_index: 0
  reason: ''
  stopped_at: 0.0
  zone: ''
  flavor: ''
  address_from: ''
  pausable: true
  image: ''
- id: toy-2
  state: running
  tags:
    uuid: bbf0d853-102e-4776-a03a-9a31d2ce0bc8
    name: a-run-35a7d0
    template: a
    owner: root@vm/e35d09c2
    created: '2026-01-01T00:00:00+00:00'
    kind: compute
    batch: 2931d442-1d35-4554-8b5b-d5c928485e67
    node: ''
  public_ip: null
  private_ip: 10.0.0.2
  ssh_port: 22
  launch_index: 0
  reason: ''
  stopped_at: 0.0
  zone: ''
  flavor: ''
  address_from: ''
  pausable: true
  image: ''
machines:
  frontend001:
    /etc/hostname:
      mode: '644'
      text: |
        frontend001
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
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service:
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
    /etc/systemd/system/elasticluster-limits.service:
      mode: '644'
      text: |
        [Service]
        Type=oneshot
        TimeoutStartSec=120
        LogLevelMax=notice
        ExecStart=/bin/sh /var/lib/elasticluster-limits/check.sh
    /etc/systemd/system/elasticluster-limits.timer:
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
    /home/admin/elasticluster-runs/a-run-35a7d0:
      mode: '700'
    /home/admin/elasticluster-runs/a-run-35a7d0/baseline:
      mode: '644'
      text: '{"input.txt": [33188, 5, 1798325496963548982, "", 1798325498731997397],
        "job.sh": [33261, 156, 1798325499309885759, "", 1798325499309885759]}'
    /home/admin/elasticluster-runs/a-run-35a7d0/command:
      mode: '644'
      text: '["/bin/sh", "/home/admin/elasticluster-runs/a-run-35a7d0/work/job.sh",
        "two words"]'
    /home/admin/elasticluster-runs/a-run-35a7d0/job:
      mode: '644'
      text: '{"id": "41"}'
    /home/admin/elasticluster-runs/a-run-35a7d0/launcher.py:
      mode: '755'
      text: |
        # ruff: noqa: INP001 - runs on nodes
        """Run one task of a job on a worker. Python 3.8, standard library only.

        The task's output goes both to the scheduler and to ``tasks/`` in the run's directory. Its exit code is saved
        there too, because schedulers forget finished jobs.
        """

        from __future__ import annotations

        import json
        import os
        import select
        import signal
        import subprocess
        import sys
        import time
        from pathlib import Path
        from typing import Any

        FORWARDED = (signal.SIGHUP, signal.SIGINT, signal.SIGTERM, signal.SIGUSR1, signal.SIGUSR2, signal.SIGXCPU)
        DRAIN_SECONDS = 2  # background processes may keep the pipes open forever


        def save_status(path: Path, exit_code: int | None) -> None:
            temporary = path.with_suffix(".new")
            with temporary.open("w") as file:
                json.dump({"exit_code": exit_code, "tasks": int(os.environ.get("ELASTICLUSTER_TASKS") or 1)}, file)
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(path)


        def copy_output(process: subprocess.Popen[bytes], pipes: dict[Any, tuple[Any, Path]]) -> None:
            """Copy each pipe to its stream and log file until the process ends."""
            deadline = float("inf")
            while pipes and time.monotonic() < deadline:
                if process.poll() is not None:
                    deadline = min(deadline, time.monotonic() + DRAIN_SECONDS)
                for pipe in select.select(list(pipes), [], [], 0.5)[0]:
                    stream, log = pipes[pipe]
                    if data := os.read(pipe.fileno(), 1 << 20):
                        stream.write(data)
                        stream.flush()
                        with log.open("ab") as file:  # closing makes the data visible over NFS
                            file.write(data)
                    else:
                        del pipes[pipe]


        def main() -> int:
            root = Path(__file__).parent
            task = os.environ.get("ELASTICLUSTER_TASK") or "0"
            status, out, err = (root / "tasks" / f"{task}.{suffix}" for suffix in ("json", "out", "err"))
            save_status(status, None)
            if "PBS_JOBID" in os.environ and "PBS_O_INITDIR" not in os.environ:  # PBS starts in the home directory
                os.chdir(root / "work")
            if root.resolve() not in Path.cwd().parents:
                with err.open("a") as file:
                    file.write(f"WARNING: A directive starts the job in {Path.cwd()}, whose files are not fetched.\n")
            # Unlike Popen, env(1) reports a missing interpreter in the job's output.
            command = ["/usr/bin/env", *json.loads((root / "command").read_text()), *sys.argv[1:]]
            with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
                for signum in FORWARDED:
                    signal.signal(signum, lambda received, _: process.send_signal(received))
                copy_output(
                    process, {process.stdout: (sys.stdout.buffer, out), process.stderr: (sys.stderr.buffer, err)}
                )
            exit_code = process.returncode if process.returncode >= 0 else 128 - process.returncode
            save_status(status, exit_code)
            return exit_code


        if __name__ == "__main__":
            sys.exit(main())
    /home/admin/elasticluster-runs/a-run-35a7d0/lock:
      mode: '644'
      text: ''
    /home/admin/elasticluster-runs/a-run-35a7d0/script:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-35a7d0/tasks:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-35a7d0/work:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-35a7d0/work/input.txt:
      mode: '644'
      text: |
        data
    /home/admin/elasticluster-runs/a-run-35a7d0/work/job.sh:
      mode: '755'
      text: |
        #!/bin/sh
        #TOY --tasks 2
        echo "task $ELASTICLUSTER_TASK got $1"
        tr a-z A-Z <input.txt >"output.$ELASTICLUSTER_TASK"
        [ "$ELASTICLUSTER_TASK" = 1 ] || exit 7
    /home/admin/elasticluster-runs/a-run-35a7d0/wrapper:
      mode: '755'
    /home/admin/elasticluster-runs/a-run-35a7d0/wrapper/job.sh:
      mode: '755'
      text: |
        #!/bin/bash
        #TOY --tasks 2
        export ELASTICLUSTER_TASK=$TOY_TASK ELASTICLUSTER_TASKS=$TOY_TASKS
        exec /usr/bin/python3 -I /home/admin/elasticluster-runs/a-run-35a7d0/launcher.py "$@"
    /lib/systemd/system-shutdown:
      mode: '755'
    /lib/systemd/system-shutdown/elasticluster-limits:
      mode: '755'
      text: |
        #!/bin/sh
        [ ! -e /run/elasticluster-limits/reason ] || cat /run/elasticluster-limits/reason >/dev/console
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current:
      mode: '644'
      text: ''
    /run/elasticluster-limits/lock:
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
    /var/lib/elasticluster-limits/check.sh:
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
        for unit in slurmctld gridengine-master condor; do
          if systemctl -q is-active $unit; then
            echo $unit >>$run/stopped
            systemctl stop --no-block $unit
          fi
        done
        [ "$now" -ge $((due + delay)) ] || exit 0

        echo "elasticluster-power-off $reason $now" >$run/reason
        echo "$now" >$state/powered-off
        override slurmd.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override gridengine-exec.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override slurmstepd.scope '[Scope]' TimeoutStopSec=5
        override poweroff.target '[Unit]' JobTimeoutSec=180 JobTimeoutAction=poweroff-force
        systemctl daemon-reload
        systemctl start --no-block --job-mode=replace-irreversibly poweroff.target || systemctl poweroff --force
    /var/lib/elasticluster-limits/cluster:
      mode: '644'
      text: |
        bbf0d853-102e-4776-a03a-9a31d2ce0bc8
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767225600000
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        135 900
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "bbf0d853-102e-4776-a03a-9a31d2ce0bc8", "coordinator": null, "port": 288, "idle": 1800, "probes": [{"argv": ["runuser", "-u", "admin", "--", "/usr/bin/env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "/bin/sh", "-c", "\n[ ! -r /etc/environment ] || while read -r line; do\n  name=${line%%=*} value=${line#*=}; value=${value#[\"'\"\\\"]}; value=${value%[\"'\"\\\"]}\n  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; PATH) PATH=$PATH:$value ;; *) export \"$name=$value\" ;; esac\ndone </etc/environment\ncd /; umask 022; user=$(id -un)\nexport LC_ALL=C.UTF-8 USER=\"$user\" LOGNAME=\"$user\" HOME=\"$(getent passwd \"$user\" | cut -d: -f6)\"\nexec \"$@\"\n", "sh", "python3", "-I", "-c", "import base64, sys, zlib; exec(zlib.decompress(base64.b64decode(sys.argv.pop(1))), {})", "eJydWG1v28gR/p5fseV9MJnKtOzcHQq1OrS987W5u8aGrbYoJEFckcuIMbnL2106EQT/9z6zu3yxk6JoDSQiZ19m5pl3Vk2rtGXmaF6VSjPJGzFjLbeHGTOq07lglWTr+EzU3NgqrztjhU7bmh/3Sj2YVKpC1NX+bMbOwmPaHuntK6a7slwwqX7lC/b23e18fjljq6v5JTvHkjRMSUZHzEZGUfRXUbdCG+aEAPXcVIVgJtdVaw1kEdIyXiv5nn2s7IEJnh/Caspuj/aAy96kv8NGy2XBdcEgieb6CC71MQWDjdzIUquG7XZlZzstdjtWeeW5lMpyWylpaFeg5kpa8cninoH0wahxXZnh0XT7VqtcmAnpOD5b0bRlVYuRUDUiSJOruha5453yfd6L9D2va76vYYu3wHvyZJUeTsq80xrApF4h0x9eHbTgxa1S9fUnkXfjEbIr9On33eI1rNhjWwHbsPAneZyxd3CFYtW1xHp1bMU/uCZ0VmzZv8bRKkqItpE53MOwO2G62sbjyWSxkQx/wH91EEx1NlcNfkvGIX/TwFYpyzKhtdJZxioDupLivK6kYA3w5O/BHfBZMiRwzgnk3px0sxZQXebwmAU81XqisQVYLfCrBwJ4TAiO4+SdLFLs3CH4de2VKkRJnhq/DqK6/TO31+0sa8Ut4Lick98VlXQbQIgiEKr3ktcDZXV997coYeffBZBGYO46OaLB6J/XiVXW4JE2z5zTgyfTvDJkKC6Z+JSLlhyHVSX2spJXtUl7XN6WzALx/logi/Cta9JHugtKeBPLgi4ZAgz+VCDScBNtpnjLvA5ZOsjqH7h+/wid1lE4DW3L6Pzc716e/O8TqCA+gOm5Y7b8hlCxOm74pzicnLF5epkkM9ZDvPUcCviv84GlQzttFCJUySqPE/bb3gBhq3LbxhBMyWQkInSRbWeXzjQzlvPWhT1OEnWlO3It8gOzjLRASssFJMwPIn9Y/shrI5LeebjtDHgQq3R0uBeeQ0KEnXCJq68ZMlkcKL9Zsrkz7WfafDfomjD2VciWt7/cXc3nXyNRBlXjyyBLiIleGO/X+EEixGXg2JNxaEouo1NAeD3fPsF3KisKn0qDiCf/+xRNAgRsXhx02lIcBwc69cGQzsun3oki8sgRFwEoe8FT09aVJXVNnKzPL7fTKO7zh5dkNtVlNtU3mG3QD9yCEo4VRd/APRlD2Rv+/4lmF7d4mQStF3iI282ZGUuPZzQj3AloDzNFsxd7iCMf3OAwTTKDRMshRpw03o2DG0Bjfzj1icxTnbMeTUpM4+n6ZP8LswTq5340PZ48M9J4xMVgj26LQhb/2gl9XAzVa73eonZsX4I8Y51EMpruo02oOluAQfkX5kbDcRyNMk/fOCOspiZoBdYyxzPzV05yJjOo6KasUBYzt5aRWpQTgzCwTVth7+97xWiNupxew8FO/0M2+nhAnUcUWy9PsAJbLJkTM06SL6eBPwxMJrZ0u0wtRBs7OL5kh9EADW93LdeAVNRx2UnXVEwxhnWDOajLM4uhtQgrddVU1lVRKPrN3OFdVLlduzhZbT/z/iw70U2wUuAW02vylGWwsCtTXcusYpm7OQPA1JeYEVgXGJ93K7HbD6QMvErVE0SC6iRVTEsplI5r3uwLzrwose9gn0uUBJWTkA3+OPZ2aXhE6CE9aQ/lAU3KruH6QejYHLhGxBDJJQQHS9+KrS11OR4gAnGC0b8qUReAKPbNtA8k9DjU4FqBYgx47AEOTG5Ht0MrjU5QoWelAuzYDuWcuie6iDVowNlesEf0ATAddUXiEZ7FPioSN3U7Q9Cb0Dl1skb2dYz8tZ4f1slRP+rKkhe8rPKVdErDF6hPjKMLekMqxDxAhJRe4ySFy6FXMFS8LrRStr/WcwoBNGi2nJ51jUvg4rLRM0b+6AQ9SsUX1FVMvWdiyWukvXvL84fYuY6hx4nvUJUYbUklOZKoKZELyLiXA2wUOnHXZ8aD3DMi/nN383OSTG50MYp895xCf9Tt+34gf0gBj9C7IGjcDwOp75IFddyYU34EKW61KKtPyyh1Tcg5dIUEy0GKJPmck3OKpWOYko8/3+F7RHZzf+0ABCqgfEHesdrnbhhyTiEodk8D96cFO+E0FQm3ve8U6O/onH1iqzEtdUbsKkIAyuH/uHXD2hhK79SQ81xmAWbaB4Uf77yZOYQ6oN+Y3DSjceBAOrkwcjPFY6Vtx2smJJ6UbGg4Gh26DNWRsgx5PPlAEGdUBZ1j1ziPHhyfGssLI+ryIm9cjo6SlHLWbn+01Mf4pibeR5vNPErWl4uhr6E/5Vk+Bs1nbN0/vKbsheXSFIIaytnIPNlO2sH7b+ffTiYSQTNa/Pp1SaAjjaNufgHJW02JnHB8EEckh2KiGac566f7m3dM7T/AukOa+Z78rp+6YU9kjSz7y93N32+XJ+lmLG/6LEvZvW+5Xmz2acgsqQZkGZADzg29ujAzCgnrZaJpSdKYZuu06JrWxF6xJHmp827fmWP8Qe2ntWuSgb0y2+1/RINDJLqDvbv54Zr9dPNniOUKOyVl90kB+Vo6S4ALZeuWV5OGrf844ZYpETpZRlN7TSJigdgdL9rIM5Sg+GyHooJEs6PvI75jDR9LBgl9LncAkEe7MPA4O88vMaM8+5jxXz7L9AN935F6HOl08KKQSYPRTqMqEdpRHBHz+WWEwI9ICoGnqCpqGpOizhD8oNAg9TT70smr5ydVWbrgmR52cxYICCfYn3aVGG1plMWoFvXX9r+oNbZy30qW61NE6Y5OEKZ06cCoa+k1TLogXOGtFbLwb2+etv11vXdikqXer8qFRBU6uDRJvWER9VuRfgT2lRG1cRWNQJKdwkCxOcu53cCMm7MLYXOUL2NdKj5L+o76yV3k/GC7eEUXUiaiIRVTFRINZc5XPmGLPCYAqRz4D3D957iI1iL40SPXJqbzjSo6VPbUCLTvJafRyXc/9tgK2pGE9idJXv0bBYy3rg=="], "demand": false}]}
    /var/lib/elasticluster-limits/monitor.py:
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
        JOB_SUPERVISORS = {"sge_shepherd", "condor_starter"}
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


        def find_busy_process(before: dict[int, Process], after: dict[int, Process], seconds: float) -> str:
            """Return the name of a process that shows that the node is in use, or an empty string.

            Jobs, remote commands, file transfers and active user processes all count as use.
            """
            for pid, process in after.items():
                earlier, parent = before.get(pid, process), after.get(process.parent, process)
                if process.name.startswith("sshd"):
                    busy = "internal-sftp" in process.command
                else:
                    job = process.name in JOB_SUPERVISORS or process.command.startswith("slurmstepd: [")
                    remote = parent.name.startswith("sshd") and not process.terminal and pid in before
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

            def __init__(self, probes: list[dict[str, Any]]) -> None:
                self._probes = probes
                self._processes = list_processes()
                self._sampled, self._probed = time.time(), 0.0

            def find_activity(self, idle_limit: float) -> str:
                before, since = self._processes, self._sampled
                self._processes, self._sampled = list_processes(), time.time()
                if name := find_busy_process(before, self._processes, max(self._sampled - since, POLL_SECONDS)):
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
                if self.idle_limit and now - self._last_active >= self.idle_limit:
                    self.verdict = self.verdict or now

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
            monitor, sampler = Monitor(config, time.time()), Sampler(config["probes"])
            if config["coordinator"] is None:
                monitor.listen()
            while True:
                activity = sampler.find_activity(monitor.idle_limit) if monitor.idle_limit else ""
                monitor.update(activity and f"{activity} on {socket.gethostname()}", time.time())
                time.sleep(POLL_SECONDS)


        if __name__ == "__main__":
            main()
    /var/spool:
      mode: '755'
    /var/spool/toy:
      mode: '755'
    /var/spool/toy/job.json:
      mode: '644'
      text: '{"script": "/home/admin/elasticluster-runs/a-run-35a7d0/wrapper/job.sh",
        "directory": "/home/admin/elasticluster-runs/a-run-35a7d0/work", "queried":
        false}'
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer:
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer:
      mode: '644'
      text: ''
  compute001:
    /etc/hostname:
      mode: '644'
      text: |
        compute001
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
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /etc/systemd/system/elasticluster-limits-monitor.service:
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
    /etc/systemd/system/elasticluster-limits.service:
      mode: '644'
      text: |
        [Service]
        Type=oneshot
        TimeoutStartSec=120
        LogLevelMax=notice
        ExecStart=/bin/sh /var/lib/elasticluster-limits/check.sh
    /etc/systemd/system/elasticluster-limits.timer:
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
    /lib/systemd/system-shutdown/elasticluster-limits:
      mode: '755'
      text: |
        #!/bin/sh
        [ ! -e /run/elasticluster-limits/reason ] || cat /run/elasticluster-limits/reason >/dev/console
    /run/elasticluster-limits:
      mode: '755'
    /run/elasticluster-limits/current:
      mode: '644'
      text: ''
    /run/elasticluster-limits/lock:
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
        1767227400
    /var/lib/elasticluster-limits/check.sh:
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
        for unit in slurmctld gridengine-master condor; do
          if systemctl -q is-active $unit; then
            echo $unit >>$run/stopped
            systemctl stop --no-block $unit
          fi
        done
        [ "$now" -ge $((due + delay)) ] || exit 0

        echo "elasticluster-power-off $reason $now" >$run/reason
        echo "$now" >$state/powered-off
        override slurmd.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override gridengine-exec.service '[Service]' KillMode=control-group TimeoutStopSec=5
        override slurmstepd.scope '[Scope]' TimeoutStopSec=5
        override poweroff.target '[Unit]' JobTimeoutSec=180 JobTimeoutAction=poweroff-force
        systemctl daemon-reload
        systemctl start --no-block --job-mode=replace-irreversibly poweroff.target || systemctl poweroff --force
    /var/lib/elasticluster-limits/cluster:
      mode: '644'
      text: |
        bbf0d853-102e-4776-a03a-9a31d2ce0bc8
    /var/lib/elasticluster-limits/deadlines:
      mode: '644'
      text: |
        serial 1767225600000
    /var/lib/elasticluster-limits/delays:
      mode: '644'
      text: |
        15 900
    /var/lib/elasticluster-limits/monitor.json:
      mode: '644'
      text: |
        {"cluster": "bbf0d853-102e-4776-a03a-9a31d2ce0bc8", "coordinator": "10.0.0.1", "port": 288, "idle": 1800, "probes": []}
    /var/lib/elasticluster-limits/monitor.py:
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
        JOB_SUPERVISORS = {"sge_shepherd", "condor_starter"}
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


        def find_busy_process(before: dict[int, Process], after: dict[int, Process], seconds: float) -> str:
            """Return the name of a process that shows that the node is in use, or an empty string.

            Jobs, remote commands, file transfers and active user processes all count as use.
            """
            for pid, process in after.items():
                earlier, parent = before.get(pid, process), after.get(process.parent, process)
                if process.name.startswith("sshd"):
                    busy = "internal-sftp" in process.command
                else:
                    job = process.name in JOB_SUPERVISORS or process.command.startswith("slurmstepd: [")
                    remote = parent.name.startswith("sshd") and not process.terminal and pid in before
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

            def __init__(self, probes: list[dict[str, Any]]) -> None:
                self._probes = probes
                self._processes = list_processes()
                self._sampled, self._probed = time.time(), 0.0

            def find_activity(self, idle_limit: float) -> str:
                before, since = self._processes, self._sampled
                self._processes, self._sampled = list_processes(), time.time()
                if name := find_busy_process(before, self._processes, max(self._sampled - since, POLL_SECONDS)):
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
                if self.idle_limit and now - self._last_active >= self.idle_limit:
                    self.verdict = self.verdict or now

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
            monitor, sampler = Monitor(config, time.time()), Sampler(config["probes"])
            if config["coordinator"] is None:
                monitor.listen()
            while True:
                activity = sampler.find_activity(monitor.idle_limit) if monitor.idle_limit else ""
                monitor.update(activity and f"{activity} on {socket.gethostname()}", time.time())
                time.sleep(POLL_SECONDS)


        if __name__ == "__main__":
            main()
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/active/elasticluster-limits.timer:
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/elasticluster-limits-monitor.service:
      mode: '644'
      text: ''
    /var/units/enabled/elasticluster-limits.timer:
      mode: '644'
      text: ''
