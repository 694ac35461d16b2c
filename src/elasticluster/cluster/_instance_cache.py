"""Cache instance states to limit cloud API calls."""

from __future__ import annotations

import contextlib
import logging
import time
from collections.abc import Collection, Container
from typing import TYPE_CHECKING

from elasticluster.engine.account import list_cluster_instances
from elasticluster.engine.operation import with_address
from elasticluster.exceptions import ClusterLocked
from elasticluster.model import Instance, InstanceState, NodeRecord

if TYPE_CHECKING:
    from elasticluster.cluster._cluster import Cluster

log = logging.getLogger("elasticluster")


class InstanceCache:
    """The IDs of a cluster's running instances, refreshed at most once per polling interval."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._listing: tuple[float, frozenset[str]] | None = None

    def invalidate(self) -> None:
        self._listing = None

    def running(self) -> frozenset[str]:
        now = time.monotonic()
        if self._listing is None or now - self._listing[0] >= self._cluster.seconds_between_looks:
            running = self._list_running()
            self._listing = now, running
        return self._listing[1]

    def _list_running(self) -> frozenset[str]:
        record, provider = self._cluster.record, self._cluster.cloud_provider
        provider.adopt(record)
        listed = {instance.id: instance for instance in list_cluster_instances(record, provider)}
        _warn_unreadable(listed.values())
        if any(
            _has_new_address(node, listed.get(node.instance_id or ""))
            for node in record.nodes
            if node.staying
        ):
            with contextlib.suppress(ClusterLocked):  # the lock holder will update the addresses
                self._cluster.update()
        tagged = {instance.id for instance in listed.values() if instance.state is InstanceState.RUNNING}
        return frozenset(tagged | self._find_untagged(record.nodes, listed))

    def _find_untagged(self, nodes: Collection[NodeRecord], listed: Container[str]) -> set[str]:
        """Return the IDs of running instances that the listing misses because they are untagged."""
        ids = {node.instance_id for node in nodes if node.untagged and node.instance_id}
        is_running = self._cluster.cloud_provider.is_instance_running
        return {instance_id for instance_id in ids if instance_id not in listed and is_running(instance_id)}


def _warn_unreadable(instances: Collection[Instance]) -> None:
    for instance in instances:
        if instance.state is InstanceState.PENDING and instance.reason:
            log.warning("Could not query instance %s: %s", instance.id, instance.reason)


def _has_new_address(node: NodeRecord, instance: Instance | None) -> bool:
    if instance is None or instance.state is not InstanceState.RUNNING:
        return False
    return with_address(node, instance) != node
