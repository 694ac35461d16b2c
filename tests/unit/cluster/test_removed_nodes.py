"""Instances of removed nodes remain tracked and can still be destroyed."""

import copy

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cluster import Cluster
from elasticluster.exceptions import CloudProviderError, InstanceError, NodeNotFound
from elasticluster.model import NodeState
from elasticluster.providers import AbstractCloudProvider, AbstractSetupProvider

KIND = ("debian-13", "debian", "1cpu-1ram", "default")


class Cloud(AbstractCloudProvider):
    """A third-party cloud that stores instances as files, so that all processes see them."""

    stuck = False

    def __init__(self, folder):
        self.folder = folder

    @property
    def running(self):
        return sorted(path.name for path in self.folder.iterdir())

    def start_instance(self, *given, node_name, **named):
        (self.folder / node_name).touch()
        return node_name

    def stop_instance(self, instance_id):
        if self.stuck:
            raise InstanceError("try again later")
        (self.folder / instance_id).unlink()

    def pause_instance(self, instance_id):
        raise AssertionError

    def get_ips(self, instance_id):
        return ["192.0.2.1"]

    def is_instance_running(self, instance_id):
        return (self.folder / instance_id).exists()


class Setup(AbstractSetupProvider):
    """Does nothing."""

    def setup_cluster(self, cluster):
        return True

    def cleanup(self):
        pass


@pytest.fixture
def cloud(tmp_path):
    (tmp_path / "machines").mkdir()
    return Cloud(tmp_path / "machines")


@pytest.fixture
def cluster(cloud, tmp_path):
    """A running cluster with a frontend and three compute nodes."""
    made = Cluster("c", cloud_provider=cloud, setup_provider=Setup())
    made.add_node("frontend", *KIND)
    made.add_nodes("compute", 3, *KIND)
    made.launch([node.name for node in made.get_all_nodes()])
    return made


def reload_cluster(cluster):
    """Reload the cluster from storage, as another process would."""
    again = cluster.repository.get("c")
    again.cloud_provider = Cloud(cluster.cloud_provider.folder)
    return again


def _pop(cluster):
    cluster.nodes["compute"].pop()


def _delete(cluster):
    del cluster.nodes["compute"][2]


def _slice(cluster):
    cluster.nodes["compute"][2:] = []


def _reassign(cluster):
    cluster.nodes["compute"] = cluster.nodes["compute"][:2]


def _reassign_all(cluster):
    cluster.nodes = {kind: nodes[:2] for kind, nodes in cluster.nodes.items()}


def _remove(cluster):
    cluster.remove_node(cluster.get_node_by_name("compute003"))


WAYS = (_pop, _delete, _slice, _reassign, _reassign_all, _remove)


@pytest.mark.parametrize("take_out", WAYS)
def test_removed_node_can_be_stopped(cluster, cloud, take_out):
    node = cluster.get_node_by_name("compute003")
    take_out(cluster)
    assert (node.is_alive(), cloud.running[-2:]) == (True, ["c-compute003", "c-frontend001"])
    node.stop()
    assert cloud.running == ["c-compute001", "c-compute002", "c-frontend001"]
    assert (node.instance_id, node.is_alive()) == (None, False)
    assert [one.name for one in cluster.nodes["compute"]] == ["compute001", "compute002"]
    assert [one.name for one in reload_cluster(cluster).nodes["compute"]] == ["compute001", "compute002"]


@pytest.mark.parametrize("take_out", WAYS)
def test_stopping_the_cluster_destroys_instances_of_removed_nodes(cluster, cloud, take_out):
    take_out(cluster)
    cluster.repository.save_or_update(cluster)
    again = reload_cluster(cluster)
    assert [node.name for node in again.nodes["compute"]] == ["compute001", "compute002"]
    assert again.record.node("compute003").state is NodeState.REMOVED
    again.stop()
    assert cloud.running == []


def test_entire_node_kind_can_be_removed_and_stopped(cluster, cloud):
    nodes = cluster.nodes.pop("compute")
    for node in nodes:
        node.stop()
    assert (cloud.running, list(cluster.nodes)) == (["c-frontend001"], ["frontend"])


def test_node_list_reference_stays_valid_after_update(cluster, cloud):
    compute = cluster.nodes["compute"]
    cluster.update()
    compute.pop().stop()
    assert [node.name for node in cluster.nodes["compute"]] == ["compute001", "compute002"]


def test_nodes_can_be_removed_while_iterating(cluster, cloud):
    for node in cluster.nodes["compute"]:
        cluster.remove_node(node)
        node.stop()
    assert cloud.running == ["c-frontend001"]


def test_removed_node_keeps_its_name_reserved_until_stopped(cluster, cloud):
    frontend = cluster.nodes["frontend"].pop()
    cluster.launch([node.name for node in cluster.get_all_nodes()])
    assert len(cloud.running) == 4
    assert cluster.get_ssh_to_node().name == "compute001"
    assert cluster.add_node("frontend", *KIND).name == "frontend002"
    frontend.stop()
    assert cluster.add_node("frontend", *KIND).name == "frontend001"


def test_failed_node_stop_is_reported_and_can_be_retried(cluster, cloud, snapshot: Snapshot):
    node = cluster.nodes["compute"].pop()
    cloud.stuck = True
    with snapshot.raises(CloudProviderError, "c-compute003"):
        node.stop()
    cloud.stuck = False
    assert len(cluster.nodes["compute"]) == 2
    node.stop()
    assert len(cloud.running) == 3


def test_removed_node_can_be_added_back(cluster, cloud):
    node = cluster.nodes["compute"].pop()
    before = node.record
    cluster.update()
    cluster.nodes["compute"].append(node)
    assert cluster.record.node("compute003") == before


@pytest.mark.parametrize("verb", ["start", "pause"])
def test_removed_node_rejects_operations_other_than_stop(cluster, verb, snapshot: Snapshot):
    node = cluster.nodes["compute"].pop()
    with pytest.raises(NodeNotFound) as caught:
        getattr(node, verb)()
    assert str(caught.value) == snapshot("compute003", "c", "cluster.nodes")


def test_stopping_a_node_again_does_not_affect_its_replacement(cluster, cloud):
    old = cluster.nodes["compute"].pop()
    old.stop()
    cluster.add_node("compute", *KIND).start()
    old.stop()
    assert "c-compute003" in cloud.running


def test_stopping_a_copied_node_raises_node_not_found(cluster, snapshot: Snapshot):
    with snapshot.raises(NodeNotFound, "compute001", "c"):
        copy.copy(cluster.nodes["compute"][0]).stop()


def test_removing_nodes_before_start_lowers_min_nodes(cloud):
    cluster = Cluster("c", cloud_provider=cloud, setup_provider=Setup())
    cluster.add_nodes("compute", 2, *KIND)
    cluster.update_config({"min_nodes": {"compute": 2}})
    cluster.nodes["compute"].clear()
    cluster.start()
    assert cloud.running == []
