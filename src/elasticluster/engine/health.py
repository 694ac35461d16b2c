"""The health of an elastic cluster, which is healthy if its queued work can run."""

from __future__ import annotations

from dataclasses import dataclass, field

from elasticluster.engine.cluster_state import read_state
from elasticluster.engine.operation import Context
from elasticluster.engine.scale_plan import ScalePlan
from elasticluster.engine.scale_round import plan_round
from elasticluster.exceptions import ElastiClusterError
from elasticluster.model import SET_UP, ClusterRecord

_HEARTBEAT_TIMEOUT = 600  # seconds; long enough for `autoscale --once` under cron


@dataclass(frozen=True, slots=True, kw_only=True)
class ScalingHealth:
    """The result of a live check of a cluster's elastic node kinds.

    Attributes:
        plan: what the autoscaler's next round would do.
        heartbeat_age: seconds since an autoscaler last reached the cloud and the scheduler, if known.
        error: the error message if planning failed, otherwise empty.
        faults: the reasons why queued work cannot run.
        in_transition: names of the workers above the floor that are joining or leaving.
    """

    plan: ScalePlan = field(default_factory=ScalePlan)
    heartbeat_age: int | None = None
    error: str = ""
    faults: tuple[str, ...] = ()
    in_transition: frozenset[str] = frozenset()


def read_scaling_health(cluster: ClusterRecord, context: Context) -> ScalingHealth:
    state = read_state(cluster, context.store)
    try:
        planned = plan_round(cluster, context, state=state)
    except ElastiClusterError as error:
        return ScalingHealth(error=error.message, faults=(f"cannot autoscale: {error.message}",))
    plan, age = planned.plan, planned.read_heartbeat_age()
    faults = [*plan.faults]
    unattended = not state.in_progress and (age is None or age > _HEARTBEAT_TIMEOUT)
    if unattended and not planned.busy and any(growth.jobs for growth in plan.add.values()):
        faults.append("queued jobs need new workers, but no autoscaler has reached the cluster recently")
    changing = {*plan.launching, *plan.retire} if state.in_progress else set()
    return ScalingHealth(
        plan=plan,
        heartbeat_age=age,
        faults=tuple(faults),
        in_transition=_filter_above_floor(cluster, changing),
    )


def _filter_above_floor(cluster: ClusterRecord, names: set[str]) -> frozenset[str]:
    """Return those of the named workers whose kind reaches its floor without them."""
    above: set[str] = set()
    for kind, limits in cluster.elastic.items():
        nodes = cluster.of_kind(kind)
        if sum(node.state in SET_UP and node.name not in names for node in nodes) >= limits.floor:
            above |= names.intersection(node.name for node in nodes)
    return frozenset(above)
