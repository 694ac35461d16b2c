"""Commands killed at any point on Docker can be resumed or cleaned up; see `killing.py`."""

import signal
import subprocess
import threading
import time
from pathlib import Path

import pytest
from tests.support.e2e.custom_playbook import NOTHING, WAITING, write
from tests.support.e2e.images import slurm_image
from tests.support.e2e.killing import (
    GROW,
    PAUSE,
    RESUME,
    SHRINK,
    START,
    STOP,
    Command,
    Keyboard,
    left_over,
    try_all,
)
from tests.support.e2e.slurm_template import configure
from tests.support.e2e.warm import several

pytestmark = [pytest.mark.e2e, pytest.mark.integration]

USERS = 3  # at the same time: each waits for machines more than it computes
COMMANDS = [
    Command(START, least=25, sample=3),  # all of them take six minutes on two processors
    Command(STOP, before=(START,)),
    Command(GROW, before=(START,)),
    Command(SHRINK, before=(START,)),
    Command(PAUSE, before=(START,)),
    Command(RESUME, before=(START, PAUSE)),
]


class Engine:
    """Lists a user's Docker resources."""

    def __init__(self, client):
        self._client = client

    def nodes(self, owner):
        return sorted(container.id[:12] for container in self._containers(owner))

    def everything(self, owner):
        ours = {"label": f"elasticluster.owner={owner}"}
        found = [*self._containers(owner), *self._client.networks.list(filters=ours)]
        return [one.name for one in [*found, *self._client.volumes.list(filters=ours)]]

    def _containers(self, owner):
        return self._client.containers.list(all=True, filters={"label": f"elasticluster.owner={owner}"})


@pytest.fixture
def cloud(engine):
    return Engine(engine)


@pytest.fixture
def users(new_user):
    """Yield a thread-safe user factory; destroy the users' clusters on teardown."""
    made, guard = [], threading.Lock()

    def make(playbook=NOTHING):
        with guard:
            user = new_user("killed")
            made.append(user)
        write(user, playbook)
        return user

    yield make
    for user in made:
        if user.uuids():
            user.run("stop", "--yes", "--force", "slurm")


@pytest.fixture(scope="module")
def launch():
    """Yield a function that runs commands concurrently in forked processes."""
    with several("docker", USERS) as run:
        yield run


@pytest.fixture
def keyboards(users, launch):
    return lambda: Keyboard(users(), launch)


def test_killed_start_command_leaks_no_resources(cloud, keyboards, capsys):
    try_all(cloud, keyboards, COMMANDS[0], COMMANDS[0].sample, at_a_time=USERS, capsys=capsys)


@pytest.mark.full
@pytest.mark.parametrize("command", COMMANDS, ids=str)
def test_command_killed_at_any_point_leaks_nothing(cloud, keyboards, command, capsys):
    try_all(cloud, keyboards, command, 1000, at_a_time=USERS, capsys=capsys)


# -- real Slurm --------------------------------------------------------------------------------------

PLAIN = "global_var_slurm_accounting=no\nglobal_var_slurm_mpi=no"


@pytest.mark.full
@pytest.mark.parametrize("task", [1, 4, 8, 12])
def test_slurm_start_recovers_from_kill_during_setup(cloud, new_user, engine, task):
    user, words = new_user("slurm-killed"), ("start", "slurm")
    configure(user, slurm_image(engine.api), setup=PLAIN, cluster="compute_nodes=1\nssh_to=frontend")
    try:
        status, _ = Keyboard(user).kill(f"setup: before task {task}", words)
        assert status == -signal.SIGKILL
        assert user.ok(*words).endswith("Your cluster `slurm` is ready!\n")
        assert user.ssh("srun hostname") == "compute001\n"
        user.ok(*STOP)
        assert left_over(cloud, Keyboard(user)) == {}
    finally:
        if user.uuids():
            user.run("stop", "--yes", "--force", "slurm")


# -- one playbook at a time --------------------------------------------------------------------------


MOMENTS = [0.3, *(pytest.param(seconds, marks=pytest.mark.full) for seconds in (0, 3))]


class Watcher:
    """Polls the process table for a user's Ansible runs.

    Attributes:
        seen: all runs observed; a forked worker belongs to its parent's run.
        together: the runs that overlapped with another.
    """

    def __init__(self, user):
        self.seen, self.together = [], []
        self._home = f"HOME={user.home}".encode()
        self._end = threading.Event()
        self._thread = threading.Thread(target=self._watch)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_exc):
        self._end.set()
        self._thread.join()

    def _watch(self):
        while not self._end.wait(0.002):
            now = self._runs()
            self.seen += [run for run in now if run not in self.seen]
            if len(now) > 1:  # not read in one moment: the first may have ended before the second began
                again = self._runs()
                self.together += [run for run in now if run in again][1:]

    def _runs(self):
        """Return the active Ansible runs, identified by their SSH control directory."""
        runs = []
        for folder in Path("/proc").glob("[0-9]*"):
            try:
                if b"ansible-playbook\0" in (folder / "cmdline").read_bytes():
                    variables = (folder / "environ").read_bytes().split(b"\0")  # none of one that has died
                    if self._home in variables:
                        runs += [one for one in variables if one.startswith(b"ANSIBLE_SSH_CONTROL_PATH_DIR=")]
            except OSError:  # it has ended
                continue
        return list(dict.fromkeys(runs))


@pytest.mark.full
@pytest.mark.parametrize("after", MOMENTS, ids="killed {}s after Ansible began".format)
def test_rerunning_a_killed_start_command_never_runs_two_playbooks_at_once(users, after):
    user = users(WAITING)
    with Watcher(user) as watcher:
        killed = user.begin(*START, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        while not watcher.seen:
            assert killed.poll() is None
            time.sleep(0.01)
        time.sleep(after)
        (user.home / "mine.yml").write_text(NOTHING)
        killed.kill()
        killed.wait()
        user.ok(*START)
    assert len(watcher.seen) == 2
    assert watcher.together == []
    user.ok(*STOP)
