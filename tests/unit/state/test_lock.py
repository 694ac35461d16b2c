"""Cluster locks whose holder has been killed."""

import contextlib
import fcntl
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from tests.support.processes import read_state

from elasticluster.exceptions import ClusterLocked
from elasticluster.state.lock import describe_process
from elasticluster.state.store import DiskStore

HOLDER = """
import subprocess, sys
from elasticluster._util.subprocesses import child
from elasticluster.state.store import DiskStore
sleeping = ["sleep", "60"]
with DiskStore(sys.argv[1]).lock("slurm"), child(sleeping, stdout=subprocess.DEVNULL) as process:
    print(process.pid, flush=True)
    process.wait()
"""


class Orphan:
    """A subprocess that outlives its parent because its watchdog was killed."""

    def __init__(self, path: Path) -> None:
        self._holder = subprocess.Popen(
            [sys.executable, "-c", HOLDER, path], stdout=subprocess.PIPE, text=True
        )
        self.killed = False
        assert self._holder.stdout
        self._stdout = self._holder.stdout
        self.pid = int(self._stdout.readline())
        os.kill(os.getpgid(self.pid), signal.SIGKILL)  # the watchdog leads its process group

    def orphan(self) -> None:
        """Kill the parent command."""
        self._holder.kill()
        self._holder.wait()

    def die(self) -> None:
        """Stop the subprocess."""
        self.killed = True
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.pid, signal.SIGKILL)

    @property
    def alive(self) -> bool:
        return read_state(self.pid) != "Z"

    def close(self) -> None:
        """Stop any remaining processes."""
        self.orphan()
        self.die()
        self._stdout.close()
        while self.alive:
            time.sleep(0.01)


@pytest.fixture
def store(tmp_path: Path) -> DiskStore:
    return DiskStore(tmp_path)


@pytest.fixture
def orphan(store: DiskStore) -> Iterator[Orphan]:
    made = Orphan(store.path)
    yield made
    made.close()


def test_lock_stays_held_until_the_children_of_a_killed_command_exit(
    store: DiskStore, orphan: Orphan
) -> None:
    orphan.orphan()
    with (store.path / "slurm.lock").open() as file, pytest.raises(BlockingIOError):
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    assert orphan.alive
    threading.Timer(0.5, orphan.die).start()
    with store.lock("slurm"):
        assert orphan.killed


def test_lock_holder_description_omits_passwords(monkeypatch: pytest.MonkeyPatch) -> None:
    line = "elasticluster -s postgresql://me:s3cret@db/x setup slurm -- -e db_password=s3cret"
    monkeypatch.setattr(sys, "argv", line.split())
    assert describe_process()["command"] == "elasticluster -s … setup slurm"


def test_locking_fails_immediately_if_a_running_command_holds_the_lock(
    store: DiskStore, orphan: Orphan
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("elasticluster.state.lock.LOCK_HANDOVER_TIMEOUT", 3600)  # longer than the holder lives
        with pytest.raises(ClusterLocked), store.lock("slurm"):
            pass
    assert orphan.alive
