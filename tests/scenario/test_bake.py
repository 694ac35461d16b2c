"""Baking images on temporary instances, and booting matching nodes from them."""

from dataclasses import replace

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.fakes import FakeCloud
from tests.support.snapshots import Snapshot

from elasticluster.engine.bake import bake_images, delete_images, list_baked, list_template_images
from elasticluster.engine.events import NodeDone, Notice, Phase, PhaseStarted, Warned
from elasticluster.engine.operation import is_bake
from elasticluster.engine.start import check_start, create_nodes
from elasticluster.exceptions import (
    CloudProviderError,
    ClusterConflict,
    ConfigurationError,
    ImageError,
    QuotaError,
    UnsupportedError,
)
from elasticluster.model import ElasticKind, Failure, Layer, Limits, NodeSpec, Timers, Verdict, VolumeSpec

FRONTEND = NodeSpec(kind="frontend", image_id="debian-13", image_user="debian", flavor="1cpu-1ram")
COMPUTE = replace(FRONTEND, kind="compute", image_userdata="echo hello")
SPECS = {"frontend": FRONTEND, "compute": COMPUTE}


@pytest.fixture
def world(world):
    world.cloud = Secretive(clock=world.cloud.clock)
    world.setup.keys = {"frontend": "master", "compute": "worker"}
    return world


@pytest.fixture
def baking(new_cluster):
    """Return the temporary cluster that bakes the template's images."""
    return new_cluster("bake-slurm", owner="me")


@pytest.fixture
def cluster(new_cluster):
    return new_cluster(owner="me")


@pytest.fixture
def elastic(new_cluster):
    return new_cluster(
        compute=0, owner="me", elastic={"compute": ElasticKind(spec=COMPUTE, floor=0, maximum=4)}
    )


class Secretive(FakeCloud):
    """A cloud with restricted image listings and changing base images.

    Attributes:
        forbidden: listing images raises an error.
        hidden: listing images returns nothing.
        bases: successive results of the base image lookup; the last one repeats.
    """

    forbidden = False
    hidden = False
    bases = ()

    def image_base(self, spec):
        base, *later = self.bases or (spec.image_id,)
        self.bases = later or self.bases
        return base

    def list_images(self):
        if self.forbidden:
            raise CloudProviderError("Images may not be listed.")
        return [] if self.hidden else super().list_images()


def booted(world):
    """Map each node to the baked image that it booted from, or to an empty string."""
    return {one.tags.node: world.cloud.booted[one.id] for one in world.cloud.list_instances()}


def nothing_is_left(world):
    return (world.cloud.machines, world.cloud.shared, world.store.names()) == ({}, set(), [])


def test_bake_creates_one_image_per_kind_and_leaves_no_instances(world, baking):
    frontend, compute = bake_images(baking, world.tools, SPECS)
    assert (frontend.kinds, compute.kinds) == (("frontend",), ("compute",))
    assert {frontend.image.id, compute.image.id} == world.cloud.images.keys()
    assert frontend.seconds > 0
    assert nothing_is_left(world)


def test_temporary_instances_are_recorded_during_a_bake(world, baking):
    def look():
        record = world.store.load("bake-slurm")
        assert is_bake(record)
        assert {node.instance_id for node in record.nodes} == world.cloud.machines.keys()
        assert [node.spec.image_userdata for node in record.nodes] == ["", ""]

    world.setup.meanwhile = look
    bake_images(baking, world.tools, SPECS)
    assert len(world.setup.jobs) == 1


def test_builders_power_off_by_themselves_with_a_timer_that_is_not_on_their_disks(world, baking, monkeypatch):
    requests, create = [], world.cloud.create_instances
    monkeypatch.setattr(world.cloud, "create_instances", lambda item: requests.append(item) or create(item))
    bake_images(replace(baking, limits=Limits(lifetime=60), timers=Timers(expires=1)), world.tools, SPECS)
    assert len(requests) == 2
    for request in requests:
        script = request.spec.image_userdata
        assert ("systemd-run" in script, "install.sh" in script) == (True, False)
        assert int(script.split()[-1]) == pytest.approx(world.tools.wall_time() + 4 * 3600, abs=600)


def test_bake_uses_no_secrets(world, baking):
    bake_images(baking, world.tools, SPECS)
    (job,) = world.setup.jobs
    assert job.cluster.secrets == {}


def test_kinds_with_same_software_share_an_image(world, baking):
    specs = {**SPECS, "spare": replace(COMPUTE, kind="spare", flavor="8cpu-64ram")}
    world.setup.keys["spare"] = "worker"
    baked = bake_images(baking, world.tools, specs)
    assert [one.kinds for one in baked] == [("frontend",), ("compute", "spare")]
    assert len(world.cloud.images) == 2


@pytest.mark.parametrize("change", [{"image_id": "debian-12"}, {"image_user": "admin"}])
def test_kinds_with_different_os_or_user_get_separate_images(world, baking, change):
    world.setup.keys["spare"] = "worker"
    specs = {"compute": COMPUTE, "spare": replace(COMPUTE, kind="spare", **change)}
    assert len(bake_images(baking, world.tools, specs)) == 2


def test_second_bake_does_nothing(world, baking):
    first = bake_images(baking, world.tools, SPECS)
    calls = world.cloud.calls["create_instances"]
    second = bake_images(baking, world.tools, SPECS)
    assert world.cloud.calls["create_instances"] == calls
    assert [one.seconds for one in second] == [0, 0]
    assert [one.image for one in second] == [one.image for one in first]


def test_force_replaces_existing_images(world, baking, new_cluster):
    first = {one.image.id for one in bake_images(baking, world.tools, SPECS)}
    later = new_cluster("bake-slurm", owner="me", created=1e9)
    second = {one.image.id for one in bake_images(later, world.tools, SPECS, force=True)}
    assert first.isdisjoint(second)
    assert world.cloud.images.keys() == second


def test_only_outdated_images_are_rebuilt(world, baking):
    frontend, compute = bake_images(baking, world.tools, SPECS)
    world.setup.keys["compute"] = "another worker"
    again = bake_images(baking, world.tools, SPECS)
    assert again[0].image == frontend.image
    assert again[1].image != compute.image
    assert world.cloud.images.keys() == {one.image.id for one in again}


def test_images_from_other_owners_and_templates_are_kept(world, baking):
    other = replace(baking, template="other")
    bake_images(other, world.tools, SPECS)
    bake_images(replace(baking, owner="somebody"), world.tools, SPECS)
    world.setup.keys = {"frontend": "master 2", "compute": "worker 2"}
    bake_images(baking, world.tools, SPECS)
    assert len(world.cloud.images) == 6
    assert len(delete_images(world.cloud, "me", "slurm")) == 2
    assert list_template_images(world.cloud, "me", "slurm") == []
    assert len(world.cloud.images) == 4


def test_nodes_boot_from_matching_images(world, baking, cluster):
    frontend, compute = bake_images(baking, world.tools, SPECS)
    assert world.start(cluster).verdict is Verdict.READY
    assert booted(world) == {
        "frontend001": frontend.image.id,
        "compute001": compute.image.id,
        "compute002": compute.image.id,
    }
    assert world.told(Notice) == []


def test_start_without_baked_images_emits_no_notice(world, cluster):
    world.start(cluster)
    assert world.told(Notice) == []


def list_hints(world):
    return [notice.text for notice in world.told(Notice) if "elasticluster bake slurm" in notice.text]


def test_first_start_suggests_baking_for_elastic_workers_but_bakes_nothing(world, elastic):
    started = world.start(elastic).cluster
    world.start(world.pause(started))
    (hint,) = list_hints(world)
    assert_mentions(hint, "'compute'", "billed")
    assert not world.cloud.images


def test_dry_run_suggests_baking_for_elastic_workers(world, elastic):
    check_start(elastic, world.tools, world.store.key_pair(elastic))
    assert len(list_hints(world)) == 1


@pytest.mark.parametrize("template", ["slurm", "similar"])
def test_baking_is_not_suggested_if_the_workers_have_an_image(world, baking, elastic, template):
    bake_images(replace(baking, template=template), world.tools, SPECS)
    world.start(elastic)
    assert list_hints(world) == []


@pytest.mark.parametrize("obstacle", ["playbook", "containers", "overrides", "boot volume"])
def test_baking_is_not_suggested_if_it_would_not_help(world, elastic, obstacle):
    def reject(spec):
        raise UnsupportedError("It boots from a volume.")

    if obstacle == "playbook":
        world.setup.keys = {}
    elif obstacle == "containers":
        world.cloud.shares_kernel = True
    elif obstacle == "overrides":
        elastic = replace(elastic, overrides={"image_id": "debian-12"})
    else:
        world.cloud.list_all_images, world.cloud.check_boot = world.cloud.list_images, lambda _: None
        world.cloud.check_capture = reject
    world.start(elastic)
    assert list_hints(world) == []


def test_image_that_only_an_override_rules_out_is_not_reported_as_outdated(world, baking, elastic):
    bake_images(baking, world.tools, SPECS)
    workers = ElasticKind(spec=replace(COMPUTE, image_id="debian-12"), floor=0, maximum=4)
    world.start(replace(elastic, overrides={"compute.image_id": "debian-12"}, elastic={"compute": workers}))
    assert list_hints(world) == []


def test_first_start_reports_the_outdated_image_of_a_kind_without_nodes(world, baking, elastic):
    bake_images(baking, world.tools, SPECS)
    world.setup.keys["compute"] = "another worker"
    world.start(elastic)
    (hint,) = list_hints(world)
    assert_mentions(hint, "out of date", "compute")


@pytest.mark.parametrize("overrides", [{}, {"lifetime": "3h", "compute_nodes": "2"}])
def test_start_reports_outdated_images_and_continues(world, baking, cluster, overrides):
    cluster = replace(cluster, overrides=overrides)
    bake_images(baking, world.tools, SPECS)
    world.setup.keys["compute"] = "another worker"
    assert world.start(cluster).verdict is Verdict.READY
    (notice,) = world.told(Notice)
    assert_mentions(notice.text, "compute", "elasticluster bake slurm")


def test_image_listing_failure_only_warns_during_start(world, baking, cluster):
    bake_images(baking, world.tools, SPECS)
    world.cloud.forbidden = True
    assert world.start(cluster).verdict is Verdict.READY
    (warning,) = world.told(Warned)
    assert "Images may not be listed." in warning.text


def test_images_are_not_listed_if_nothing_is_bakeable(world, cluster):
    world.setup.keys = {}
    world.start(cluster)
    assert world.cloud.calls["list_images"] == 0


def test_failure_to_bake_one_node_kind_does_not_affect_other_kinds(world, baking):
    world.setup.failing["compute001"] = "no such package"
    frontend, compute = bake_images(baking, world.tools, SPECS)
    assert frontend.image
    assert (compute.image, compute.error) == (None, "setup: no such package")
    assert [image.tags.kind for image in world.cloud.images.values()] == ["frontend"]
    assert nothing_is_left(world)


def test_failed_bake_keeps_previous_image(world, baking):
    bake_images(baking, world.tools, SPECS)
    world.setup.keys = {"frontend": "master 2", "compute": "worker 2"}
    world.setup.failing["compute001"] = "no such package"
    bake_images(baking, world.tools, SPECS)
    kept = list_baked(baking, world.tools, SPECS)
    assert [(one.image.tags.kind, one.kinds) for one in kept] == [
        ("compute", ()),
        ("frontend", ("frontend",)),
    ]


def test_image_capture_failure_is_reported(world, baking):
    world.cloud.blurred["frontend"] = ImageError("No space.")
    frontend, compute = bake_images(baking, world.tools, SPECS)
    assert (frontend.image, frontend.error) == (None, "No space.")
    assert compute.image
    assert nothing_is_left(world)
    phase = [event for event in world.told(NodeDone) if event.phase is Phase.CAPTURE]
    assert {event.node: event.message for event in phase} == {"frontend001": "No space.", "compute001": ""}


def test_instance_creation_failure_is_reported(world, baking):
    world.cloud.broken["compute001"] = QuotaError("No more machines.")
    frontend, compute = bake_images(baking, world.tools, SPECS)
    assert frontend.image
    assert (compute.image, compute.error) == (None, "create: No more machines.")
    assert nothing_is_left(world)


def test_no_image_is_captured_if_ansible_ends_early(world, baking):
    world.setup.broken = "Ansible ended early"
    errors = [one.error for one in bake_images(baking, world.tools, SPECS)]
    assert errors == ["setup: Ansible ended early"] * 2
    assert world.cloud.images == {}
    assert nothing_is_left(world)


def test_nothing_is_installed_if_all_instances_are_unreachable(world, baking):
    deaf = Failure(layer=Layer.REFUSED, message="nobody there")
    world.network.deaf = {"frontend001": deaf, "compute001": deaf}
    assert all(one.error for one in bake_images(replace(baking, start_timeout=3), world.tools, SPECS))
    assert world.setup.jobs == []
    assert nothing_is_left(world)


def test_bake_that_exceeds_the_cloud_quota_leaves_no_resources(world, baking):
    world.cloud.refused = QuotaError("No more machines.")
    with pytest.raises(QuotaError):
        bake_images(baking, world.tools, SPECS)
    assert nothing_is_left(world)


def test_images_are_built_in_turn_if_the_quota_allows_only_one_instance(world, baking):
    def preflight(_cluster, requests, _tell):
        if len(world.cloud.machines) + sum(len(request.names) for request in requests) > 1:
            raise QuotaError("No more machines.")

    world.cloud.preflight = preflight
    frontend, compute = bake_images(baking, world.tools, SPECS)
    assert {frontend.image.id, compute.image.id} == world.cloud.images.keys()
    assert nothing_is_left(world)


def test_configuration_error_is_raised_before_creating_resources(world, baking):
    world.setup.refused = ConfigurationError("No such variable.")
    with pytest.raises(ConfigurationError):
        bake_images(baking, world.tools, SPECS)
    assert world.told(PhaseStarted) == []
    assert nothing_is_left(world)


def test_unsupported_cloud_is_rejected_before_creating_resources(world, baking, snapshot: Snapshot):
    world.cloud.captures_instances = False
    with snapshot.raises(UnsupportedError, "slurm"):
        bake_images(baking, world.tools, SPECS)
    assert nothing_is_left(world)
    assert list_baked(baking, world.tools, SPECS) == ()


def test_template_with_nothing_to_bake_is_rejected(world, baking, snapshot: Snapshot):
    world.setup.keys = {}
    with snapshot.raises(UnsupportedError, "slurm"):
        bake_images(baking, world.tools, SPECS)


def test_added_nodes_boot_from_baked_image(world, baking, cluster):
    _, compute = bake_images(baking, world.tools, SPECS)
    record = world.start(cluster).cluster
    node = replace(record.node("compute002"), name="compute003", instance_id=None, batch=None)
    grown = replace(record, nodes=(*record.nodes, node))
    assert world.grow(grown, ["compute003"]).verdict is Verdict.READY
    assert booted(world)["compute003"] == compute.image.id


def test_image_is_reused_if_base_image_changed_during_bake(world, baking):
    world.cloud.bases = ("old", "as made", "new")
    (compute,) = bake_images(baking, world.tools, {"compute": COMPUTE})
    assert (compute.image.id, compute.error) == (*world.cloud.images, "")
    world.cloud.bases = ("as made",)
    (again,) = bake_images(baking, world.tools, {"compute": COMPUTE})
    assert (again.image, again.seconds) == (compute.image, 0)


def test_image_is_reused_if_playbooks_changed_during_bake(world, baking):
    world.setup.meanwhile = lambda: world.setup.keys.update(compute="another worker")
    (compute,) = bake_images(baking, world.tools, {"compute": COMPUTE})
    assert compute.image
    world.setup.keys["compute"] = "worker"
    assert bake_images(baking, world.tools, {"compute": COMPUTE})[0].image == compute.image


def test_old_image_is_kept_if_the_cloud_does_not_list_the_new_image(world, baking):
    before = bake_images(baking, world.tools, {"compute": COMPUTE})[0].image
    world.setup.keys["compute"] = "another worker"
    world.cloud.hidden = True
    (compute,) = bake_images(baking, world.tools, {"compute": COMPUTE})
    assert compute.image is None
    assert compute.error
    assert before.id in world.cloud.images


def test_bake_fails_if_base_image_is_unknown(world, baking):
    world.cloud.bases = ("",)
    (compute,) = bake_images(baking, world.tools, {"compute": COMPUTE})
    assert compute.image is None
    assert compute.error
    assert (world.cloud.images, nothing_is_left(world)) == ({}, True)


def test_listing_baked_images_reports_configuration_errors(world, baking):
    world.setup.refused = ConfigurationError("No such variable.")
    with pytest.raises(ConfigurationError):
        list_baked(baking, world.tools, SPECS)


@pytest.mark.parametrize(
    "command",
    [
        lambda world, left: world.start(left),
        lambda world, left: world.configure(left),
        lambda world, left: world.grow(left, ["compute001"]),
        lambda world, left: world.shrink(left, ["compute001"]),
        lambda world, left: world.pause(left),
        lambda world, left: create_nodes(left, world.tools, ["compute001"]),
    ],
    ids=["start", "setup", "grow", "shrink", "pause", "launch"],
)
def test_cluster_left_by_killed_bake_can_only_be_stopped(world, baking, command):
    def die():
        raise KeyboardInterrupt

    world.setup.meanwhile = die
    with pytest.raises(KeyboardInterrupt):
        bake_images(baking, world.tools, SPECS)
    left = world.store.load("bake-slurm")
    with pytest.raises(ClusterConflict) as refusal:
        command(world, left)
    assert_mentions(refusal.value.message, "bake-slurm")
    assert_mentions(refusal.value.hint, "elasticluster stop bake-slurm", "elasticluster bake slurm")
    assert world.store.load("bake-slurm") == left
    assert not world.stop(left)
    assert nothing_is_left(world)


def test_every_deleted_image_is_reported(world, baking):
    old = [baked.image.id for baked in bake_images(baking, world.tools, SPECS)]
    world.setup.keys = {"frontend": "master 2", "compute": "worker 2"}
    bake_images(baking, world.tools, SPECS)
    assert all(any(image in notice.text for notice in world.told(Notice)) for image in old)


def test_unexpected_exception_leaves_no_instance(world, baking):
    world.setup.meanwhile = lambda: 1 / 0
    with pytest.raises(ZeroDivisionError):
        bake_images(baking, world.tools, SPECS)
    assert nothing_is_left(world)


def test_bake_ignores_template_volumes(world, baking):
    baked = bake_images(replace(baking, volumes=(VolumeSpec.parse("results:1:/data"),)), world.tools, SPECS)
    assert all(result.image for result in baked)
    assert "volumes" not in world.setup.jobs[0].cluster.extra


@pytest.mark.parametrize(
    ("frontend", "compute", "expected"),
    [
        ({"request_floating_ip": True}, {}, {"request_floating_ip": True}),
        ({"floating_ip": "192.0.2.1"}, {}, {"request_floating_ip": True}),
        ({"network_ids": "public"}, {"network_ids": "private"}, {"network_ids": "public"}),
        ({}, {"request_floating_ip": False, "boot_disk_size": 20}, {"boot_disk_size": 20}),
    ],
)
def test_worker_baked_alone_uses_the_network_settings_of_its_gateway(
    world, baking, frontend, compute, expected
):
    specs = {"frontend": replace(FRONTEND, extra=frontend), "compute": replace(COMPUTE, extra=compute)}
    baking = replace(baking, nodes=tuple(replace(node, spec=specs[node.kind]) for node in baking.nodes))
    bake_images(baking, world.tools, specs)
    gateway = expected if "floating_ip" in frontend else frontend  # a running cluster may hold that address
    assert [node.spec.extra for node in world.setup.jobs[-1].cluster.nodes] == [gateway, compute]
    world.setup.keys["compute"] = "another worker"
    bake_images(baking, world.tools, specs)
    assert [node.spec.extra for node in world.setup.jobs[-1].cluster.nodes] == [expected]
