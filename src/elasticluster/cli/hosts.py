"""Describe and confirm the changes to existing hosts."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, Any

from elasticluster.cli.command import say
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.cli.command import Command
    from elasticluster.cluster import Cluster
    from elasticluster.engine.footprint import Footprint, HostPlan
    from elasticluster.engine.plan import StartPlan
    from elasticluster.model import ClusterRecord, NodeSpec

RELEASE_EFFECTS = (
    "The cluster's services, keys and mounts are removed, and the hosts' settings are restored. "
    "Files, users and installed software stay, but HDFS, GlusterFS and OrangeFS storage is taken out of "
    "service and is hard to read afterwards."
)


def add_yes_option(parser: Any) -> None:
    parser.add_argument("-y", "--yes", action="store_true", help="Do not ask before changing existing hosts.")


def claims_hosts(cluster: Cluster) -> bool:
    """Return whether a cluster's provider uses existing hosts, even if it has claimed none yet."""
    from elasticluster.engine.footprint import HostProvider

    return isinstance(cluster.cloud_provider, HostProvider)


def inspect_hosts(
    command: Command,
    cluster: Cluster,
    specs: Mapping[str, NodeSpec] | None = None,
    only: Collection[str] | None = None,
) -> StartPlan:
    say("Inspecting the hosts …")
    with command.show_progress() as cluster.listener:
        return cluster.dry_run(specs, only=only)


def confirm_hosts(command: Command, cluster: Cluster, new: Sequence[HostPlan] = ()) -> None:
    """List the changes to new hosts and any further changes to current ones, and ask for confirmation."""
    if lines := [*inspect_further_changes(command, cluster), *format_host_changes(new)]:
        say("\n".join(lines))
        command.confirm("Do you want to change these hosts?")


def find_further_changes(command: Command, cluster: Cluster) -> dict[str, tuple[str, ...]]:
    """Return what the template edits in `cluster` would change on its claimed hosts, by node name."""
    if not cluster.record.uses_existing_hosts:
        return {}
    stored = _list_footprints(command.load(cluster.name))
    return _find_added_changes(cluster.record, stored, _list_footprints(cluster))


def _find_added_changes(
    cluster: ClusterRecord, stored: Mapping[str, Footprint], wanted: Mapping[str, Footprint]
) -> dict[str, tuple[str, ...]]:
    claimed = {node.name for node in cluster.nodes if node.requested}
    further = {}
    for name, footprint in wanted.items():
        confirmed = stored[name].changes if name in stored else ()
        further[name] = tuple(change for change in footprint.changes if change not in confirmed)
    return {name: changes for name, changes in further.items() if changes and name in claimed}


def inspect_further_changes(command: Command, cluster: Cluster) -> list[str]:
    """Check that the claimed hosts can take the template edits in `cluster`, and describe the changes."""
    from elasticluster.engine.footprint import HostProvider

    if not (
        cluster.record.uses_existing_hosts and isinstance(provider := cluster.cloud_provider, HostProvider)
    ):
        return []
    stored = _list_footprints(command.load(cluster.name))
    edited = {name: item for name, item in _list_footprints(cluster).items() if item != stored.get(name)}
    provider.check_claimed_hosts(cluster.record, edited)
    further = _find_added_changes(cluster.record, stored, edited)
    hosts: dict[tuple[str, ...], list[str]] = {}
    for node in cluster.record.nodes:
        if node.name in further:
            hosts.setdefault(further[node.name], []).append(node.spec.host)
    lines = []
    for changes, names in hosts.items():
        lines += [f"Further changes on {', '.join(names)}:", *(f"  {change}" for change in changes)]
    note = "Any of these services that are already running may be reconfigured and restarted."
    return [*map(printable, lines), note] if lines else []


def _list_footprints(cluster: Cluster) -> Mapping[str, Footprint]:
    from elasticluster.engine.footprint import FootprintSource

    setup = cluster.setup_provider
    return setup.list_footprints(cluster.record) if isinstance(setup, FootprintSource) else {}


def format_host_changes(hosts: Sequence[HostPlan]) -> list[str]:
    lines = []
    for changes, similar in groupby(hosts, key=lambda plan: plan.changes):
        plans = [*similar]
        for plan in plans:
            system = plan.os_release.get("PRETTY_NAME", "unknown OS")
            cpus = "1 CPU" if plan.cpus == 1 else f"{plan.cpus} CPUs"
            lines.append(f"{plan.host} becomes {plan.node} ({system}, {cpus}, {plan.memory_mb} MB):")
            lines += [f"  {detail}" for detail in plan.details]
        lines += [f"On each of these {len(plans)} hosts:"] if len(plans) > 1 else []
        lines += [f"  {change}" for change in changes]
    return [*map(printable, lines), "`stop` restores these settings, except where noted."] if lines else []


def format_release(cluster: ClusterRecord, jobs: Mapping[str, str] | None) -> list[str]:
    """Describe what `stop` does to a cluster of existing hosts. `jobs` is None if they are unknown."""
    hosts = [node.spec.host for node in cluster.nodes if node.requested]
    running = ["any running jobs"] if jobs is None else [f"{work} on {name}" for name, work in jobs.items()]
    return [
        f"Stopping cluster `{cluster.name}` releases its hosts: {', '.join(hosts) or 'none'}.",
        f"This ends {' and '.join(filter(None, [', '.join(running), 'all queued jobs']))}.",
        RELEASE_EFFECTS,
    ]
