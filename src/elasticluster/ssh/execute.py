"""Run a user's command on a node with OpenSSH, and capture its output."""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
import tempfile
from collections.abc import Sequence
from typing import IO

from elasticluster._util.openssh import ENVIRONMENT, UNATTENDED, connection_options, destination
from elasticluster._util.remote import encode_command, isolate
from elasticluster._util.subprocesses import child
from elasticluster.exceptions import ReadinessError, UnsupportedError, UsageError
from elasticluster.model import SshTarget
from elasticluster.naming import printable

_SETTINGS = {**UNATTENDED, "ServerAliveInterval": "15", "LogLevel": "ERROR"}
_SSH_FAILED = 255
_KILL_TIMEOUT = 30  # seconds

# Marks the end of whatever the login scripts print, and reports the login shell's process ID. Because sshd
# starts a new session, that is also the command's process group. Valid in sh, csh and fish.
_ANNOUNCE = "/bin/sh -c 'echo --elasticluster-$PPID--; echo --elasticluster-$PPID-- >&2'"
_ANNOUNCED_RE = re.compile(r"--elasticluster-([0-9]+)--\n")
_KILL = (
    'kill -s TERM -- "-$0"; for _ in 1 2 3 4 5; do kill -s 0 -- "-$0" || exit; sleep 1; done; kill -9 "-$0"'
)


def execute(
    target: SshTarget,
    known_hosts: str,
    command: str | Sequence[str],
    *,
    stdin: bytes = b"",
    timeout: float | None = None,
) -> subprocess.CompletedProcess[str]:
    """Run a string in the login shell, or a list as a program and its arguments.

    After a timeout or an interruption, the remote processes are terminated.

    Raises:
        ReadinessError: the connection failed before the command started.
        subprocess.TimeoutExpired: the command did not finish in time.
    """
    is_list = not isinstance(command, str)
    line = command if isinstance(command, str) else encode_command(["exec", *command])
    ssh = ["ssh", *connection_options(target, known_hosts, _SETTINGS), destination(target)]
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        try:
            status = _wait([*ssh, f"{_ANNOUNCE}; {line}"], stdin, timeout, out, err)
        except BaseException as error:
            if group := _read(out)[0]:
                _kill(ssh, group)
            if not isinstance(error, subprocess.TimeoutExpired):
                raise
            status = None
        (group, stdout), (_, stderr) = _read(out), _read(err)
    if is_list and group:
        stdout = stdout.partition("\n")[2]  # the marker of `encode_command`
    if status is None:
        raise subprocess.TimeoutExpired(command, timeout or 0, stdout, stderr)
    if status == _SSH_FAILED and not group:
        raise ReadinessError(f"Cannot connect to {target.name}: {printable(stderr.strip())}")
    return subprocess.CompletedProcess(command, status, stdout, stderr)


def _wait(argv: Sequence[str], stdin: bytes, timeout: float | None, out: IO[bytes], err: IO[bytes]) -> int:
    env = {**os.environ, **ENVIRONMENT}
    with contextlib.ExitStack() as stack:
        try:
            process = stack.enter_context(child(argv, stdin=subprocess.PIPE, stdout=out, stderr=err, env=env))
        except FileNotFoundError as error:
            raise UnsupportedError("Cannot find `ssh`.", hint="Install the OpenSSH client.") from error
        except (OSError, ValueError) as error:  # it is too long, or contains a null character
            raise UsageError(f"Cannot run the command: {error}.", hint="Pass data as `input`.") from error
        process.communicate(stdin, timeout)
        return process.wait()


def _read(file: IO[bytes]) -> tuple[str, str]:
    """Return the command's process group, if it has started, and its output."""
    file.seek(0)
    text = file.read().decode(errors="replace")
    found = _ANNOUNCED_RE.search(text)
    return (found[1], text[found.end() :]) if found else ("", text)


def _kill(ssh: Sequence[str], group: str) -> None:
    """Terminate a remote process group. Without a terminal, closing the connection leaves it running."""
    argv = [*ssh, encode_command(isolate(["sh", "-c", _KILL, group]))]
    with contextlib.suppress(subprocess.TimeoutExpired), tempfile.TemporaryFile() as output:
        _wait(argv, b"", _KILL_TIMEOUT, output, output)
