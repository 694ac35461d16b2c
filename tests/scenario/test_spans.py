"""Totals, budgets and uploads follow from when instances ran, whoever started and stopped them."""

import json
import re
from dataclasses import replace

import pytest
from tests.simulation.data import ACCIDENT, UPLOAD
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.shortcuts import apply_shortcuts
from tests.simulation.site import RUNNING, STOPPED, TERMINATED, Site, SiteProvider
from tests.simulation.world import KILLED, Killed, create_world
from tests.support.flushes import write_key

from elasticluster.ssh.probe import SshProber

HOUR = 3600
FRONTEND, WORKER = "toy-1", "toy-2"
MANAGED = {"compute_nodes_max": 4, "autoscaler": "managed"}


class Lab(Site):
    def __init__(self, world):
        super().__init__(world, world._patch)
        self.ok, self.run, self.patch = world.ok, world.run, world._patch
        self.lists_prices = self.bucket_refuses = True

    def start(self, *, bucket=False, **keys):
        if bucket:
            keys |= {"buckets": "s3:results:/results", "bucket_key_file": write_key(self.world)}
        self.world.config["cluster/a"] |= {"compute_nodes": 1, **keys}
        self.budgets["a"].add(keys.get("budget", 0))
        self.ok("start a")
        self.uuid = self.world.records()["a"].uuid

    def switch(self, state, *keys):
        """Start or stop instances in the cloud's console."""
        for key in keys or [*self.cloud.machines]:
            self.set_state(key, state, {ACCIDENT})

    def wait(self, hours):
        self.pass_time(hours * HOUR)

    def grow(self):
        self.nodes.schedulers["a"].submit(2)
        self.frontends.run_round(FRONTEND)

    def kill(self, command, *targets):
        def die(*_args, **_options):
            raise Killed

        with pytest.MonkeyPatch.context() as patch:
            for target in targets:
                patch.setattr(target, die)
            assert self.run(command).code == KILLED

    @property
    def billed(self):
        return pytest.approx(self.bill.total(self.uuid), abs=0.05)

    @property
    def total(self):
        (usage,) = json.loads(self.ok("usage a --json"))
        return usage["cost_accuracy"], usage["cost"]


@pytest.fixture
def lab(tmp_path):
    with create_world("fake", tmp_path) as world:
        apply_shortcuts(world._patch)
        yield Lab(world)


@pytest.mark.parametrize("has_price", [True, False])
def test_each_span_is_priced_by_its_own_flavor(lab, has_price):
    lab.start()
    lab.wait(1)
    lab.switch(STOPPED, WORKER)
    lab.cloud.set_flavor(WORKER, "large")
    lab.switch(RUNNING, WORKER)
    lab.wait(10)
    if not has_price:
        lab.patch.setattr(SiteProvider, "get_price", lambda *_: None)
    label, cost = ("at most", 11 + 11 * 3) if has_price else ("at least", 11)
    assert lab.total == (label, pytest.approx(cost, abs=0.05))


def test_upper_bound_allows_for_a_flavor_change_before_the_last_start(lab):
    lab.start()
    lab.switch(STOPPED, WORKER)
    lab.cloud.set_flavor(WORKER, "large")
    lab.switch(RUNNING, WORKER)
    lab.wait(10)
    lab.switch(STOPPED, WORKER)
    lab.switch(RUNNING, WORKER)
    assert lab.total == ("at most", lab.billed)


@pytest.mark.parametrize(("first", "second"), [("small", "large"), ("large", "small")])
@pytest.mark.parametrize("reports", ["nothing", "starts", "starts and stops"])
@pytest.mark.parametrize("events", ["change start", "change start stop", "start stop change"])
def test_upper_bound_allows_for_either_flavor_in_a_run_that_no_command_saw(
    lab, first, second, reports, events
):
    lab.reports_stops = "stops" in reports
    if reports == "nothing":
        lab.patch.setattr(lab, "_report_start", lambda _key: None)
    lab.start(flavor=first)
    lab.wait(1)
    lab.switch(STOPPED, WORKER)
    for event in events.split():
        if event == "change":
            lab.cloud.set_flavor(WORKER, second)
        else:
            lab.switch(RUNNING if event == "start" else STOPPED, WORKER)
            lab.wait(10 if event == "start" else 0)
    label, cost = lab.total
    assert label == "at most"
    assert lab.bill.total(lab.uuid) - 0.05 <= cost <= 2 * 11 * 3 + 0.05


def test_flavor_that_resume_has_set_is_charged_after_a_stop_that_no_command_saw(lab):
    lab.reports_stops = True
    lab.start()
    lab.ok("pause a --yes")
    lab.world.config["cluster/a"]["flavor"] = "large"
    lab.ok("resume a --yes")
    lab.wait(10)
    lab.switch(STOPPED)
    assert lab.bill.total(lab.uuid) == pytest.approx(60, abs=0.05)
    assert lab.total == ("about", lab.billed)


def test_every_resume_charges_a_flavor_that_the_frontend_has_no_price_for(lab):
    lab.start(budget=10, **MANAGED)
    lab.switch(STOPPED, WORKER)
    lab.cloud.set_flavor(WORKER, "large")
    lab.switch(RUNNING, WORKER)
    lab.run("status a")
    lab.wait(6)
    for _ in range(2):
        assert "is exhausted" in lab.run("resume a").output


def test_pause_that_is_only_a_guess_does_not_date_the_loss_of_a_worker(lab):
    lab.reports_stops = True
    lab.start(pause_when_idle="1h", compute_nodes_max=4, autoscaler="manual")
    lab.switch(STOPPED, FRONTEND)
    lab.wait(2)
    lab.switch(TERMINATED, WORKER)
    assert lab.bill.total(lab.uuid) > 0.1
    assert lab.total == ("at most", pytest.approx(2, abs=0.05))


def test_budget_holds_across_stops_that_no_command_saw(lab):
    lab.start(budget=20)
    lab.wait(8)
    lab.switch(STOPPED)
    lab.wait(1)
    assert lab.total == ("at most", pytest.approx(18, abs=0.05))
    assert "unknown" not in lab.ok("resume a")
    assert lab.total == ("about", lab.billed)
    lab.wait(8)
    assert not lab.list_running("a")
    assert lab.bill.total(lab.uuid) == pytest.approx(20, abs=0.1)


def test_runs_that_the_cloud_does_not_report_are_charged_when_the_node_returns(lab):
    lab.start(budget=20)
    lab.ok("pause a --yes")
    for _ in range(2):
        lab.wait(1)
        lab.switch(RUNNING)
        lab.wait(0.2)
        lab.switch(STOPPED)
    lab.wait(1)
    lab.ok("resume a")
    assert lab.total == ("at least", lab.billed)


def test_unseen_stop_is_stated_if_the_timer_is_too_old_to_date_it(lab):
    lab.start(budget=20)
    lab.wait(8)
    lab.switch(STOPPED)
    for timer in lab.timers.values():
        timer.boots.clear()
    assert "Up to 16.00 of this cluster's spending is unknown" in lab.ok("resume a")
    assert lab.total == ("at most", lab.billed)


def test_dry_run_knows_when_a_node_was_found_off(lab):
    lab.keeps_consoles = True
    lab.start(budget=20)
    lab.wait(1)
    lab.switch(STOPPED, WORKER)
    lab.run("status a")
    lab.wait(12)
    lab.ok("start a --dry-run")
    lab.ok("start a")


def test_dry_run_counts_the_same_spending_after_the_frontend_is_deleted(lab):
    lab.start(budget=50, **MANAGED)
    lab.wait(1)
    lab.run("status a")
    lab.grow()
    lab.wait(2)
    lab.switch(TERMINATED, FRONTEND)
    dry, real = (re.findall(r"Only (\S+) counts", lab.ok(f"start a {flag}")) for flag in ("--dry-run", ""))
    assert float(dry[0]) == pytest.approx(float(real[0]), abs=0.011)


def test_total_includes_the_runs_of_killed_resumes(lab):
    lab.start(lifetime="1h", **MANAGED)
    for _ in range(2):
        lab.wait(2)
        lab.kill(
            "resume a", *(f"elasticluster.cluster._mirror.wake.Wake.{step}" for step in ("merge", "undo"))
        )
    lab.wait(2)
    lab.ok("resume a")
    assert lab.total == ("about", lab.billed)


@pytest.mark.parametrize("flag", ["--dry-run", "--yes"])
def test_paused_node_that_ran_again_is_not_taken_for_flushed(lab, flag):
    lab.start(bucket=True)
    lab.ok("pause a --yes")
    lab.ok("remove-node a compute001 --dry-run")
    lab.switch(RUNNING, WORKER)
    lab.data.write(UPLOAD, WORKER)
    lab.switch(STOPPED, WORKER)
    result = lab.run(f"remove-node a compute001 {flag}")
    assert (bool(result.code), "pending uploads" in result.output) == (True, True)
    assert WORKER in lab.cloud.machines


@pytest.mark.parametrize("reports_stops", [True, False])
def test_killed_resume_leaves_a_node_flushed_if_the_cloud_shows_that_it_never_started(lab, reports_stops):
    lab.reports_stops = reports_stops
    lab.start(bucket=True)
    lab.ok("pause a --yes")
    lab.kill("resume a", "elasticluster.engine.start._resume")
    lab.wait(1)
    assert (lab.run("remove-node a compute001 --yes").code == 0) == reports_stops


def test_adopted_nodes_are_not_taken_for_flushed(lab):
    lab.start(bucket=True, lifetime="1h")
    lab.wait(2)
    (lab.world.storage() / "a.json").unlink()
    lab.ok("adopt a")
    assert re.search("compute001.*pending uploads", lab.ok("stop a --yes"))


def test_stop_warns_about_a_worker_that_a_pause_could_not_ask(lab):
    lab.start(bucket=True, **MANAGED)
    lab.grow()
    lab.frontends.unreachable.add(FRONTEND)
    lab.ok("pause a --yes")
    assert re.search("compute002.*pending uploads", lab.ok("stop a --yes"))


def test_stop_reaches_a_private_worker_that_was_started_in_the_console(lab):
    lab.start(bucket=True)
    lab.ok("pause a --yes")
    lab.switch(RUNNING)
    lab.cloud.machines[FRONTEND] = replace(lab.cloud.machines[FRONTEND], public_ip="127.0.0.8")
    lab.cloud.machines[WORKER] = replace(lab.cloud.machines[WORKER], public_ip=None, private_ip="127.0.0.9")
    gateways, output = [], SshProber.output

    def record_gateway(_prober, target, command, seconds):
        if target.instance_id == WORKER:
            gateways.append(target.via and target.via.instance_id)
        return output(target, command, seconds)

    lab.patch.setattr(SshProber, "output", record_gateway)
    lab.ok("stop a --yes")
    assert {*gateways} == {FRONTEND}


def test_running_node_is_flushed_although_a_listing_omits_it(lab):
    lab.start(bucket=True)
    lab.data.write(UPLOAD, WORKER)
    list_instances = MemoryProvider.list_instances
    lab.patch.setattr(
        MemoryProvider, "list_instances", lambda *args: [i for i in list_instances(*args) if i.id != WORKER]
    )
    assert "denied writing" in lab.run("remove-node a compute001 --yes").output
    assert lab.is_running(WORKER)
