"""Offline validation of limits, shared by `config check`, dry runs and `start`."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import NamedTuple

from elasticluster._util.hints import CommandLine
from elasticluster._util.parsing import format_duration
from elasticluster.engine._accounting.prices import find_underpriced
from elasticluster.engine._accounting.totals import find_unpriced_kinds
from elasticluster.engine.interfaces.systems import HOME, StoredData, describe_data
from elasticluster.engine.limits.deadlines import MIN_SECONDS, has_limits
from elasticluster.engine.operation import ask_home_server
from elasticluster.engine.ports import CloudProvider, SetupProvider
from elasticluster.engine.ssh_targets import login_node
from elasticluster.engine.storage.checks import describe_scratch_loss, erases_scratch
from elasticluster.engine.volumes.attach import get_volume_specs
from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ClusterRecord, Limits, NodeSpec


class Obstacle(NamedTuple):
    """Why a cluster cannot power off safely, and how else it could be created, if at all."""

    reason: str
    remedy: str = ""


def check_values(limits: Limits) -> None:
    """Raise ConfigurationError if a limit set through the Python API has an invalid value."""
    values = [
        ("lifetime", limits.lifetime, MIN_SECONDS),
        ("pause_when_idle", limits.pause_when_idle, MIN_SECONDS),
        ("budget", limits.budget, 0.01),
        *((f"hourly_costs[{kind!r}]", cost, 0) for kind, cost in limits.hourly_costs.items()),
    ]
    for name, value, minimum in values:
        if value is not None and not (type(value) in (int, float) and minimum <= value < math.inf):
            raise ConfigurationError(f"Invalid `{name}` {value!r}; expected a number of at least {minimum}.")
    if limits.idle_mode == "auto" and not (limits.default_idle and limits.pause_when_idle):
        raise ConfigurationError("`idle_mode='auto'` requires `pause_when_idle` and `default_idle=True`.")


def find_home_server(cluster: ClusterRecord, setup: SetupProvider | None) -> str:
    """Return the name of the current or future ``/home`` server, falling back to the login node."""
    permanent = cluster.without(
        {node.name for node in cluster.nodes if node.kind in cluster.elastic or not node.staying}
    )
    node = permanent.node(ask_home_server(cluster, setup) if setup else "") or login_node(permanent)
    return node.name if node else next((node.name for node in permanent.nodes), "")


def list_expected_data(cluster: ClusterRecord, setup: SetupProvider | None) -> list[StoredData]:
    """List the data that will be stored on the nodes' local disks after setup."""
    data = [*setup.list_data(replace(cluster, home_server=""))] if setup else []
    if all(volume.mount != HOME for volume in get_volume_specs(cluster)):
        data.insert(0, StoredData(description=HOME, nodes=(find_home_server(cluster, setup),)))
    return data


def describe_missing_prices(cluster: ClusterRecord) -> str:
    kinds = find_unpriced_kinds(cluster) if cluster.limits.budget else ()
    if not kinds:
        return ""
    return (
        f"a budget requires prices, but none is known for {', '.join(kinds)} nodes; "
        f"set hourly_cost in [cluster/{cluster.template}] or [cluster/{cluster.template}/{kinds[0]}]"
    )


def find_price_problems(cluster: ClusterRecord, provider: CloudProvider) -> Iterator[str]:
    """Yield a problem if a cluster's budget relies on stored prices that are too low."""
    kinds = dict.fromkeys(spec.kind for spec in find_underpriced(cluster, provider))
    if kinds and cluster.limits.budget:
        yield (
            f"the stored price of {', '.join(kinds)} nodes is too low, so the budget may be exceeded; "
            f"set hourly_cost, or look it up again with `{CommandLine('resume', cluster.name)}`"
        )


def describe_unsafe_power_off(
    cluster: ClusterRecord, provider: CloudProvider, setup: SetupProvider | None
) -> str:
    """Return the reason automatic power-off is unsafe for the cluster, or an empty string if it is safe."""
    obstacle = find_power_off_obstacle(cluster, provider, setup) if has_limits(cluster) else None
    if not obstacle:
        return ""
    advice = "remove lifetime and budget, and set pause_when_idle=never"
    return f"{obstacle.reason}; {advice}" + f", or {obstacle.remedy}" * bool(obstacle.remedy)


def find_power_off_obstacle(
    cluster: ClusterRecord, provider: CloudProvider, setup: SetupProvider | None
) -> Obstacle | None:
    data = list_expected_data(cluster, setup)
    for node in cluster.nodes:
        effect = provider.describe_power_off(node.spec)
        if not effect.resumable:
            return Obstacle("this cloud provider cannot resume instances")
        if effect.loss and (held := describe_data(data, node.name)):
            return Obstacle(
                f"{node.name} holds {held}, but {effect.loss} at power-off",
                f"create the cluster with {effect.remedy} in [cluster/{cluster.template}/{node.kind}]",
            )
    return None


def is_lost_at_power_off(provider: CloudProvider, spec: NodeSpec, paths: Collection[str]) -> bool:
    """Return whether a pause would lose a node's unsaved data.

    That data is the pending uploads on its boot disk, and the results at `paths`.
    """
    return bool(provider.describe_power_off(spec).loss or (paths and erases_scratch(provider)))


def describe_effects(cluster: ClusterRecord, provider: CloudProvider) -> Iterator[str]:
    """Yield notices, shown before a start, about how automatic power-off affects jobs, data and billing."""
    effects = {spec.kind: provider.describe_power_off(spec) for spec in cluster.specs}
    yield _describe_triggers(cluster)
    yield from filter(None, dict.fromkeys(effect.billing for effect in effects.values()))
    yield from (f"Note: {problem}." for problem in find_price_problems(cluster, provider))
    if cluster.limits.default_idle:
        yield "An idle cluster stays on while a pause would erase a user's files, and `status` then says so."
        if not (cluster.limits.lifetime or cluster.limits.budget or cluster.timers.expires):
            return
    yield from describe_scratch_loss(cluster, provider)
    for kind in dict.fromkeys(spec.kind for spec in cluster.specs if provider.has_local_disks(spec)):
        yield f"Power-off erases the built-in local disks of {kind} nodes, and any data on them."
    for kind, effect in effects.items():
        if effect.loss:
            yield f"Local files on {kind} nodes can be lost: {effect.loss} at power-off."
        elif kind in cluster.elastic:
            yield f"Elastic {kind} nodes may be terminated, which deletes their local files."


def _describe_triggers(cluster: ClusterRecord) -> str:
    limits = cluster.limits
    deadlines = [
        *(["when its lifetime ends"] if limits.lifetime or cluster.timers.expires else []),
        *(["when the budget is spent"] if limits.budget else []),
    ]
    idle = (
        [f"after {format_duration(limits.pause_when_idle)} of inactivity"] if limits.pause_when_idle else []
    )
    jobs = " Running jobs are terminated." if deadlines else ""
    when = " or ".join([*idle, *deadlines])
    return f"The cluster pauses {when}: its nodes power off and keep their data.{jobs}"
