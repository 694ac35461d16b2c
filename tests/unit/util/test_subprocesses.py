"""Child processes do not outlive their parent."""

import signal
import subprocess
import sys
import time

import pytest
from tests.support.processes import read_state

from elasticluster._util.subprocesses import child

PARENT = """
import sys
from elasticluster._util.subprocesses import child
with child(["sh", "-c", "sleep 30 & echo $! $$; wait"]) as process:
    process.wait()
"""


def alive(pid):
    return read_state(pid) != "Z"


def wait_until_dead(pid):
    for _ in range(500):  # well below their 30 s lifetime
        if not alive(pid):
            return
        time.sleep(0.01)
    pytest.fail(f"process {pid} is still alive")


def test_child_exit_status_is_returned():
    with child(["sh", "-c", "exit 7"]) as process:
        assert process.wait() == 7


def test_child_and_descendants_are_terminated_on_context_exit():
    with child(["sh", "-c", "sleep 30 & echo $!; wait"], stdout=subprocess.PIPE, text=True) as process:
        grandchild = int(process.stdout.readline())
    wait_until_dead(grandchild)
    assert process.returncode == -signal.SIGTERM


@pytest.mark.parametrize("_attempt", range(5))  # repeat to vary the timing of the kill
def test_child_and_descendants_die_when_the_parent_is_killed(_attempt):
    with subprocess.Popen([sys.executable, "-c", PARENT], stdout=subprocess.PIPE, text=True) as parent:
        pids = [int(pid) for pid in parent.stdout.readline().split()]
        parent.kill()
        for pid in pids:
            wait_until_dead(pid)


def test_missing_program_raises_file_not_found():
    with pytest.raises(FileNotFoundError), child(["/no/such/program"]):
        pass
