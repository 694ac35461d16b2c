# ruff: noqa: INP001, T201 - runs on nodes
"""Helpers for node-side scripts, sent along with each script. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

T = TypeVar("T")

LOST_GRACE = 10  # seconds between the two observations of a lost job


class Result(NamedTuple):
    """The outcome of a command. ``error`` is a one-line message, empty on success."""

    returncode: int
    stdout: str
    stderr: str
    error: str
    timed_out: bool


class LostJob(NamedTuple):
    """A job that the controller lists as running, but that its worker does not know.

    `dispatch` distinguishes the job's runs, as its start time does.
    """

    id: str
    node: str
    dispatch: str
    requeueable: bool

    def __str__(self) -> str:
        return f"job {self.id} is listed as running, but {self.node} has no process for it"


def run(
    *command: str, timeout: float = 10, stdin: str = "", signal: str = "TERM", group: bool = True
) -> Result:
    """Run a command and return its result, without raising an exception if it fails.

    If the command is still running after `timeout` seconds, it is sent `signal`, as are its children if
    `group` is set. Rust coreutils kill a group at once instead of letting it handle SIGINT.
    """
    options = [f"--signal={signal}", "--kill-after=5", *([] if group else ["--foreground"])]
    argv = ["timeout", *options, str(max(timeout, 0.1)), *command]
    deadline = time.monotonic() + timeout
    done = subprocess.run(argv, input=stdin, capture_output=True, errors="replace", check=False)
    status = done.returncode
    timed_out = status == 124 or (status != 0 and time.monotonic() > deadline)  # noqa: PLR2004 - timeout(1)
    message = done.stderr.strip() or done.stdout.strip() or f"{command[0]} exited with status {status}"
    error = f"{command[0]} timed out after {timeout:.0f} seconds" if timed_out else message.splitlines()[-1]
    return Result(status, done.stdout, done.stderr, error.strip() if status else "", timed_out)


def output(*command: str, timeout: float = 10, stdin: str = "") -> str:
    """Return a command's standard output, or exit with its error."""
    result = run(*command, timeout=timeout, stdin=stdin)
    if result.error:
        sys.exit(result.error if result.timed_out else result.stderr.strip() or result.error)
    return result.stdout


def replace_file(
    path: Path,
    content: str | bytes,
    mode: int | None = None,
    *,
    owner: tuple[int, int] | None = None,
    keep_time: bool = False,
) -> None:
    """Replace a file atomically and durably. A symbolic link is replaced, not followed.

    Without `mode`, the umask applies. `keep_time` keeps the old file's modification time.
    """
    new = path.with_name(f".{path.name}.{os.getpid()}.new")
    new.unlink(missing_ok=True)
    descriptor = os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o666 if mode is None else mode)
    try:
        with os.fdopen(descriptor, "wb") as file:
            if owner:
                os.fchown(descriptor, *owner)
            if mode is not None:
                os.fchmod(descriptor, mode)
            file.write(content.encode() if isinstance(content, str) else content)
            file.flush()
            if keep_time and path.exists():
                os.utime(descriptor, ns=(path.stat().st_atime_ns, path.stat().st_mtime_ns))
            os.fsync(descriptor)
        new.replace(path)
    finally:
        new.unlink(missing_ok=True)


def update_file(
    path: Path, content: str | bytes, mode: int | None = None, *, keep_time: bool = False
) -> bool:
    """Like :func:`replace_file`, but only if the content differs. Return whether it did."""
    data = content.encode() if isinstance(content, str) else content
    if path.is_file() and not path.is_symlink() and path.read_bytes() == data:
        return False
    replace_file(path, data, mode, keep_time=keep_time)
    return True


def poll(query: Callable[[], T], timeout: float, until: Callable[[T], Any] = bool, delay: float = 0.3) -> T:
    """Repeat `query` until its result satisfies `until` or the timeout expires; return the last result."""
    deadline = time.monotonic() + timeout
    while not until(result := query()) and time.monotonic() < deadline:
        time.sleep(delay)
    return result


def confirm_lost(observe: Callable[[], Iterable[LostJob]]) -> list[LostJob]:
    """Return the jobs that `observe` reports twice, a grace period apart.

    One observation is not enough, because a job that is starting or has just ended looks the same.
    """
    first = set(observe())
    if not first:
        return []
    time.sleep(LOST_GRACE)
    return sorted(first.intersection(observe()))


def describe_lost(job: LostJob, requeue: str, cancel: str) -> str:
    """Return a lost job's entry for ``problems``, given the scheduler's commands to requeue and cancel."""
    if job.requeueable:
        return f"{job}. `setup` and the autoscaler requeue it, as does `{requeue} {job.id}`"
    return f"{job}. It cannot be requeued: cancel it with `{cancel} {job.id}`, then submit it again"


def map_parallel(function: Callable[[str], T], names: Iterable[str], limit: int = 50) -> dict[str, T]:
    """Return ``{name: function(name)}``, using up to `limit` threads."""
    from concurrent.futures import ThreadPoolExecutor  # slow, and most scripts do not need it

    with ThreadPoolExecutor(limit) as pool:
        return dict(pool.map(lambda name: (name, function(name)), names))


@contextlib.contextmanager
def home_marker(shared_home: str) -> Iterator[tuple[str, str]]:
    """Yield ``(path, error)`` for testing that the home directory is shared.

    The path must be visible on every worker. The error is empty unless the shared home is not writable.
    """
    in_home = Path("/home") in Path.home().parents  # /root is not shared
    directory = Path.home() if in_home else Path("/home")
    path, error = "/", ""
    with contextlib.ExitStack() as stack:
        if shared_home != "none" and (in_home or os.access(directory, os.W_OK)):
            try:
                file = stack.enter_context(tempfile.NamedTemporaryFile(prefix=".check-", dir=directory))
                path = file.name
            except OSError as exc:
                error = f"cannot write to {directory}: {exc.strerror}"
        yield path, error


def use_interpreter(python: str) -> None:
    """Restart the script with another interpreter, such as that of a virtual environment."""
    if sys.executable != python:
        arguments = Path("/proc/self/cmdline").read_bytes().split(b"\0")[1:-1]
        os.execv(python, [python, *map(os.fsdecode, arguments)])  # noqa: S606


def report(**fields: Any) -> None:
    """Print the keyword arguments as a JSON object.

    Check scripts pass ``GROUP={node: error}``. Status scripts pass ``workers=``, ``problems=`` and so on.
    """
    print(json.dumps(fields))


def report_busy(jobs: Iterable[tuple[str, object]]) -> None:
    """Print a ``busy NODE JOB`` line for each ``(node, job)`` pair."""
    for node, job in jobs:
        print("busy", node, job)
