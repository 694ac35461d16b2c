"""Closed streams, full disks, broken pipes and limited encodings are handled cleanly."""

import errno
import os
import subprocess
import sys

import pytest

from elasticluster.exceptions import ElastiClusterError

pytestmark = pytest.mark.usefixtures("source_tree")

COMMANDS = ["list", "--help", "--version", "list --help"]


@pytest.fixture
def shell(home):
    """Return a function that runs a shell command in which `program` invokes the CLI."""
    home.mkdir()
    (home / ".elasticluster").mkdir()
    (home / ".elasticluster" / "config").touch()

    def run(line, **env):
        line = line.replace("program", f"{sys.executable} -m elasticluster")
        return subprocess.run(
            ["bash", "-c", line],
            env=os.environ | {"HOME": str(home)} | env,
            capture_output=True,
            text=True,
            check=False,
        )

    return run


@pytest.mark.parametrize("unbuffered", ["", "1"])
@pytest.mark.parametrize("command", COMMANDS)
def test_stdout_write_failure_is_reported_in_one_line(shell, command, unbuffered):
    done = shell(f"program {command} >/dev/full", PYTHONUNBUFFERED=unbuffered)
    assert done.returncode == ElastiClusterError.exit_code
    (line,) = done.stderr.splitlines()
    assert line.startswith("Error: ")
    assert os.strerror(errno.ENOSPC) in line


@pytest.mark.parametrize("closed", [">&-", "<&- >&-", "<&- >&- 2>&-"])
def test_closed_streams_cause_no_error(shell, closed):
    done = shell(f"program list {closed}")
    assert (done.returncode, done.stderr) == (0, "")


def test_broken_pipe_is_not_reported(shell):
    done = shell("program --help | true")
    assert done.stderr == ""


@pytest.mark.parametrize(
    "env",
    [
        {"PYTHONIOENCODING": "latin-1"},
        {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"},
    ],
)
def test_unencodable_character_is_replaced(shell, env):
    code = "from elasticluster.cli import streams; streams.prepare(); print('wide\\u2026')"
    done = shell(f'{sys.executable} -c "{code}"', **env)
    assert (done.returncode, done.stdout) == (0, "wide?\n")
