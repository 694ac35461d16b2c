time: 1767225600
before:
  alpha:
    /etc/fstab:
      mode: '644'
      text: |
        /dev/sda1 / ext4 defaults 0 1
    /etc/group:
      mode: '644'
      text: |
        admin:x:0:
    /etc/hostname:
      mode: '644'
      text: |
        alpha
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
    /etc/resolv.conf:
      mode: '644'
      text: |
        nameserver 10.1.0.53
    /etc/slurm:
      mode: '755'
    /etc/slurm/slurm.conf:
      mode: '644'
      text: |
        ClusterName=earlier
    /etc/ssh:
      mode: '755'
    /etc/ssh/sshd_config:
      mode: '644'
      text: |
        PermitRootLogin no
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /home/admin:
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
  beta:
    /etc/fstab:
      mode: '644'
      text: |
        /dev/sda1 / ext4 defaults 0 1
    /etc/group:
      mode: '644'
      text: |
        admin:x:0:
    /etc/hostname:
      mode: '644'
      text: |
        beta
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
    /etc/resolv.conf:
      mode: '644'
      text: |
        nameserver 10.1.0.53
    /etc/slurm:
      mode: '755'
    /etc/slurm/slurm.conf:
      mode: '644'
      text: |
        ClusterName=earlier
    /etc/ssh:
      mode: '755'
    /etc/ssh/sshd_config:
      mode: '644'
      text: |
        PermitRootLogin no
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /home/admin:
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
config:
  cloud/test:
    provider: ssh
  login/test:
    image_user: admin
    user_key_private: $LAPTOP/key
  setup/test:
    provider: ansible
    frontend_groups: slurm_master
    compute_groups: slurm_worker
    global_var_common_mounts: '["10.1.0.9:/data /data nfs defaults"]'
  cluster/a:
    cloud: test
    login: test
    setup: test
    image_id: ''
    flavor: ''
    frontend_nodes: 1
    compute_nodes: 1
    hosts: alpha,beta
record:
  version: 10
  cluster:
    uuid: 0fb48a6e-d34a-4c9b-91b1-0379e63d106b
    name: a
    template: a
    owner: root@vm/b91ab144
    created: 1767225600
    cloud:
      type: ssh
      args:
        cluster_network: ''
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
            common_mounts: '["10.1.0.9:/data /data nfs defaults"]'
          compute:
            common_mounts: '["10.1.0.9:/data /data nfs defaults"]'
        sudo: true
        sudo_user: root
      section: test
    login:
      user_key_name: elasticluster-key
      user_key_public: ''
      user_key_private: $LAPTOP/key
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
        image_id: ''
        image_user: admin
        flavor: ''
        security_group: ''
        image_userdata: ''
        extra:
          hosts: alpha,beta
        host: alpha
        volume_zone: ''
      state: ready
      instance_id: alpha/fd179c6e
      batch: fd179c6e-866a-4d57-93d7-7f4fc6cd1793
      public_ip: alpha
      private_ip: 10.1.0.1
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
        image_id: ''
        image_user: admin
        flavor: ''
        security_group: ''
        image_userdata: ''
        extra:
          hosts: alpha,beta
        host: beta
        volume_zone: ''
      state: ready
      instance_id: beta/bff5fd22
      batch: bff5fd22-4c48-467f-bc4a-edac27ded143
      public_ip: beta
      private_ip: 10.1.0.2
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
    start_timeout: 600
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
      prices: {}
      meters: {}
      spent: 0.0
      incomplete: false
      upper_bound: false
      uptime:
        began: 1767225600
        since:
          frontend001: 1767225600
          compute001: 1767225600
        seconds: 0.0
        incomplete: false
        upper_bound: false
        assumed: 0.0
        settled: 0.0
        ended: {}
      assumed: 0.0
      uncharged: 0.0
    cloud_account: ''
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
    rosters: []
  generation: ac074f3e-f14d-4ff6-abac-0b7a977c8205
storage:
  /.history:
    mode: '700'
  /.history/0fb48a6e-d34a-4c9b-91b1-0379e63d106b:
    mode: '700'
  /.history/0fb48a6e-d34a-4c9b-91b1-0379e63d106b/cluster.json:
    mode: '600'
    text: |
      {"version": 1, "uuid": "0fb48a6e-d34a-4c9b-91b1-0379e63d106b", "name": "a", "template": "a", "created": 1767225600}
  /.history/0fb48a6e-d34a-4c9b-91b1-0379e63d106b/events-1.jsonl:
    mode: '600'
    text: |
      {"time":1767225600,"kind":"command","level":"info","message":"start began","details":{"action":"start","outcome":"began"}}
      {"time":1767225600,"kind":"command","level":"info","message":"start finished in 2s: ready","details":{"action":"start","outcome":"finished"}}
  /.history/0fb48a6e-d34a-4c9b-91b1-0379e63d106b/usage.json:
    mode: '600'
    text: |
      {"time": 1767225600, "final": false, "began": 1767225600, "last_running": 1767225600, "nodes": 2, "counted": true, "node_hours": 0.0, "node_hours_accuracy": "about", "billed": false, "cost": null, "cost_accuracy": "about", "currency": "", "hourly": null, "earlier_node_hours": 0, "earlier_cost": 0, "earlier_incomplete": false, "assumed_node_hours": 0.0, "assumed_cost": 0.0, "unattended": false}
  /.owner-b91ab144:
    mode: '600'
    text: |
      root@vm/b91ab144
  /a.known_hosts:
    mode: '600'
    text: |
      frontend001,alpha ssh-ed25519 AAAA
      compute001,beta ssh-ed25519 AAAA
  /a.setup.log:
    mode: '600'
    text: |
      2027-01-08 13:17:11 Running preflight checks
      2027-01-08 13:17:11 Creating 2 nodes
      2027-01-08 13:17:11   compute001: done
      2027-01-08 13:17:11   frontend001: done
      2027-01-08 13:17:11 Waiting for 2 nodes to boot
      2027-01-08 13:17:11   frontend001: done
      2027-01-08 13:17:11   compute001: done
      2027-01-08 13:17:11 Connecting to 2 nodes
      2027-01-08 13:17:11   frontend001: done
      2027-01-08 13:17:11   compute001: done
      2027-01-08 13:17:12 Configuring 2 nodes
      2027-01-08 13:17:12   frontend001: done
      2027-01-08 13:17:12   compute001: done
      2027-01-08 13:17:12   frontend001: done
      2027-01-08 13:17:12   compute001: done
      2027-01-08 13:17:12 Result: ready
  /a.trace.jsonl:
    mode: '600'
    text: |
      {"version": 1, "action": "start", "started": 1767225600}
      {"phase": "preflight", "nodes": 2, "at": 0.011}
      {"ended": "preflight", "at": 0.356}
      {"phase": "create", "nodes": 2, "at": 0.409}
      {"node": "compute001", "phase": "create", "at": 0.706, "failed": false}
      {"node": "frontend001", "phase": "create", "at": 0.712, "failed": false}
      {"ended": "create", "at": 0.712}
      {"phase": "boot", "nodes": 2, "at": 0.716}
      {"node": "frontend001", "phase": "boot", "at": 0.927, "failed": false}
      {"node": "compute001", "phase": "boot", "at": 0.927, "failed": false}
      {"ended": "boot", "at": 0.927}
      {"phase": "connect", "nodes": 2, "at": 0.927}
      {"node": "frontend001", "phase": "connect", "at": 0.933, "failed": false}
      {"node": "compute001", "phase": "connect", "at": 0.933, "failed": false}
      {"ended": "connect", "at": 0.933}
      {"phase": "setup", "nodes": 2, "at": 1.619}
      {"node": "frontend001", "phase": "setup", "at": 1.62, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 1.62, "failed": false}
      {"node": "frontend001", "phase": "setup", "at": 1.624, "failed": false}
      {"node": "compute001", "phase": "setup", "at": 1.624, "failed": false}
      {"ended": "setup", "at": 1.624}
      {"seconds": 1.636, "cpu": 1.042, "error": ""}
instances: []
machines:
  alpha:
    /etc/fstab: &id001
      mode: '644'
      text: |
        /dev/sda1 / ext4 defaults 0 1
        10.1.0.9:/data /data nfs defaults 0 0
    /etc/group: &id002
      mode: '644'
      text: |
        admin:x:0:
    /etc/hostname:
      mode: '644'
      text: |
        frontend001
    /etc/os-release: &id003
      mode: '644'
      text: |
        ID=debian
        VERSION_ID=13
        PRETTY_NAME="Debian 13"
    /etc/passwd: &id004
      mode: '644'
      text: |
        admin:x:0:0::/home/admin:/bin/sh
    /etc/resolv.conf: &id005
      mode: '644'
      text: |
        # Written by ElastiCluster: do not edit here.
        nameserver 10.1.0.1
    /etc/slurm:
      mode: '755'
    /etc/slurm/cgroup.conf: &id006
      mode: '644'
      text: |
        ConstrainCores=yes
    /etc/slurm/slurm.conf: &id007
      mode: '644'
      text: |
        ClusterName=a
    /etc/ssh:
      mode: '755'
    /etc/ssh/sshd_config: &id008
      mode: '644'
      text: |
        # Written by ElastiCluster: do not edit here.
        Include /etc/ssh/sshd_config.d/00-elasticluster.conf
        PermitRootLogin no
    /etc/ssh/sshd_config.d:
      mode: '755'
    /etc/ssh/sshd_config.d/00-elasticluster.conf: &id009
      mode: '644'
      text: |
        HostbasedAuthentication yes
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /home/admin:
      mode: '755'
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-host:
      mode: '755'
    /var/lib/elasticluster-host/backup.json:
      mode: '644'
      text: '{"hostname": "alpha", "selinux": "", "links": {}, "files": {"/etc/hostname":
        ["/etc/hostname"], "/etc/machine-info": [], "/etc/resolv.conf": ["/etc/resolv.conf"],
        "/etc/exports.d/elasticluster.exports": [], "/etc/munge/munge.key": [], "/etc/slurm/slurm.conf":
        ["/etc/slurm/slurm.conf"], "/etc/slurm/slurmdbd.conf": [], "/etc/slurm/cgroup.conf":
        [], "/etc/slurm/gres.conf": [], "/etc/systemd/system/slurmctld.service.d/elasticluster-names.conf":
        [], "/etc/systemd/system/slurmd.service.d": [], "/etc/systemd/system/slurmdbd.service.d/elasticluster.conf":
        [], "/etc/my.cnf.d/slurmdbd.cnf": [], "/etc/mysql/mariadb.conf.d/slurmdbd.cnf":
        [], "/etc/rpm/macros.elasticluster": [], "/run/slurm/conf": [], "/usr/local/lib/slurm-pbs":
        [], "/usr/local/libexec/pbs-job": [], "/usr/local/libexec/elasticluster-storage/slurm-epilog":
        [], "/usr/local/libexec/elasticluster-storage/slurm-task-prolog": [], "/usr/local/libexec/slurm-epilog":
        [], "/usr/local/libexec/slurm-mail": [], "/usr/local/libexec/slurm-task-prolog":
        [], "/usr/local/bin/pbsnodes": [], "/usr/local/bin/qalter": [], "/usr/local/bin/qdel":
        [], "/usr/local/bin/qhold": [], "/usr/local/bin/qrerun": [], "/usr/local/bin/qrls":
        [], "/usr/local/bin/qselect": [], "/usr/local/bin/qstat": [], "/usr/local/bin/qsub":
        [], "/usr/local/bin/sbcast": [], "/usr/local/bin/seff": [], "/var/spool/elasticluster-mail":
        [], "/etc/systemd/system/elasticluster-holds-slurm.service": [], "/var/lib/elasticluster-holds":
        [], "/var/lib/elasticluster-job-ids-slurm": [], "/etc/ssh/elasticluster":
        [], "/etc/ssh/ssh*_config.d/00-elasticluster.conf": [], "/etc/elasticluster":
        [], "/etc/systemd/system/elasticluster-*": [], "/etc/systemd/system/nftables.service.d/elasticluster.conf":
        [], "/etc/systemd/system/shutdown.target.d/elasticluster.conf": [], "/etc/systemd/*.conf.d/*elasticluster.conf":
        [], "/etc/needrestart/conf.d/elasticluster.conf": [], "/etc/firewalld/zones/trusted.xml":
        [], "/etc/ufw/user*.rules": [], "/etc/apt/apt.conf.d/90elasticluster-proxy":
        [], "/etc/profile.d/zz-elasticluster-banner.sh": [], "/etc/sudoers.d/elasticluster-admins":
        []}, "services": ["nfs-server.service", "rpcbind.service", "rpcbind.socket",
        "rpc-statd.service", "munge.service", "slurmctld.service", "slurmd.service",
        "*slurmstepd.scope", "elasticluster-holds-slurm.service", "slurmdbd.service",
        "mariadb.service", "elasticluster-*.service", "elasticluster-*.path"], "enabled":
        [], "running": {}, "mounts": {"/data": []}, "resolved_mounts": ["/data"],
        "data": ["/var/lib/slurm/slurmctld", "/var/lib/slurm/slurmd", "/var/spool/slurm/ctld",
        "/var/spool/slurm/d"]}'
    /var/lib/elasticluster-host/claim.json:
      mode: '644'
      text: '{"tags": {"uuid": "0fb48a6e-d34a-4c9b-91b1-0379e63d106b", "name": "a",
        "template": "a", "owner": "root@vm/b91ab144", "created": "2026-01-01T00:00:00+00:00",
        "kind": "frontend", "batch": "fd179c6e-866a-4d57-93d7-7f4fc6cd1793", "node":
        "frontend001"}, "address": "10.1.0.1/24", "interface": "eth0"}'
    /var/lib/elasticluster-host/originals:
      mode: '700'
    /var/lib/elasticluster-host/originals/etc:
      mode: '755'
    /var/lib/elasticluster-host/originals/etc/hostname:
      mode: '644'
      text: |
        alpha
    /var/lib/elasticluster-host/originals/etc/resolv.conf: &id010
      mode: '644'
      text: |
        nameserver 10.1.0.53
    /var/lib/elasticluster-host/originals/etc/slurm:
      mode: '755'
    /var/lib/elasticluster-host/originals/etc/slurm/slurm.conf: &id011
      mode: '644'
      text: |
        ClusterName=earlier
    /var/lib/elasticluster-host/release: &id012
      mode: '700'
      text: |
        #!/usr/bin/env python3
        # ruff: noqa: T201 - runs on hosts, with Python 3.9
        """Claim an existing host for a cluster, back up its settings, or release it. Every action is idempotent.

        The optional argument is a JSON request. Without one, the host is released from whichever cluster has it.
        A copy of this script stays on the host for that purpose, so it uses only the standard library.
        """

        from __future__ import annotations

        import contextlib
        import errno
        import fcntl
        import filecmp
        import glob
        import json
        import os
        import shutil
        import signal
        import socket
        import subprocess
        import sys
        import tempfile
        from collections.abc import Iterable, Iterator
        from pathlib import Path
        from typing import Any

        STATE = Path("/var/lib/elasticluster-host")
        CLAIM = STATE / "claim.json"
        BACKUP = STATE / "backup.json"
        ORIGINALS = STATE / "originals"
        ARCHIVE = Path("/var/lib/elasticluster-released")
        ACCOUNTS = Path("/var/lib/elasticluster-accounts.json")  # written by the elasticluster_accounts module
        HEADER = "# Written by ElastiCluster: do not edit here.\n"
        FSTAB = Path("/etc/fstab")
        HOSTS = Path("/etc/hosts")
        RESOLV_CONF = Path("/etc/resolv.conf")
        UPSTREAM_RESOLV_CONF = Path("/etc/elasticluster/resolver/resolv.conf.theirs")
        HOST_NAME_FILES = ("/etc/hostname", "/etc/machine-info")
        SELINUX_CONFIG = "/etc/selinux/config"
        FUSERMOUNT_RULES = "/etc/apparmor.d/local/fusermount3"
        OUR_KEYS = (
            "/etc/ssh/elasticluster/",
            "/etc/elasticluster/",
            "/etc/munge/munge.key",
            "/etc/condor/passwords.d/POOL",
        )


        def run(*command: str, check: bool = True, timeout: float = 300) -> str:
            """Return a command's output. Without `check`, it may be missing or fail."""
            environment = {**os.environ, "SYSTEMCTL_SKIP_SYSV": "1"}
            try:
                done = subprocess.run(
                    command, capture_output=True, errors="replace", env=environment, check=check, timeout=timeout
                )
            except subprocess.CalledProcessError as error:
                sys.exit(f"`{' '.join(command)}` failed: {' '.join(error.stderr.split())}")
            except (FileNotFoundError, subprocess.TimeoutExpired) as error:
                if check:
                    sys.exit(str(error))
                return ""
            return done.stdout


        def read_text(path: Path) -> str:
            return path.read_text(errors="surrogateescape") if path.is_file() else ""


        def write_text(path: Path, text: str) -> None:
            """Replace a file atomically and durably, keeping its owner, mode and SELinux label."""
            path = path.resolve()
            temporary = path.with_name(f".{path.name}.new")
            if path.exists():
                copy(path, temporary)
            with temporary.open("w", errors="surrogateescape") as stream:
                stream.write(text)
                stream.flush()
                os.fsync(stream.fileno())
            move_into_place(temporary, path)


        def copy(source: Path, target: Path) -> None:
            target.parent.mkdir(parents=True, exist_ok=True)
            target.unlink(missing_ok=True)
            shutil.copy2(source, target, follow_symlinks=False)
            os.lchown(target, source.lstat().st_uid, source.lstat().st_gid)


        def move_into_place(temporary: Path, path: Path) -> None:
            try:
                temporary.replace(path)
            except OSError as error:
                if error.errno != errno.EBUSY:
                    raise
                shutil.copyfile(temporary, path)  # a bind mount, as in containers
                temporary.unlink()


        def expand(pattern: str) -> list[Path]:
            """Return the paths that match a pattern and everything below them, with parents first."""
            found = []
            for match in map(Path, sorted(glob.glob(pattern))):  # noqa: PTH207 - the pattern is absolute
                found += [match, *(sorted(match.rglob("*")) if is_directory(match) else ())]
            return found


        def list_link_targets(pattern: str) -> list[str]:
            """Return patterns for the targets of the matching symbolic links that setup would write through."""
            links = filter(Path.is_symlink, map(Path, glob.glob(pattern)))  # noqa: PTH207 - the pattern is absolute
            return [glob.escape(str(link.resolve())) for link in links if link.is_dir() or link == HOSTS]


        def is_directory(path: Path) -> bool:
            return not path.is_symlink() and path.is_dir()  # a link's target may be unreadable or hang


        def read_link(path: Path) -> str:
            """Return a symbolic link's target without following it, or an empty string for any other path."""
            return os.readlink(path) if path.is_symlink() else ""  # noqa: PTH115 - Path would normalize the target


        def locate_copy(directory: Path, path: Path) -> Path:
            return directory / path.relative_to("/")


        def list_units(patterns: Iterable[str]) -> tuple[set[str], dict[str, str]]:
            """Return the matching units that are enabled, and the invocation ID of each one that is not stopped."""
            patterns = [*patterns]
            if not patterns:
                return set(), {}
            files = run("systemctl", "list-unit-files", "--no-legend", "--state=enabled", *patterns, check=False)
            shown = run("systemctl", "show", "--property=Id,ActiveState,InvocationID", *patterns)
            units = [
                dict(line.split("=", 1) for line in block.splitlines()) for block in shown.split("\n\n") if block
            ]
            running = {
                unit["Id"]: unit.get("InvocationID", "")
                for unit in units
                if unit["ActiveState"] not in ("inactive", "failed")
            }
            return {line.split()[0] for line in files.splitlines() if line.strip()}, running


        def claim(request: dict[str, Any]) -> None:
            """Claim the host unless it is taken. Renaming a directory fails if a nonempty one is in the way."""
            new = Path(tempfile.mkdtemp(prefix=f".{STATE.name}-", dir=STATE.parent))
            try:
                write_text(new / CLAIM.name, json.dumps(request["claim"]))
                write_text(new / "release", request["script"])
                (new / "release").chmod(0o700)
                (new / ORIGINALS.name).mkdir(mode=0o700)
                new.chmod(0o755)
                new.rename(STATE)
            except OSError as error:
                shutil.rmtree(new)
                if error.errno not in (errno.ENOTEMPTY, errno.EEXIST):
                    raise
            run("sync", str(STATE), str(STATE.parent))


        def load_backup() -> dict[str, Any]:
            """Return the backup, or an empty one for the host as it is now."""
            empty = {
                "hostname": socket.gethostname(),
                "selinux": run("getenforce", check=False).strip(),
                "links": {},
                "files": {},
                "services": [],
                "enabled": [],
                "running": {},
                "mounts": {},
                "resolved_mounts": [],
                "data": [],
            }
            return {**empty, **json.loads(read_text(BACKUP) or "{}")}


        def back_up_files(files: dict[str, list[str]], patterns: Iterable[str]) -> None:
            """Copy the matches of the patterns that are not in `files` yet, and add them to it."""
            known = {path for pattern in files for path in expand(pattern)}
            new = [pattern for pattern in patterns if pattern not in files]
            targets = [target for pattern in new for target in list_link_targets(pattern)]
            for pattern in (*new, *targets):
                paths = expand(pattern)
                files.setdefault(pattern, [str(path) for path in paths])
                for path in paths:
                    if path not in known and not is_directory(path):
                        copy(path, locate_copy(ORIGINALS, path))


        def back_up(footprint: dict[str, list[str]]) -> None:
            """Save the state of everything in the footprint that an earlier backup does not cover."""
            backup = load_backup()
            back_up_files(backup["files"], (*HOST_NAME_FILES, str(RESOLV_CONF), *footprint["files"]))
            patterns = [pattern for pattern in footprint["services"] if pattern not in backup["services"]]
            enabled, running = list_units(patterns)
            backup["services"] += patterns
            backup["enabled"] += enabled
            backup["running"].update(running)
            for point in footprint["mounts"]:
                if point not in backup["mounts"]:
                    backup["mounts"][point] = [line for line in read_fstab() if get_mount_point(line) == point]
                    backup["resolved_mounts"].append(os.path.realpath(point))  # later, a dead server could block this
            for link in footprint["links"]:
                backup["links"].setdefault(link, read_link(Path(link)))
            backup["data"] = sorted({*backup["data"], *footprint["data"]})
            run("sync", "--file-system", str(ORIGINALS))  # the copies must be on disk before their list
            write_text(BACKUP, json.dumps(backup))


        def read_fstab() -> list[str]:
            return read_text(FSTAB).splitlines()


        def get_mount_point(line: str) -> str:
            return "" if line.lstrip().startswith("#") else "".join(line.split()[1:2])


        def stop_services(backup: dict[str, Any]) -> None:
            """Stop and disable the services that were not running or enabled before, along with their jobs."""
            enabled, running = list_units(backup["services"])
            if newly_enabled := sorted(enabled.difference(backup["enabled"])):
                run("systemctl", "disable", "--quiet", "--no-reload", *newly_enabled)
            started = [unit for unit in running if unit not in backup["running"] and not unit.endswith(".mount")]
            if started:
                run("systemctl", "stop", *started)
            for path in Path("/proc").glob("[0-9]*/cgroup"):  # KillMode=process leaves jobs behind
                with contextlib.suppress(OSError):
                    if set(path.read_text().replace("\n", "/").split("/")).intersection(started):
                        os.kill(int(path.parent.name), signal.SIGKILL)


        def list_mount_points() -> set[str]:
            return {line.split()[1] for line in read_text(Path("/proc/mounts")).splitlines()}


        def unmount(mounts: dict[str, list[str]], resolved: list[str]) -> None:
            """Detach our mounts, which the SSH session itself may be using, and restore their fstab entries."""
            for point in sorted(list_mount_points().intersection([*mounts, *resolved]), reverse=True):
                run("sync", "--file-system", point, check=False, timeout=60)  # the server may be down
                run("umount", "--lazy", "--no-canonicalize", "--internal-only", point)
            lines = [line for line in read_fstab() if get_mount_point(line) not in mounts]
            lines += [line for original in mounts.values() for line in original]
            if sorted(lines) != sorted(read_fstab()):
                write_text(FSTAB, "".join(f"{line}\n" for line in lines))


        def restore_resolver() -> None:
            """Restore /etc/resolv.conf if it is ours, preferring the DHCP client's latest version."""
            original = locate_copy(ORIGINALS, RESOLV_CONF)
            if not read_text(RESOLV_CONF).startswith(HEADER):
                return
            if original.is_symlink() or (original.exists() and not UPSTREAM_RESOLV_CONF.exists()):
                restore_file(RESOLV_CONF)
            else:
                write_text(RESOLV_CONF, read_text(UPSTREAM_RESOLV_CONF))


        def remove_ssh_includes() -> None:
            for path in (Path("/etc/ssh/sshd_config"), Path("/etc/ssh/ssh_config")):
                lines = f"{HEADER}Include {path}.d/00-elasticluster.conf\n"
                if lines in read_text(path):
                    write_text(path, read_text(path).replace(lines, ""))


        def remove_group_members() -> None:
            """Undo the group memberships that setup added. Users and groups stay, because they own files."""
            registry = json.loads(read_text(ACCOUNTS) or "{}")
            for group, user in registry.get("memberships", ()):
                run("gpasswd", f"--delete={user}", "--", group, check=False)  # fails if already removed
            if registry:
                write_text(ACCOUNTS, json.dumps({**registry, "memberships": []}))
            else:
                ACCOUNTS.unlink(missing_ok=True)


        def restore_file(path: Path) -> None:
            temporary = path.with_name(f".{path.name}.new")
            copy(locate_copy(ORIGINALS, path), temporary)
            move_into_place(temporary, path)


        def is_unchanged(path: Path) -> bool:
            original = locate_copy(ORIGINALS, path)
            if path.is_symlink() or original.is_symlink():
                return read_link(path) == read_link(original)
            return path.is_file() and original.is_file() and filecmp.cmp(path, original, shallow=False)


        def restore_files(files: dict[str, list[str]], archive: Path) -> None:
            """Restore the original files and delete new ones.

            Someone may have edited a file since setup, or added one, so everything but our keys is archived.
            """
            patterns = [pattern for pattern in files if pattern != str(RESOLV_CONF)]
            originals = {Path(path) for pattern in patterns for path in files[pattern]}
            current = {path for pattern in patterns for path in expand(pattern)}
            for path in sorted(current | originals, reverse=True):
                if is_directory(path):
                    if path not in originals and not any(path.iterdir()):
                        path.rmdir()
                elif not is_unchanged(path):
                    if (
                        path in current
                        and (path.is_symlink() or path.is_file())
                        and not str(path).startswith(OUR_KEYS)
                    ):
                        copy(path, locate_copy(archive, path))
                    original = locate_copy(ORIGINALS, path)
                    if original.is_symlink() or original.is_file():
                        restore_file(path)
                    else:
                        path.unlink(missing_ok=True)


        def restore_links(links: dict[str, str]) -> None:
            """Give links such as /opt/spark their old targets back. New ones stay, like the software."""
            for name, target in links.items():
                link = Path(name)
                if target and read_link(link) not in ("", target):
                    temporary = link.with_name(f".{link.name}.new")
                    temporary.unlink(missing_ok=True)
                    temporary.symlink_to(target)
                    temporary.replace(link)


        def move_data_aside(directory: Path, label: str) -> Iterator[str]:
            """Move a directory's contents to a new one on the same file system, and yield the new path."""
            mounted = list_mount_points()
            entries = [
                path
                for path in directory.glob("*")
                if not path.name.startswith(("lost+found", ".released-")) and str(path.resolve()) not in mounted
            ]
            if entries:
                is_separate = directory.is_symlink() or str(directory.resolve()) in mounted
                target = directory / f".released-{label}" if is_separate else Path(f"{directory}.released-{label}")
                target.mkdir(mode=0o700, exist_ok=True)
                for path in entries:
                    path.rename(target / path.name)
                yield str(target)


        def reload_services(backup: dict[str, Any]) -> None:
            """Make the services that stay running read their original settings."""
            run("systemctl", "daemon-reload")
            _, running = list_units(backup["services"])
            restarted = [unit for unit, first in backup["running"].items() if running.get(unit) != first]
            if restarted:
                run("systemctl", "restart", *restarted, check=False)
            run("systemctl", "try-restart", "systemd-resolved.service", "systemd-logind.service", check=False)
            run("systemctl", "reset-failed", *backup["services"], check=False)
            for unit in list_units(["ssh.service", "sshd.service"])[1]:
                run("/usr/sbin/sshd", "-t")  # sshd would exit if it reloaded an invalid configuration
                run("systemctl", "reload", unit)
            if FUSERMOUNT_RULES in backup["files"]:
                run("systemctl", "reload", "apparmor.service", check=False)  # fails unless it is running
            run("firewall-cmd", "--reload", check=False)
            run("ufw", "reload", check=False)
            run("exportfs", "-ra", check=False)
            run("nft", "delete", "table", "inet", "elasticluster", check=False)


        def release(tags: dict[str, str]) -> list[str]:
            """Undo the setup, then delete the claim. Return the directories that data was moved to."""
            moved: list[str] = []
            if BACKUP.exists():  # otherwise, setup never started
                backup = load_backup()
                label = f"{tags['name']}-{tags['batch'][:8]}"
                ARCHIVE.mkdir(mode=0o700, exist_ok=True)
                stop_services(backup)
                unmount(backup["mounts"], backup["resolved_mounts"])
                restore_resolver()
                remove_ssh_includes()
                remove_group_members()
                restore_files(backup["files"], ARCHIVE / label)
                restore_links(backup["links"])
                if socket.gethostname() != backup["hostname"]:
                    socket.sethostname(backup["hostname"])
                moved = [new for path in backup["data"] for new in move_data_aside(Path(path), label)]
                reload_services(backup)
                if SELINUX_CONFIG in backup["files"] and backup["selinux"] == "Enforcing":
                    run("setenforce", "1", check=False)  # fails if SELinux has been disabled since
                run("sync", "--file-system", "/etc")
            released = STATE.with_name(f".{STATE.name}-{tags['batch']}")
            STATE.rename(released)
            shutil.rmtree(released)
            return moved


        @contextlib.contextmanager
        def lock_claim() -> Iterator[dict[str, str]]:
            """Exclude concurrent runs of this script, and yield the tags of the current claim, if any."""
            descriptor = os.open(STATE.parent, os.O_RDONLY)
            try:
                fcntl.flock(descriptor, fcntl.LOCK_EX)
                yield json.loads(read_text(CLAIM) or "{}").get("tags", {})
            finally:
                os.close(descriptor)


        def main(argument: str = "") -> None:
            request = json.loads(argument or '{"action": "release"}')
            os.chdir("/")
            os.umask(0o022)
            with lock_claim() as tags:
                is_ours = bool(tags) and request.get("batch", tags["batch"]) == tags["batch"]
                moved = []
                if request["action"] == "claim":
                    claim(request)
                elif request["action"] == "release" and is_ours:
                    moved = release(tags)
                elif request["action"] == "back up":
                    if not is_ours:
                        sys.exit("the host is no longer claimed by this cluster")
                    back_up(request["footprint"])
                if argument:
                    print(json.dumps({"claim": json.loads(read_text(CLAIM) or "{}"), "moved": moved}))
                else:
                    print("The host is released.", *(f"Data was moved to {path}." for path in moved), sep="\n")


        if __name__ == "__main__":
            main(*sys.argv[1:])
    /var/lib/slurm:
      mode: '755'
    /var/lib/slurm/slurmd:
      mode: '755'
    /var/lib/slurm/slurmd/state: &id013
      mode: '644'
      text: |
        job 17
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/slurmd.service: &id014
      mode: '644'
      text: ''
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/slurmd.service: &id015
      mode: '644'
      text: ''
  beta:
    /etc/fstab: *id001
    /etc/group: *id002
    /etc/hostname:
      mode: '644'
      text: |
        compute001
    /etc/os-release: *id003
    /etc/passwd: *id004
    /etc/resolv.conf: *id005
    /etc/slurm:
      mode: '755'
    /etc/slurm/cgroup.conf: *id006
    /etc/slurm/slurm.conf: *id007
    /etc/ssh:
      mode: '755'
    /etc/ssh/sshd_config: *id008
    /etc/ssh/sshd_config.d:
      mode: '755'
    /etc/ssh/sshd_config.d/00-elasticluster.conf: *id009
    /etc/systemd:
      mode: '755'
    /etc/systemd/system:
      mode: '755'
    /home/admin:
      mode: '755'
    /run/systemd:
      mode: '755'
    /run/systemd/system:
      mode: '755'
    /var/lib:
      mode: '755'
    /var/lib/elasticluster-host:
      mode: '755'
    /var/lib/elasticluster-host/backup.json:
      mode: '644'
      text: '{"hostname": "beta", "selinux": "", "links": {}, "files": {"/etc/hostname":
        ["/etc/hostname"], "/etc/machine-info": [], "/etc/resolv.conf": ["/etc/resolv.conf"],
        "/etc/systemd/system/home.mount": [], "/etc/munge/munge.key": [], "/etc/slurm/slurm.conf":
        ["/etc/slurm/slurm.conf"], "/etc/slurm/slurmdbd.conf": [], "/etc/slurm/cgroup.conf":
        [], "/etc/slurm/gres.conf": [], "/etc/systemd/system/slurmctld.service.d/elasticluster-names.conf":
        [], "/etc/systemd/system/slurmd.service.d": [], "/etc/systemd/system/slurmdbd.service.d/elasticluster.conf":
        [], "/etc/my.cnf.d/slurmdbd.cnf": [], "/etc/mysql/mariadb.conf.d/slurmdbd.cnf":
        [], "/etc/rpm/macros.elasticluster": [], "/run/slurm/conf": [], "/usr/local/lib/slurm-pbs":
        [], "/usr/local/libexec/pbs-job": [], "/usr/local/libexec/elasticluster-storage/slurm-epilog":
        [], "/usr/local/libexec/elasticluster-storage/slurm-task-prolog": [], "/usr/local/libexec/slurm-epilog":
        [], "/usr/local/libexec/slurm-mail": [], "/usr/local/libexec/slurm-task-prolog":
        [], "/usr/local/bin/pbsnodes": [], "/usr/local/bin/qalter": [], "/usr/local/bin/qdel":
        [], "/usr/local/bin/qhold": [], "/usr/local/bin/qrerun": [], "/usr/local/bin/qrls":
        [], "/usr/local/bin/qselect": [], "/usr/local/bin/qstat": [], "/usr/local/bin/qsub":
        [], "/usr/local/bin/sbcast": [], "/usr/local/bin/seff": [], "/var/spool/elasticluster-mail":
        [], "/etc/ssh/elasticluster": [], "/etc/ssh/ssh*_config.d/00-elasticluster.conf":
        [], "/etc/elasticluster": [], "/etc/systemd/system/elasticluster-*": [], "/etc/systemd/system/nftables.service.d/elasticluster.conf":
        [], "/etc/systemd/system/shutdown.target.d/elasticluster.conf": [], "/etc/systemd/*.conf.d/*elasticluster.conf":
        [], "/etc/needrestart/conf.d/elasticluster.conf": [], "/etc/firewalld/zones/trusted.xml":
        [], "/etc/ufw/user*.rules": [], "/etc/apt/apt.conf.d/90elasticluster-proxy":
        [], "/etc/profile.d/zz-elasticluster-banner.sh": [], "/etc/sudoers.d/elasticluster-admins":
        []}, "services": ["home.mount", "rpcbind.service", "rpcbind.socket", "rpc-statd.service",
        "munge.service", "slurmctld.service", "slurmd.service", "*slurmstepd.scope",
        "elasticluster-*.service", "elasticluster-*.path"], "enabled": [], "running":
        {}, "mounts": {"/home": [], "/data": []}, "resolved_mounts": ["/home", "/data"],
        "data": ["/var/lib/slurm/slurmctld", "/var/lib/slurm/slurmd", "/var/spool/slurm/ctld",
        "/var/spool/slurm/d"]}'
    /var/lib/elasticluster-host/claim.json:
      mode: '644'
      text: '{"tags": {"uuid": "0fb48a6e-d34a-4c9b-91b1-0379e63d106b", "name": "a",
        "template": "a", "owner": "root@vm/b91ab144", "created": "2026-01-01T00:00:00+00:00",
        "kind": "compute", "batch": "bff5fd22-4c48-467f-bc4a-edac27ded143", "node":
        "compute001"}, "address": "10.1.0.2/24", "interface": "eth0"}'
    /var/lib/elasticluster-host/originals:
      mode: '700'
    /var/lib/elasticluster-host/originals/etc:
      mode: '755'
    /var/lib/elasticluster-host/originals/etc/hostname:
      mode: '644'
      text: |
        beta
    /var/lib/elasticluster-host/originals/etc/resolv.conf: *id010
    /var/lib/elasticluster-host/originals/etc/slurm:
      mode: '755'
    /var/lib/elasticluster-host/originals/etc/slurm/slurm.conf: *id011
    /var/lib/elasticluster-host/release: *id012
    /var/lib/slurm:
      mode: '755'
    /var/lib/slurm/slurmd:
      mode: '755'
    /var/lib/slurm/slurmd/state: *id013
    /var/units:
      mode: '755'
    /var/units/active:
      mode: '755'
    /var/units/active/slurmd.service: *id014
    /var/units/enabled:
      mode: '755'
    /var/units/enabled/slurmd.service: *id015
