"""The inventory entries and footprint of the role that mounts scratch space and buckets.

The role is listed among the systems only if a cluster uses it, so that other clusters run no task for it. It
then runs on every node, because a scheduler's job hooks must exist on all of its workers.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import asdict

from elasticluster.engine.interfaces.hosts import Footprint
from elasticluster.engine.ports import SetupJob
from elasticluster.model import ClusterRecord, Json, NodeRecord, NodeStorage

ROLE = "elasticluster_storage"


def list_storage_systems(cluster: ClusterRecord) -> list[dict[str, Json]]:
    """Return the role's entry for ``elasticluster.systems``, if the cluster needs it."""
    unused: dict[str, Json] = {"answers": "", "status": "", "unauthenticated_ports": []}
    entry = {"name": ROLE, "groups": [ROLE], "verbs": ["install", "main"], **unused}
    return [entry] if cluster.node_storage else []


def build_storage_group(cluster: ClusterRecord, nodes: Iterable[NodeRecord]) -> dict[str, Json]:
    return {ROLE: {"hosts": {node.name: {} for node in nodes}}} if cluster.node_storage else {}


def describe_storage(job: SetupJob) -> dict[str, Json]:
    """Return ``elasticluster.storage``: the settings by node kind, without the keys."""
    return {
        kind: {
            "scratch": storage.scratch,
            "local_disks": asdict(job.local_disks),
            "buckets": [{**asdict(item), "path": hide_templates(item.path)} for item in storage.buckets],
            "endpoint": storage.endpoint,
            "region": storage.region,
        }
        for kind, storage in job.cluster.node_storage.items()
    }


def hide_templates(path: str) -> str:
    """Percent-encode whatever Ansible would evaluate. The role's program decodes it."""
    return path.replace("%", "%25").replace("{", "%7B")


def add_bucket_keys(
    hosts: dict[str, Json], cluster: ClusterRecord, nodes: Iterable[NodeRecord]
) -> dict[str, Json]:
    """Return the host variables in `hosts`, plus the key of each node's own kind. Images get none."""
    keys = {
        node.name: {**hosts.get(node.name, {}), "elasticluster_storage_key": asdict(key)}
        for node in nodes
        if (key := cluster.node_storage.get(node.kind, NodeStorage()).key) and not cluster.bake
    }
    return hosts | keys


def describe_footprint(cluster: ClusterRecord, kind: str) -> Footprint:
    """Return what the role changes on an existing host, beyond the units and settings of every node."""
    if not cluster.node_storage:
        return Footprint()
    mounts = tuple(bucket.mount for bucket in cluster.node_storage.get(kind, NodeStorage()).buckets)
    return Footprint(
        services=("elasticluster-storage.target",),
        files=(
            "/etc/apparmor.d/local/fusermount3",
            "/etc/systemd/system/*.service.d/elasticluster-storage.conf",
            "/usr/local/libexec/elasticluster-storage",
        ),
        changes=(f"buckets: mounted at {', '.join(mounts)}",) if mounts else (),
    )
