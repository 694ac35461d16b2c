"""``elasticluster ssh-config``: an OpenSSH configuration for the nodes of clusters."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import Command, say
from elasticluster.cli.start import frontend_name
from elasticluster.exceptions import ElastiClusterError, KeypairError, ReadinessError, StateError, UsageError

if TYPE_CHECKING:
    from elasticluster.cluster import Cluster
    from elasticluster.model import SshTarget

_HEADER = "# Written by `elasticluster ssh-config`: the whole file is replaced the next time."
"""Marks a file as safe to overwrite. Existing files start with this exact text, so do not change it."""

_ADVICE = "# `Include` this file at the top of ~/.ssh/config: OpenSSH uses the first value it finds."


@dataclass(frozen=True)
class _Host:
    target: SshTarget
    known_hosts: str
    names: list[str]


class PrintSshConfig(Command):
    name = "ssh-config"
    description = (
        "Print an OpenSSH configuration that lets scp, rsync and editors connect to the nodes. Each node "
        "gets the alias CLUSTER-NODE, and the frontend also CLUSTER. `Include` the file in ~/.ssh/config or "
        "pass it to `ssh -F`. Regenerate it when nodes are added or addresses change."
    )
    example = "elasticluster ssh-config slurm --output ~/.ssh/slurm.conf"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("clusters", nargs="*", metavar="cluster", help="Cluster names.")
        parser.add_argument("-a", "--all", action="store_true", help="Include all clusters.")
        parser.add_argument(
            "-u", "--update", action="store_true", help="Refresh node addresses from the cloud first."
        )
        parser.add_argument(
            "--bare", action="store_true", help="Also add aliases without the cluster prefix."
        )
        parser.add_argument(
            "-o", "--output", metavar="FILE", help="Write to FILE instead of standard output."
        )
        parser.add_argument(
            "--overwrite", action="store_true", help="Overwrite FILE even if `ssh-config` did not create it."
        )

    def pre_run(self) -> None:
        if self.params.all == bool(self.params.clusters):
            raise UsageError("`ssh-config` needs the name of a cluster, or `--all`.")

    def execute(self) -> int:
        hosts = [host for cluster in self._load_clusters() for host in self._collect_hosts(cluster)]
        config = "\n".join([f"{_HEADER}\n{_ADVICE}\n", *_format_host_blocks(hosts)])
        if self.params.output in (None, "-"):
            print(config, end="", flush=True)
        else:
            _write(Path(self.params.output).expanduser(), config, overwrite=self.params.overwrite)
        return 0

    def _load_clusters(self) -> Iterator[Cluster]:
        """Load the selected clusters. With ``--all``, skip unreadable ones with a warning."""
        if not self.params.all:
            yield from map(self.load, dict.fromkeys(self.params.clusters))
            return
        for name in self.creator.create_repository().names():
            try:
                yield self.load(name)
            except ElastiClusterError as error:
                say(f"WARNING: {error}")

    def _collect_hosts(self, cluster: Cluster) -> list[_Host]:
        if self.params.update:
            cluster.update()
        try:
            hosts = self._build_hosts(cluster)
        except KeypairError as error:
            if not self.params.all:
                raise
            say(f"WARNING: {error}")
            return []
        missing = [node.name for node in cluster.get_all_nodes() if not node.preferred_ip]
        if not hosts and not self.params.all:
            self.reject_unavailable(cluster.record)
            raise ReadinessError(
                f"No node in cluster '{cluster.name}' has a known address.",
                hint=f"Bring it up with: {self.bring_up(cluster.record)}",
            )
        if missing:
            say(f"WARNING: Cluster '{cluster.name}': no known address for {', '.join(missing)}.")
        return hosts

    def _build_hosts(self, cluster: Cluster) -> list[_Host]:
        from elasticluster.cluster._access.ssh_hosts import list_ssh_targets

        known_hosts = str(Path(cluster.known_hosts_file).absolute())
        frontend = frontend_name(cluster)
        hosts = []
        for target in list_ssh_targets(cluster):
            names = [cluster.name] if target.name == frontend else []
            names.append(f"{cluster.name}-{target.name}")
            if self.params.bare and target.name not in names:
                names.append(target.name)
            hosts.append(_Host(target, known_hosts, names))
        return hosts


def _format_host_blocks(hosts: Sequence[_Host]) -> Iterator[str]:
    """Yield ``Host`` blocks, omitting aliases that match more than one node."""
    from elasticluster.ssh.client import config_block

    counts = Counter(name for host in hosts for name in host.names)
    ambiguous = sorted(name for name, count in counts.items() if count > 1)
    if ambiguous:
        say(f"WARNING: Omitting aliases that match more than one node: {', '.join(ambiguous)}.")
    for host in hosts:
        names = [name for name in host.names if counts[name] == 1]
        if names:
            yield config_block(host.target, host.known_hosts, names)


def _write(path: Path, text: str, *, overwrite: bool) -> None:
    """Atomically replace a previously generated file. Pipes and devices are written directly."""
    from elasticluster._util.files import file_errors, write_private

    path = Path(os.path.realpath(path))  # preserve symlinks
    try:
        with file_errors("write", path):
            if path.exists() and not path.is_file():
                path.write_text(text, encoding="utf-8")
                return
            if not (overwrite or _is_replaceable(path)):
                raise UsageError(
                    f"{path} already exists and was not written by `ssh-config`.",
                    hint="Choose another file with `--output`, or replace this one with `--overwrite`.",
                )
        write_private(path, text.encode())
    except StateError as error:
        raise StateError(error.message, hint="Choose another file with `--output`.") from error


def _is_replaceable(path: Path) -> bool:
    if not path.exists():
        return True
    with path.open("rb") as file:
        return file.read(len(_HEADER)) in (b"", os.fsencode(_HEADER))
