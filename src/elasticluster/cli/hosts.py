"""Describe and confirm the changes to existing hosts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import say

if TYPE_CHECKING:
    from elasticluster.cli.command import Command
    from elasticluster.cluster._steps.hosts import HostChanges
    from elasticluster.engine.interfaces.hosts import HostPlan
    from elasticluster.model import ClusterRecord

RELEASE_EFFECTS = (
    "The cluster's services, keys and mounts are removed, and the hosts' settings are restored. "
    "Files, users and installed software stay, but HDFS, GlusterFS and OrangeFS storage is taken out of "
    "service and is hard to read afterwards."
)


def add_yes_option(parser: Any, what: str = "existing hosts") -> None:
    parser.add_argument("-y", "--yes", action="store_true", help=f"Do not ask before changing {what}.")


def confirm_host_changes(command: Command, changes: HostChanges) -> None:
    if changes:
        say("\n".join(changes.describe()))
        command.confirm("Do you want to change these hosts?")


def format_host_changes(hosts: Sequence[HostPlan]) -> list[str]:
    from elasticluster.cluster._steps.hosts import describe_claims

    return describe_claims(hosts)


def format_release(cluster: ClusterRecord, jobs: Mapping[str, str] | None) -> list[str]:
    """Describe what `stop` does to a cluster of existing hosts. `jobs` is None if they are unknown."""
    hosts = [node.spec.host for node in cluster.nodes if node.requested]
    running = ["any running jobs"] if jobs is None else [f"{work} on {name}" for name, work in jobs.items()]
    return [
        f"Stopping cluster `{cluster.name}` releases its hosts: {', '.join(hosts) or 'none'}.",
        f"This ends {' and '.join(filter(None, [', '.join(running), 'all queued jobs']))}.",
        RELEASE_EFFECTS,
    ]
