"""Preflight checks and notices for scratch space and buckets."""

from __future__ import annotations

from collections.abc import Iterator

from elasticluster.engine.interfaces.storage import LocalDisks
from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import ConfigurationError, FlavorError
from elasticluster.model import ClusterRecord, NodeSpec


def check_storage(cluster: ClusterRecord, provider: CloudProvider) -> None:
    """Raise an error unless every node, present or future, can have its kind's scratch space and buckets."""
    key = None if cluster.bake else cluster.backup and cluster.backup.key
    if key and provider.is_own_key(key.id):
        raise ConfigurationError(
            "`backup_key_file` holds the credentials that manage your cloud, which must never reach a node.",
            hint="Create a key that can access only the bucket for the backups.",
        )
    checked: list[NodeSpec] = []
    specs = [node.spec for node in cluster.nodes if node.staying]
    for spec in (*specs, *(kind.spec for kind in cluster.elastic.values())):
        storage = cluster.node_storage.get(spec.kind)
        if storage and spec not in checked and not cluster.bake:
            checked.append(spec)
            section = f"[cluster/{cluster.template}/{spec.kind}]"
            if storage.scratch:
                _check_scratch(spec, provider, section)
            _check_access(cluster, spec, provider, section)


def erases_scratch(provider: CloudProvider) -> bool:
    """Return whether scratch space is on disks that do not survive a shutdown."""
    return provider.local_disks != LocalDisks()


def describe_scratch_loss(cluster: ClusterRecord, provider: CloudProvider) -> Iterator[str]:
    """Yield a sentence for each node kind whose scratch space does not survive a shutdown."""
    for kind, storage in cluster.node_storage.items():
        if storage.scratch and erases_scratch(provider):
            yield f"Expect {storage.scratch} on {kind} nodes to be erased when they are shut down."


def _check_scratch(spec: NodeSpec, provider: CloudProvider, section: str) -> None:
    hint = f"To do without scratch space on these nodes, set `scratch=` in {section}."
    if reason := provider.explain_missing_disks(spec):
        raise FlavorError(f"`scratch` needs local disks on {spec.kind} nodes, but {reason}.", hint=hint)


def _check_access(cluster: ClusterRecord, spec: NodeSpec, provider: CloudProvider, section: str) -> None:
    storage = cluster.node_storage[spec.kind]
    if storage.key and provider.is_own_key(storage.key.id):
        raise ConfigurationError(
            f"`bucket_key_file` of {spec.kind} nodes holds the credentials that manage your cloud, which "
            "must never reach a node.",
            hint="Create a key that can access only the buckets.",
        )
    for bucket in storage.buckets:
        if bucket.access == "public" or (storage.key and storage.key.service == bucket.service):
            continue
        is_native = not (storage.endpoint and bucket.service == "s3")
        key = provider.find_identity_key(spec, bucket.service) if is_native else None
        if not (key and key.is_set):
            choices = "`bucket_key_file`"
            if key:
                place = "" if key.per_kind else f" in [cloud/{cluster.cloud.section}],"
                choices = f"`{key.name}`{place} or {choices}"
            raise ConfigurationError(
                f"The {spec.kind} nodes have no credentials for bucket {bucket.service}:{bucket.path}.",
                hint=f"Set {choices} in {section}. If anyone may read the bucket, append `:public` to it.",
            )
