"""Clusters that have lost their record and can only be found by their tags."""

from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.fakes import FakeCloud
from tests.support.snapshots import Snapshot

from elasticluster.engine import orphans
from elasticluster.exceptions import InstanceError, KeypairError
from elasticluster.model import Instance, InstanceState, NodeState, Tags, Verdict
from elasticluster.state.store import DiskStore

SPECS = ("frontend", "compute")


def specs(cluster):
    return {kind: cluster.of_kind(kind)[0].spec for kind in SPECS}


def base(cluster):
    return replace(cluster, uuid="other", nodes=(), kinds=SPECS)


def lose_the_record(world, cluster):
    """Delete a cluster's record but keep its key."""
    key = Path(world.store.key_pair(cluster).private_path)
    text = key.read_text()
    world.store.delete(cluster.name)
    key.write_text(text)
    key.chmod(0o600)


@pytest.mark.parametrize("tags_each", [True, False], ids=["own tags", "tags of the batch"])
def test_adopted_cluster_can_be_started_and_stopped(world, cluster, tags_each):
    world.cloud = FakeCloud(clock=world.cloud.clock, tags_each=tags_each)
    before = world.start(replace(cluster, owner="me@here/1", created=1e9)).cluster
    lose_the_record(world, before)
    (orphan,) = orphans.find(world.cloud)
    record = orphans.rebuild(orphan, base(cluster), specs(cluster))
    assert (record.uuid, record.owner, record.created) == (before.uuid, "me@here/1", 1e9)
    assert {node.name: node.instance_id for node in record.nodes} == {
        node.name: node.instance_id for node in before.nodes
    }
    assert record.kinds == SPECS
    assert record.adopted
    assert world.start(record).verdict is Verdict.READY
    assert len(world.cloud.machines) == 3
    world.stop(world.store.load("slurm"))
    assert world.cloud.machines == {}
    assert world.cloud.shared == set()


def test_adopted_cluster_without_its_key_can_be_stopped_but_not_started(world, cluster, snapshot: Snapshot):
    world.start(cluster)
    world.store.delete("slurm")
    (orphan,) = orphans.find(world.cloud)
    record = orphans.rebuild(orphan, base(cluster), specs(cluster))
    world.store.save(record)
    with snapshot.raises(KeypairError, "slurm") as caught:
        world.start(record)
    assert "stop" in caught.value.hint
    world.stop(world.store.load("slurm"))
    assert world.cloud.machines == {}


def test_paused_instances_are_adopted_as_paused_nodes(world, cluster):
    world.pause(world.start(cluster).cluster)
    (orphan,) = orphans.find(world.cloud)
    record = orphans.rebuild(orphan, base(cluster), specs(cluster))
    assert {node.state for node in record.nodes} == {NodeState.PAUSED}


def test_removing_one_orphaned_cluster_leaves_another_orphaned_cluster_intact(world, cluster, new_cluster):
    world.start(cluster)
    other = world.start(new_cluster("other")).cluster
    first, second = orphans.find(world.cloud)
    assert [first.tags.name, second.tags.name] == ["other", "slurm"]
    assert orphans.remove(second, world.cloud) == {}
    assert {machine.instance.tags.uuid for machine in world.cloud.machines.values()} == {other.uuid}
    assert world.cloud.shared == {other.uuid}


def test_orphaned_shared_resources_are_found_even_if_no_instances_remain(world, cluster):
    world.cloud.prepare(cluster, world.store.key_pair(cluster))
    (orphan,) = orphans.find(world.cloud)
    assert (orphan.tags.uuid, orphan.instances) == (cluster.uuid, ())
    orphans.remove(orphan, world.cloud)
    assert orphans.find(world.cloud) == []


def test_shared_resources_are_kept_while_an_instance_remains(world, cluster):
    class Clinging(FakeCloud):
        def stop_instances(self, ids):
            return {ids[0]: InstanceError("It is locked.")}

    world.cloud = Clinging(clock=world.cloud.clock)
    world.start(cluster)
    (orphan,) = orphans.find(world.cloud)
    assert orphans.remove(orphan, world.cloud) == {orphan.instances[0].id: "It is locked."}
    assert world.cloud.shared == {cluster.uuid}


def tagged(uuid="8d4ed781-364b-4b97-83d8-4654b2e7d049", **tags):
    given = {"name": "slurm", "template": "slurm", "owner": "me", "created": "2026-01-02T03:04:05+00:00"}
    return Instance(id="i-1", state=InstanceState.RUNNING, tags=Tags(uuid=uuid, **(given | tags)))


def test_terminated_instances_are_not_orphans():
    gone = replace(tagged(), state=InstanceState.TERMINATED)
    assert orphans.group_by_cluster([gone], []) == []


def test_instance_tags_with_a_malformed_cluster_uuid_are_flagged_as_forged():
    (forged,) = orphans.group_by_cluster([tagged(uuid="hello")], [])
    assert forged.forged
    (genuine,) = orphans.group_by_cluster([tagged()], [])
    assert not genuine.forged


@pytest.mark.parametrize(
    ("created", "seconds"),
    [("2026-01-02T03:04:05+00:00", 1767323045), ("2026-01-02T03:04:05", 1767323045), ("yesterday", None)],
)
def test_creation_time_is_parsed_from_tag_if_valid(created, seconds):
    (orphan,) = orphans.group_by_cluster([tagged(created=created)], [])
    assert orphan.created == seconds


def test_invalid_and_duplicate_node_names_are_replaced(cluster):
    machines = [
        replace(tagged(kind="compute", node=name), id=f"i-{number}")
        for number, name in enumerate(["compute001", "compute001", "No Name", ""])
    ]
    (orphan,) = orphans.group_by_cluster(machines, [])
    record = orphans.rebuild(orphan, base(cluster), specs(cluster))
    assert sorted(node.name for node in record.nodes) == [
        "compute001",
        "compute002",
        "compute003",
        "compute004",
    ]
    assert record.node("compute001").instance_id == "i-0"


def test_node_with_unknown_kind_can_be_adopted_and_stopped(world, cluster):
    world.start(cluster)
    (orphan,) = orphans.find(world.cloud)
    record = orphans.rebuild(orphan, base(cluster), {"frontend": cluster.nodes[0].spec})
    assert record.node("compute001").spec.image_user == "debian"
    world.store.delete("slurm")
    world.store.save(record)
    world.stop(record)
    assert world.cloud.machines == {}


def test_ssh_key_pair_is_moved_to_the_new_name_of_a_renamed_cluster(tmp_path, cluster):
    store = DiskStore(tmp_path)
    public = store.key_pair(cluster).public_path
    before = Path(public).read_text()
    store.take_key("slurm", "other")
    after = store.key_pair(replace(cluster, name="other", nodes=(running(cluster.nodes[0]),)))
    assert Path(after.public_path).read_text() == before
    assert not Path(public).exists()
    store.take_key("nobody", "other")  # there is none
    assert Path(after.public_path).exists()


def running(node):
    return replace(node, instance_id="i-1", batch="b")
