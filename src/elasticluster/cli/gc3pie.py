"""The ``gc3pie-config`` command."""

from __future__ import annotations

import re
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster._util.hints import CommandLine
from elasticluster.cli.command import Command, say
from elasticluster.cli.destinations import STDOUT
from elasticluster.exceptions import ReadinessError, UnsupportedError, UsageError

if TYPE_CHECKING:
    from elasticluster.cli.gc3pie_facts import Facts
    from elasticluster.cluster import Cluster, Node

_SECTION = r"^\[(.+)\]"  # same pattern as configparser, which GC3Pie uses
_TIMEOUT = 60  # seconds to wait for the scheduler


class GC3PieConfig(Command):
    name = "gc3pie-config"
    description = (
        "Query the cluster's scheduler and print the [auth/…] and [resource/…] sections that GC3Pie needs "
        "to submit jobs to it."
    )
    example = "elasticluster gc3pie-config slurm --append ~/.gc3/gc3pie.conf"

    def add_arguments(self, parser: Any) -> None:
        parser.add_argument("cluster", help="Name of the cluster.")
        parser.add_argument("-a", "--append", metavar="FILE", help="Append to FILE instead of printing.")

    def execute(self) -> int:
        cluster = self.load(self.params.cluster)
        try:
            text = snippet(cluster)
        except ReadinessError:
            self.reject_unavailable(cluster.record)
            raise
        if warning := format_proxy_warning(cluster, self.line("ssh-config", cluster.name)):
            say(f"WARNING: {warning}")
        if self.params.append and self.params.append != STDOUT:
            path = Path(self.params.append).expanduser()
            append(path, text)
            say(f"Sections for cluster `{cluster.name}` were appended to {path}")
        else:
            print(text, end="")
        return 0


def format_proxy_warning(cluster: Cluster, ssh_config_command: str) -> str:
    """Return a warning if the frontend is behind a proxy or gateway, otherwise an empty string.

    The generated sections can describe only a direct connection.
    """
    if cluster.record.login.proxy_command:
        return (
            "The GC3Pie configuration omits the cluster's proxy command. If the frontend requires it, set "
            "`ssh_config` in [auth/…] to a file that contains the ProxyCommand."
        )
    target = cluster.get_ssh_to_node().ssh_target()
    if target.via is None:
        return ""
    return (
        f"{target.name} is reached through {target.via.name}, which the GC3Pie configuration omits. Save the "
        f"output of `{ssh_config_command}` to a file and set `ssh_config` in [auth/…] to its path."
    )


def snippet(cluster: Cluster) -> str:
    """Query the frontend and return the cluster's GC3Pie configuration."""
    from elasticluster.cli.gc3pie_facts import build_sections, format_ini

    node = cluster.get_ssh_to_node()
    facts = _gather_facts(cluster, node)
    if not facts.scheduler:
        raise UnsupportedError(
            f"Neither Slurm nor Grid Engine was found on {node.name} of cluster `{cluster.name}`.",
            hint="Set `ssh_to` in the template to query a different node.",
        )
    if not facts.workers:
        raise ReadinessError(f"Cluster `{cluster.name}` has no nodes available to run jobs.")
    return format_ini(build_sections(cluster.name, facts, node.ssh_target()))


def _gather_facts(cluster: Cluster, node: Node) -> Facts:
    from elasticluster._util.remote import RemoteCommand
    from elasticluster.cli.gc3pie_facts import FACTS_SCRIPT, read_facts
    from elasticluster.model import NodeState
    from elasticluster.ssh.errors import RemoteError, UnreachableError
    from elasticluster.ssh.runner import Runner

    unreachable = ReadinessError(
        f"Cannot log in to {node.name} of cluster `{cluster.name}`.",
        hint=f"Run `{CommandLine('ssh', cluster.name)}` to see the SSH error.",
    )
    if not node.record.host_keys:  # version 1.x did not store them
        cluster.update()
    if not node.preferred_ip or node.record.state is NodeState.PAUSED:
        raise unreachable
    # Keep the login environment, which GC3Pie also uses to find the scheduler.
    command = RemoteCommand(["/bin/sh", "-c", FACTS_SCRIPT])
    try:
        with Runner() as runner:
            return read_facts(runner.output(node.ssh_target(), command, _TIMEOUT))
    except UnreachableError as error:
        raise unreachable from error
    except RemoteError as error:
        raise ReadinessError(
            f"Scheduler query failed on {node.name} of cluster `{cluster.name}`: {error.reason}"
        ) from error


def append(path: Path, text: str) -> None:
    """Append INI sections to a file; raise UsageError if any of them already exists."""
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("a+", encoding="utf-8", errors="surrogateescape") as file:
            file.seek(0)
            content = file.read()
            existing = re.findall(_SECTION, content, re.MULTILINE)
            for name in re.findall(_SECTION, text, re.MULTILINE):
                if name in existing:
                    raise UsageError(
                        f"Section [{name}] already exists in {path}.",
                        hint="Remove this cluster's sections from the file first.",
                    )
            file.write(f"\n{text}" if content else text)
    except OSError as exc:
        raise UsageError(f"Cannot write {path}: {exc.strerror}.") from exc
