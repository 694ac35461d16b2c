"""After a command is killed on EC2, `start` must be able to resume and `stop` to clean up.

One stand-in host serves all instance addresses, and no setup runs.
"""

import threading
from dataclasses import replace
from functools import partial

import pytest
from tests.clouds.ec2.listing import everything, nodes_of, of_owner
from tests.clouds.ec2.openstack import FOLDER
from tests.clouds.fixtures import ec2_with_stand_in
from tests.clouds.template import quick
from tests.support.e2e.kill_commands import COMMANDS, USERS
from tests.support.e2e.killing import (
    CHANGES,
    Keyboard,
    try_all,
)
from tests.support.e2e.warm import ROOT, several

pytestmark = [pytest.mark.e2e, pytest.mark.full]

ALL = 1000


class Account:
    """Lists a user's EC2 resources."""

    def __init__(self, server):
        self._server = server

    def nodes(self, owner):
        return nodes_of(self._server, owner)

    def everything(self, owner):
        return of_owner(self._server, owner)


class OpenStackAccount(Account):
    """Lists all resources, including untagged ones; assumes a single user."""

    def nodes(self, owner):
        return everything(self._server).get("instances", [])

    def everything(self, owner):
        return [name for names in everything(self._server).values() for name in names]


@pytest.fixture(scope="module")
def cloud():
    with ec2_with_stand_in("ec-test-kill") as server:
        yield server


@pytest.fixture
def server(cloud):
    """Reset the EC2 server, which slows down as terminated instances accumulate."""
    cloud.reset()
    return cloud


@pytest.fixture(scope="module")
def launch():
    """Return a function that runs commands concurrently in forked processes."""
    with several("ec2_boto", USERS) as run:
        yield run


@pytest.fixture
def keyboards(new_user, server, launch, monkeypatch):
    """Return a thread-safe factory for CLI users with a two-node EC2 template."""
    guard = threading.Lock()
    monkeypatch.setenv("PYTHONPATH", str(ROOT))  # where the setup provider is found
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")

    def make(folder=""):
        with guard:
            user = new_user("killed-on-ec2")
        user.configure(quick(server).replace(server.url, f"{server.url}{folder}"))
        return Keyboard(user, launch)

    return make


@pytest.mark.parametrize("command", COMMANDS, ids=str)
def test_command_killed_after_any_mutating_api_call_leaks_no_ec2_resources(
    server, keyboards, command, capsys
):
    """Recovery alternates between `stop` and `start`."""
    chosen = replace(command, in_turn=True, always=CHANGES)
    try_all(Account(server), keyboards, chosen, 1, at_a_time=USERS, capsys=capsys)
    assert everything(server) == {}


@pytest.mark.parametrize("command", COMMANDS, ids=str)
def test_command_killed_at_any_point_leaks_nothing_on_ec2(server, keyboards, command, capsys):
    """Each kill point is tested with both `stop` and `start` as the recovery."""
    try_all(Account(server), keyboards, command, ALL, at_a_time=USERS, capsys=capsys)
    assert everything(server) == {}


@pytest.mark.parametrize("command", COMMANDS[:2], ids=str)
def test_command_killed_after_any_mutating_call_leaks_no_resources_on_the_openstack_ec2_api(
    server, keyboards, command, capsys
):
    chosen = replace(command, in_turn=True, always=CHANGES)
    try_all(OpenStackAccount(server), partial(keyboards, FOLDER), chosen, 1, at_a_time=1, capsys=capsys)
    assert everything(server) == {}
