"""Validated cluster templates."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Self

from elasticluster.config.problems import Problem
from elasticluster.exceptions import UsageError
from elasticluster.model import (
    BackupTarget,
    ClusterRecord,
    ComponentRef,
    ElasticKind,
    Json,
    Limits,
    Login,
    ManagedAutoscaler,
    NodeRecord,
    NodeSpec,
    NodeStorage,
    OpenPorts,
    VolumeSpec,
)
from elasticluster.naming import NodeNamingPolicy, new_uuid

AUTO_IDLE_SECONDS = 1800
"""The default idle limit, which `run` and ``pause_when_idle=auto`` set."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KindTemplate:
    """The count and spec for one node kind. If `min_count` is None, all nodes are required."""

    count: int
    min_count: int | None = None
    spec: NodeSpec


@dataclass(frozen=True, slots=True, kw_only=True)
class Template:
    """A ``[cluster/NAME]`` section combined with the sections it references.

    Attributes:
        cloud: the cloud provider and its settings.
        cloud_available: whether that provider is implemented. If not, the cluster cannot be started.
        setup: the setup provider and its settings, plus ``groups`` (kind -> groups), ``environment_vars``
            (kind -> variable -> value, including globals), ``sudo`` and ``sudo_user``.
        kinds: the node kinds in file order, including those with 0 nodes.
        ssh_to: the node name or kind that `ssh` connects to. See `Cluster.get_frontend_node` for the default.
        start_timeout: seconds to wait for instances to boot, and again for SSH.
        start_failure: whether to ``keep`` or ``stop`` new instances if the start fails.
        extra: ``thread_pool_max_size`` and ``volumes``, if set.
        autoscaler: the managed autoscaler's settings, or None if the user runs `autoscale`.
        bake_workers: whether a cluster builds its own image for each elastic kind.
        rosters: the path of each kind's roster, as it is written.
    """

    name: str
    cloud: ComponentRef
    cloud_available: bool
    setup: ComponentRef
    login: Login
    kinds: Mapping[str, KindTemplate]
    ssh_to: str = ""
    start_timeout: float = 600
    start_failure: str = "keep"
    open_ports: OpenPorts | None = None
    extra: Mapping[str, Json] = field(default_factory=dict)
    elastic: Mapping[str, ElasticKind] = field(default_factory=dict)
    limits: Limits = field(default_factory=Limits)
    autoscaler: ManagedAutoscaler | None = None
    bake_workers: bool = False
    node_storage: Mapping[str, NodeStorage] = field(default_factory=dict)
    backup: BackupTarget | None = None
    notify_url: str | None = field(default=None, repr=False)
    rosters: Mapping[str, str] = field(default_factory=dict)
    warnings: tuple[Problem, ...] = field(default=(), compare=False)

    @property
    def volumes(self) -> tuple[VolumeSpec, ...]:
        """The declared volumes."""
        return tuple(map(VolumeSpec.parse, self.extra.get("volumes") or ()))

    @property
    def counts(self) -> dict[str, int]:
        return {kind: nodes.count for kind, nodes in self.kinds.items()}

    @property
    def has_guests(self) -> bool:
        from elasticluster.setup.accounts import count_guests

        return any(map(count_guests, self.setup.args.get("environment_vars", {}).values()))

    def list_rosters(self) -> tuple[str, ...]:
        return tuple(sorted({*self.rosters.values()}))

    def to_record(self, name: str = "") -> ClusterRecord:
        """Return the record for a new cluster.

        The caller must strip the cloud secrets before storing the record.
        """
        naming, kinds = NodeNamingPolicy(), self.kinds.items()
        specs = (nodes.spec for _, nodes in kinds for _ in range(nodes.count))
        return ClusterRecord(
            uuid=new_uuid(),
            name=name or self.name,
            template=self.name,
            created=time.time(),
            cloud=self.cloud,
            setup=self.setup,
            login=self.login,
            kinds=tuple(self.kinds),
            nodes=tuple(NodeRecord(name=naming.new(spec.kind).lower(), spec=spec) for spec in specs),
            min_nodes={kind: nodes.min_count for kind, nodes in kinds if nodes.min_count is not None},
            ssh_to=self.ssh_to,
            start_timeout=self.start_timeout,
            start_failure=self.start_failure,
            open_ports=self.open_ports,
            extra={key: value for key, value in self.extra.items() if key != "volumes"},
            volumes=self.volumes,
            elastic=self.elastic,
            limits=self.limits,
            node_storage=self.node_storage,
            autoscaler=self.autoscaler,
            backup=self.backup,
            bake_workers=self.bake_workers,
            notify_url=self.notify_url,
            rosters=self.list_rosters(),
        )

    def with_counts(self, counts: Mapping[str, int]) -> Self:
        """Return a copy with the given node counts, lowering the minimum counts if necessary.

        Raises:
            UsageError: a kind is not in this template, or a count exceeds its maximum.
        """
        unknown = [kind for kind in counts if kind not in self.kinds]
        if unknown:
            raise UsageError(
                f"Template '{self.name}' has no nodes of kind {', '.join(map(repr, unknown))}",
                hint=f"Available node kinds: {', '.join(self.kinds)}.",
            )
        kinds = dict(self.kinds)
        for kind, count in counts.items():
            minimum = kinds[kind].min_count
            min_count = None if minimum is None else min(minimum, count)
            kinds[kind] = replace(kinds[kind], count=count, min_count=min_count)
        return replace(self, kinds=kinds, elastic=override_floors(self.elastic, counts))

    def merge_elastic(self, record: ClusterRecord) -> dict[str, ElasticKind]:
        """Return the template's scaling settings for an existing cluster, keyed by node kind.

        A minimum node count set with ``--nodes`` is kept until the template's own count is edited.
        """
        floors = {
            kind: min(stored.floor, self.elastic[kind].maximum)
            for kind, stored in record.elastic.items()
            if kind in self.elastic and stored.template_floor == self.elastic[kind].floor
        }
        return override_floors(self.elastic, floors)

    def merge_limits(self, record: ClusterRecord) -> Limits:
        """Return the template's limits, and the idle limit that `run` has set unless they replace it."""
        stored, wanted = record.limits, self.limits
        is_set_by_run = stored.default_idle and not stored.idle_mode
        is_kept = is_set_by_run or any(run.owns_cluster for run in record.runs)
        if wanted.pause_when_idle or wanted.idle_mode or not is_kept:
            return wanted
        return replace(wanted, pause_when_idle=stored.pause_when_idle, default_idle=stored.default_idle)

    def merge_autoscaler(self, record: ClusterRecord) -> ManagedAutoscaler | None:
        """Return the template's autoscaler settings, with the state of an existing cluster's service."""
        stored, wanted = record.autoscaler, self.autoscaler
        if stored is None:
            return wanted
        if wanted is None:  # the service and its identity must still be removed
            return replace(stored, enabled=False)
        return replace(stored, enabled=True, given_identity=wanted.given_identity, consent=wanted.consent)


def build_limits(values: Mapping[str, Json], hourly_costs: Mapping[str, float]) -> Limits:
    """Return the limits for the values of a template's keys."""
    idle = values.get("pause_when_idle")
    limits = Limits(lifetime=values.get("lifetime"), budget=values.get("budget"), hourly_costs=hourly_costs)
    if idle in ("auto", "never"):
        return with_default_idle(replace(limits, idle_mode=idle))
    return replace(limits, pause_when_idle=idle)


def with_default_idle(limits: Limits) -> Limits:
    """Add the default idle limit, unless the user has chosen a duration or ``never``."""
    if limits.pause_when_idle or limits.idle_mode == "never":
        return limits
    return replace(limits, pause_when_idle=AUTO_IDLE_SECONDS, default_idle=True)


def override_floors(elastic: Mapping[str, ElasticKind], counts: Mapping[str, int]) -> dict[str, ElasticKind]:
    """Return the scaling settings with each kind's minimum node count taken from `counts` (``--nodes``).

    Raise UsageError if a count exceeds that kind's maximum.
    """
    result = dict(elastic)
    for kind, scaling in elastic.items():
        floor = counts.get(kind, scaling.floor)
        if floor > scaling.maximum:
            raise UsageError(
                f"{floor} {kind} nodes exceed {kind}.nodes_max={scaling.maximum}.",
                hint=f"Request fewer nodes, or raise the maximum with `--set {kind}.nodes_max={floor}`.",
            )
        if floor != scaling.floor:
            configured = scaling.floor if scaling.template_floor is None else scaling.template_floor
            result[kind] = replace(scaling, floor=floor, template_floor=configured)
    return result


@dataclass(frozen=True, slots=True, kw_only=True)
class TemplateSummary:
    """A summary of a ``[cluster/NAME]`` section, without resolving its references.

    Attributes:
        cloud: the cloud section's name, or an empty string if unset.
        counts: node counts by kind, in file order. An invalid count is treated as 0.
        problems: syntax errors and invalid node counts.
        description: the template's description, on one line.
        maximums: the maximum node count of each elastic kind.
    """

    name: str
    cloud: str
    counts: Mapping[str, int]
    problems: tuple[Problem, ...] = ()
    description: str = ""
    maximums: Mapping[str, int] = field(default_factory=dict)
