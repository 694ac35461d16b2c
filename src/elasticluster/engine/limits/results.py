"""Keep the default idle limit from erasing users' files and a detached run's results."""

from __future__ import annotations

from pathlib import Path

from elasticluster._node.limits import results
from elasticluster._util.remote import build_script_argv
from elasticluster.engine.interfaces.limits import Probe
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.limits.checks import is_lost_at_power_off
from elasticluster.engine.ports import CloudProvider
from elasticluster.engine.storage.checks import erases_scratch
from elasticluster.engine.storage.scratch import TEMPORARY, get_scratch, is_below, is_temporary
from elasticluster.model import ClusterRecord, Json, NodeRecord


def list_volatile_directories(cluster: ClusterRecord, provider: CloudProvider, node: NodeRecord) -> list[str]:
    """Return the directories whose files the node may lose if it is powered off."""
    if is_lost_at_power_off(provider, node.spec, ()):
        return ["/"]
    scratch = get_scratch(cluster, node)
    return [*TEMPORARY, scratch] if scratch and erases_scratch(provider) else [*TEMPORARY]


def describe_volatile_storage(cluster: ClusterRecord, provider: CloudProvider, node: NodeRecord) -> Json:
    """Return where a node's monitor searches for files, or None; see ``_node/limits/volatile.py``."""
    if not cluster.limits.default_idle:
        return None
    is_lost = node.kind in cluster.elastic or is_lost_at_power_off(provider, node.spec, ())
    scratch = get_scratch(cluster, node)
    data = [scratch] if scratch and (is_lost or erases_scratch(provider)) else []
    held = (path for path in node.unsaved_paths if path.startswith("/") and not is_below(path, HOME))
    data += [path for path in held if is_lost or is_temporary(path)]
    return {
        "directories": [*TEMPORARY, "/"] if is_lost else [*TEMPORARY],
        "scratch": data,
        "disk_models": [*provider.local_disks.models],
    }


def list_result_probes(cluster: ClusterRecord, provider: CloudProvider, node: NodeRecord) -> list[Probe]:
    """Return the probe that keeps the default idle limit from erasing results on a node, if it needs one.

    An elastic worker's whole disk is at risk, because the autoscaler destroys a worker that has powered off.
    """
    if not cluster.limits.default_idle:
        return []
    volatile = ["/"] if node.kind in cluster.elastic else list_volatile_directories(cluster, provider, node)
    argv = build_script_argv(Path(results.__file__), [get_scratch(cluster, node), *volatile])
    return [Probe(node=node.name, argv=tuple(argv))]
