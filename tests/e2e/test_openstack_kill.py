"""After a command is killed on OpenStack, `start` must be able to resume and `stop` to clean up.

One stand-in host serves all server addresses, and no setup runs. The OpenStack services are expensive to run,
so these tests require ``--full``.
"""

import queue
import threading
from dataclasses import replace

import pytest
from tests.clouds.openstack import guests
from tests.clouds.openstack.cloud import DELETION
from tests.clouds.openstack.fast_polling import PROVIDER
from tests.clouds.template import quick_on_openstack
from tests.support.e2e.killing import (
    FORGET,
    GC,
    GROW,
    PAUSE,
    RESUME,
    SHRINK,
    START,
    STOP,
    Command,
    Keyboard,
    soon_nothing,
    try_all,
)
from tests.support.e2e.warm import ROOT, several

pytestmark = [pytest.mark.e2e, pytest.mark.full]

USERS = 3

ALL = 1000

COMMANDS = [
    Command(START, least=100),
    Command(STOP, before=(START,), least=20),
    Command(GROW, before=(START,), least=40),
    Command(SHRINK, before=(START,), least=20),
    Command(PAUSE, before=(START,), least=15),
    Command(RESUME, before=(START, PAUSE), least=25),
    Command(GC, before=(START, FORGET), least=12, then=(GC,)),
]

OF_THE_USER = "of-the-user"
SPREAD = {"provider": PROVIDER, "use_anti_affinity_groups": "yes"}
FRONTEND = """
[cluster/slurm/frontend]
request_floating_ip=yes
boot_disk_size=10
"""


class Projects:
    """A pool of projects, one per user, each seeded with resources that ElastiCluster must not touch.

    A project is reused once it is back in its initial state.
    """

    def __init__(self, guests):
        self._guests = guests
        self._free = queue.SimpleQueue()
        self._of = {}
        self._at_first = {}

    def of(self, keyboard):
        """Assign a clean project to a user."""
        try:
            project = self._free.get_nowait()
        except queue.Empty:
            project = self._create_project()
        self._of[keyboard.owner] = project
        return project

    def nodes(self, owner):
        return sorted(one.id for one in self._of[owner].connect().compute.servers())

    def everything(self, owner):
        """Return the lasting changes to a user's project.

        Nova deletes servers asynchronously, and one that is still building does not show it immediately.
        """
        project = self._of[owner]
        changed = soon_nothing(lambda: self._changed(project), DELETION)
        if not changed:
            self._free.put(project)
        return changed

    def _changed(self, project):
        current, initial = project.things(), self._at_first[project.id]
        kinds = sorted(kind for kind in current | initial if current.get(kind) != initial.get(kind))
        return [f"{kind} {current.get(kind, [])}, at first {initial.get(kind, [])}" for kind in kinds]

    def _create_project(self):
        project = self._guests.new_project(**self._guests.floating)
        user = project.connect()
        user.network.create_security_group(name=OF_THE_USER)
        user.compute.create_keypair(name=OF_THE_USER)
        user.compute.create_server_group(name=OF_THE_USER, policy="soft-anti-affinity")
        external = next(iter(user.network.networks(is_router_external=True)))
        user.network.create_ip(floating_network_id=external.id)
        user.block_storage.create_volume(name=OF_THE_USER, size=1)
        self._at_first[project.id] = project.things()
        return project


@pytest.fixture(scope="module")
def projects():
    with guests.stand_in("ec-test-openstack-kill") as cloud:
        yield Projects(cloud)


@pytest.fixture(scope="module")
def launch():
    """Return a function that runs commands concurrently in forked processes."""
    with several("openstack", USERS) as run:
        yield run


@pytest.fixture
def keyboards(new_user, projects, launch, monkeypatch):
    """Return a thread-safe factory for CLI users with a two-node OpenStack template."""
    guard = threading.Lock()
    monkeypatch.setenv("PYTHONPATH", str(ROOT))  # where the providers are found

    def make():
        with guard:
            keyboard = Keyboard(new_user("killed-on-openstack"), launch)
            project = projects.of(keyboard)
        keyboard.user.configure(quick_on_openstack(project, SPREAD, ssh_to="frontend") + FRONTEND)
        return keyboard

    return make


@pytest.mark.parametrize("command", COMMANDS, ids=str)
def test_command_killed_at_any_point_leaks_nothing_on_openstack(projects, keyboards, command, capsys):
    """Recovery alternates between `stop` and `start`."""
    in_turn = replace(command, in_turn=True)
    try_all(projects, keyboards, in_turn, ALL, at_a_time=USERS, capsys=capsys)
