"""A cluster's own worker images (`bake_workers`), on an in-memory cloud with a clock and a bill."""

import json
import math
from dataclasses import replace

import pytest
from tests.simulation.faults import Fault
from tests.simulation.memory_cloud import MemoryImages, MemoryProvider, is_builder
from tests.simulation.runs import Runs, Script
from tests.simulation.shortcuts import apply_shortcuts
from tests.simulation.site import RUNNING, STOPPED, Site, SiteProvider
from tests.simulation.world import KILLED, create_world
from tests.support.fakes import FakeClock

from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._managed import service
from elasticluster.engine.images.worker_builder import Builder
from elasticluster.engine.images.workers import WorkerImages
from elasticluster.exceptions import CredentialsError, QuotaError
from elasticluster.model import Failure, Layer, SetupResult
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.state.store import DiskStore

pytestmark = pytest.mark.integration

HOUR = 3600


class Lab:
    """The template `a` with one elastic kind, whose instances each cost 1 per hour."""

    def __init__(self, world):
        apply_shortcuts(world._patch)
        self.world, self.site, self.patch = world, Site(world, world._patch), world._patch
        self.cloud, self.template = self.site.cloud, world.config["cluster/a"]
        self.template |= {"compute_nodes": 0, "compute_nodes_max": 3, "bake_workers": "yes", "hourly_cost": 1}

    def ok(self, command):
        with self.site.acting({*command.split()}):
            return self.world.ok(command)

    def start_managed(self):
        """Start a cluster on a cloud that is still saving the image when `start` returns."""
        self.template["autoscaler"], self.cloud.has_slow_snapshots = "managed", True
        return self.ok("start a")

    def run_round(self):
        (frontend,) = self.site.list_running("a", "frontend")
        if self.site.frontends.can_scale(frontend):
            return self.site.frontends.run_round(frontend)
        return self.world.run("autoscale a --once")

    def add_worker(self):
        """Submit a job, and return the image that its worker boots from."""
        known = {*self.site.list_running("a", "compute")}
        self.world.nodes.schedulers["a"].submit()
        assert (result := self.run_round()).code == 0, result.output
        self.world.nodes.schedulers["a"].dispatch()
        (worker,) = {*self.site.list_running("a", "compute")} - known
        return self.cloud.booted_from[worker]

    def kill_start_while_installing(self):
        def die(*_args):
            self.world._lifetime = 0
            self.world.count_side_effect()

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(AnsibleSetupProvider, "bake", die)
            assert self.world.run("start a").code == KILLED

    def read_cost(self):
        (usage,) = json.loads(self.ok("usage a --json"))
        return usage["cost"], usage["cost_accuracy"]

    @property
    def images(self):
        return [key for key in self.cloud.snapshots if key not in self.cloud.shelved.values()]

    @property
    def builders(self):
        return [machine for machine in self.cloud.machines.values() if is_builder(machine)]


@pytest.fixture
def lab(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield Lab(world)


def test_workers_boot_from_the_image_that_start_builds_and_stop_deletes(lab):
    assert "WARNING" not in lab.ok("start a")
    (image,) = lab.images
    assert not lab.builders
    assert lab.add_worker() == image
    lab.ok("setup a")
    assert lab.images == [image]
    assert "worker images" in lab.ok("stop a --dry-run")
    assert image in lab.ok("stop a --yes")
    assert not lab.images


def test_builder_gets_no_secret_and_its_playbook_reaches_no_node(lab):
    jobs = []
    lab.ok("start a")
    lab.patch.setattr(
        AnsibleSetupProvider, "bake", lambda _self, job, _tell: jobs.append(job) or SetupResult()
    )
    lab.template["compute_var_common_packages"] = "bwa"
    lab.ok("setup a")
    (job,) = jobs
    assert [node.name for node in job.cluster.nodes if node.usable] == ["image-builder-1"]
    assert lab.world.records()["a"].secrets
    assert not job.cluster.secrets


def test_autoscaler_deletes_the_builder_once_the_cloud_has_saved_the_image(lab):
    lab.start_managed()
    assert [builder.state for builder in lab.builders] == [STOPPED]
    assert lab.add_worker() == "base"
    assert json.loads(lab.ok("status a --json"))["healthy"]
    assert "image builder of 'compute' nodes" in lab.ok("status a")
    assert "WARNING" not in lab.ok("setup a")
    assert len(lab.builders) == len(lab.images) == 1
    lab.cloud.finish_snapshots()
    assert [lab.add_worker()] == lab.images
    assert not lab.builders
    assert lab.read_cost()[1] == "about"


def test_autoscaler_gives_up_on_an_image_that_the_cloud_never_finishes(lab):
    lab.start_managed()
    lab.site.now += HOUR + 1
    lab.run_round()
    assert not lab.builders


@pytest.mark.parametrize(
    ("outcome", "seconds", "cause"),
    [
        ("killed", 300, "the cloud failed to create the image image-"),
        ("deleted", 300, "the last build left no image"),
        ("saving", HOUR + 1, "the cloud has not finished the image image-"),
    ],
)
def test_status_reports_an_image_that_fails_late_and_workers_still_join(lab, outcome, seconds, cause):
    lab.cloud.snapshot_outcome = outcome
    lab.start_managed()
    assert "WARNING" not in lab.ok("status a")
    lab.site.pass_time(seconds)
    assert cause in lab.ok("status a")
    assert lab.add_worker() == "base"
    assert not lab.builders
    status, _ = json.JSONDecoder().raw_decode(lab.ok("status a --json"))
    assert status["healthy"]
    (warning,) = status["warnings"]
    assert warning.endswith("setup a")
    lab.cloud.snapshot_outcome, lab.cloud.has_slow_snapshots = "active", False
    lab.ok("setup a")
    assert "WARNING" not in lab.ok("status a")
    assert [lab.add_worker()] == lab.images


def test_start_reports_an_image_that_fails_while_the_frontend_is_being_set_up(lab):
    def build_early(builder, *args, build=Builder.build, **options):
        build(builder, *args, **options)
        lab.site.pass_time(300)

    lab.patch.setattr(Builder, "build", build_early)
    lab.cloud.snapshot_outcome = "killed"
    assert "the cloud failed to create the image" in lab.start_managed()
    assert not lab.builders


def test_start_that_waits_for_a_snapshot_notices_its_failure_at_once(lab):
    lab.cloud.has_slow_snapshots, lab.cloud.snapshot_outcome = True, "killed"
    assert "timed out" not in lab.ok("start a")
    assert [*lab.images, *lab.builders] == []
    assert "the last build left no image" in lab.ok("status a")


def test_status_has_no_warning_about_a_worker_image_that_a_baked_image_has_replaced(lab):
    lab.ok("start a")
    lab.ok("bake a")
    assert "Deleted the outdated worker image" in lab.ok("setup a")
    lab.site.pass_time(300)
    assert "WARNING" not in lab.ok("status a")


def test_start_waits_for_the_snapshot_if_no_autoscaler_would_delete_the_builder(lab):
    lab.cloud.has_slow_snapshots = True
    lab.ok("start a")
    assert not lab.builders
    assert [lab.add_worker()] == lab.images


def test_pause_deletes_a_builder_and_resume_builds_again(lab):
    lab.start_managed()
    lab.ok("pause a --yes")
    assert not lab.builders
    lab.ok("resume a")
    assert len(lab.images) == 1


def limit_instances(lab, count):
    def preflight(_provider, _cluster, requests, _tell):
        if len(lab.cloud.machines) + sum(len(request.names) for request in requests) > count:
            raise QuotaError("The quota is exhausted.")

    lab.patch.setattr(MemoryProvider, "preflight", preflight)


def test_full_quota_does_not_cost_a_stopped_builder_that_uses_none(lab):
    limit_instances(lab, 2)
    lab.start_managed()
    lab.world.nodes.schedulers["a"].submit()
    assert "quota is exhausted" in lab.run_round().output
    assert lab.builders


def test_queued_job_takes_the_quota_from_a_builder(lab):
    limit_instances(lab, 2)
    lab.start_managed()
    lab.patch.setattr("elasticluster.engine.autoscale.bills_stopped", lambda _provider: True)
    assert lab.add_worker() == "base"
    assert not lab.builders


def test_nodes_get_the_quota_before_the_builder(lab):
    lab.template["compute_nodes"] = 1
    limit_instances(lab, 2)
    assert "The quota is exhausted." in lab.ok("start a")
    assert len(lab.cloud.machines) == 2
    assert not lab.images


@pytest.mark.parametrize(
    "fault", [Fault("cloud create", 1, persists=True), Fault("node bake"), Fault("cloud image")], ids=str
)
def test_cluster_starts_and_scales_although_the_build_fails(lab, fault):
    lab.site.faults.active.append(fault)
    output = lab.ok("start a")
    assert "No image is built for 'compute' workers" in output
    assert "Connection reset by peer" in output
    assert not lab.builders
    lab.site.faults.clear()
    assert lab.add_worker() == "base"
    lab.ok("setup a")
    assert [lab.add_worker()] == lab.images


def test_budget_holds_wherever_a_start_is_killed(lab):
    lab.template["budget"], point = 4, 0
    lab.site.budgets["a"].add(4)
    lab.patch.setattr(lab.site.bill, "check_exhausted", lambda *_args, **_options: None)
    while lab.world.run("start a", kill_after=(point := point + 3)).code == KILLED:
        lab.site.pass_time(10 * HOUR)
        if record := lab.world.records().get("a"):
            lab.site.bill.check_within(record.uuid, 4)
            lab.ok("stop a --yes")


def test_failed_start_leaves_no_builder(lab):
    lab.world.nodes.setup_fails, lab.template["autoscaler"] = True, "managed"
    assert lab.world.run("start a").code
    assert not lab.builders


def test_edit_replaces_the_image_but_not_while_a_worker_uses_it(lab):
    lab.ok("start a")
    old = lab.add_worker()
    lab.template["compute_var_common_packages"] = "bwa"
    assert old in lab.ok("setup a")
    assert [old, lab.add_worker()] == lab.images
    lab.ok("remove-node a compute001 --yes --force")
    lab.ok("setup a")
    assert old not in lab.images


def test_image_stays_in_use_when_a_newer_base_image_is_published(lab):
    lab.ok("start a")
    (image,) = lab.images
    lab.patch.setattr(MemoryProvider, "image_base", lambda *_: "newer")
    assert lab.add_worker() == image
    lab.ok("setup a")
    assert lab.images == [image]


def test_new_flavor_gets_a_new_image_because_its_architecture_may_differ(lab):
    lab.ok("start a")
    (old,) = lab.images
    lab.world.config["cluster/a/compute"] = {"flavor": "large"}
    lab.ok("setup a")
    assert [lab.add_worker()] == lab.images != [old]


def test_setup_finishes_the_image_if_it_turns_the_managed_autoscaler_off(lab):
    lab.start_managed()
    lab.template["autoscaler"] = "manual"
    lab.ok("setup a")
    assert not lab.builders
    assert [lab.add_worker()] == lab.images


def test_start_says_that_a_failed_node_prevents_the_build(lab):
    lab.template["compute_nodes"] = 1
    lab.site.faults.active.append(Fault("cloud create", 1, persists=True))
    with lab.site.acting({"start"}):
        assert "its own software. A node could not be created" in lab.world.run("start a").output


def test_status_says_when_workers_start_without_a_months_updates(lab):
    lab.ok("start a")
    assert "security updates" not in lab.ok("status a")
    lab.site.pass_time(32 * 86400)
    assert "workers start without the security updates of the last 32 days" in lab.ok("status a")


def test_each_update_replaces_the_image_once(lab):
    lab.ok("start a")
    (old,) = lab.images
    lab.template["global_var_common_update_id"] = "2027-01-15"
    lab.ok("setup a")
    (new,) = lab.images
    lab.ok("setup a")
    assert old != new == lab.add_worker()


def test_failed_edit_keeps_the_image_that_works(lab):
    lab.ok("start a")
    (image,) = lab.images
    lab.template["compute_var_common_packages"], lab.world.nodes.setup_fails = "nonesuch", True
    assert lab.world.run("setup a").code
    assert image in lab.images


def test_image_that_lacks_only_a_package_is_used_if_its_replacement_fails(lab):
    lab.ok("start a")
    (image,) = lab.images
    lab.template["compute_var_common_packages"] = "bwa"
    lab.site.faults.active.append(Fault("node bake"))
    lab.ok("setup a")
    assert lab.add_worker() == image


def test_autoscaler_does_not_wait_for_a_stopped_builder_to_resume(lab):
    lab.start_managed()
    (frontend,) = lab.site.list_running("a", "frontend")
    cluster = lab.site.frontends.load(frontend)
    context = replace(Handle.of(cluster).context(), clock=FakeClock())
    before = context.clock.now()
    service.wait_for_resume(cluster.record, context, lab.world.directory / "resumed")
    assert context.clock.now() == before


def test_turning_the_key_off_deletes_the_image(lab):
    lab.ok("start a")
    lab.template["bake_workers"] = "no"
    lab.ok("setup a")
    assert not lab.images


def test_turning_the_key_off_takes_effect_although_a_worker_uses_the_image(lab):
    lab.ok("start a")
    lab.add_worker()
    lab.template["bake_workers"] = "no"
    lab.ok("setup a")
    assert lab.add_worker() == "base"


@pytest.mark.parametrize("is_in_use", [False, True])
@pytest.mark.parametrize("key", ["before", "image_userdata"])
def test_script_that_precedes_the_installation_rules_out_the_image_unless_the_user_bakes(lab, key, is_in_use):
    playbook = lab.world.directory / "repository.yml"
    playbook.write_text("- hosts: all\n  tasks: []\n")
    lab.ok("start a")
    if is_in_use:
        lab.add_worker()
    if key == "before":
        lab.world.config[f"setup/{lab.template['setup']}"][key] = str(playbook)
    else:
        lab.template[key] = "add-apt-repository ppa:lab/tools"
    assert f"A builder does not run `{key}`" in lab.ok("setup a")
    assert len(lab.images) == is_in_use
    assert lab.add_worker() == "base"
    lab.ok("bake a")
    assert "WARNING" not in lab.ok("setup a")
    assert lab.add_worker() in lab.images


@pytest.mark.parametrize(("packages", "is_usable"), [("bwa,samtools", True), ("samtools", False)])
def test_old_image_is_kept_during_the_snapshot_only_if_workers_can_use_it(lab, packages, is_usable):
    lab.template["compute_var_common_packages"] = "bwa"
    lab.start_managed()
    lab.cloud.finish_snapshots()
    lab.run_round()
    (old,) = lab.images
    lab.template["compute_var_common_packages"] = packages
    for _ in range(2):
        assert "The cloud is finishing the image" in lab.ok("setup a")
        assert (old in lab.images) == is_usable
    assert lab.add_worker() == (old if is_usable else "base")
    lab.ok("remove-node a compute001 --yes --force")
    lab.cloud.finish_snapshots()
    lab.ok("setup a")
    assert [lab.add_worker()] == lab.images != [old]


def test_setup_replaces_a_failed_snapshot_at_once(lab):
    lab.start_managed()
    (failed,) = lab.images
    lab.cloud.snapshots[failed].status, lab.cloud.has_slow_snapshots = "killed", False
    lab.ok("setup a")
    assert not lab.builders
    assert [lab.add_worker()] == lab.images != [failed]


def test_task_that_fails_on_the_builder_warns_that_workers_may_fail_too(lab):
    failure = Failure(layer=Layer.SETUP, message="No package matching 'nonesuch' is available")
    lab.patch.setattr(
        AnsibleSetupProvider, "bake", lambda *_: SetupResult(failures={"image-builder-1": failure})
    )
    assert "they may fail too" in lab.ok("start a")


def test_dry_run_without_setup_announces_no_builder(lab):
    assert "temporary" in lab.ok("start a --dry-run")
    assert "temporary" not in lab.ok("start a --dry-run --no-setup")


def test_baked_image_is_used_instead_and_survives_stop(lab):
    lab.ok("bake a")
    baked = lab.images
    lab.ok("start a")
    assert lab.add_worker() in baked
    lab.ok("stop a --yes")
    assert lab.images == baked


def test_image_belongs_to_its_cluster_alone(lab):
    lab.ok("start a")
    (image,) = lab.images
    lab.ok("start a --name other --nodes 1:compute --set bake_workers=no")
    assert image not in lab.cloud.booted_from.values()
    for command in ("bake a --remove", "gc --yes", "gc --images --yes", "stop other --yes"):
        lab.ok(command)
    assert lab.images == [image]


@pytest.mark.parametrize("command", ["gc --yes", "gc --images --yes"])
def test_gc_finds_the_image_of_a_cluster_that_has_nothing_else_left(lab, command):
    lab.ok("start a")
    lab.world.provider().stop_instances([*lab.cloud.machines])
    DiskStore(str(lab.world.storage())).delete("a")
    lab.ok(command)
    assert not lab.images


def test_adopted_cluster_has_no_builder_among_its_nodes_and_stop_deletes_everything(lab):
    lab.start_managed()
    lab.cloud.finish_snapshots()
    DiskStore(str(lab.world.storage())).delete("a")
    lab.ok("adopt a")
    assert [node.name for node in lab.world.records()["a"].nodes] == ["frontend001"]
    lab.ok("stop a --yes")
    assert [*lab.images, *lab.cloud.machines] == []


@pytest.mark.parametrize("exported_value", ["yes", "no"])
def test_stop_on_another_computer_deletes_an_image_that_was_built_after_the_export(lab, exported_value):
    archive, lab.template["bake_workers"] = lab.world.directory / "a.zip", exported_value
    lab.ok("start a --no-setup")
    lab.ok(f"export a --save-keys --yes -o {archive}")
    lab.world.ok(f"import {archive} --yes", computer="desktop")
    lab.template["bake_workers"] = "yes"
    lab.ok("setup a")
    assert lab.images
    with lab.site.acting({"stop"}):
        lab.world.ok("stop a --yes", computer="desktop")
    assert not lab.images


@pytest.mark.parametrize("is_adopted", [False, True])
def test_user_who_may_not_list_images_can_start_and_stop_a_cluster(lab, is_adopted):
    def deny(_images):
        raise CredentialsError("Listing images is not allowed.")

    lab.patch.setattr(MemoryImages, "list_all", deny)
    assert "install its own software. Listing images is not allowed." in lab.ok("start a")
    if is_adopted:
        DiskStore(str(lab.world.storage())).delete("a")
        lab.ok("adopt a")
    lab.ok("stop a --yes")


def test_stop_keeps_the_record_while_an_image_cannot_be_deleted(lab):
    lab.ok("start a")
    lab.site.faults.active.append(Fault("cloud delete image", persists=True))
    with lab.site.acting({"stop"}):
        assert lab.world.run("stop a --yes").code
    lab.site.faults.clear()
    lab.ok("stop a --yes")
    assert not lab.images


@pytest.mark.parametrize("recovery", ["stop", "start", pytest.param("gc", marks=pytest.mark.full)])
@pytest.mark.parametrize("step", [7, pytest.param(1, marks=pytest.mark.full)])
def test_nothing_is_left_after_a_start_is_killed_at_any_point(lab, recovery, step):
    lab.template["autoscaler"], lab.cloud.has_slow_snapshots = "managed", True
    point = 0
    while lab.world.run("start a", kill_after=(point := point + step)).code == KILLED:
        if recovery == "start":
            lab.ok("start a")
            assert len(lab.images) == 1, point
            assert [builder.state for builder in lab.builders] in ([], [STOPPED]), point
        if recovery == "gc":
            DiskStore(str(lab.world.storage())).delete("a")
            lab.ok("gc --yes")
        elif "a" in lab.world.records():
            lab.ok("stop a --yes")
        assert [*lab.images, *lab.cloud.machines] == [], point


def test_cost_includes_the_builder(lab):
    def install(*_args):
        lab.site.pass_time(HOUR / 2)
        return SetupResult()

    lab.patch.setattr(AnsibleSetupProvider, "bake", install)
    lab.ok("start a")
    lab.ok("stop a --yes")
    assert lab.read_cost() == (pytest.approx(1, abs=0.01), "about")


@pytest.mark.parametrize("is_slow", [True, False])
def test_builder_costs_nothing_while_it_waits_for_the_end_of_the_setup(lab, is_slow):
    report = WorkerImages._report_result

    def report_later(images, builder):
        assert [machine.state for machine in lab.builders] == [STOPPED] * is_slow
        lab.site.pass_time(HOUR)
        return report(images, builder)

    lab.patch.setattr(WorkerImages, "_report_result", report_later)
    lab.template["autoscaler"], lab.cloud.has_slow_snapshots = "managed", is_slow
    assert "workers is ready" in lab.ok("start a")
    lab.ok("stop a --yes")
    assert lab.read_cost() == (pytest.approx(1, abs=0.01), "about")


def test_hourly_cost_includes_a_running_builder(lab):
    lab.world.config["cluster/a/compute"] = {"hourly_cost": 30}
    lab.kill_start_while_installing()
    assert json.loads(lab.world.run("status a --json").output)["cost"]["hourly"] == 31


def test_autoscaler_releases_the_budget_that_was_reserved_for_a_builder(lab):
    lab.patch.setattr(SiteProvider, "capabilities", replace(SiteProvider.capabilities, bills_stopped=True))
    lab.template["budget"], lab.world.config["cluster/a/compute"] = 100, {"hourly_cost": 30}
    lab.site.budgets["a"].add(100)
    lab.start_managed()
    lab.cloud.finish_snapshots()
    lab.run_round()
    assert not lab.builders
    lab.site.pass_time(95 * HOUR)
    assert lab.site.list_running("a", "frontend")
    lab.site.pass_time(6 * HOUR)
    assert not lab.site.list_running("a", "frontend")


def test_builder_is_not_charged_after_its_deadline_if_the_computer_sleeps(lab):
    def install(*_args):
        lab.site.pass_time(10 * HOUR)
        return SetupResult(error="The connection was lost.")

    lab.patch.setattr(AnsibleSetupProvider, "bake", install)
    lab.ok("start a")
    lab.ok("stop a --yes")
    assert lab.read_cost() == (pytest.approx(10 + 2, abs=0.01), "at most")


@pytest.mark.parametrize(
    ("limit", "hours"),
    [({}, 2), ({"lifetime": "1h"}, 1), ({"budget": 4}, 1), ({"pause_when_idle": "10m"}, 1)],
)
def test_builder_of_a_killed_start_powers_off_within_the_limits_and_is_counted(lab, limit, hours):
    lab.template |= limit
    lab.site.budgets["a"].add(budget := limit.get("budget", math.inf))
    lab.kill_start_while_installing()
    lab.site.pass_time(hours * HOUR - 60)
    assert [builder.state for builder in lab.builders] == [RUNNING]
    lab.site.pass_time(120)
    assert [builder.state for builder in lab.builders] == [STOPPED]
    lab.site.pass_time(10 * HOUR)
    uuid = lab.world.records()["a"].uuid
    lab.site.bill.check_within(uuid, budget)
    lab.site.bill.obscure(uuid)
    lab.ok("stop a --yes")
    cost, accuracy = lab.read_cost()
    assert accuracy == "at most"
    lab.site.bill.check_total(uuid, cost, accuracy, states_gap=False)


def test_builder_that_is_started_from_outside_makes_the_cost_a_lower_bound(lab):
    lab.start_managed()
    lab.site.now += 600
    lab.site.set_state(lab.builders[0].id, RUNNING, set())
    assert lab.read_cost()[1] == "at least"


def test_no_builder_is_launched_on_a_nearly_exhausted_budget(lab):
    lab.template["budget"] = 0.2
    assert "Too little of the cluster's budget" in lab.ok("start a")
    assert len(lab.cloud.booted_from) == 1


@pytest.mark.parametrize("has_price", [False, True])
def test_kind_with_gpus_gets_a_builder_only_at_a_price_that_the_plan_shows(lab, has_price):
    lab.patch.setattr(MemoryProvider, "_size", lambda *_: {"cpus": 2, "memory_mb": 4096, "gpus": 1})
    lab.template["hourly_cost"] = 31.5 if has_price else ""
    expected = (
        "instance, at about 31.50 per hour" if has_price else "set `hourly_cost` in [cluster/a/compute]"
    )
    assert expected in lab.ok("start a --dry-run")
    assert not lab.cloud.machines
    assert expected in lab.ok("start a")
    assert len(lab.images) == has_price


def test_builder_is_recognized_on_a_cloud_that_does_not_tag_names(lab):
    lab.start_managed()
    (builder,) = lab.builders
    lab.cloud.machines[builder.id] = replace(builder, tags=replace(builder.tags, node=""))
    assert "belongs to no node" not in lab.ok("start a")
    lab.cloud.finish_snapshots()
    lab.run_round()
    assert builder.id not in lab.cloud.machines


def test_cloud_without_images_says_so(lab):
    lab.patch.setattr(SiteProvider, "captures_instances", False)
    assert "cannot create images" in lab.ok("start a")


def test_scheduler_is_told_what_the_builder_has_measured(lab):
    jobs, hardware = [], {"slurm": {"tmp_mb": 1000}}
    measured = SetupResult(hardware={"image-builder-1": hardware})
    lab.patch.setattr(AnsibleSetupProvider, "bake", lambda *_: measured)
    lab.patch.setattr(
        AnsibleSetupProvider, "announce_hardware", lambda _self, job, _tell: jobs.append(job) or SetupResult()
    )
    lab.ok("start a")
    assert [job.kind_vars["compute"]["measured"] for job in jobs] == [hardware]


@pytest.mark.parametrize(("option", "builders"), [("", 0), ("--set bake_workers=yes", 1)])
def test_run_builds_an_image_only_if_asked(lab, option, builders):
    runs, script = Runs(lab.site, lab.patch), lab.world.directory / "job.sh"
    script.write_text("./simulate >result\n")
    runs.script = Script(results=lab.world.directory / "results")
    lab.template["compute_nodes"] = 1
    lab.ok(f"run a {script} --results {runs.script.results} {option}")
    assert len(lab.cloud.booted_from) == 2 + builders
    assert [*lab.images, *lab.cloud.machines] == []


def test_key_without_an_elastic_kind_is_reported(lab):
    lab.template |= {"compute_nodes": 1, "compute_nodes_max": ""}
    output = lab.world.run("config check").output
    assert "bake_workers" in output
    assert "no node kind is elastic" in output
