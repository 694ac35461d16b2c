"""Plan and apply one autoscaling round."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator, Sequence

from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._managed.control import read_service_status
from elasticluster.cluster._usage.collect import save_usage
from elasticluster.engine.inspection.summary import ClusterState, read_state
from elasticluster.engine.scaling.apply import apply_round
from elasticluster.engine.scaling.observe import QueueCheck, Round, check_queue, plan_round
from elasticluster.engine.stop import pause_cluster_nodes
from elasticluster.exceptions import ClusterLocked, ElastiClusterError


class Scale:
    """Follows the job queue. Planning does not lock the cluster, so a plan can become outdated."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    def now(self) -> float:
        """Return the time that rounds are planned by, in seconds since the epoch."""
        return self.cluster._context().wall_time()

    def plan(
        self, *, reset_timers: bool = False, pausing: bool = False, check: QueueCheck | None = None
    ) -> Round:
        """Read the stored record, the instances and the queue; see :func:`.plan_round`."""
        self.cluster.reload()
        record, context = self.cluster.record, self.cluster._context()
        state = read_state(record, context.store)
        service = read_service_status(self.cluster) if record.stored_on else None
        if service and service.works_remotely and not state.in_progress:
            state = ClusterState.RESIZING
        return plan_round(
            record, context, reset_timers=reset_timers, state=state, pausing=pausing, check=check
        )

    def check_queue(self, previous: Round) -> QueueCheck:
        """Read the stored record and the queue, but not the instances; see :func:`.check_queue`."""
        self.cluster.reload()
        return check_queue(self.cluster.record, self.cluster._context(), previous)

    def apply(self, planned: Round) -> Sequence[ElastiClusterError]:
        """Add and remove nodes, and return the errors."""
        with self._lock_unchanged() as cluster:
            return apply_round(cluster.record, cluster._context(), planned)

    def save_usage(self) -> None:
        """Save the jobs and totals in the history. This raises no error, and takes at most ten seconds."""
        save_usage(self.cluster)

    def pause(self, names: Collection[str]) -> None:
        """Pause the nodes that a round found powered off."""
        with self._lock_unchanged() as cluster:
            pause_cluster_nodes(cluster.record, cluster._context(), names)

    @contextlib.contextmanager
    def _lock_unchanged(self) -> Iterator[Cluster]:
        """Lock the cluster, or raise ClusterLocked if it has changed since the round was planned."""
        cluster, before = self.cluster, self.cluster._stored
        with cluster._traced("autoscale"):
            if cluster._stored != before:
                raise ClusterLocked(f"Another command has just changed cluster `{cluster.name}`.")
            yield cluster
            cluster.reload()
