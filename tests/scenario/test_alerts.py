"""Spot interruptions and notifications, on an in-memory cloud with a simulated scheduler."""

import json
import zipfile

import pytest
from tests.simulation.memory_cloud import MemoryProvider, MemoryService
from tests.simulation.world import create_world
from tests.support.webhook import HANG, TOKEN, webhook

from elasticluster._node.notify import sender
from elasticluster.cluster import Autoscaler
from elasticluster.conf import make_creator
from elasticluster.exceptions import QuotaError
from elasticluster.model import InstanceState
from elasticluster.ssh.probe import SshProber
from elasticluster.state import codec

URL = f"http://127.0.0.1:9/hooks/{TOKEN}"


class Elastic:
    def __init__(self, world, **keys):
        self.world, self.template = world, world.config["cluster/a"]
        self.template |= {"compute_nodes": 0, "compute_nodes_max": 3, **keys}
        world.ok("start a")
        self.scheduler = world.nodes.schedulers["a"]
        self.restart()

    def restart(self):
        self.autoscaler = Autoscaler(make_creator(self.world.storage().with_name("config")).load_cluster("a"))

    def run_rounds(self, count=1):
        for _ in range(count):
            self.world.advance(15)
            assert self.autoscaler.step()

    def run_jobs(self, count):
        self.scheduler.submit(count)
        self.run_rounds()
        self.scheduler.dispatch()

    def interrupt(self, name="compute001"):
        self.scheduler.interrupt(name)
        return self.scheduler.workers[name]

    @property
    def instances(self):
        return {node.instance_id for node in self.world.records()["a"].of_kind("compute")}


@pytest.fixture
def world(tmp_path):
    with create_world("fake", tmp_path) as world:
        yield world


@pytest.fixture
def sent(monkeypatch):
    payloads = []
    monkeypatch.setattr(sender, "deliver_in_thread", lambda _url, payload, _warn: payloads.append(payload))
    return payloads


@pytest.fixture
def commands(world):
    """Record the commands that would run on nodes."""
    seen = []
    world._patch.setattr(
        SshProber, "output", lambda _self, _target, command, _seconds: seen.append(command) or ""
    )
    return seen


@pytest.mark.parametrize("floor", [0, 1])
def test_one_replacement_is_launched_while_the_job_saves_its_checkpoint(world, floor):
    cluster = Elastic(world, compute_nodes=floor)
    cluster.run_jobs(1)
    doomed = cluster.interrupt()
    cluster.run_rounds(3)
    (replacement,) = cluster.instances - {doomed}
    assert doomed in cluster.instances
    cluster.scheduler.requeue(doomed)
    cluster.run_rounds()
    assert cluster.instances == {replacement}
    log = world.ok("logs a")
    assert "compute001 has received a Spot interruption notice" in log
    assert "compute001 was lost: it received a Spot interruption notice" in log


def test_replacement_at_the_maximum_waits_for_the_checkpoint(world):
    cluster = Elastic(world, compute_nodes_max=1)
    cluster.run_jobs(1)
    doomed = cluster.interrupt()
    cluster.run_rounds()
    assert cluster.instances == {doomed}
    cluster.scheduler.requeue(doomed)
    cluster.run_rounds()
    assert len(cluster.instances - {doomed}) == len(cluster.instances) == 1


def test_no_replacement_is_launched_beyond_the_budget(world):
    cluster = Elastic(world, hourly_cost=1, budget=0.6)
    cluster.run_jobs(1)
    doomed = cluster.interrupt()
    cluster.run_rounds()
    assert cluster.instances == {doomed}
    assert "budget" in world.records()["a"].autoscale_history["compute"].error


def test_idle_worker_is_removed_without_a_replacement(world):
    cluster = Elastic(world)
    cluster.run_jobs(1)
    cluster.scheduler.finish_jobs()
    cluster.interrupt()
    cluster.run_rounds(2)
    assert not cluster.instances


def test_interruptions_of_new_workers_do_not_delay_launches(world):
    cluster = Elastic(world)
    for _ in range(4):
        cluster.run_jobs(0 if cluster.instances else 1)
        (name,) = cluster.scheduler.workers
        doomed = cluster.interrupt(name)
        cluster.scheduler.requeue(doomed)
        MemoryProvider.service.set_state(doomed, InstanceState.TERMINATED)
        cluster.run_rounds()
        assert len(cluster.instances - {doomed}) == 1


def test_failing_rounds_and_the_recovery_are_sent_once_across_restarts(world, sent):
    cluster = Elastic(world, notify_url=URL)
    cluster.run_rounds()
    cluster.scheduler.mangle = lambda _: "garbage"
    cluster.run_rounds(2)
    assert not sent
    for _ in range(2):
        cluster.run_rounds(3)
        cluster.restart()
    cluster.scheduler.mangle = str
    for _ in range(2):
        cluster.run_rounds(2)
        cluster.restart()
    assert [payload["event"] for payload in sent] == ["scaling_failed", "scaling_recovered"]


def test_failing_launches_are_sent_once_with_their_cause(world, sent, monkeypatch):
    def reject(*_args):
        raise QuotaError(f"No quota left; see {URL}")

    cluster = Elastic(world, notify_url=URL)
    with monkeypatch.context() as patch:
        patch.setattr(MemoryService, "make", reject)
        cluster.scheduler.submit()
        cluster.run_rounds(16)
    cluster.run_rounds(24)
    assert [payload["event"] for payload in sent] == ["scaling_failed", "scaling_recovered"]
    assert "No quota left" in sent[0]["message"]
    assert TOKEN not in json.dumps(sent)


def test_giving_up_on_the_floor_is_sent_although_no_job_waits(world, sent):
    cluster = Elastic(world, notify_url=URL, compute_nodes=1)
    for _ in range(12):
        for instance in cluster.instances:
            MemoryProvider.service.set_state(instance, InstanceState.TERMINATED)
        world.advance(300)
        cluster.run_rounds()
    assert [payload["event"] for payload in sent] == ["scaling_failed"]
    world.ok("start a")
    cluster.run_rounds()
    assert [payload["event"] for payload in sent] == ["scaling_failed", "scaling_recovered"]


def test_hanging_receiver_does_not_hold_up_scaling(world):
    with webhook() as receiver:
        receiver.statuses.append(HANG)
        cluster = Elastic(world, notify_url=receiver.url)
        cluster.scheduler.mangle = lambda _: "garbage"
        cluster.run_rounds(3)
        assert receiver.receive()["event"] == "scaling_failed"
        cluster.scheduler.mangle = str
        cluster.run_jobs(1)
        assert cluster.instances
        assert receiver.receive()["event"] == "scaling_recovered"


def test_url_reaches_the_node_only_on_standard_input_and_is_removed_again(world, commands):
    template = world.config["cluster/a"]
    world.ok("start a")
    assert not any("elasticluster-notify" in "".join(command.argv) for command in commands)
    template |= {"notify_url": URL, "lifetime": "4h"}
    output = world.ok("setup a")
    assert [json.loads(command.stdin)["url"] for command in commands if command.stdin] == [URL]
    assert not any(TOKEN in "".join(command.argv) for command in commands)
    del template["notify_url"]
    output += world.ok("setup a")
    assert TOKEN not in output
    assert [command for command in commands if command.stdin][-1].argv[-1] == "install.sh"
    assert not world.records()["a"].notify_url


def test_url_is_in_no_output_export_bundle_history_or_record_for_an_older_frontend(world, tmp_path):
    world.config["cluster/a"] |= {"notify_url": URL, "lifetime": "4h"}
    export, bundle = tmp_path / "a.zip", tmp_path / "bundle.zip"
    lines = ["start a", "config show a", "config show a --json", "status a --json", "list --json", "logs a"]
    lines += [f"export a -o {export}", f"logs a --bundle {bundle}"]
    assert TOKEN not in "".join(map(world.ok, lines))
    record = world.records()["a"]
    assert record.notify_url == URL
    assert TOKEN not in f"{record} {codec.encode(record, 6)} {MemoryProvider.service.machines}"
    for path in (export, bundle):
        with zipfile.ZipFile(path) as archive:
            assert not any(TOKEN.encode() in archive.read(name) for name in archive.namelist())
    files = (path for path in world.storage().rglob("*") if path.is_file())
    assert [path.name for path in files if TOKEN.encode() in path.read_bytes()] == ["a.json"]


@pytest.mark.parametrize(
    "url", ["ftp://h/{}", "h/{}", "https:///{}", "https://h:x/{}", "https://h/{} b", "https://h/é{}"]
)
def test_invalid_url_is_rejected_without_being_shown(world, url):
    world.config["cluster/a"]["notify_url"] = url.format(TOKEN)
    result = world.run("start a")
    assert result.code == 78
    assert "notify_url" in result.output
    assert TOKEN not in result.output


def test_test_message_needs_a_url(world):
    world.ok("start a")
    result = world.run("notify a")
    assert result.code == 78
    assert "Set `notify_url` in [cluster/a]" in result.output
