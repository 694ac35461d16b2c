"""Shared SSH connections to the gateway for Ansible runs.

If every Ansible fork connected at once, sshd would drop connections at random (``MaxStartups`` in
sshd_config(5)). Instead, a few connections are opened sequentially in advance and shared by all forks.
"""

from __future__ import annotations

import contextlib
import os
import subprocess
import time
from collections.abc import Collection, Iterator
from pathlib import Path

from elasticluster._util.openssh import ENVIRONMENT, UNATTENDED, build_ssh_argv, quote_path
from elasticluster._util.subprocesses import child
from elasticluster.engine.ports import SetupJob
from elasticluster.engine.ssh_targets import build_ssh_targets
from elasticluster.model import SshTarget
from elasticluster.setup.inventory import get_active_nodes

_NODES_PER_TUNNEL = 100
"""Each node uses one file descriptor on the gateway and two locally; the usual limit is 1024."""

_MASTER = {"ControlMaster": "yes", "ControlPersist": "no", "ServerAliveInterval": "10"}
_TIMEOUT = 20  # seconds to connect
_INTERVAL = 0.05  # seconds between polls


@contextlib.contextmanager
def tunnels(run_dir: Path, job: SetupJob, names: Collection[str]) -> Iterator[dict[str, str]]:
    """Keep enough gateway connections open for the given nodes.

    Connection failures are ignored, because Ansible reports them when it tries to connect.

    Yields:
        the control socket path for each node behind a gateway, by node name.
    """
    nodes = [node for node in get_active_nodes(job) if not names or node.name in names]
    proxied = [target for target in build_ssh_targets(job.cluster, nodes, job.key) if target.via]
    sockets: dict[str, str] = {}
    with contextlib.ExitStack() as stack:
        for number, start in enumerate(range(0, len(proxied), _NODES_PER_TUNNEL)):
            socket = run_dir / f"gateway{number}"
            group = proxied[start : start + _NODES_PER_TUNNEL]
            if group[0].via and stack.enter_context(_open_tunnel(socket, group[0].via, job)):
                sockets |= dict.fromkeys((target.name for target in group), str(socket))
        yield sockets


@contextlib.contextmanager
def _open_tunnel(socket: Path, gateway: SshTarget, job: SetupJob) -> Iterator[bool]:
    control = {**_MASTER, "ControlPath": quote_path(str(socket))}
    argv = build_ssh_argv(gateway, job.known_hosts_path, {**UNATTENDED, **control}, given=["-N"])
    devnull = subprocess.DEVNULL
    environment = {**os.environ, **ENVIRONMENT}
    with child(argv, env=environment, stdin=devnull, stdout=devnull, stderr=devnull) as master:
        deadline = time.monotonic() + _TIMEOUT
        while not socket.exists() and master.poll() is None and time.monotonic() < deadline:
            time.sleep(_INTERVAL)
        yield socket.exists()
