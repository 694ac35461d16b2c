"""The health of an elastic cluster, which is healthy if its queued work can run."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field

from elasticluster.engine.inspection.summary import ClusterState, read_state, was_set_up
from elasticluster.engine.operation import Context
from elasticluster.engine.scaling.observe import plan_round
from elasticluster.engine.scaling.planner import ScalePlan, plan_scale
from elasticluster.exceptions import ElastiClusterError, UnsupportedError
from elasticluster.model import SET_UP, ClusterRecord

HEARTBEAT_TIMEOUT = 600  # seconds; long enough for `autoscale --once` under cron
UNATTENDED = "queued jobs need new workers, but no autoscaler has reached the cluster recently"


@dataclass(frozen=True, slots=True, kw_only=True)
class ScalingHealth:
    """The result of a live check of a cluster's elastic node kinds.

    Attributes:
        plan: what the autoscaler's next round would do.
        heartbeat_age: seconds since an autoscaler last reached the cloud and the scheduler, if known.
        error: the error message if planning failed, otherwise empty.
        faults: the reasons why queued work cannot run.
        in_transition: names of the workers above the floor that are joining, leaving, or kept only for data.
    """

    plan: ScalePlan = field(default_factory=ScalePlan)
    heartbeat_age: int | None = None
    error: str = ""
    faults: tuple[str, ...] = ()
    in_transition: frozenset[str] = frozenset()


def read_scaling_health(
    cluster: ClusterRecord, context: Context, state: ClusterState, *, managed: bool = False
) -> ScalingHealth:
    """Check the elastic kinds.

    Args:
        state: must be as old as the record, since a change may have ended since.
        managed: whether an autoscaler works on the frontend. Any unfinished launch or removal is then either
            its current round, or the next one.
    """
    state = state if state.in_progress else read_state(cluster, context.store)
    assumed = ClusterState.RESIZING if managed and not state.in_progress else state
    try:
        planned = plan_round(cluster, context, state=assumed)
    except ElastiClusterError as error:
        has_queue = was_set_up(cluster) and not isinstance(error, UnsupportedError)
        fault = f"cannot autoscale: {error.message}"
        recorded = plan_scale(cluster, (), (), context.wall_time(), changing=assumed.in_progress)
        return ScalingHealth(
            plan=recorded,
            error=error.message,
            faults=(fault,) if has_queue else (),
            in_transition=filter_above_floor(cluster, {*recorded.launching, *recorded.leaving}),
        )
    plan, age = planned.plan, planned.read_heartbeat_age()
    faults = [*plan.faults]
    unattended = not state.in_progress and (age is None or age > HEARTBEAT_TIMEOUT)
    if unattended and not planned.busy and any(growth.jobs for growth in plan.add.values()):
        faults.append(UNATTENDED)
    return ScalingHealth(
        plan=plan,
        heartbeat_age=age,
        faults=tuple(faults),
        in_transition=filter_above_floor(cluster, {*plan.launching, *plan.leaving, *plan.kept}),
    )


def filter_above_floor(cluster: ClusterRecord, names: Collection[str]) -> frozenset[str]:
    """Return those of the named workers whose kind reaches its floor without them."""
    above: set[str] = set()
    for kind, limits in cluster.elastic.items():
        nodes = cluster.of_kind(kind)
        if sum(node.state in SET_UP and node.name not in names for node in nodes) >= limits.floor:
            above.update(node.name for node in nodes if node.name in names)
    return frozenset(above)
