"""Output, stored state and recovery after a command receives a signal."""

import contextlib
import os
import pty
import signal
import subprocess
import sys

import pytest
from tests.support.e2e.custom_playbook import NOTHING, WAITING, wait_for, write

pytestmark = [pytest.mark.e2e, pytest.mark.full]

PHASES = {"create": "Creating 2 nodes", "connect": "Connecting to 2 nodes", "setup": "Configuring 2 nodes"}
HINTS = ("elasticluster start slurm\n", "elasticluster stop slurm\n")
SOON = 15  # seconds that the children of a command that has ended may take to be gone


@pytest.fixture
def user(new_user):
    """Yield a user whose playbook hangs; destroy the cluster on teardown."""
    made = new_user("signals")
    write(made, WAITING)
    yield made
    if made.uuids():
        made.run("stop", "--yes", "--force", "slurm")


class Begun:
    """A background command whose progress output can be awaited."""

    def __init__(self, user, *words, **popen):
        self.heard = ""
        self.process = user.begin(
            *words, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, preexec_fn=heed_signals, **popen
        )

    def hear(self, line):
        """Read stderr until `line` appears."""
        for said in self.process.stderr:
            self.heard += said
            if line in said:
                return
        raise AssertionError(f"it has never said {line!r}, but: {self.heard}")

    def end(self, timeout=60):
        """Wait for the command to exit; return its status and complete stderr."""
        _, said = self.process.communicate(timeout=timeout)
        return self.process.returncode, self.heard + said


def heed_signals():
    """Restore default signal handling: a backgrounded test run passes on an ignored SIGINT."""
    for number in (signal.SIGINT, signal.SIGHUP, signal.SIGTERM):
        signal.signal(number, signal.SIG_DFL)


def playbooks_of(user):
    """Return the processes that run this user's playbook, other than the command itself."""
    return subprocess.run(
        ["pgrep", "-f", str(user.home / "tmp")], capture_output=True, text=True, check=False
    ).stdout.split()


def carries_on_and_leaves_nothing(user, residue):
    (uuid,) = user.uuids()
    (user.home / "mine.yml").write_text(NOTHING)
    user.ok("start", "slurm")
    assert user.uuids() == [uuid]
    user.ok("stop", "--yes", "slurm")
    assert residue(uuid) == []


@pytest.mark.parametrize("phase", PHASES)
def test_interrupted_start_prints_working_recovery_hints(user, residue, phase):
    starting = Begun(user, "start", "slurm")
    starting.hear(PHASES[phase])
    starting.process.send_signal(signal.SIGINT)
    status, said = starting.end()
    assert status == 130, said
    assert "Ctrl-C" in said
    assert all(hint in said for hint in HINTS), said
    assert "Traceback" not in said
    carries_on_and_leaves_nothing(user, residue)


def test_interrupted_resize_is_resumed_by_start(user, residue):
    (user.home / "mine.yml").write_text(NOTHING)
    user.ok("start", "slurm")
    (user.home / "mine.yml").write_text(WAITING)
    growing = Begun(user, "resize", "-a", "1:compute", "slurm")
    growing.hear("Configuring 1 node")
    growing.process.send_signal(signal.SIGINT)
    status, said = growing.end()
    assert status == 130, said
    assert all(hint in said for hint in HINTS), said
    (user.home / "mine.yml").write_text(NOTHING)
    assert "- compute nodes: 2\n" in user.ok("start", "slurm")
    carries_on_and_leaves_nothing(user, residue)


@contextlib.contextmanager
def slow_to_stop(user):
    """Make Ansible ignore SIGTERM, so that the command is still running when a second interrupt arrives."""
    program = user.home / "stubborn"
    program.write_text(f'#!/bin/sh\ntrap "" TERM\n{sys.prefix}/bin/ansible-playbook "$@"\nsleep 600 # "$@"\n')
    program.chmod(0o700)
    config = user.home / ".elasticluster/config"
    usual = config.read_text()
    config.write_text(usual.replace("provider=ansible", f"provider=ansible\nansible_command={program}"))
    yield
    config.write_text(usual)


def test_second_interrupt_exits_immediately_and_kills_ansible(user, residue):
    with slow_to_stop(user):
        starting = Begun(user, "-v", "start", "slurm")
        starting.hear("Wait for the end")
    assert playbooks_of(user)
    starting.process.send_signal(signal.SIGINT)
    starting.hear("Interrupted")
    starting.process.send_signal(signal.SIGINT)
    status, said = starting.end()
    assert status == 130
    assert not any(hint in said for hint in HINTS)
    wait_for(lambda: not playbooks_of(user), SOON)
    carries_on_and_leaves_nothing(user, residue)


@pytest.mark.parametrize(("number", "expected"), [(signal.SIGTERM, 143), (signal.SIGHUP, 129)])
def test_termination_signal_acts_like_interrupt_with_distinct_exit_status(user, residue, number, expected):
    starting = Begun(user, "start", "slurm")
    starting.hear(PHASES["setup"])
    starting.process.send_signal(number)
    status, said = starting.end()
    assert status == expected, said
    assert all(hint in said for hint in HINTS), said
    carries_on_and_leaves_nothing(user, residue)


def test_closed_terminal_acts_like_interrupt(user, residue):
    starting, ours = begin_on_terminal(user)
    seen = b""
    while b"Configuring" not in seen:
        seen += os.read(ours, 1024)
    os.close(ours)  # the kernel sends SIGHUP
    assert starting.wait(timeout=60) == 129
    carries_on_and_leaves_nothing(user, residue)


def test_interrupt_restores_terminal_cursor(user, residue):
    with slow_to_stop(user):
        starting, ours = begin_on_terminal(user)
        seen = b""
        while b"Wait for the end" not in seen:
            seen += os.read(ours, 1024)
    os.write(ours, b"\x03")
    while b"Interrupted" not in seen:
        seen += os.read(ours, 1024)
    os.write(ours, b"\x03")
    assert starting.wait(timeout=SOON) == 130
    seen += rest_of(ours)
    assert seen.rindex(b"\x1b[?25h") > seen.rindex(b"\x1b[?25l")
    carries_on_and_leaves_nothing(user, residue)


def begin_on_terminal(user):
    """Run `start` on a pseudo-terminal; return the process and the master descriptor."""
    ours, theirs = pty.openpty()
    command = [sys.executable, "-m", "elasticluster", "start", "slurm"]
    started = subprocess.Popen(
        ["setsid", "--ctty", "env", "--default-signal=INT,HUP", *command],
        env=user.environment(),
        stdin=theirs,
        stdout=theirs,
        stderr=theirs,
    )
    os.close(theirs)
    return started, ours


def rest_of(terminal):
    text = b""
    try:
        while more := os.read(terminal, 1024):
            text += more
    except OSError:  # its other end is closed
        pass
    os.close(terminal)
    return text
