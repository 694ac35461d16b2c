"""A Slurm cluster with a managed autoscaler on a test cloud, observed without running ElastiCluster."""

from __future__ import annotations

import importlib
import ipaddress
import json
import os
import shlex
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from tests.clouds.template import ON_MACHINES
from tests.support.e2e.python_index import PYTHON, locked_index
from tests.support.fork_server import run_cli

from elasticluster.cluster._frontend import layout
from elasticluster.cluster._frontend.bundle import LOCKS
from elasticluster.model import ClusterRecord
from elasticluster.providers.bundled import EXTRAS
from elasticluster.state.store import DiskStore

NAME = "managed"
_SETUP = {"frontend_groups": "slurm_master", "compute_groups": "slurm_worker", **ON_MACHINES}
_CLUSTER = {
    **dict.fromkeys(("cloud", "login", "setup"), NAME),
    "frontend_nodes": "1",
    "compute_nodes": "0",
    "compute_nodes_max": "2",
    "scale_down_after": "10s",
    "autoscaler": "managed",
}


@dataclass
class ManagedCluster:
    """The cluster of one user. `cloud` is the result of a ``managed_cloud``."""

    cloud: Any
    home: Path

    def configure(self, setup: dict[str, str] | None = None, **cluster: str | None) -> None:
        """Write the template, with additional keys. None removes a key."""
        given = self.cloud.sections
        sections = {
            "cloud": given["cloud"],
            "login": given["login"],
            "setup": {"provider": "ansible", **_SETUP, **(setup or {})},
            "cluster": {**_CLUSTER, **given["cluster"], **cluster},
        }
        lines = [
            line
            for name, keys in sections.items()
            for line in [f"[{name}/{NAME}]", *(f"{k}={v}" for k, v in keys.items() if v is not None)]
        ]
        (self.home / ".elasticluster").mkdir(exist_ok=True)
        (self.home / ".elasticluster/config").write_text("\n".join([*lines, ""]))

    @property
    def environment(self) -> dict[str, str]:
        return {**os.environ, **self.cloud.environment, "HOME": str(self.home)}

    def run(self, *args: str, **environment: str) -> subprocess.CompletedProcess[str]:
        return run_cli(args, env=self.environment | environment)

    def ok(self, *args: str, **environment: str) -> str:
        """Run a command that must succeed, and return all its output."""
        result = self.run(*args, **environment)
        assert result.returncode == 0, f"{args}: {result.returncode}\n{result.stdout}\n{result.stderr}"
        return result.stdout + result.stderr

    def status(self) -> dict[str, Any]:
        return json.loads(self.run("status", "--json", NAME).stdout)

    @property
    def record(self) -> ClusterRecord:
        """The local copy of the record."""
        return DiskStore(self.home / ".elasticluster/storage").load(NAME)

    @cached_property
    def frontend(self) -> str:
        return self.cloud.machines.find(self.record.nodes[0].private_ip)

    def root(self, script: str) -> str:
        """Run a script as root on the frontend."""
        return self.cloud.machines.run(self.frontend, script)

    def shell(self, script: str) -> str:
        """Run a script as the login user on the frontend."""
        user = self.cloud.sections["login"]["image_user"]
        return self.root(f"runuser --login {user} --command {shlex.quote(script)}")

    def read_log(self) -> str:
        return self.root(f"journalctl --quiet --no-pager --output=cat --unit={layout.UNIT}")

    def read_pid(self) -> int:
        return int(self.root(f"systemctl show --property=MainPID --value {layout.UNIT}"))

    def count_workers(self) -> int:
        return len(self.cloud.instances()) - 1

    def wait_for(self, condition: Callable[[], object], timeout: float = 600) -> None:
        deadline = time.monotonic() + timeout
        while not condition():
            assert time.monotonic() < deadline, self.read_log() + self.shell("squeue; sinfo; :")
            time.sleep(1)

    def wait_for_empty_queue(self) -> None:
        """An error counts as a busy queue, because the controller restarts when a worker joins."""
        self.wait_for(lambda: not self.shell("squeue --noheader 2>&1; :"))

    def list_job_states(self, selection: str) -> list[str]:
        """Return the state of each job or array task that these options of `squeue` select."""
        command = f"squeue --noheader --states=all --array --format=%T {selection}"
        return self.shell(
            f"for _ in $(seq 30); do {command} 2>/dev/null && exit; sleep 1; done; {command}"
        ).split()

    def list_processes(self) -> list[str]:
        """Return the command lines of this user's processes on the host."""
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                if f"HOME={self.home}".encode() in (process / "environ").read_bytes().split(b"\0"):
                    found.append((process / "cmdline").read_text())
        return found


@contextmanager
def managed_cluster(
    cloud_name: str, home: Path, python: str = PYTHON, **options: str
) -> Iterator[ManagedCluster]:
    """Run a test cloud and a package index for its nodes, and write a template. Nothing is started.

    `python` is the nodes' version, and `options` go to the cloud's ``managed_cloud``.
    """
    module = importlib.import_module(f"tests.clouds.{cloud_name}.managed")
    with module.managed_cloud(f"ec-test-managed-{cloud_name}-{os.getpid()}", **options) as cloud:
        gateway = str(ipaddress.ip_network(cloud.machines.subnet)[1])
        extra = EXTRAS[cloud.sections["cloud"]["provider"]][1]
        with locked_index(gateway, LOCKS / f"{extra}.txt", python) as index:
            cloud.machines.environment |= {"PIP_INDEX_URL": index, "PIP_TRUSTED_HOST": gateway}
            cluster = ManagedCluster(cloud, home)
            cluster.configure()
            yield cluster
