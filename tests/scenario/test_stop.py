"""The `stop` operation and its failure modes."""

from dataclasses import replace

import pytest
from tests.support.fakes import FakeCloud
from tests.support.snapshots import Snapshot

from elasticluster.engine.stop import destroy_nodes, read_stop_plan
from elasticluster.exceptions import InstanceError, SubnetError
from elasticluster.model import NodeState


class Clinging(FakeCloud):
    """Fails to destroy the instance whose ID is `cling`."""

    cling = ""

    def stop_instances(self, ids):
        failures = {i: InstanceError("It is locked.") for i in ids if i == self.cling}
        super().stop_instances([i for i in ids if i != self.cling])
        return failures


def test_stop_removes_all_resources(world, cluster):
    report = world.stop(world.start(cluster).cluster)
    assert report == {}
    assert world.cloud.machines == {}
    assert world.cloud.shared == set()
    assert world.store.names() == []


def test_stop_destroys_unrecorded_instances(world, cluster):
    world.start(cluster)
    world.stop(cluster)
    assert world.cloud.machines == {}


def test_stop_touches_no_other_cluster(world, cluster, new_cluster):
    other = world.start(new_cluster("other")).cluster
    world.stop(world.start(cluster).cluster)
    assert {machine.instance.tags.uuid for machine in world.cloud.machines.values()} == {other.uuid}
    assert world.cloud.shared == {other.uuid}
    assert world.store.names() == ["other"]


def test_stop_keeps_record_while_instances_remain(world, cluster):
    world.cloud = Clinging(clock=world.cloud.clock)
    record = world.start(cluster).cluster
    world.cloud.cling = record.node("compute001").instance_id
    report = world.stop(record)
    assert report == {"compute001": "It is locked."}
    assert world.store.names() == ["slurm"]
    world.cloud.cling = ""
    assert world.stop(world.store.load("slurm")) == {}
    assert world.cloud.machines == {}


def test_forced_stop_deletes_record_and_reports_leftovers(world, cluster):
    world.cloud = Clinging(clock=world.cloud.clock)
    record = world.start(cluster).cluster
    world.cloud.cling = record.node("compute001").instance_id
    report = world.stop(record, force=True)
    assert report == {"compute001": "It is locked."}
    assert world.store.names() == []
    assert len(world.cloud.machines) == 1


def test_stop_keeps_record_while_shared_resources_remain(world, cluster, snapshot: Snapshot):
    class Stubborn(FakeCloud):
        def release(self, cluster):
            raise SubnetError("The network is in use.")

    record = world.start(cluster).cluster
    stubborn = Stubborn(clock=world.cloud.clock)
    stubborn.machines = world.cloud.machines
    world.cloud = stubborn
    assert [*world.stop(record).items()] == [(snapshot(), "The network is in use.")]
    assert world.store.names() == ["slurm"]


def test_stop_is_idempotent(world, cluster):
    record = world.start(cluster).cluster
    world.stop(record)
    assert world.stop(record) == {}


def test_dry_run_lists_instances_without_destroying_them(world, cluster):
    record = world.start(cluster).cluster
    plan = read_stop_plan(record, world.tools)
    assert len(plan.instances) == 3
    assert len(world.cloud.machines) == 3


def test_stop_with_wait_returns_once_instances_are_gone(world, cluster):
    class Slow(FakeCloud):
        going, gone_at = (), 0.0

        def stop_instances(self, ids):
            self.going, self.gone_at = ids, self.clock.now() + 30
            return {}

        def list_instances(self, cluster=None):
            if self.going and self.clock.now() >= self.gone_at:
                super().stop_instances(self.going)
            return super().list_instances(cluster)

    world.cloud = Slow(clock=world.cloud.clock)
    record = world.start(cluster).cluster
    assert world.stop(record, wait=True) == {}
    assert world.cloud.gone_at <= world.cloud.clock.now() < world.cloud.gone_at + 30
    assert (world.cloud.machines, world.store.names()) == ({}, [])


def test_stop_keeps_record_if_wait_times_out(world, cluster, snapshot: Snapshot):
    class Slow(FakeCloud):
        def stop_instances(self, ids):
            return {}

    world.cloud = Slow(clock=world.cloud.clock)
    record = world.start(cluster).cluster
    report = world.stop(record, wait=True)
    assert report["compute001"] == snapshot("600")
    assert world.store.names() == ["slurm"]


def test_forced_stop_uses_recorded_ids_if_listing_fails(world, cluster, snapshot: Snapshot):
    class Mute(FakeCloud):
        mute = False

        def list_instances(self, cluster=None):
            if self.mute:
                raise InstanceError("No listing today.")
            return super().list_instances(cluster)

    world.cloud = Mute(clock=world.cloud.clock)
    record = world.start(cluster).cluster
    world.cloud.mute = True
    with pytest.raises(InstanceError):
        world.stop(record)
    assert world.store.names() == ["slurm"]
    assert [*world.stop(record, force=True).items()] == [(snapshot(), "No listing today.")]
    assert world.cloud.machines == {}
    assert world.store.names() == []


def test_destroying_one_node_does_not_wait_for_other_nodes(world, cluster):
    record = world.start(cluster).cluster
    began = world.cloud.clock.seconds
    left = destroy_nodes(record, world.tools, ["compute001"], wait=True)
    assert left.node("compute001").instance_id is None
    assert len(world.cloud.machines) == 2
    assert world.cloud.clock.seconds == began


@pytest.mark.parametrize("state", [NodeState.REMOVED, NodeState.LEAVING])
def test_node_marked_for_removal_is_dropped_from_the_record_once_destroyed(world, cluster, state):
    record = world.start(cluster).cluster
    record = record.with_nodes(replace(record.node("compute002"), state=state))
    assert destroy_nodes(record, world.tools, ["compute002"]).node("compute002") is None
    assert len(world.cloud.machines) == 2


def test_node_marked_as_removed_keeps_its_instance_until_stop(world, cluster):
    record = world.start(cluster).cluster
    removed = replace(record.node("compute002"), state=NodeState.REMOVED)
    report = world.start(record.with_nodes(removed))
    assert (report.lost, report.cluster.node("compute002")) == ({}, removed)
    assert len(world.cloud.machines) == 3
    world.stop(world.store.load("slurm"))
    assert world.cloud.machines == {}


@pytest.mark.parametrize(("compute", "intervals"), [(2, 2), (300, 8)])
def test_stopping_waits_for_instances_from_an_interrupted_launch_to_appear(
    world, new_cluster, compute, intervals
):
    """Their ids were never learnt, and the cloud lists them only after some seconds; of many after more."""

    class Late(FakeCloud):
        listed_at = 0.0

        def list_instances(self, cluster=None):
            return super().list_instances(cluster) if self.clock.now() >= self.listed_at else []

    world.cloud = Late(clock=world.cloud.clock)
    record = world.start(new_cluster(compute=compute)).cluster
    unknown = {"instance_id": None, "public_ip": None, "private_ip": None, "state": NodeState.CREATING}
    cut = [replace(node, **unknown) for node in record.nodes if node.kind == "compute"]
    world.cloud.listed_at = world.cloud.clock.now() + intervals * world.cloud.polling_interval
    assert world.stop(record.with_nodes(*cut)) == {}
    assert (world.cloud.machines, world.store.names()) == ({}, [])


def test_stop_does_not_wait_for_instances_never_created(world, cluster):
    world.cloud.broken["compute001"] = InstanceError("There is no room.")
    record = world.start(cluster).cluster
    began = world.cloud.clock.now()
    assert world.stop(record) == {}
    assert world.cloud.clock.now() == began
