"""A cluster record that uses every kind of value that a store must preserve."""

from __future__ import annotations

from dataclasses import replace

from elasticluster.model import ClusterRecord, ComponentRef, Failure, Layer, NodeRecord, NodeSpec, NodeState

SPEC = NodeSpec(kind="compute", image_id="debian-13", image_user="debian", flavor="2cpu-4ram")
NODE = NodeRecord(name="compute001", spec=SPEC)
LOST = Failure(layer=Layer.LOGIN, message="no such user", evidence="line one\nline two")
CLUSTER = ClusterRecord(
    uuid="11111111-2222-3333-4444-555555555555",
    name="slurm",
    template="slurm",
    created=1700000000.5,
    cloud=ComponentRef(type="docker", args={"network": None, "ports": [22, 80]}),
    setup=ComponentRef(type="ansible", section="setup/slurm"),
    kinds=("frontend", "compute"),
    nodes=(NODE, replace(NODE, name="compute002", host_keys=("ssh-ed25519 AAAA",), failure=LOST)),
    min_nodes={"compute": 1},
    secrets={"munge_key": "s3cret"},
    extra={"deep": {"list": [1, 2.5, True, None, "ü\ud800\n"]}},
)


def running(name: str) -> NodeRecord:
    return replace(NODE, name=name, state=NodeState.RUNNING, instance_id=f"i-{name}")
