"""`resume` gives nodes the template's flavor, and the record, the prices and the budget follow."""

import io
import itertools
import json

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.shortcuts import apply_shortcuts
from tests.simulation.site import Site
from tests.simulation.world import KILLED, create_world
from tests.support.providers.clouds_under_test import params

from elasticluster.engine.flavors import restore_flavor
from elasticluster.exceptions import InstanceNotFoundError
from elasticluster.model import Failure, InstanceState, Layer, ProbeResult
from elasticluster.ssh.probe import SshProber

HOUR = 3600
MANAGED = {"compute_nodes_max": 3, "autoscaler": "managed"}
BOTH = pytest.mark.parametrize("keys", [{}, MANAGED], ids=["fixed", "managed"])
QUICK = pytest.mark.parametrize(
    "keys", [{}, pytest.param(MANAGED, marks=pytest.mark.full)], ids=["fixed", "managed"]
)


@pytest.fixture
def site(tmp_path):
    with create_world("fake", tmp_path) as world:
        apply_shortcuts(world._patch)
        made = Site(world, world._patch)
        made.lists_prices = True
        yield made


def pause_and_edit(site, **keys):
    world = site.world
    world.config["cluster/a"] |= keys
    world.ok("start a")
    world.ok("pause a --yes")
    world.config["cluster/a"]["flavor"] = "large"
    return world


def read_flavors(site):
    """Return the flavors of the running instances, with which the record must agree."""
    machines = site.cloud.machines
    assert {item.state for item in machines.values()} == {InstanceState.RUNNING}
    stored = {node.instance_id: node.spec.flavor for node in site.world.records()["a"].nodes}
    assert stored == {key: item.flavor for key, item in machines.items()}
    return [*stored.values()]


@BOTH
def test_prices_and_budget_follow_the_new_flavor(site, keys):
    world = pause_and_edit(site, budget=60, **keys)
    instances = {*site.cloud.machines}
    assert "frontend001 would get flavor large" in world.ok("start a --yes --dry-run")
    output = world.ok("resume a --yes")
    assert "the budget lasts 10h" in output
    assert output.count("Changing the flavor of frontend001") == 1
    assert ({*site.cloud.machines}, read_flavors(site)) == (instances, ["large", "large"])
    site.pass_time(2 * HOUR)
    assert json.loads(world.ok("usage a --json"))[0]["cost"] == pytest.approx(12, abs=0.1)
    assert "differs" not in world.ok("start a")


def test_flavor_is_not_applied_without_confirmation_and_the_hint_applies_it(site):
    world = pause_and_edit(site)
    output = world.ok("resume a")
    assert "Not applied:\n  flavor of frontend001, compute001: small -> large" in output
    assert read_flavors(site) == ["small", "small"]
    hint = "elasticluster pause a && elasticluster resume a --yes"
    assert hint in output
    assert hint in world.ok("start a --yes")
    assert read_flavors(site) == ["small", "small"], "a running node is never restarted"
    world.ok("pause a --yes")
    world.ok("resume a --yes")
    assert read_flavors(site) == ["large", "large"]


@pytest.mark.parametrize(("answer", "flavor"), [("y\n", "large"), ("n\n", "small")])
def test_terminal_is_asked_and_the_cluster_resumes_either_way(site, monkeypatch, answer, flavor):
    world, terminal = pause_and_edit(site), io.StringIO(answer)
    terminal.isatty = lambda: True
    monkeypatch.setattr("sys.stdin", terminal)
    assert "[y/N]" in world.ok("resume a")
    assert read_flavors(site) == [flavor] * 2


def test_python_keyword_confirms_the_change(site):
    world = pause_and_edit(site)
    assert not world.call(lambda creator: creator.load_cluster("a").resume(change_flavors=True)).code
    assert read_flavors(site) == ["large", "large"]


@QUICK
def test_unknown_flavor_is_rejected_before_anything_starts(site, keys):
    world = pause_and_edit(site, **keys)
    world.config["cluster/a/frontend"] = {"flavor": "huge"}
    before = {**site.cloud.machines}
    result = world.run("resume a --yes")
    assert result.code
    assert "huge" in result.output
    assert site.cloud.machines == before


@QUICK
@pytest.mark.parametrize("fault", ["sold out", "no login"])
def test_old_flavor_is_restored_if_the_new_one_cannot_start(site, monkeypatch, keys, fault):
    def probe(_prober, targets):
        silent = ProbeResult(failure=Failure(layer=Layer.TIMED_OUT, message="did not respond"))
        results = site._probe(targets)
        return {item.name: silent if is_large(item.instance_id) else results[item.name] for item in targets}

    def is_large(key):
        return site.cloud.machines[key].flavor == "large"

    class Unreachable(set):
        __contains__ = staticmethod(is_large)

    world = pause_and_edit(site, start_timeout=10, **keys)
    if fault == "sold out":
        site.sold_out = {"large"}
    else:
        site.frontends.unreachable = Unreachable()
        monkeypatch.setattr(SshProber, "probe", probe)
    result = world.run("resume a --yes")
    assert result.code == 3, result.output
    assert "Restoring flavor small" in result.output
    assert read_flavors(site) == ["small", "small"]
    assert world.records()["a"].ready
    assert [meter.hourly for meter in world.records()["a"].ledger.meters.values()] == [1, 1]


def test_instance_that_is_deleted_before_its_flavor_changes_is_reported_as_gone(site, monkeypatch):
    def find_it_deleted(_provider, instance_id, _flavor):
        del site.cloud.machines[instance_id]
        raise InstanceNotFoundError("not found")

    world = pause_and_edit(site)
    monkeypatch.setattr(MemoryProvider, "change_flavor", find_it_deleted)
    output = world.run("resume a --yes").output
    assert ("is gone" in output, "Restoring" in output) == (True, False), output
    assert not world.records()["a"].ledger.meters


def test_change_is_not_forgotten_after_a_kill_while_the_old_flavor_is_restored(site, monkeypatch):
    def restore_and_die(*args):
        restore_flavor(*args)
        site.world._lifetime = 0

    world = pause_and_edit(site, compute_nodes=0)
    site.sold_out = {"large"}
    monkeypatch.setattr("elasticluster.engine.flavors.restore_flavor", restore_and_die)
    assert world.run("resume a --yes").code == KILLED
    site.sold_out = set()
    world.ok("resume a --yes")
    assert read_flavors(site) == ["large"]


def test_flavor_that_was_changed_with_the_clouds_tools_is_adopted(site):
    world = pause_and_edit(site)
    world.config["cluster/a"]["flavor"] = "small"
    site.cloud.set_flavor(world.records()["a"].node("frontend001").instance_id, "large")
    assert "frontend001 has flavor large on the cloud" in world.ok("resume a")
    assert read_flavors(site) == ["large", "small"]


def kill_at_every_step(world, flavors):
    """Change back and forth between two flavors, killing the command one step later each time."""
    world.ok("start a")
    instances = {node.instance_id for node in world.records()["a"].nodes}
    for step, flavor in enumerate(itertools.cycle(flavors)):
        world.ok("pause a --yes")
        world.settle()
        world.config["cluster/a"]["flavor"] = flavor
        code = world.run("resume a --yes", kill_after=step).code
        world.ok("resume a --yes")
        record = world.records()["a"]
        actual = {item.id: item.flavor for item in world.provider().list_instances(record.uuid)}
        stored = {node.instance_id: node.spec.flavor for node in record.nodes}
        assert actual == stored == dict.fromkeys(instances, flavor), step
        if code != KILLED:
            return


@pytest.mark.full
@BOTH
def test_change_converges_after_a_kill_at_any_step(site, keys):
    site.world.config["cluster/a"] |= {"budget": 60, **keys}
    kill_at_every_step(site.world, ["large", "small"])


@pytest.mark.full
@pytest.mark.parametrize("kind", params("ec2", "google", "openstack"))
def test_change_converges_on_each_cloud_after_a_kill_at_any_step(kind, tmp_path):
    with create_world(kind, tmp_path) as world:
        world.config["cluster/a"] |= {"compute_nodes": 0, "boot_disk_size": 20}  # Nova shrinks no local disk
        larger = {"ec2": "t3.xlarge", "google": "n2-standard-4", "openstack": "m1.large"}[kind]
        kill_at_every_step(world, [larger, world.cloud.flavor])
        world.ok("stop a --yes")
