"""Describe a cluster and its nodes' hardware to the setup provider."""

from __future__ import annotations

from collections.abc import Mapping

from elasticluster.engine.operation import Context
from elasticluster.engine.ports import SetupJob
from elasticluster.exceptions import CloudProviderError
from elasticluster.model import ClusterRecord, Json, NodeSpec


def _add_gpus(size: Mapping[str, Json], spec: NodeSpec) -> Mapping[str, Json]:
    """Return `size` with the node's attached GPUs added, since its flavor does not include them."""
    count = str(spec.extra.get("accelerator_count", ""))
    return {"gpus": int(count), **size} if count.isdecimal() and int(count) else size


def get_node_size(context: Context, spec: NodeSpec) -> Mapping[str, Json]:
    return _add_gpus(context.provider.node_vars(spec.flavor), spec)


def check_sizes(cluster: ClusterRecord, context: Context) -> None:
    specs = {spec.kind: spec for spec in cluster.specs}
    context.setup.check_sizes(
        cluster, lambda kind: get_node_size(context, specs[kind]) if kind in specs else None
    )


def _describe_network(cluster: ClusterRecord, context: Context) -> Mapping[str, Json]:
    """Return the fact ``exposed`` if any node lacks a cloud firewall, or if that is unknown."""
    try:
        is_protected = all(context.provider.has_cloud_firewall(node.spec) for node in cluster.nodes)
    except CloudProviderError:  # the stricter rules work on every network
        is_protected = False
    return {"exposed": True} if cluster.uses_existing_hosts or not is_protected else {}


def make_setup_job(
    cluster: ClusterRecord, context: Context, *, extra_args: tuple[str, ...] = (), verbosity: int = 0
) -> SetupJob:
    sizes = {flavor: context.provider.node_vars(flavor) for flavor in {n.spec.flavor for n in cluster.nodes}}
    network = _describe_network(cluster, context)
    return SetupJob(
        cluster=cluster,
        key=context.store.key_pair(cluster),
        known_hosts_path=context.store.known_hosts_path(cluster.name),
        node_vars={
            node.name: {**_add_gpus(sizes[node.spec.flavor], node.spec), **network} for node in cluster.nodes
        },
        kind_vars={kind: get_node_size(context, elastic.spec) for kind, elastic in cluster.elastic.items()},
        extra_args=extra_args,
        verbosity=verbosity,
        local_disks=context.provider.local_disks,
    )
