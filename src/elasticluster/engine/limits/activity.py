"""Read the state of the limits from the coordinator node."""

from __future__ import annotations

import re
from dataclasses import dataclass

from elasticluster._util.hints import CommandLine
from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster.engine.operation import Context
from elasticluster.engine.ssh_targets import build_ssh_target
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord
from elasticluster.naming import printable

_RUN = "/run/elasticluster-limits"
_TIMEOUT = 30  # seconds
_ACTIVITY_RE = re.compile(r"([0-9]{1,12}) .*?: ['\"](.{1,2000})['\"]")


@dataclass(frozen=True, slots=True)
class Activity:
    """A use of the cluster, such as ``process rsync on frontend001``, and its age in seconds."""

    description: str
    age: int


def read_activity(cluster: ClusterRecord, context: Context) -> Activity | None:
    """Return the last activity that postponed the idle pause, or None if there is no record of any."""
    return _read_event(cluster, context, "activity") if cluster.limits.pause_when_idle else None


def describe_postponed_pause(cluster: ClusterRecord, context: Context) -> str:
    """Return a warning if the default idle limit has yielded to files, or else an empty string."""
    event = _read_event(cluster, context, "postponed") if cluster.limits.default_idle else None
    if not event:
        return ""
    return (
        f"Cluster '{cluster.name}' did not pause when it was idle, because {event.description}\n"
        "It stays on until such files are moved to /home or deleted. To pause it now and erase them: "
        f"{CommandLine('pause', cluster.name)}"
    )


def _read_event(cluster: ClusterRecord, context: Context, name: str) -> Activity | None:
    script = f'cd {_RUN} && time=$(stat -c %Y {name}) && echo "$(($(date +%s) - time)) $(cat {name})"'
    match = _ACTIVITY_RE.fullmatch(_run_on_coordinator(cluster, context, script))
    return Activity(printable(match[2]), int(match[1])) if match else None


def is_powering_off(cluster: ClusterRecord, context: Context) -> bool:
    """Return whether a limit has stopped the scheduler in preparation for powering off."""
    return _run_on_coordinator(cluster, context, f"test -e {_RUN}/stopped && echo yes") == "yes"


def _run_on_coordinator(cluster: ClusterRecord, context: Context, script: str) -> str:
    """Return a script's output, or an empty string if it failed."""
    node = cluster.node(cluster.timers.coordinator)
    if node is None or not node.address or not node.host_keys:
        return ""
    command = RemoteCommand(isolate(["sh", "-c", script]), root=True)
    try:
        target = build_ssh_target(cluster, node, context.store.key_pair(cluster))
        return context.prober.output(target, command, _TIMEOUT).strip()
    except ElastiClusterError:
        return ""
