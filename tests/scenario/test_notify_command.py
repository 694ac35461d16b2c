"""`notify` tests every place that sends real notifications."""

import json
from dataclasses import replace

import pytest
from tests.simulation.world import create_world
from tests.support.webhook import TOKEN, webhook

from elasticluster.cli.command import Command
from elasticluster.cluster._access.notifications import send_test_messages
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._frontend import layout
from elasticluster.conf import make_creator
from elasticluster.model import ManagedAutoscaler
from elasticluster.providers.ansible_provider import AnsibleSetupProvider
from elasticluster.ssh.errors import CommandFailedError
from elasticluster.ssh.runner import Runner


@pytest.fixture
def receiver():
    with webhook() as receiver:
        yield receiver


@pytest.fixture
def world(tmp_path, receiver):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"]["notify_url"] = receiver.url
        yield world


def start(world, broken="", **keys):
    """Start a cluster, and return the list that receives each later command with the name of its node."""
    world.config["cluster/a"] |= keys
    world.ok("start a")
    commands = []

    def run(_runner, target, command, _timeout):
        commands.append((target.name, command))
        if target.name == broken:
            raise CommandFailedError(target.name, "cannot connect: No route to host", 1)
        return ""

    world._patch.setattr(Runner, "output", run)
    world._patch.setattr(Command, "entrance", lambda *_: None)
    return commands


def test_fixed_cluster_sends_one_message_from_its_frontend(world, receiver):
    commands = start(world)
    assert world.ok("notify a") == "Sent a test message from frontend001.\n"
    assert [node for node, _ in commands] == ["frontend001"]
    assert receiver.requests.empty()


def test_this_computer_is_tested_if_the_autoscaler_runs_here(world, receiver):
    start(world, compute_nodes_max=3)
    assert "Sent a test message from this computer." in world.ok("notify a")
    assert receiver.receive()["event"] == "test"

    receiver.statuses.append(403)
    result = world.run("notify a")
    assert result.code == 1
    assert "this computer" in result.output
    assert "403" in result.output
    assert TOKEN not in result.output


def test_controller_is_tested_and_its_failure_does_not_hide_the_others(world, receiver):
    start(world, broken="compute001", compute_nodes_max=3)
    world._patch.setattr(AnsibleSetupProvider, "find_job_script", lambda *_: ("compute001", None))
    result = world.run("notify a")
    assert result.code == 1
    assert "compute001 (job_mail, disk_filling, run_ended): cannot connect" in result.output
    assert receiver.receive()["event"] == "test"


def test_autoscaler_on_the_frontend_is_tested_with_its_own_account_and_python(world, receiver):
    commands = start(world, compute_nodes_max=3)
    handle = Handle.of(make_creator(world.storage().with_name("config")).load_cluster("a"))
    autoscaler = ManagedAutoscaler(enabled=True, node="frontend001", version="1")
    handle.store.save(replace(handle.record, autoscaler=autoscaler))
    handle.reload()
    assert send_test_messages(handle) == ["frontend001", "the autoscaler on frontend001"]
    _, command = commands[-1]
    assert {layout.ACCOUNT, layout.PYTHON} <= {*command.argv}
    assert json.loads(command.stdin)["url"] == receiver.url
    assert TOKEN not in "".join(command.argv)
    assert receiver.requests.empty()
