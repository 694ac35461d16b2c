"""Clusters that grow and shrink while they are in use."""

from dataclasses import replace

import pytest
from tests.support.fakes import FakeCloud
from tests.support.snapshots import Snapshot

from elasticluster.engine.ports import Created
from elasticluster.engine.resize import choose_nodes
from elasticluster.exceptions import (
    CapacityError,
    CloudProviderError,
    ClusterError,
    ClusterSizeError,
    ConfigurationError,
    InstanceError,
    NodeNotFound,
)
from elasticluster.model import Failure, InstanceState, Layer, NodeRecord, NodeState, Verdict

NEW = ["compute003", "compute004"]


def with_new(cluster, names=NEW):
    spec = cluster.of_kind("compute")[0].spec
    return replace(cluster, nodes=(*cluster.nodes, *(NodeRecord(name=name, spec=spec) for name in names)))


def names(cluster):
    return [node.name for node in cluster.nodes]


class Clinging(FakeCloud):
    """Fails to destroy the instance whose ID is `cling`."""

    cling = ""

    def stop_instances(self, ids):
        failures = {i: InstanceError("It is locked.") for i in ids if i == self.cling}
        super().stop_instances([i for i in ids if i != self.cling])
        return failures


# -- grow ---------------------------------------------------------------------------------------------


def test_adding_nodes_creates_and_configures_only_the_new_nodes(world, cluster):
    before = world.start(cluster).cluster
    world.cloud.calls.clear()
    report = world.grow(with_new(before), NEW)
    assert report.verdict is Verdict.READY
    assert world.setup.jobs[-1].joining == tuple(NEW)
    assert [node for node in report.cluster.nodes if node.name not in NEW] == list(before.nodes)
    assert all(report.cluster.node(name).state is NodeState.READY for name in NEW)
    assert report.cluster.ready
    assert world.cloud.calls["create_instances"] == 1
    assert world.store.load("slurm") == report.cluster


def test_adding_a_node_makes_the_same_cloud_calls_at_any_cluster_size(world, new_cluster):
    counts = []
    for size in (2, 200):
        record = world.start(new_cluster(f"of{size}", compute=size)).cluster
        world.cloud.calls.clear()
        added = [f"compute{size + 1:03d}"]
        world.grow(with_new(record, added), added)
        counts.append(dict(world.cloud.calls))
    assert counts[0] == counts[1]


def test_adding_nodes_to_an_unconfigured_cluster_runs_a_full_setup(world, cluster):
    before = world.start(cluster, configure=False).cluster
    report = world.grow(with_new(before), NEW)
    assert report.verdict is Verdict.READY
    assert world.setup.jobs[-1].joining == ()


def test_nodes_added_without_setup_are_configured_by_the_next_setup(world, cluster):
    before = world.start(cluster).cluster
    report = world.grow(with_new(before), NEW, configure=False)
    assert report.verdict is Verdict.NOT_CONFIGURED
    assert report.cluster.node("compute003").state is NodeState.REACHABLE
    assert world.configure(report.cluster).verdict is Verdict.READY
    assert world.setup.jobs[-1].joining == ()


def test_adding_nodes_reports_previously_lost_nodes_without_changing_them(world, cluster):
    world.network.deaf["compute002"] = Failure(layer=Layer.LOGIN, message="denied")
    before = world.start(replace(cluster, min_nodes={"compute": 1})).cluster
    report = world.grow(with_new(before), NEW)
    assert report.verdict is Verdict.PARTLY_READY
    assert list(report.lost) == ["compute002"]
    assert report.cluster.node("compute002") == before.node("compute002")


def test_adding_nodes_does_not_evict_a_node_whose_setup_failed(world, cluster):
    world.setup.failing["compute002"] = "disk full"
    before = world.start(replace(cluster, min_nodes={"compute": 1})).cluster
    report = world.grow(with_new(before), NEW)
    assert world.setup.jobs[-1].joining == tuple(NEW)
    assert world.setup.jobs[-1].cluster.node("compute002").usable
    assert list(report.lost) == ["compute002"]


def test_new_node_that_fails_is_kept_for_the_next_start(world, cluster):
    before = world.start(cluster).cluster
    world.network.deaf["compute004"] = Failure(layer=Layer.LOGIN, message="denied")
    report = world.grow(with_new(before), NEW)
    assert report.verdict is Verdict.NOT_READY
    assert list(report.lost) == ["compute004"]
    assert len(world.cloud.machines) == 5
    world.network.deaf.clear()
    assert world.start(report.cluster).verdict is Verdict.READY
    assert len(world.cloud.machines) == 5


def test_rollback_of_a_failed_resize_removes_only_the_new_nodes(world, cluster):
    before = world.start(cluster).cluster
    world.network.deaf["compute004"] = Failure(layer=Layer.LOGIN, message="denied")
    report = world.grow(with_new(before), NEW, stop_on_failure=True)
    assert report.verdict is Verdict.NOT_READY
    assert report.lost["compute004"].message.startswith("denied")
    assert report.undone == tuple(NEW)
    assert replace(report.cluster, ledger=before.ledger) == before  # the new nodes' running time counts
    assert world.store.load("slurm") == report.cluster
    assert len(world.cloud.machines) == 3


def test_rejected_request_to_add_nodes_leaves_the_cluster_unchanged(world, cluster):
    before = world.start(cluster).cluster
    world.cloud.refused = CapacityError("No room.")
    with pytest.raises(CapacityError):
        world.grow(with_new(before), NEW)
    assert world.store.load("slurm") == before


def test_adding_or_removing_nodes_refreshes_node_addresses(world, cluster):
    before = world.start(cluster).cluster
    machine = world.cloud.machines[before.node("frontend001").instance_id]
    machine.instance = replace(machine.instance, ssh_port=4711)
    world.grow(with_new(before, NEW[:1]), NEW[:1])
    assert world.setup.jobs[-1].cluster.node("frontend001").ssh_port == 4711
    machine.instance = replace(machine.instance, ssh_port=4712)
    world.shrink(world.store.load("slurm"), NEW[:1])
    assert world.setup.jobs[-1].cluster.node("frontend001").ssh_port == 4712


def test_growing_a_paused_cluster_is_rejected(world, cluster, snapshot: Snapshot):
    before = world.pause(world.start(cluster).cluster)
    with snapshot.raises(ClusterError, "slurm", "frontend001", "compute001") as caught:
        world.grow(with_new(before), NEW)
    assert "elasticluster resume slurm" in caught.value.hint
    assert world.store.load("slurm") == before


# -- shrink -------------------------------------------------------------------------------------------


def test_removed_node_is_drained_before_its_instance_is_destroyed(world, cluster):
    before = world.start(cluster).cluster
    machines = []
    world.setup.meanwhile = lambda: machines.append(len(world.cloud.machines))
    after = world.shrink(before, ["compute001"])
    assert machines == [3]
    assert world.setup.jobs[-1].leaving == ("compute001",)
    assert world.setup.jobs[-1].wait_for_jobs
    assert names(after) == ["frontend001", "compute002"]
    assert world.store.load("slurm") == after
    assert after.ready
    assert len(world.cloud.machines) == 2
    assert not any(line.startswith("compute001 ") for line in world.known_hosts())


def test_forced_node_removal_does_not_wait_for_jobs(world, cluster):
    world.shrink(world.start(cluster).cluster, ["compute001"], force=True)
    assert not world.setup.jobs[-1].wait_for_jobs


def test_removing_a_node_without_setup_skips_draining(world, cluster):
    before = world.start(cluster).cluster
    jobs = len(world.setup.jobs)
    world.shrink(before, ["compute001"], configure=False)
    assert len(world.setup.jobs) == jobs
    assert len(world.cloud.machines) == 2


def test_node_that_cannot_be_drained_is_kept(world, cluster, snapshot: Snapshot):
    before = world.start(cluster).cluster
    world.setup.stubborn["compute001"] = "the controller does not answer"
    with pytest.raises(ClusterError) as caught:
        world.shrink(before, ["compute001", "compute002"])
    assert caught.value.message == snapshot("compute001")
    assert "--force" in caught.value.hint
    assert names(world.store.load("slurm")) == ["frontend001", "compute001"]
    assert len(world.cloud.machines) == 2
    world.shrink(world.store.load("slurm"), ["compute001"], force=True)
    assert names(world.store.load("slurm")) == ["frontend001"]


def test_next_start_retries_failed_instance_deletion(world, cluster, snapshot: Snapshot):
    world.cloud = Clinging(clock=world.cloud.clock)
    before = world.start(cluster).cluster
    world.cloud.cling = before.node("compute001").instance_id
    with snapshot.raises(ClusterError, "compute001"):
        world.shrink(before, ["compute001"])
    stored = world.store.load("slurm")
    assert stored.node("compute001").state is NodeState.LEAVING
    report = world.start(stored)
    assert report.verdict is Verdict.READY
    assert report.cluster.node("compute001").state is NodeState.LEAVING
    assert world.pause(report.cluster).node("compute001").state is NodeState.LEAVING
    world.cloud.cling = ""
    assert names(world.start(world.store.load("slurm")).cluster) == ["frontend001", "compute002"]
    assert len(world.cloud.machines) == 2


def test_node_marked_for_removal_does_not_make_setup_fail_the_minimum_node_count(world, cluster):
    before = world.start(replace(cluster, min_nodes={"compute": 2})).cluster
    leaving = replace(before.node("compute001"), state=NodeState.LEAVING)
    world.store.save(before.with_nodes(leaving))
    assert world.configure(world.store.load("slurm")).verdict is Verdict.READY


def test_pausing_destroys_nodes_marked_for_removal(world, cluster):
    before = world.start(cluster).cluster
    leaving = replace(before.node("compute001"), state=NodeState.LEAVING)
    world.store.save(before.with_nodes(leaving))
    assert names(world.pause(world.store.load("slurm"))) == ["frontend001", "compute002"]
    assert len(world.cloud.machines) == 2


def test_removing_an_unknown_node_is_rejected(world, cluster, snapshot: Snapshot):
    with snapshot.raises(NodeNotFound, "compute007"):
        world.shrink(world.start(cluster).cluster, ["compute007"])


def test_scheduler_is_queried_even_after_failed_setup(world, cluster):
    before = world.start(cluster).cluster
    world.setup.broken = "the playbook cannot be read"
    failed = world.configure(before)
    assert failed.verdict is Verdict.NOT_READY
    world.setup.working = {"compute002": "job 17"}
    assert choose_nodes(failed.cluster, world.tools, {"compute": 1}) == {"compute001": ""}
    world.setup.broken = ""
    world.grow(with_new(failed.cluster, NEW[:1]), NEW[:1])
    assert world.setup.jobs[-1].joining == ()  # all of them, since nobody knows how far it has come


def test_jobs_are_found_and_drained_after_setup_failed_on_every_node(world, cluster):
    before = world.start(cluster).cluster
    world.setup.failing = dict.fromkeys(names(before), "No package matching 'htpo'")
    failed = world.configure(before).cluster
    world.setup.working = {"compute002": "job 17"}
    assert choose_nodes(failed, world.tools, {"compute": 2}) == {"compute001": "", "compute002": "job 17"}
    world.shrink(failed, ["compute002"])
    job = world.setup.jobs[-1]
    assert (job.leaving, job.wait_for_jobs) == (("compute002",), True)
    assert all(node.usable for node in job.cluster.nodes)  # or the scheduler would drop the other workers


def test_setup_ignores_a_node_marked_for_removal(world, cluster):
    before = world.start(cluster).cluster
    leaving = replace(before.node("compute001"), state=NodeState.LEAVING)
    world.store.save(before.with_nodes(leaving))
    report = world.configure(world.store.load("slurm"))
    assert report.verdict is Verdict.READY
    assert report.lost == {}
    assert report.cluster.node("compute001").state is NodeState.LEAVING


def test_node_with_deleted_instance_can_be_removed(world, cluster):
    before = world.start(cluster).cluster
    world.cloud.machines.clear()
    assert names(world.shrink(before, ["compute001", "compute002"])) == ["frontend001"]


def test_removing_nodes_lowers_the_minimum_node_count_to_the_number_remaining(world, cluster):
    before = world.start(replace(cluster, min_nodes={"compute": 2})).cluster
    after = world.shrink(before, ["compute001"])
    assert after.min_nodes == {"compute": 1}
    assert world.configure(after).verdict is Verdict.READY


def test_essential_node_cannot_be_removed(world, cluster, snapshot: Snapshot):
    before = world.start(cluster).cluster
    world.setup.check = only_with("frontend001")
    with snapshot.raises(ClusterError, "frontend001"):
        world.shrink(before, ["frontend001"])
    assert world.store.load("slurm") == before
    assert len(world.cloud.machines) == 3


def only_with(name):
    def check(cluster):
        if cluster.node(name) is None:
            raise ConfigurationError("The master is missing.")

    return check


def test_reused_node_name_gets_new_host_keys(world, cluster):
    before = world.start(cluster).cluster
    after = world.shrink(before, ["compute001"])
    report = world.grow(with_new(after, ["compute001"]), ["compute001"])
    assert report.verdict is Verdict.READY
    assert report.cluster.node("compute001").host_keys != before.node("compute001").host_keys


# -- choosing nodes to remove -------------------------------------------------------------------------


def test_newest_idle_nodes_are_removed_first(world, new_cluster):
    record = world.start(new_cluster(compute=4)).cluster
    world.setup.working = {"compute004": "job 17", "compute001": "job 18"}
    assert choose_nodes(record, world.tools, {"compute": 1}) == {"compute003": ""}
    assert choose_nodes(record, world.tools, {"compute": 3}) == {
        "compute003": "",
        "compute002": "",
        "compute004": "job 17",
    }
    assert choose_nodes(record, world.tools, {"compute": 1}, ask=False) == {"compute004": ""}


def test_unusable_nodes_are_removed_first(world, cluster):
    world.network.deaf["compute001"] = Failure(layer=Layer.LOGIN, message="denied")
    record = world.start(replace(cluster, min_nodes={"compute": 1})).cluster
    assert choose_nodes(record, world.tools, {"compute": 1}) == {"compute001": ""}


def test_request_to_remove_zero_nodes_selects_no_nodes(world, cluster):
    assert choose_nodes(world.start(cluster).cluster, world.tools, {"compute": 0}) == {}


def test_removing_more_nodes_than_exist_is_rejected(world, cluster, snapshot: Snapshot):
    record = world.start(cluster).cluster
    with snapshot.raises(ClusterSizeError, "2", "compute", "3"):
        choose_nodes(record, world.tools, {"compute": 3})


# -- start --on-failure=stop --------------------------------------------------------------------------


def test_rollback_of_a_failed_start_destroys_the_new_cluster(world, cluster, snapshot: Snapshot):
    world.network.deaf["compute002"] = Failure(layer=Layer.LOGIN, message="denied")
    report = world.start(cluster, stop_on_failure=True, max_parallel=1)  # for predictable IDs
    assert report.verdict is Verdict.NOT_READY
    assert report.undone == ("frontend001", "compute001", "compute002")
    assert report.lost["compute002"].evidence == snapshot("i-0003")
    assert world.cloud.machines == {}
    assert world.cloud.shared == set()
    assert world.store.names() == []


def test_failed_start_rolls_back_only_new_instances(world, cluster):
    before = world.start(cluster).cluster
    world.cloud.halt(before.node("compute002").instance_id, InstanceState.TERMINATED)
    kept = {before.node(name).instance_id for name in ("frontend001", "compute001")}
    world.network.deaf["compute002"] = Failure(layer=Layer.LOGIN, message="denied")
    report = world.start(before, stop_on_failure=True)
    assert report.undone == ("compute002",)
    alive = {
        name
        for name, machine in world.cloud.machines.items()
        if machine.instance.state is not InstanceState.TERMINATED
    }
    assert alive == kept
    assert world.store.load("slurm").node("compute002").state is NodeState.PLANNED


def test_rollback_keeps_shared_resources_of_existing_cluster(world, cluster):
    before = world.start(cluster).cluster
    world.cloud.machines.clear()
    world.network.deaf["compute002"] = Failure(layer=Layer.LOGIN, message="denied")
    report = world.start(before, stop_on_failure=True)
    assert set(report.undone) == {node.name for node in cluster.nodes}
    assert world.cloud.machines == {}
    assert world.cloud.shared == {cluster.uuid}
    assert world.store.names() == ["slurm"]
    world.network.deaf.clear()
    assert world.start(world.store.load("slurm")).verdict is Verdict.READY


def test_rollback_finds_broken_instance_by_tags(world, cluster):
    class LosesReplies(FakeCloud):
        def create_instances(self, request):
            super().create_instances(request)
            return Created(failures=dict.fromkeys(request.names, InstanceError("No reply.")))

    before = world.start(cluster).cluster
    world.cloud.__class__ = LosesReplies
    world.cloud.ill["compute003"] = InstanceState.ERROR
    report = world.grow(with_new(before, NEW[:1]), NEW[:1], stop_on_failure=True)
    assert report.undone == ("compute003",)
    assert len(world.cloud.machines) == 3


def test_cloud_error_during_start_triggers_rollback(world, cluster):
    class Mute(FakeCloud):
        def host_keys(self, ids):
            raise CloudProviderError("The cloud is away.")

    world.cloud = Mute(clock=world.cloud.clock)
    with pytest.raises(CloudProviderError):
        world.start(cluster, stop_on_failure=True)
    assert world.cloud.machines == {}
    assert world.store.names() == []


def test_incomplete_rollback_keeps_the_record(world, cluster):
    world.cloud = Clinging(clock=world.cloud.clock)
    world.cloud.cling = "i-0002"
    world.network.deaf["compute002"] = Failure(layer=Layer.LOGIN, message="denied")
    report = world.start(cluster, stop_on_failure=True, max_parallel=1)  # for predictable IDs
    assert report.undone == ("frontend001", "compute002")
    assert world.store.names() == ["slurm"]
    world.cloud.cling = ""
    world.stop(world.store.load("slurm"))
    assert world.cloud.machines == {}
