"""Plan and apply one autoscaling round."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial

from elasticluster.cluster._core.handle import Handle, IfChanged
from elasticluster.cluster._installation.control import read_service_status
from elasticluster.cluster._steps.steps import operation
from elasticluster.cluster._steps.trial import review_new_nodes
from elasticluster.cluster._steps.working_files import WorkingFiles
from elasticluster.cluster._usage.collect import save_usage
from elasticluster.engine.autoscale import apply_round
from elasticluster.engine.inspection.summary import ClusterState, read_state
from elasticluster.engine.scaling.observe import QueueCheck, Round, check_queue, plan_round
from elasticluster.engine.stop import pause_cluster_nodes
from elasticluster.exceptions import ElastiClusterError


class Scale:
    """Follows the job queue. Planning does not lock the cluster, so a plan can become outdated."""

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def now(self) -> float:
        """Return the time that rounds are planned by, in seconds since the epoch."""
        return self.handle.context().wall_time()

    def plan(
        self, *, reset_timers: bool = False, pausing: bool = False, check: QueueCheck | None = None
    ) -> Round:
        """Read the stored record, the instances and the queue; see :func:`.plan_round`."""
        self.handle.reload()
        record, context = self.handle.record, self.handle.context()
        state = read_state(record, context.store)
        service = read_service_status(self.handle) if record.stored_on else None
        if service and service.works_remotely and not state.in_progress:
            state = ClusterState.RESIZING
        return plan_round(
            record, context, reset_timers=reset_timers, state=state, pausing=pausing, check=check
        )

    def check_queue(self, previous: Round) -> QueueCheck:
        """Read the stored record and the queue, but not the instances; see :func:`.check_queue`."""
        self.handle.reload()
        return check_queue(self.handle.record, self.handle.context(), previous)

    def apply(self, planned: Round) -> Sequence[ElastiClusterError]:
        """Add and remove nodes, and return the errors."""
        with self._carrying_out() as handle:
            context = WorkingFiles(handle).substitute(handle.context())
            context = replace(context, after_scaling=partial(review_new_nodes, context))
            return apply_round(handle.record, context, planned)

    def save_usage(self) -> None:
        """Save the jobs and totals in the history. This raises no error, and takes at most ten seconds."""
        save_usage(self.handle)

    def pause(self, names: Collection[str]) -> None:
        """Pause the nodes that a round found powered off."""
        with self._carrying_out() as handle:
            pause_cluster_nodes(handle.record, handle.context(), names)

    @contextlib.contextmanager
    def _carrying_out(self) -> Iterator[Handle]:
        handle = self.handle
        with handle.lock(if_changed=IfChanged.REJECT), operation(handle, "autoscale"):
            yield handle
            handle.reload()
