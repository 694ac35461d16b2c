"""Lifetimes, budgets and cost estimates through the real CLI, with simulated nodes and a shifted clock."""

import json
import os
import re
import shlex
import threading
import time
from dataclasses import replace

import pytest
from tests.simulation.memory_cloud import MemoryProvider, MemoryService
from tests.simulation.world import KILLED, create_world

from elasticluster.cluster import Autoscaler
from elasticluster.cluster._core.handle import Handle
from elasticluster.conf import make_creator
from elasticluster.exceptions import ConfigurationError, InstanceError, LimitError, ReadinessError, UsageError
from elasticluster.model import InstanceState, Limits, Price
from elasticluster.ssh.probe import SshProber

HOUR = 3600


def parse_deadlines(script):
    return {
        key: int(seconds)
        for seconds, key in re.findall(r"^(\d+) (lifetime|budget|idle)\b", script, re.MULTILINE)
    }


class Site:
    """Records the deadlines that nodes receive. `events` has (node name or "create", deadlines) pairs."""

    def __init__(self, world, patch):
        self.world, self.ok, self.run, self.patch = world, world.ok, world.run, patch
        self.template = world.config["cluster/a"]
        self.now, self.console = int(time.time()), ""
        self.events, self.unreachable = [], set()
        self.powered_off, self.last_script = 0, ""
        make_context, create = Handle.context, MemoryService.make

        def record_creation(service, request, places):
            self.events.append(("create", parse_deadlines(request.spec.image_userdata)))
            return create(service, request, places)

        patch.setattr(Handle, "context", lambda *a: replace(make_context(*a), wall_time=lambda: self.now))
        patch.setattr(MemoryService, "make", record_creation)
        patch.setattr(MemoryProvider, "console_output", lambda *_: self.console)
        patch.setattr(SshProber, "output", self._receive)

    def _receive(self, target, command, seconds):
        if target.name in self.unreachable:
            raise ReadinessError("connection refused")
        script = shlex.join(command.argv)
        if "elasticluster-limits" not in script:
            return self.world.nodes.output(target, command, seconds)
        if "report.sh" in script:
            return f"[{self.powered_off}, []]"
        self.last_script = script
        self.events.append((target.name, parse_deadlines(script)))
        return ""

    @property
    def record(self):
        return self.world.records()["a"]

    def start(self, **keys):
        self.template.update(keys)
        return self.ok("start a")

    def hours_left(self, key, node="frontend001"):
        return pytest.approx((dict(self.events)[node][key] - self.now) / HOUR, abs=0.001)

    def power_off(self, reason=""):
        self.powered_off = self.now
        self.console = f"elasticluster-power-off {reason} {self.now}" if reason else self.console
        for node in self.record.nodes:
            MemoryProvider.service.set_state(node.instance_id, InstanceState.STOPPED)

    def status(self):
        output = self.run("status a --json").output
        return json.JSONDecoder().raw_decode(output, output.index("{"))[0]

    def offer_prices(self, get_price):
        self.patch.setattr(MemoryProvider, "has_prices", lambda _: True)
        self.patch.setattr(MemoryProvider, "get_price", staticmethod(get_price))


@pytest.fixture
def site(tmp_path):
    with create_world("fake", tmp_path) as world, pytest.MonkeyPatch.context() as patch:
        yield Site(world, patch)


@pytest.mark.parametrize("keys", [{}, {"hourly_cost": 1}])
def test_cluster_without_limits_gets_no_power_off_timer(site, keys):
    site.start(**keys)
    for command in (
        "resize a --add 1:compute",
        "remove-node a compute002 -y",
        "setup a",
        "pause a -y",
        "resume a",
    ):
        site.ok(command)
    assert site.events == [("create", {})] * 3


def test_every_node_has_a_power_off_deadline_even_if_setup_fails(site):
    site.world.nodes.setup_fails = True
    site.template["lifetime"] = "2h"
    assert site.run("start a").code == 4
    assert [site.hours_left("lifetime", node) for node in ("create", "frontend001", "compute001")] == [2] * 3
    assert not any(node.spec.image_userdata for node in site.record.nodes)


def test_baking_an_image_installs_no_power_off_timer(site):
    site.template.update(lifetime="1h", pause_when_idle="1h")
    site.ok("bake a")
    assert dict(site.events) == {"create": {}}


def test_resuming_renews_the_lifetime_only_if_it_has_expired(site):
    site.start(lifetime="4h")
    site.now += HOUR
    for command in ("start a", "pause a -y", "resume a", "resize a --add 1:compute"):
        site.ok(command)
    assert site.hours_left("lifetime", "compute002") == 3
    site.now += 9 * HOUR
    site.power_off()
    before = site.record
    assert site.status()["paused_by"] == "lifetime"
    for command in ("resize a --add 1:compute", "setup a", "extend a 1h"):
        assert site.run(command).code == LimitError.exit_code
    assert site.record == before
    site.ok(site.run("status a").find_command("resume"))
    assert site.hours_left("lifetime") == 4
    assert site.status()["paused_by"] is None
    assert [node.instance_id for node in site.record.nodes] == [node.instance_id for node in before.nodes]


def test_hint_for_extending_a_paused_cluster_keeps_the_time_that_is_left(site):
    site.start(lifetime="4h")
    site.ok("pause a -y")
    for command in site.run("extend a 1h").find_command("resume").split(" && elasticluster "):
        site.ok(command)
    assert site.hours_left("lifetime") == 5


def test_extending_the_lifetime_tolerates_an_unreachable_worker_but_not_an_unreachable_frontend(site):
    site.start(lifetime="1h")
    site.ok("extend a 4h")
    assert site.hours_left("lifetime", "compute001") == 5
    site.unreachable = {"compute001"}
    partial = site.run("extend a 1h")
    assert (partial.code, "compute001" in partial.output) == (3, True)
    site.unreachable = {"frontend001"}
    assert site.run("extend a 1h").code == LimitError.exit_code
    site.unreachable = set()
    site.ok(partial.find_command("start"))
    assert site.hours_left("lifetime", "compute001") == 6


@pytest.mark.parametrize("template", [{}, {"lifetime": "4h"}])
@pytest.mark.parametrize("has_expired", [False, True])
def test_one_command_removes_a_lifetime(site, template, has_expired):
    site.start(**template)
    site.ok("resume a --lifetime 1h")
    if has_expired:
        site.now += 2 * HOUR
        site.power_off()
    site.ok("resume a --lifetime never")
    site.now += 9 * HOUR
    site.ok("start a")
    assert site.record.timers.expires is None
    assert site.status()["healthy"]
    assert dict(site.events)["compute001"] == dict(site.events)["frontend001"] == {}


def test_invalid_lifetime_changes_are_rejected_without_changing_the_cluster_record(site):
    site.start()
    before = site.record
    for command in ("extend a 77", "extend a 0h", "resume a --lifetime 77", "extend a 2h"):
        result = site.run(command)
        assert (result.code, command.split()[-1] in result.output) == (UsageError.exit_code, True)
    assert site.record == before
    site.ok(result.find_command("resume"))
    site.ok("start a")
    assert site.hours_left("lifetime") == 2


@pytest.mark.parametrize("command", ["start a", "setup a", "resize a --add 1:compute"])
def test_limits_edited_in_the_template_are_applied_to_existing_nodes(site, command):
    site.start()
    site.template["lifetime"] = "2h"
    assert "2h" in site.ok(command)
    assert site.hours_left("lifetime", "compute001") == 2
    del site.template["lifetime"]
    site.ok(command)
    assert dict(site.events)["compute001"] == dict(site.events)["frontend001"] == {}


def test_budget_deadline_is_recalculated_when_the_cluster_is_resized(site):
    site.start(budget=10, hourly_cost=1)
    assert site.hours_left("budget") == 5
    site.now += HOUR
    site.events.clear()
    site.ok("resize a --add 2:compute")
    assert site.events[0] == ("frontend001", {"budget": site.now + 2 * HOUR})
    assert "compute001" not in dict(site.events)
    site.now += HOUR
    site.ok("resize a --remove 3:compute -y")
    assert (site.hours_left("budget"), site.status()["cost"]["spent"]) == (4, 6)
    site.unreachable = {"frontend001"}
    assert site.run("resize a --add 1:compute").code == LimitError.exit_code
    assert len(site.record.nodes) == len(site.world.provider().list_instances()) == 1


def test_killed_resize_never_exceeds_the_budget(site):
    site.start(budget=120, hourly_cost=1)
    for step in range(100):
        command = "resize a --add 1:compute" if len(site.record.nodes) == 2 else "start a"
        code = site.run(command, kill_after=step).code
        instances = len(site.world.provider().list_instances())
        assert site.hours_left("budget").expected * instances <= 120.01
        assert len(site.record.ledger.meters) >= instances
        if code != KILLED or instances > 2:
            break
    assert instances > 2


def test_cluster_with_an_exhausted_budget_cannot_resume_until_the_budget_is_raised(site):
    site.start(budget=10, hourly_cost=1)
    site.now += 100 * HOUR
    site.power_off()
    status, before = site.status(), site.record
    assert (status["paused_by"], status["cost"]["accuracy"]) == ("budget", "at most")
    assert 10 <= status["cost"]["spent"] < 10.1
    for command in ("resume a", "resume a --lifetime 1h", "start a --dry-run", "start a"):
        result = site.run(command)
        assert result.code == LimitError.exit_code
    assert site.record == before
    site.template["budget"] = 20
    site.ok(result.find_command("start"))
    assert 4.9 < site.hours_left("budget").expected <= 5


@pytest.mark.parametrize("command", ["status a", "list-nodes a -u", "pause a -y"])
def test_time_spent_paused_is_not_charged_to_the_budget(site, command):
    site.start(budget=10, hourly_cost=1, pause_when_idle="1h", lifetime="8h")
    site.now += HOUR
    site.power_off("idle")
    site.now += 100 * HOUR
    site.run(command)
    status = site.status()
    assert (status["paused_by"], status["cost"]["spent"], status["cost"]["hourly"]) == ("idle", 2, 0)
    site.ok("resume a")
    assert site.record.timers.budget_deadline == site.now + 4 * HOUR
    site.now += HOUR
    site.power_off()  # the console still shows the previous reason
    assert site.status()["paused_by"] == "probably idle"
    assert "4.00" in site.ok("stop a -y")


def test_resume_restores_minimum_size(site):
    site.start(lifetime="1h", compute_nodes_max=3)
    site.ok("resize a --add 2:compute")
    site.power_off()
    for node in site.record.of_kind("compute"):
        MemoryProvider.service.set_state(node.instance_id, InstanceState.TERMINATED)
    site.ok("resume a")
    assert len(site.record.nodes) == len(site.record.ledger.meters) == 2


@pytest.mark.parametrize("at_limit", [False, True])
def test_pause_skips_a_terminated_worker(site, at_limit):
    site.start(lifetime="1h")
    if at_limit:
        site.now += 2 * HOUR
        site.power_off()
    MemoryProvider.service.set_state(site.record.node("compute001").instance_id, InstanceState.TERMINATED)
    assert "compute001" in site.ok("pause a -y")
    assert site.record.paused
    site.ok("resume a")
    site.ok("status a")


@pytest.mark.parametrize(("key", "reason"), [("lifetime", "lifetime"), ("pause_when_idle", "idle")])
def test_autoscale_command_suggests_resuming_a_cluster_that_paused_itself(site, key, reason):
    site.start(compute_nodes_max=3, **{key: "1h"})
    site.now += HOUR
    site.power_off(reason)
    before = site.record
    site.ok("autoscale a --dry-run")
    assert site.record == before
    result = site.run("autoscale a --once")
    assert result.code == 0
    site.console = ""  # a shelved server has no console
    assert site.status()["paused_by"] == reason
    site.ok(result.find_command("resume"))
    site.ok("status a")


def test_autoscaler_retries_pausing_powered_off_instances(site):
    site.start(lifetime="1h", compute_nodes_max=3)
    frontend, worker = (site.record.node(name).instance_id for name in ("frontend001", "compute001"))
    calls, results = [], [{frontend: InstanceError("busy")}, {}, {}]
    site.patch.setattr(
        MemoryProvider, "pause_instances", lambda _, ids: calls.append({*ids}) or results.pop(0)
    )
    autoscaler = Autoscaler(make_creator(site.world.storage().with_name("config")).load_cluster("a"))
    site.now += HOUR
    for instance in (frontend, worker):
        MemoryProvider.service.set_state(instance, InstanceState.STOPPED)
        for _ in range(3):
            assert autoscaler.step()
    assert calls == [{frontend}, {frontend}, {frontend, worker}]


def test_dry_run_and_start_show_the_same_rates(site):
    site.template.update(hourly_cost=0.25, compute_nodes=0, compute_nodes_max=8)
    for command in ("start a --dry-run", "start a", "status a"):
        assert re.search(r"0\.25 .* 2\.25 ", site.run(command).output)


def test_price_change_is_not_retroactive(site):
    site.start()
    assert site.status()["cost"]["spent"] is None
    for price in (1, 3):
        site.start(hourly_cost=price)
        site.now += HOUR
    cost = site.status()["cost"]
    assert (cost["spent"], cost["accuracy"]) == (8, "at least")


def test_budget_needs_a_price_for_every_kind(site):
    site.template.update(budget=5, compute_nodes=0, compute_nodes_max=2)
    site.world.config["cluster/a/frontend"] = {"hourly_cost": 1}
    for command in ("config check a", "start a --dry-run", "start a"):
        result = site.run(command)
        assert (result.code, "cluster/a/compute" in result.output) == (os.EX_CONFIG, True)
    assert (site.events, site.world.records()) == ([], {})


def test_zero_price_is_accepted_only_if_configured(site):
    site.offer_prices(lambda _: Price(hourly=0, source="list"))
    site.template["budget"] = 5
    assert site.run("start a").code == os.EX_CONFIG
    site.start(hourly_cost=0)
    assert (site.record.timers.budget_deadline, site.status()["cost"]["hourly"]) == (None, 0)


def test_hanging_price_list_does_not_block_a_start(site):
    answered = threading.Event()
    site.offer_prices(lambda _: answered.wait() and Price(hourly=2, source="list", currency="USD"))
    try:
        site.start()
        site.now += HOUR
        cost = site.status()["cost"]
        assert cost["hourly"] is cost["spent"] is None
    finally:
        answered.set()
    site.start(budget=8)
    assert site.hours_left("budget") == 1


@pytest.mark.parametrize(
    ("cloud", "key", "safe"),
    [
        ({"provider": "ec2_boto", "ec2_url": "http://127.0.0.1:9", "ec2_region": "test"}, "spot", "no"),
        (
            {"provider": "google", "gce_url": "http://127.0.0.1:9", "gce_project_id": "project"},
            "local_ssd_count",
            0,
        ),
    ],
    ids=["spot", "local-ssd"],
)
def test_limits_are_rejected_if_power_off_would_destroy_data(site, cloud, key, safe):
    site.world.config["cloud/test"] = cloud
    site.template.update({"lifetime": "1h", key: 1})
    site.world.config["cluster/a/frontend"] = {key: 1}
    for command in ("config check a", "start a --dry-run", "start a"):
        result = site.run(command)
        assert (result.code, f"{key}={safe} in [cluster/a/frontend]" in result.output) == (os.EX_CONFIG, True)
    site.world.config["cluster/a/frontend"] = {key: safe}
    site.ok("config check a")
    site.world.config["setup/test"]["compute_groups"] += ",glusterfs_server"
    site.world.config["cluster/a/compute"] = {key: 1}
    assert "[cluster/a/compute]" in site.run("config check a").output


def test_python_api_sets_and_extends_limits(site):
    site.ok("config check")
    cluster = make_creator(site.world.storage().with_name("config")).create_cluster("a")
    with pytest.raises(ConfigurationError, match="-1"):
        cluster.update_limits(Limits(lifetime=-1))
    cluster.update_limits(Limits(lifetime=HOUR, hourly_costs={"frontend": 1, "compute": 2}))
    cluster.start()
    assert cluster.extend("1h") == cluster.extend(HOUR) == {}
    assert site.hours_left("lifetime") == 3
    site.now += HOUR
    cluster.pause()
    site.now += HOUR
    cluster.resume(lifetime="6h")
    assert (site.hours_left("lifetime"), cluster.estimate_cost().spent) == (6, 3)


@pytest.mark.parametrize("lifetime", ["12h", ""])
def test_status_is_unhealthy_until_a_changed_lifetime_is_applied_to_the_nodes(site, lifetime):
    site.start(lifetime="1h")
    site.template["lifetime"], site.unreachable = lifetime, {"frontend001"}
    site.run("setup a")
    site.unreachable = set()
    status = site.run("status a")
    assert status.code == 4
    site.ok(status.find_command("start"))
    site.ok("status a")


@pytest.mark.parametrize(("hours", "code"), [(1, 0), (5, LimitError.exit_code)])
def test_resuming_charges_the_budget_only_up_to_the_time_the_cluster_powered_off(site, hours, code):
    site.start(budget=10, hourly_cost=1, pause_when_idle="1h")
    site.now += hours * HOUR
    site.power_off()
    site.now += 48 * HOUR
    site.run("list-nodes a -u")
    assert site.run("resume a").code == code
    assert site.hours_left("budget", "compute001") == 5 - hours


def test_new_node_is_marked_unusable_if_its_idle_monitor_cannot_be_installed(site):
    site.start(pause_when_idle="1h")
    assert "release.sh restart" in site.last_script
    site.unreachable = {"compute002"}
    assert site.run("resize a --add 1:compute").code == 4
    assert not site.record.node("compute002").usable
    assert "release.sh continue" in site.last_script


def test_new_worker_gets_its_limits_without_waiting_for_a_frontend_that_has_them(site):
    site.start(budget=10, hourly_cost=1)
    site.events.clear()
    both, receive = threading.Barrier(2, timeout=10), site._receive

    def meet(_prober, target, command, seconds):
        if "create" in dict(site.events) and "monitor.py" in command.argv:
            both.wait()
        return receive(target, command, seconds)

    site.patch.setattr(SshProber, "output", meet)
    site.ok("resize a --add 1:compute")
    assert [name for name, _ in site.events[:2]] == ["frontend001", "create"]
    assert dict(site.events)["compute002"] == site.events[0][1]


def test_adding_nodes_is_rejected_if_the_budget_would_run_out_too_soon(site):
    site.start(budget=1, hourly_cost=1)
    for options in ("--dry-run", ""):
        assert site.run(f"resize a --add 3:compute {options}").code == LimitError.exit_code
    assert site.hours_left("budget") == 0.5


def test_nodes_running_past_the_deadline_are_not_reported_as_paused(site):
    site.start(lifetime="1h", hourly_cost=1)
    site.now += 20 * HOUR
    assert not site.status()["healthy"]
    site.power_off()
    site.run("list-nodes a -u")
    MemoryProvider.service.set_state(site.record.nodes[0].instance_id, InstanceState.RUNNING)
    status = site.status()
    assert (status["paused_by"], status["cost"]["hourly"]) == (None, 1)


def test_underestimated_stored_price_is_replaced_when_a_new_price_becomes_available(site):
    site.offer_prices(lambda _: Price(hourly=1, source="old"))
    site.start(budget=20)
    site.now += HOUR
    site.patch.setattr(MemoryProvider, "is_price_too_low", lambda *args: args[2].source == "old")
    site.offer_prices(lambda _: None)
    assert "too low" in site.run("status a").output
    assert "too low" in site.run("resume a").output
    site.offer_prices(lambda _: Price(hourly=2, source="new"))
    site.ok("resize a --add 1:compute")
    assert site.hours_left("budget") == (20 - 2) / 6
    assert site.status()["cost"]["accuracy"] == "at least"
    result = site.run("resume a")
    assert (result.code, "too low" in result.output) == (0, False)
