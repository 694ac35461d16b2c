"""Run the command line in a forked process that has already imported the package.

Most of a short command's time goes into imports. Each command still has a process of its own, with real
streams and a real exit code. Start a new interpreter instead to test imports, signals or terminals.
"""

from __future__ import annotations

import atexit
import functools
import gc
import importlib
import json
import os
import runpy
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path

import elasticluster

_PACKAGES = ("archives", "cli", "cluster", "config", "engine", "providers/docker", "setup", "ssh", "state")
_LIBRARIES = ("docker", "paramiko", "yaml")
_READ_AT_STARTUP = ("LANG", "LC_", "PYTHON", "TMPDIR", "TZ")  # prefixes of environment variables
_MAX_REQUEST = 2**17  # bytes


def run_cli(
    args: Iterable[object], *, env: Mapping[str, str], cwd: Path | None = None, stdin: str = ""
) -> subprocess.CompletedProcess[str]:
    """Run ``python -m elasticluster`` and capture its output. Call this from one thread only."""
    args = [*map(str, args)]
    if sys.platform != "linux":  # macOS's system libraries do not survive a fork
        command = [sys.executable, "-m", "elasticluster", *args]
        return subprocess.run(
            command, env=env, cwd=cwd, input=stdin, capture_output=True, text=True, check=False
        )
    startup = {name: value for name, value in env.items() if name.startswith(_READ_AT_STARTUP)}
    startup["PYTHONPATH"] = str(Path(elasticluster.__file__).parents[1])
    server = _start_server(frozenset(startup.items()), Path("/proc/thread-self/ns/net").readlink())
    request = json.dumps({"args": args, "env": env, "cwd": str(cwd or Path.cwd())}).encode()
    with (
        tempfile.TemporaryFile("w+") as given,
        tempfile.TemporaryFile("w+") as output,
        tempfile.TemporaryFile("w+") as errors,
    ):
        given.write(stdin)
        given.seek(0)
        socket.send_fds(server, [request], [file.fileno() for file in (given, output, errors)])
        exit_code = int(server.recv(16))
        output.seek(0)
        errors.seek(0)
        return subprocess.CompletedProcess(args, exit_code, output.read(), errors.read())


@functools.cache
def _start_server(environment: frozenset[tuple[str, str]], _network_namespace: Path) -> socket.socket:
    """Start a server, which exits with this process. Its commands stay in the caller's network namespace."""
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with theirs:
        process = subprocess.Popen([sys.executable, "-P", __file__], env=dict(environment), stdin=theirs)
    atexit.register(process.wait)
    atexit.register(ours.close)
    return ours


def _serve() -> None:
    """Return only in a child, which has then become the requested command's process."""
    root = Path(elasticluster.__file__).parent
    paths = sorted(path.relative_to(root.parent) for name in _PACKAGES for path in root.glob(f"{name}/*.py"))
    modules = (".".join(path.with_suffix("").parts).removesuffix(".__init__") for path in paths)
    for name in (*modules, *_LIBRARIES):
        importlib.import_module(name)
    gc.freeze()
    with socket.socket(fileno=os.dup(0)) as client:
        while True:
            request, streams, *_ = socket.recv_fds(client, _MAX_REQUEST, 3)
            if not request:
                sys.exit()
            if not (child := os.fork()):
                return _adopt(streams, **json.loads(request))
            for stream in streams:
                os.close(stream)
            client.send(b"%d" % os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))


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
        _serve()
        runpy.run_module("elasticluster", run_name="__main__", alter_sys=True)
    except SystemExit as request:
        exit_code = request.code or 0


if __name__ == "__main__":
    _main()
