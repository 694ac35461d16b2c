"""Measure the CPU time of probing many SSH servers and running a command on each, against an earlier commit.

The servers are sshd processes on loopback, each with its own host key. The client may open 256 files, as on
macOS. Its time includes all its `ssh` processes, also those in the background. Linux only.
"""

from __future__ import annotations

import argparse
import contextlib
import ctypes
import getpass
import json
import os
import resource
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

import psutil
from measurement import HERE, context, quiet, verdict, write

GOAL = 1.5
ADDRESSES = {"local": "127.0.0.1", "remote": "127.0.0.2"}
"""The client treats the second like a cloud's address, for which it keeps OpenSSH's default key exchange."""
MAX_FILES = 256
THREADS = 32
TIMEOUT = 60  # seconds
PR_SET_CHILD_SUBREAPER = 36
CONFIGURATION = """
Port {port}
ListenAddress 127.0.0.1
ListenAddress 127.0.0.2
HostKey {directory}/host{port}
AuthorizedKeysFile {directory}/user.pub
SetEnv HOME={directory}
PidFile none
StrictModes no
UsePAM no
"""


def generate_key(path: Path) -> None:
    quiet("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(path))


def is_listening(port: int) -> bool:
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


@contextlib.contextmanager
def start_servers(directory: Path, count: int) -> Iterator[list[int]]:
    """Start servers that accept the key `user` in `directory`, and yield their ports."""
    sshd = shutil.which("sshd", path=f"{os.environ['PATH']}:/usr/sbin")
    if not sshd:
        sys.exit("Cannot find sshd. Install the OpenSSH server.")
    if os.getuid() == 0:
        Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)
    generate_key(directory / "user")
    ports = []
    with contextlib.ExitStack() as stack:
        for _ in range(count):
            with socket.create_server(("127.0.0.1", 0)) as listener:
                port = listener.getsockname()[1]
            generate_key(directory / f"host{port}")
            config = directory / f"config{port}"
            config.write_text(CONFIGURATION.format(port=port, directory=directory))
            server = stack.enter_context(subprocess.Popen([sshd, "-D", "-E", os.devnull, "-f", config]))
            stack.callback(server.terminate)
            while not is_listening(port):
                if server.poll() is not None:
                    sys.exit(f"sshd exited with status {server.returncode}.")
                time.sleep(0.01)
            ports.append(port)
        yield ports


def read_cpu_seconds() -> float:
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


def run_client(address: str, key: str, ports: Sequence[str]) -> None:
    """Probe the servers as `start` does, run a command on each, and print the CPU time."""
    import paramiko  # noqa: F401 - no import is timed

    from elasticluster._util.pool import run_all
    from elasticluster.model import SshTarget
    from elasticluster.ssh import probe
    from elasticluster.ssh.runner import Runner

    # Masters move to the background. As their new parent, this process gets their CPU time when they exit.
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    resource.setrlimit(resource.RLIMIT_NOFILE, (MAX_FILES, MAX_FILES))
    user = getpass.getuser()
    targets = [
        SshTarget(name=f"node{port}", host=address, port=int(port), user=user, key_path=key, timeout=TIMEOUT)
        for port in ports
    ]
    before = read_cpu_seconds()
    with Runner() as runner:
        prober = (vars(probe).get("SshProber") or vars(probe)["ParamikoProber"])(runner)
        results = prober.probe(targets)
        if failures := [result.failure for result in results.values() if result.failure]:
            sys.exit(f"{len(failures)} probes failed, the first with: {failures[0]}")
        pinned = [replace(target, host_keys=results[target.name].host_keys) for target in targets]
        run_all(lambda target: prober.output(target, "true", TIMEOUT), pinned, THREADS)
    with contextlib.suppress(ChildProcessError):
        while True:
            os.wait()
    print(read_cpu_seconds() - before)


def measure(source: Path, address: str, key: Path, ports: Sequence[int]) -> dict[str, float]:
    """Run the client from a source tree. Return its CPU time, and the most processes and files seen."""
    command = [sys.executable, __file__, "--client", address, str(key), *map(str, ports)]
    environment = {**os.environ, "PYTHONPATH": str(source)}
    processes = files = 0
    with psutil.Popen(command, env=environment, stdout=subprocess.PIPE) as client:
        while client.poll() is None:
            with contextlib.suppress(psutil.Error):
                files = max(files, client.num_fds())
                children = client.children(recursive=True)
                processes = max(processes, sum(map(is_alive, children)))
            time.sleep(0.1)
        if client.returncode:
            sys.exit(f"The client from {source} failed.")
        return {"cpu_seconds": json.load(client.stdout), "processes": processes, "open_files": files}


def is_alive(process: psutil.Process) -> bool:
    try:
        return bool(process.status() != psutil.STATUS_ZOMBIE)
    except psutil.NoSuchProcess:
        return False


def summarize(runs: Sequence[dict[str, float]]) -> dict[str, float]:
    return {
        "cpu_seconds": round(statistics.median(run["cpu_seconds"] for run in runs), 2),
        "processes": max(run["processes"] for run in runs),
        "open_files": max(run["open_files"] for run in runs),
    }


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--compare", default="6ca761e9", metavar="COMMIT", help="the baseline (2.2.0)")
    parser.add_argument("--servers", type=int, default=200, help="number of servers (200)")
    parser.add_argument("--repeats", type=int, default=3, help="runs per median (3)")
    parser.add_argument("--client", nargs="+", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.client:
        address, key, *ports = options.client
        run_client(address, key, ports)
        return 0
    if min(options.servers, options.repeats) < 1:
        parser.error("expected --servers >= 1 and --repeats >= 1")
    result = context(engine=False) | {"compare": options.compare, "servers": options.servers}
    result["openssh"] = subprocess.check_output(["ssh", "-V"], stderr=subprocess.STDOUT, text=True).split()[0]
    met = []
    with tempfile.TemporaryDirectory() as name, start_servers(Path(name), options.servers) as ports:
        quiet("git", "-C", str(HERE.parent), "archive", "--output", f"{name}/old.tar", options.compare, "src")
        quiet("tar", "-C", name, "-xf", f"{name}/old.tar")
        sources = {"baseline": Path(name, "src"), "current": HERE.parent / "src"}
        for case, address in ADDRESSES.items():
            runs: dict[str, list[dict[str, float]]] = {label: [] for label in sources}
            for _ in range(options.repeats):
                for label, source in sources.items():
                    runs[label].append(measure(source, address, Path(name, "user"), ports))
            result[case] = figures = {label: summarize(runs[label]) for label in sources}
            print(case, json.dumps(figures), flush=True)
            ratio = figures["current"]["cpu_seconds"] / figures["baseline"]["cpu_seconds"]
            met.append(verdict(f"CPU time / that of {options.compare}, {case} addresses", ratio, GOAL))
    write("ssh_logins", result)
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
