"""Check a cluster's health, wherever its record and its autoscaler are."""

from __future__ import annotations

import contextlib
from dataclasses import dataclass, replace

from elasticluster._util.hints import CommandLine
from elasticluster.cluster._managed.control import read_service_status
from elasticluster.cluster._mirror.exchange import as_outdated, list_differences
from elasticluster.cluster._mirror.link import open_session
from elasticluster.cluster._mirror.session import quote
from elasticluster.cluster._stored import StoredCluster
from elasticluster.engine.inspection.inventory import read_inventory
from elasticluster.engine.inspection.status import Status, read_status
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import ClusterRecord

_ATTEMPTS = 3
_MAX_COUNT, _MAX_NUMBER = 2**20, 2**37


@dataclass(frozen=True, slots=True)
class View:
    """A record for display, which must not be stored.

    Attributes:
        stale: why the record on the frontend could not be read, and the age of the copy used instead.
        warnings: the settings in which this computer disagrees with the frontend, and what to do.
    """

    record: ClusterRecord
    stale: str = ""
    warnings: tuple[str, ...] = ()


def check_cluster(cluster: StoredCluster) -> Status:
    """Return the live status. The check takes seconds, in which an autoscaler can outdate the record."""
    view = _read_view(cluster)
    for _ in range(_ATTEMPTS):
        status = _check_view(cluster, view)
        if status.healthy or status.silent or view.stale or not view.record.stored_on or view.record.paused:
            return status
        checked, view = view, _read_view(cluster)
        if view.record.nodes == checked.record.nodes:
            break
    return status if status.operation else replace(status, changed_by=_find_other_client(cluster))


def read_nodes(cluster: StoredCluster) -> View:
    """Return the current record. If the frontend cannot supply it, ask the cloud for the workers."""
    view = _read_view(cluster)
    if view.stale:
        with contextlib.suppress(ElastiClusterError):  # the nodes can be listed without credentials
            return replace(
                view, record=read_inventory(view.record, cluster._context(), outdated=True).cluster
            )
    return view


def _check_view(cluster: StoredCluster, view: View) -> Status:
    if view.stale:
        status = read_status(view.record, cluster._context(), stale=view.stale)
        reachable = any(item.reachable for item in status.nodes if item.node.name == view.record.stored_on)
        return replace(status, service=read_service_status(cluster, reachable=reachable))
    status = read_status(view.record, cluster._context(), service=read_service_status(cluster))
    return replace(status, warnings=view.warnings)


def _read_view(cluster: StoredCluster) -> View:
    stale = cluster._sync()
    record, remote = cluster.record, cluster._remote
    if stale:
        return View(as_outdated(record), stale)
    if not (record.stored_on and remote and (changed := list_differences(cluster._stored or record, remote))):
        return View(record)
    warning = (
        f"The {' and '.join(changed)} of cluster '{record.name}' were changed from another computer.\n"
        f"To change the cluster from here, put the same settings in [cluster/{record.template}] "
        f"and run: {CommandLine('setup', record.name)}"
    )
    return View(_with_limits(record, remote), warnings=(warning,))


def _with_limits(record: ClusterRecord, remote: ClusterRecord) -> ClusterRecord:
    """Return a record with the frontend's limits and sizes, unless those numbers are implausible."""
    limits = remote.limits
    elastic = {
        kind: replace(remote.elastic.get(kind, ours), spec=ours.spec) for kind, ours in record.elastic.items()
    }
    counts = [count for item in elastic.values() for count in (item.floor, item.maximum)]
    numbers = [limits.lifetime, limits.pause_when_idle, limits.budget, *limits.hourly_costs.values()]
    plausible = all(0 <= n < _MAX_COUNT for n in counts) and all(0 <= (n or 0) < _MAX_NUMBER for n in numbers)
    return replace(record, limits=limits, elastic=elastic) if plausible else record


def _find_other_client(cluster: StoredCluster) -> str:
    """Describe the command that has locked the frontend's record. Release 2.0.0 rejects this request."""
    with (
        contextlib.suppress(ElastiClusterError),
        contextlib.closing(open_session(cluster.repository.store, cluster.record)) as session,
    ):
        return quote(session.request("holder").get("holder", ""))
    return ""
