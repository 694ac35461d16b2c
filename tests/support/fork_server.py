"""Run the command line in a forked process that has already imported the package.

Most of a short command's time goes into imports. Each command still has a process of its own, with the
streams, environment and directory of a small client, which exits with its exit code. Killing the client kills
the command. Start a new interpreter instead to test imports, signals or terminals.
"""

from __future__ import annotations

import atexit
import contextlib
import functools
import gc
import importlib
import marshal
import os
import runpy
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterable, Mapping
from pathlib import Path

import elasticluster

_PACKAGES = (
    *("archives", "cli", "cluster", "cluster/*", "conf", "config", "engine", "engine/*"),
    *("providers/docker", "setup", "ssh", "state"),
)
_LIBRARIES = ("docker", "paramiko", "yaml")
_READ_AT_STARTUP = ("LANG", "LC_", "PYTHON", "TZ")  # prefixes of environment variables
_MAX_REQUEST = 2**17  # bytes


def build_cli_command(env: Mapping[str, str]) -> list[str]:
    """Return a faster ``python -m elasticluster`` for a process that will have this environment."""
    package = Path(elasticluster.__file__).parent
    copies = (Path(entry, package.name) for entry in env.get("PYTHONPATH", "").split(os.pathsep))
    has_other_copy = any(copy.is_dir() and not copy.samefile(package) for copy in copies)
    if has_other_copy or sys.platform != "linux":  # macOS's system libraries do not survive a fork
        return [sys.executable, "-m", "elasticluster"]
    startup = {name: value for name, value in env.items() if name.startswith(_READ_AT_STARTUP)}
    startup["PYTHONPATH"] = str(package.parent)
    address = _start_server(frozenset(startup.items()), Path("/proc/thread-self/ns/net").readlink())
    return [sys.executable, "-IS", str(Path(__file__).with_name("fork_client.py")), address]


def run_cli(
    args: Iterable[object],
    *,
    env: Mapping[str, str],
    cwd: Path | None = None,
    stdin: str = "",
    timeout: float | None = None,
) -> subprocess.CompletedProcess[str]:
    """Run ``python -m elasticluster`` and capture its output."""
    command = [*build_cli_command(env), *map(str, args)]
    return subprocess.run(
        command, env=env, cwd=cwd, input=stdin, capture_output=True, text=True, timeout=timeout, check=False
    )


@functools.cache
def _start_server(environment: frozenset[tuple[str, str]], _network_namespace: Path) -> str:
    """Start a server, which exits with this process. Its commands stay in the caller's network namespace."""
    address = f"{tempfile.mkdtemp(dir='/tmp')}/socket"  # socket paths must be short
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
        listener.bind(address)
        listener.listen()
        process = subprocess.Popen(
            [sys.executable, "-P", __file__, str(listener.fileno())],
            env=dict(environment),
            stdin=subprocess.PIPE,
            pass_fds=[listener.fileno()],
        )
    atexit.register(process.communicate)
    return address


def _preload() -> None:
    root = Path(elasticluster.__file__).parent
    paths = sorted(path.relative_to(root.parent) for name in _PACKAGES for path in root.glob(f"{name}/*.py"))
    modules = (".".join(path.with_suffix("").parts).removesuffix(".__init__") for path in paths)
    for name in (*modules, *_LIBRARIES):
        importlib.import_module(name)
    gc.freeze()


def _accept() -> socket.socket:
    """Fork for each client, and return its connection in the child. Exit when standard input is closed."""
    with socket.socket(fileno=int(sys.argv[1])) as listener:
        try:
            signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # no zombies
            while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
                client, _ = listener.accept()
                if not os.fork():
                    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                    return client
                client.close()
        except KeyboardInterrupt:
            pass
        shutil.rmtree(Path(listener.getsockname()).parent)
    sys.exit()


def _supervise(client: socket.socket) -> None:
    """Return only in a child, which has then become the requested command's process."""
    request, streams, *_ = socket.recv_fds(client, _MAX_REQUEST, 3)
    if not (command := os.fork()):
        client.close()
        return _adopt(streams, **marshal.loads(request))  # noqa: S302 - the socket's directory is private

    def kill_when_client_exits() -> None:
        with contextlib.suppress(OSError):
            client.recv(1)
            os.kill(command, signal.SIGKILL)

    for stream in streams:
        os.close(stream)
    threading.Thread(target=kill_when_client_exits, daemon=True).start()
    with contextlib.suppress(BrokenPipeError, KeyboardInterrupt):
        client.send(b"%d" % os.waitstatus_to_exitcode(os.waitpid(command, 0)[1]))
    os._exit(0)


def _adopt(streams: list[int], args: list[str], env: dict[str, str], cwd: str) -> None:
    for number, (name, stream) in enumerate(zip(("stdin", "stdout", "stderr"), streams, strict=True)):
        os.dup2(stream, number)
        os.close(stream)
        old = getattr(sys, name)
        new = open(number, old.mode, encoding=old.encoding, errors=old.errors, closefd=False)  # noqa: SIM115
        new.reconfigure(line_buffering=name == "stderr")
        setattr(sys, name, new)
    os.environ.clear()
    os.environ.update(env)
    tempfile.tempdir = None
    os.chdir(cwd)
    sys.path[:0] = [cwd, *filter(None, env.get("PYTHONPATH", "").split(os.pathsep))]
    sys.argv[1:] = args


def _main() -> None:
    exit_code = 1

    @atexit.register  # it runs after the command's threads and exit handlers
    def skip_teardown() -> None:
        """Freeing every module would take as long as the command."""
        sys.stdout.flush()
        os._exit(exit_code)

    try:
        _preload()
        _supervise(_accept())
        runpy.run_module("elasticluster", run_name="__main__", alter_sys=True)
    except SystemExit as request:
        exit_code = request.code or 0


if __name__ == "__main__":
    _main()
