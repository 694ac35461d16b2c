"""Volume syntax and node lookup."""

import pytest

from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec, VolumeSpec
from elasticluster.state.checks import changed_nodes


@pytest.mark.parametrize("text", ["a:100G:/data", "a:100GiB:/data/", "a : 100 gb : /data"])
def test_volume_accepts_common_spellings(text):
    assert str(VolumeSpec.parse(text)) == "a:100:/data"


@pytest.mark.parametrize(
    ("text", "field"),
    [
        ("my_data:10:/data", "my_data"),
        ("Results:10:/data", "Results"),
        ("a:5MB:/data", "5MB"),
        ("a:0:/data", "0"),
        ("a:1:data", "data"),
        ("a:1:/data:g p", "g p"),
    ],
)
def test_volume_error_identifies_the_invalid_field(text, field):
    with pytest.raises(ValueError, match=f"'{field}'"):
        VolumeSpec.parse(text)


def test_updating_one_node_does_not_iterate_over_all_nodes():
    reads = []

    class CountingNode(NodeRecord):
        def __getattribute__(self, name):
            reads.append(name)
            return super().__getattribute__(name)

    spec, ref = NodeSpec(kind="n", image_id="", image_user="", flavor=""), ComponentRef(type="")
    nodes = tuple(CountingNode(name=f"n{index}", spec=spec) for index in range(100))
    cluster = ClusterRecord(uuid="", name="c", template="c", cloud=ref, setup=ref, nodes=nodes)
    for index in range(100):
        node = NodeRecord(name=f"n{index}", spec=spec, instance_id="i")
        cluster = cluster.with_nodes(node)
        assert changed_nodes(cluster, [node.name]) == [node]
    assert len(reads) <= len(nodes)
    assert cluster.without(["n0"]).node("n1").name == "n1"
