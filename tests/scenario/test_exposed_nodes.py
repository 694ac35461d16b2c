"""The roles learn whether the nodes lack a cloud firewall."""

import pytest
from tests.support.fakes import FakeCloud, FakeNetwork, FakeSetup

from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import ignore
from elasticluster.engine.operation import Context
from elasticluster.engine.start import start_cluster
from elasticluster.exceptions import ThrottledError
from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec
from elasticluster.naming import new_uuid
from elasticluster.state.store import DiskStore


class MixedCloud(FakeCloud):
    def has_cloud_firewall(self, spec):
        if spec.kind == "unknown":
            raise ThrottledError("Too many requests.")
        return spec.kind != "open"


@pytest.mark.parametrize(("kind", "is_exposed"), [("guarded", False), ("open", True), ("unknown", True)])
def test_all_nodes_are_exposed_unless_each_is_known_to_have_a_firewall(tmp_path, kind, is_exposed):
    kinds = ("frontend", kind)
    specs = [NodeSpec(kind=name, image_id="debian", image_user="debian", flavor="small") for name in kinds]
    cluster = ClusterRecord(
        uuid=new_uuid(),
        name="lab",
        template="lab",
        cloud=ComponentRef(type="fake"),
        setup=ComponentRef(type="fake"),
        kinds=kinds,
        nodes=tuple(NodeRecord(name=f"{spec.kind}001", spec=spec) for spec in specs),
    )
    cloud, setup = MixedCloud(), FakeSetup()
    context = Context(
        provider=cloud,
        prober=FakeNetwork(),
        load_setup=lambda: setup,
        store=DiskStore(tmp_path),
        clock=cloud.clock,
        tell=ignore,
    )
    start_cluster(cluster, context, StartOptions())
    assert ["exposed" in facts for facts in setup.jobs[-1].node_vars.values()] == [is_exposed] * 2
