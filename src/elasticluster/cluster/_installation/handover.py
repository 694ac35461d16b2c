"""Move a cluster's record to its frontend and back. Each is safe to interrupt and to repeat."""

from __future__ import annotations

import contextlib
from dataclasses import replace
from typing import TYPE_CHECKING

from elasticluster.cluster._mirror.exchange import accept, as_authoritative
from elasticluster.cluster._mirror.history import copy_history
from elasticluster.cluster._mirror.link import Obstacle, open_session, read_record
from elasticluster.engine._accounting.observe import note_other_record
from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.limits.enforce import relax_budget
from elasticluster.engine.limits.reconcile import reconcile
from elasticluster.engine.operation import Operation
from elasticluster.exceptions import StateError
from elasticluster.model import ClusterRecord, NodeRecord

if TYPE_CHECKING:
    from elasticluster.cluster._core.handle import Handle


def hand_over(handle: Handle, node: NodeRecord) -> None:
    """Store the record on `node`, with this client's settings, and keep only a mirror here.

    The upload comes first, and has no effect until the caller starts the autoscaler. A crash therefore leaves
    either a local record or a complete handover.
    """
    with handle.lock():
        mirror, record = handle.mirror, handle.record
        if not (mirror.link and record.autoscaler):
            raise StateError(f"Cluster '{handle.name}' has no managed autoscaler.")
        if mirror.link.obstacle:
            raise mirror.link.build_error(record)
        if record.adopted and not record.stored_on:
            record = _recover(handle, node)
        record = replace(record, stored_on=node.name)
        mirror.link.upload(record)
        handle.adopt(record)
        mirror.catch_up()


def _recover(handle: Handle, node: NodeRecord) -> ClusterRecord:
    """Return an adopted record with the workers and the spending that only the frontend's record has."""
    context = handle.context()
    listing = list_cluster_instances(handle.record, context.provider)
    record = reconcile(handle.record, context, listing, adopt=True)
    mirror = replace(record, stored_on=node.name)
    try:
        with contextlib.closing(open_session(handle.repository.store, mirror)) as session:
            remote = read_record(session)
            copy_history(session, handle.history)
        earlier = remote and reconcile(accept(mirror, remote), context, listing, adopt=True)
    except StateError:  # the totals remain lower bounds
        return record
    operation = Operation(
        note_other_record(record, earlier, context.wall_time()) if earlier else record, context
    )
    if operation.cluster != record:
        operation.note(f"Recovered the cluster's earlier node-hours and spending from {node.name}.")
        relax_budget(operation)
    return operation.cluster


def take_back(handle: Handle) -> None:
    """Make the local record authoritative again, and delete the frontend's, which ends its autoscaler.

    Locking brings the mirror up to date. After a crash, the next command finds the frontend without a record
    and completes the step.
    """
    with handle.lock():
        mirror, record = handle.mirror, handle.record
        if mirror.link and record.stored_on:
            if mirror.link.obstacle in (Obstacle.UNREACHABLE, Obstacle.BROKEN, Obstacle.BUSY, Obstacle.NEWER):
                raise mirror.link.build_error(record)
            mirror.catch_up(jobs=True)
            mirror.link.reclaim(as_authoritative(record))
            handle.adopt(as_authoritative(record))
