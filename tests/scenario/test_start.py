"""The `start` operation and its failure modes."""

import time
from dataclasses import replace

import pytest
from tests.support.fakes import FakeCloud, host_key
from tests.support.snapshots import Snapshot

from elasticluster.engine.configure import StartOptions
from elasticluster.engine.events import NodeDone, Notice, Phase, PhaseStarted, Warned
from elasticluster.engine.start import (
    check_start,
    create_nodes,
    read_start_plan,
    refresh_cluster,
    start_cluster,
)
from elasticluster.engine.stop import pause_cluster_nodes
from elasticluster.exceptions import (
    CapacityError,
    ClusterError,
    ClusterNotFound,
    ConfigurationError,
    CredentialsError,
    FlavorError,
    QuotaError,
    ThrottledError,
)
from elasticluster.model import Failure, InstanceState, Layer, NodeState, Verdict

PHASES = [Phase.PREFLIGHT, Phase.CREATE, Phase.BOOT, Phase.CONNECT, Phase.SETUP]


def states(report):
    return {node.name: node.state for node in report.cluster.nodes}


def test_start_brings_every_node_to_ready(world, cluster):
    report = world.start(cluster)
    assert report.verdict is Verdict.READY
    assert set(states(report).values()) == {NodeState.READY}
    assert world.store.load("slurm") == report.cluster
    assert [event.phase for event in world.told(PhaseStarted)] == PHASES


def test_start_pins_host_keys_provided_by_cloud(world, cluster):
    report = world.start(cluster)
    assert [node.host_keys for node in report.cluster.nodes] == [
        (host_key(node.instance_id),) for node in report.cluster.nodes
    ]
    lines = world.network.known_hosts[world.store.known_hosts_path("slurm")]
    assert len(lines) == 3


def test_host_keys_are_trusted_on_first_use_if_the_cloud_does_not_provide_them(
    world, cluster, snapshot: Snapshot
):
    world.cloud.delivers_host_keys = False
    report = world.start(cluster)
    assert report.cluster.nodes[0].host_keys == ("ssh-ed25519 SEEN-AT-frontend001",)
    texts = [event.text for event in world.events if hasattr(event, "text")]
    assert snapshot(3, "keys") in texts


def test_second_start_keeps_existing_instances(world, cluster):
    first = world.start(cluster).cluster
    again = world.start(first).cluster
    assert [node.instance_id for node in again.nodes] == [node.instance_id for node in first.nodes]
    assert world.cloud.calls["create_instances"] == 2


@pytest.mark.parametrize("compute", [2, 200])
def test_number_of_cloud_calls_is_independent_of_cluster_size(world, new_cluster, compute):
    world.start(new_cluster(compute=compute))
    assert world.cloud.calls["create_instances"] == 2
    assert world.cloud.calls["list_instances"] <= 12
    assert world.cloud.calls["host_keys"] == 1


def test_start_without_setup_leaves_the_cluster_unconfigured(world, cluster):
    report = world.start(cluster, configure=False)
    assert report.verdict is Verdict.NOT_CONFIGURED
    assert set(states(report).values()) == {NodeState.REACHABLE}
    assert world.setup.jobs == []


def test_launch_request_is_saved_before_the_cloud_is_called(world, cluster):
    stored = []

    class Watching(FakeCloud):
        def create_instances(self, request):
            record = world.store.load("slurm")
            stored.extend(
                (record.node(n).state, record.node(n).batch == request.token) for n in request.names
            )
            return super().create_instances(request)

    world.cloud = Watching(clock=world.cloud.clock)
    world.start(cluster)
    assert stored == [(NodeState.CREATING, True)] * 3


def test_start_recovers_instances_after_crash_during_create_call(world, cluster):
    class Crashing(FakeCloud):
        crashing = True

        def create_instances(self, request):
            made = super().create_instances(request)
            if self.crashing:
                raise KeyboardInterrupt
            return made

    world.cloud = Crashing(clock=world.cloud.clock, tags_each=False)
    with pytest.raises(KeyboardInterrupt):
        world.start(cluster, max_parallel=1)
    world.cloud.crashing = False
    report = world.start(world.store.load("slurm"))
    assert report.verdict is Verdict.READY
    assert len(world.cloud.machines) == 3


class SlowCloud(FakeCloud):
    """Interrupts a command, and carries out its first request only when the next command sends one."""

    interrupting = True
    interrupted = None
    late = ()

    def create_instances(self, request):
        if self.interrupting:
            self.interrupted = self.interrupted or request
            raise KeyboardInterrupt
        self.late = self.late or super().create_instances(self.interrupted).instances
        return super().create_instances(request)


def interrupt_start(world, cluster, **options):
    world.cloud = SlowCloud(clock=world.cloud.clock, **options)
    with pytest.raises(KeyboardInterrupt):
        world.start(cluster, max_parallel=1)
    world.cloud.interrupting = False
    return world.store.load("slurm")


@pytest.mark.parametrize("tags_each", [True, False])
def test_duplicate_instance_from_an_interrupted_start_is_destroyed(world, cluster, tags_each):
    report = world.start(interrupt_start(world, cluster, tags_each=tags_each), max_parallel=1)
    (duplicate,) = world.cloud.late
    assert report.verdict is Verdict.READY
    assert set(world.cloud.machines) == {node.instance_id for node in report.cluster.nodes}
    assert any(duplicate.id in event.text for event in world.told(Notice))


def test_existing_instance_that_matches_no_node_is_kept(world, cluster):
    stored = interrupt_start(world, cluster)
    request = replace(world.cloud.interrupted, names=("compute009",))
    (stray,) = FakeCloud.create_instances(world.cloud, request).instances
    world.start(stored, max_parallel=1)
    assert stray.id in world.cloud.machines


def test_start_keeps_recorded_instance_missing_from_one_listing(world, new_cluster):
    world.cloud.broken["compute002"] = QuotaError("No cores left.")  # it shares a request with compute001
    cluster = world.start(new_cluster(min_nodes={"compute": 1})).cluster
    omitted, list_all = cluster.node("compute001").instance_id, world.cloud.list_instances

    def omit_once(uuid):
        world.cloud.list_instances = list_all
        return [instance for instance in list_all(uuid) if instance.id != omitted]

    world.cloud.list_instances = omit_once
    assert world.start(cluster).cluster.node("compute001").instance_id != omitted
    assert omitted in world.cloud.machines


def test_failure_to_destroy_duplicate_only_warns(world, cluster):
    stored = interrupt_start(world, cluster)
    world.cloud.stop_instances = lambda ids: dict.fromkeys(ids, ThrottledError("Slow down."))
    assert world.start(stored, max_parallel=1).verdict is Verdict.READY
    assert world.cloud.late[0].id in world.told(Warned)[-1].text


def test_failed_node_creation_does_not_block_other_nodes(world, new_cluster, snapshot: Snapshot):
    world.cloud.broken["compute001"] = QuotaError("Quota of 2 instances reached.")
    report = world.start(new_cluster(min_nodes={"compute": 1}))
    assert report.verdict is Verdict.PARTLY_READY
    assert str(report.lost["compute001"]) == snapshot("2")
    assert states(report)["compute002"] is NodeState.READY


def test_cluster_below_minimum_is_kept_but_not_configured(world, cluster, snapshot: Snapshot):
    world.cloud.broken["compute001"] = QuotaError("Quota of 2 instances reached.")
    report = world.start(cluster)
    assert report.verdict is Verdict.NOT_READY
    assert report.error == snapshot("1", "2", "compute")
    assert world.setup.jobs == []
    assert len(world.cloud.machines) == 2


def test_start_creates_missing_node_after_quota_increase(world, cluster):
    world.cloud.broken["compute001"] = QuotaError("Quota of 2 instances reached.")
    first = world.start(cluster)
    world.cloud.broken.clear()
    report = world.start(first.cluster)
    assert report.verdict is Verdict.READY
    assert len(world.cloud.machines) == 3


def test_start_creates_missing_nodes_with_corrected_flavor(world, cluster):
    world.cloud.broken = dict.fromkeys(["compute001", "compute002"], FlavorError("There is no such flavor."))
    first = world.start(cluster)
    world.cloud.broken.clear()
    right = {kind: replace(first.cluster.of_kind(kind)[0].spec, flavor="9cpu-9ram") for kind in cluster.kinds}
    report = world.start(first.cluster, specs=right)
    assert report.verdict is Verdict.READY
    flavors = {node.name: node.spec.flavor for node in world.store.load("slurm").nodes}
    assert flavors == {"frontend001": "1cpu-1ram", "compute001": "9cpu-9ram", "compute002": "9cpu-9ram"}


def test_broken_instance_is_reported_and_replaced_on_next_start(world, cluster, snapshot: Snapshot):
    world.cloud.ill["compute002"] = InstanceState.ERROR
    first = world.start(cluster)
    node = first.cluster.node("compute002")
    assert str(node.failure) == snapshot(node.instance_id)
    assert node.failure.evidence == snapshot(node.instance_id)
    world.cloud.ill.clear()
    report = world.start(first.cluster)
    assert report.verdict is Verdict.READY
    assert node.instance_id not in world.cloud.machines


def test_boot_timeout_fails_node_but_keeps_instance(world, cluster, snapshot: Snapshot):
    world.cloud.boot_seconds = 10_000
    report = world.start(replace(cluster, start_timeout=30))
    assert str(report.lost["compute001"]) == snapshot("30")
    assert len(world.cloud.machines) == 3
    assert world.cloud.clock.seconds == pytest.approx(30, abs=1)


def test_connection_error_is_reported_for_an_unreachable_node(world, cluster, snapshot: Snapshot):
    failure = Failure(layer=Layer.REFUSED, message="192.0.2.3:22 refused the connection")
    world.network.deaf["compute001"] = failure
    report = world.start(replace(cluster, start_timeout=30))
    assert str(report.lost["compute001"]) == snapshot("192.0.2.3:22", "30")
    assert states(report)["compute002"] is NodeState.REACHABLE


def test_host_key_mismatch_fails_node_immediately(world, cluster):
    world.network.deaf["compute001"] = Failure(layer=Layer.HOST_KEY, message="shows another key")
    report = world.start(cluster)
    assert report.lost["compute001"].layer is Layer.HOST_KEY
    assert world.cloud.clock.seconds < 10


def test_instance_dying_during_ssh_probe_is_detected(world, cluster, snapshot: Snapshot):
    world.network.deaf["compute001"] = Failure(layer=Layer.TIMED_OUT, message="no answer")
    real = world.network.probe

    class Deadly(type(world.network)):
        def probe(self, targets):
            for machine in list(world.cloud.machines.values()):
                if machine.instance.tags.node == "compute001":
                    world.cloud.halt(machine.instance.id)
            return real(targets)

    world.network = Deadly(deaf=world.network.deaf)
    report = world.start(cluster)
    assert report.lost["compute001"].message == snapshot()
    assert world.cloud.clock.seconds < 10


def test_instance_that_loses_its_address_is_not_probed(world, cluster):
    class Crashing(type(world.network)):
        def probe(self, targets):
            assert all(target.host for target in targets)
            for machine in world.cloud.machines.values():
                if machine.instance.tags.node == "compute001":
                    machine.instance = replace(machine.instance, public_ip=None, private_ip=None)
            return super().probe(targets)

    world.network = Crashing(deaf={"compute001": Failure(layer=Layer.TIMED_OUT, message="no answer")})
    assert "lost its address" in world.start(cluster).lost["compute001"].message


def test_stopped_instances_are_restarted_with_new_ports(world, cluster):
    first = world.start(cluster).cluster
    node = first.node("compute001")
    world.cloud.halt(node.instance_id)
    report = world.start(first)
    assert report.verdict is Verdict.READY
    again = report.cluster.node("compute001")
    assert (again.instance_id, again.ssh_port) == (node.instance_id, node.ssh_port + 1000)


def test_setup_can_be_retried_after_a_task_fails_on_one_node(world, cluster):
    world.setup.failing["compute002"] = "Install packages: no such package"
    first = world.start(cluster)
    assert first.verdict is Verdict.NOT_READY
    assert str(first.lost["compute002"]) == "setup: Install packages: no such package"
    world.setup.failing.clear()
    assert world.configure(first.cluster).verdict is Verdict.READY


def test_ansible_group_without_a_health_check_is_reported_as_not_verified(world, cluster):
    world.setup.unverified = ("my_group",)
    report = world.start(cluster)
    assert report.verdict is Verdict.NOT_VERIFIED
    assert report.unverified == ("my_group",)


def test_secrets_are_generated_once_and_stored(world, cluster, snapshot: Snapshot):
    first = world.start(cluster).cluster
    assert world.store.load("slurm").secrets == {"munge_key": snapshot(cluster.uuid)}
    assert world.start(first).cluster.secrets == first.secrets
    assert first.secrets["munge_key"] not in repr(first)


@pytest.mark.parametrize("error", [FlavorError("No such flavor."), CredentialsError("Wrong password.")])
def test_new_cluster_is_not_stored_if_preflight_fails(world, cluster, error):
    world.cloud.refused = error
    with pytest.raises(type(error)):
        world.start(cluster)
    with pytest.raises(ClusterNotFound):
        world.store.load("slurm")
    assert world.cloud.calls["create_instances"] == 0


def test_invalid_variable_is_rejected_before_creating_instances(world, cluster):
    world.setup.refused = ConfigurationError("no such variable")
    with pytest.raises(ConfigurationError):
        world.start(cluster)
    assert world.cloud.machines == {}


def test_unsupported_image_is_rejected_before_creating_instances(world, cluster):
    world.setup.without_packages = [{"ID": "debian-13"}]
    for start in (
        world.start,
        lambda cluster: check_start(cluster, world.tools, world.store.key_pair(cluster)),
    ):
        with pytest.raises(ConfigurationError):
            start(cluster)
    assert world.cloud.machines == {}


def test_undersized_flavor_is_rejected_before_creating_instances(world, cluster, snapshot: Snapshot):
    world.setup.memory = 2000
    with pytest.raises(ConfigurationError) as caught:
        world.start(cluster)
    assert caught.value.message == snapshot("frontend", "512", "MB", "2000")
    assert caught.value.hint == snapshot("1cpu-1ram")
    assert world.cloud.machines == {}


def test_containers_are_rejected_for_groups_needing_dedicated_kernel(world, cluster, snapshot: Snapshot):
    world.setup.kernel_group = "pvfs2_client"
    world.cloud.shares_kernel = True
    with pytest.raises(ConfigurationError) as caught:
        world.start(cluster)
    assert caught.value.message == snapshot("frontend", "pvfs2_client")
    assert world.cloud.machines == {}
    world.cloud.shares_kernel = False
    assert world.start(cluster).verdict is Verdict.READY


def test_existing_cluster_is_kept_if_preflight_fails(world, cluster):
    first = world.start(cluster).cluster
    world.cloud.refused = CredentialsError("Expired.")
    with pytest.raises(CredentialsError):
        world.start(first)
    assert len(world.store.load("slurm").nodes) == 3


def test_brief_cloud_outage_is_retried(world, cluster, snapshot: Snapshot):
    class Moody(FakeCloud):
        def list_instances(self, cluster=None):
            silent = self.calls["create_instances"] and 3 < self.clock.seconds < 40
            self.outage = ThrottledError("Slow down.") if silent else None
            try:
                return super().list_instances(cluster)
            finally:
                self.outage = None

    world.cloud = Moody(clock=world.cloud.clock)
    assert world.start(cluster).verdict is Verdict.READY
    assert [event.text for event in world.told(Warned)] == [snapshot("Slow down", 60)]


def test_persistent_cloud_outage_fails_but_keeps_instance_ids(world, cluster):
    class Dying(FakeCloud):
        def list_instances(self, cluster=None):
            if self.calls["create_instances"]:
                self.outage = ThrottledError("Slow down.")
            return super().list_instances(cluster)

    world.cloud = Dying(clock=world.cloud.clock)
    with pytest.raises(ThrottledError):
        world.start(cluster)
    record = world.store.load("slurm")
    assert all(node.instance_id for node in record.nodes)


def test_progress_is_reported_for_every_node_in_every_startup_phase(world, cluster):
    world.start(cluster)
    for phase in (Phase.CREATE, Phase.BOOT, Phase.CONNECT):
        done = {event.node for event in world.told(NodeDone) if event.phase is phase}
        assert done == {"frontend001", "compute001", "compute002"}


def test_dry_run_changes_nothing(world, cluster):
    plan = read_start_plan(cluster, world.tools)
    assert [batch.names for batch in plan.create] == [("frontend001",), ("compute001", "compute002")]
    assert world.store.names() == []
    assert set(world.cloud.calls) == {"list_instances"}


def test_setup_reports_partly_ready_if_a_node_never_started(world, new_cluster):
    world.cloud.broken["compute001"] = QuotaError("Quota of 2 instances reached.")
    first = world.start(new_cluster(min_nodes={"compute": 1}))
    report = world.configure(first.cluster)
    assert report.verdict is Verdict.PARTLY_READY
    assert "compute001" in report.lost


def test_node_silently_skipped_by_cloud_is_marked_lost(world, new_cluster, snapshot: Snapshot):
    class Silent(FakeCloud):
        def create_instances(self, request):
            kept = replace(request, names=request.names[:1])
            return super().create_instances(kept)

    world.cloud = Silent(clock=world.cloud.clock)
    report = world.start(new_cluster(min_nodes={"compute": 1}))
    assert report.verdict is Verdict.PARTLY_READY
    assert report.lost["compute002"].message == snapshot()


def test_setup_detects_stopped_and_deleted_instances(world, new_cluster, snapshot: Snapshot):
    first = world.start(new_cluster(min_nodes={"compute": 0})).cluster
    world.cloud.halt(first.node("compute001").instance_id)
    del world.cloud.machines[first.node("compute002").instance_id]
    report = world.configure(first)
    assert report.verdict is Verdict.PARTLY_READY
    assert report.lost["compute001"].message == snapshot()
    assert report.lost["compute002"].message == snapshot()


def test_cluster_is_reported_as_not_verified_if_a_node_had_no_health_check(world, cluster):
    class Forgetful(type(world.setup)):
        def setup(self, job, tell):
            result = super().setup(job, tell)
            return replace(result, checked=result.checked - {"compute002"})

    world.setup = Forgetful()
    report = world.start(cluster)
    assert report.verdict is Verdict.NOT_VERIFIED
    assert report.unverified == ("compute002",)


def test_failed_setup_clears_stored_ready_flag(world, cluster):
    first = world.start(cluster).cluster
    assert first.ready
    world.setup.failing["compute001"] = "no"
    assert not world.configure(first).cluster.ready
    assert not world.store.load("slurm").ready


def test_setup_checks_variables_before_it_touches_a_node(world, cluster):
    first = world.start(cluster).cluster
    world.setup.refused = ConfigurationError("no such variable")
    with pytest.raises(ConfigurationError):
        world.configure(first)
    assert len(world.setup.jobs) == 1


def test_record_is_kept_if_cleanup_after_failed_start_fails(world, cluster):
    class Vanishing(FakeCloud):
        def prepare(self, cluster, key):
            super().prepare(cluster, key)
            self.outage = ThrottledError("The engine is away.")
            raise self.outage

    world.cloud = Vanishing(clock=world.cloud.clock)
    with pytest.raises(ThrottledError):
        world.start(cluster)
    assert world.store.names() == ["slurm"]
    world.cloud.outage = None
    world.stop(world.store.load("slurm"))
    assert world.cloud.shared == set()


def test_stored_cluster_without_instances_survives_rejected_start(world, cluster):
    world.store.save(cluster)
    world.cloud.refused = CredentialsError("Expired.")
    with pytest.raises(CredentialsError):
        world.start(cluster)
    assert world.store.names() == ["slurm"]


def test_cloud_without_tags_gets_one_create_call_per_node(world, cluster):
    world.cloud.tags_instances = False
    world.start(cluster)
    assert world.cloud.calls["create_instances"] == 3


@pytest.mark.parametrize(("limit", "expected"), [(-1, 3), (1, 3), (2, 2), (0, 2)])
def test_max_parallel_determines_number_of_create_calls(world, cluster, limit, expected):
    world.start(cluster, max_parallel=limit)
    assert world.cloud.calls["create_instances"] == expected


def test_host_key_query_is_retried_after_throttling(world, cluster):
    class Moody(FakeCloud):
        def host_keys(self, ids):
            if not self.calls["host_keys"]:
                self.calls["host_keys"] += 1
                raise ThrottledError("Slow down.")
            return super().host_keys(ids)

    world.cloud = Moody(clock=world.cloud.clock)
    assert world.start(cluster).verdict is Verdict.READY


def test_instance_deleted_during_ssh_probe_fails_fast(world, cluster, snapshot: Snapshot):
    first = world.start(cluster).cluster

    class Deadly(type(world.network)):
        def probe(self, targets):
            world.cloud.machines.pop(first.node("compute001").instance_id, None)
            alive = [target for target in targets if target.name != "compute001"]
            deaf = {"compute001": Failure(layer=Layer.TIMED_OUT, message="no answer")}
            answers = dict(super().probe(alive))
            return answers | {
                name: replace(next(iter(answers.values())), failure=failure, host_keys=())
                for name, failure in deaf.items()
                if any(target.name == name for target in targets) and answers
            }

    world.network = Deadly()
    began = world.cloud.clock.seconds
    report = world.start(first)
    assert report.lost["compute001"].message == snapshot()
    assert world.cloud.clock.seconds - began < 10


def test_failure_to_destroy_broken_instance_only_warns(world, cluster):
    first = world.start(cluster).cluster
    world.cloud.halt(first.node("compute001").instance_id, InstanceState.ERROR)
    world.cloud.stop_instances = lambda ids: dict.fromkeys(ids, QuotaError("It is locked."))
    assert world.start(first).verdict is Verdict.READY
    assert any("It is locked." in event.text for event in world.told(Warned))


def test_many_lost_nodes_are_recorded_in_a_single_journal_entry(world, new_cluster):
    cluster = new_cluster(compute=300)
    world.cloud.broken |= {f"compute{n:03d}": QuotaError("no") for n in range(1, 301)}
    entries = []
    journal = world.store.journal
    world.store.journal = lambda record, changed: (entries.append(len(changed)), journal(record, changed))
    world.start(cluster)
    assert len(entries) < 10
    assert max(entries) >= 300


def test_launch_creates_only_the_requested_node(world, cluster):
    first = world.start(cluster).cluster
    dead, halted = (first.node(name).instance_id for name in ("compute001", "compute002"))
    world.cloud.halt(dead, InstanceState.ERROR)
    world.cloud.halt(halted)
    del world.cloud.machines[first.node("frontend001").instance_id]
    record = create_nodes(first, world.tools, ["frontend001"])
    assert record.node("frontend001").instance_id in world.cloud.machines
    assert {dead, halted} < set(world.cloud.machines)
    assert world.cloud.calls["resume_instances"] == 0


def test_launch_adopts_instance_found_by_tags(world, cluster):
    first = world.start(cluster).cluster
    forgotten = cluster.with_nodes(*(node for node in cluster.nodes))
    world.store.delete("slurm")
    record = create_nodes(forgotten, world.tools, ["compute001"])
    assert record.node("compute001").instance_id == first.node("compute001").instance_id
    assert len(world.cloud.machines) == 3


def test_refresh_reads_all_addresses_with_one_call(world, cluster):
    first = world.start(cluster).cluster
    before = world.cloud.calls["list_instances"]
    machine = first.node("compute001").instance_id
    world.cloud.resume_instances([machine])
    record = refresh_cluster(first, world.tools)
    assert record.node("compute001").ssh_port == first.node("compute001").ssh_port + 1000
    assert world.cloud.calls["list_instances"] == before + 1


def test_start_resumes_paused_cluster(world, cluster):
    first = world.start(cluster).cluster
    paused = pause_cluster_nodes(first, world.tools, [node.name for node in first.nodes])
    assert {node.state for node in paused.nodes} == {NodeState.PAUSED}
    assert {node.state for node in world.store.load("slurm").nodes} == {NodeState.PAUSED}
    report = world.start(paused)
    assert report.verdict is Verdict.READY
    assert [node.instance_id for node in report.cluster.nodes] == [node.instance_id for node in first.nodes]


def test_progress_events_are_never_delivered_concurrently(world, cluster):
    at_once = []
    most = []

    def slow(event):
        at_once.append(event)
        most.append(len(at_once))
        time.sleep(0.001)
        at_once.remove(event)

    tools = replace(world.tools, tell=slow)
    start_cluster(cluster, tools, StartOptions())
    assert max(most) == 1


def test_untagged_instances_are_neither_duplicated_nor_marked_lost(world, cluster, snapshot: Snapshot):
    record = world.start(cluster).cluster
    untagged = [replace(node, batch=None) for node in record.nodes]
    world.store.save(replace(record, nodes=tuple(untagged)))
    world.cloud.machines.clear()  # nothing is listed
    with snapshot.raises(ClusterError, "frontend001", "compute001", "compute002") as caught:
        world.start(world.store.load("slurm"))
    assert caught.value.hint == snapshot("slurm")
    assert world.cloud.machines == {}
    assert world.configure(world.store.load("slurm")).verdict is Verdict.READY


def test_launch_does_not_duplicate_untagged_instance(world, cluster, snapshot: Snapshot):
    record = world.start(cluster).cluster
    old = replace(record.node("compute001"), batch=None)
    world.store.save(record.with_nodes(old))
    world.cloud.machines.pop(old.instance_id)
    with snapshot.raises(ClusterError, "compute001"):
        create_nodes(world.store.load("slurm"), world.tools, ["compute001"])
    assert world.store.load("slurm").node("compute001").instance_id == old.instance_id


def test_failed_resume_leaves_nodes_paused_and_can_be_retried(world, cluster, snapshot: Snapshot):
    class Tired(FakeCloud):
        tired = True

        def resume_instances(self, ids):
            return (
                dict.fromkeys(ids, CapacityError("No room.")) if self.tired else super().resume_instances(ids)
            )

    world.cloud = Tired(clock=world.cloud.clock)
    paused = world.pause(world.start(cluster).cluster)
    report = world.start(paused)
    assert report.verdict is Verdict.NOT_READY
    assert str(report.lost["compute001"]) == snapshot(
        "boot", paused.node("compute001").instance_id, "No room"
    )
    assert {node.state for node in world.store.load("slurm").nodes} == {NodeState.PAUSED}
    world.cloud.tired = False
    assert world.start(world.store.load("slurm")).verdict is Verdict.READY


def test_start_and_stop_warn_about_possible_untracked_instances(world, cluster, snapshot: Snapshot):
    world.cloud.tags_instances = False
    begun = replace(cluster.nodes[1], state=NodeState.CREATING, batch="b")
    world.store.save(cluster.with_nodes(begun))
    for command in (world.start, world.stop):
        world.events.clear()
        world.store.save(cluster.with_nodes(begun))
        command(world.store.load("slurm"))
        texts = [event.text for event in world.told(Warned)]
        assert snapshot("compute001") in texts, command
