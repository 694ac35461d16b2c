"""The node's side of pull mode. Runs as root, for the duration of one SSH connection.

Reads a request as one line of JSON, followed by ``size`` bytes. Writes events as lines of JSON, and exits
when its input closes. The request's ``verb`` is one of:

``probe``
    Describe the node, changing nothing.
``serve``
    Send those bytes, which are Ansible and the bundled roles, to every node that connects.
``run``
    Run the playbook on this node. The bytes hold its inventory, variables and custom roles.
"""

from __future__ import annotations

import base64
import contextlib
import fcntl
import hashlib
import importlib.util
import io
import json
import os
import pwd
import shutil
import signal
import socket
import socketserver
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
import zlib
from collections.abc import Iterator
from ipaddress import ip_address
from pathlib import Path
from typing import Any

RUN_DIR = Path("/run/elasticluster-pull")  # in memory, and independent of /home, which setup may mount
NEEDED_MODULES = ("_ctypes", "_ssl", "curses", "multiprocessing")  # minimal Python packages omit some
DOWNLOAD_TIMEOUT = 15  # seconds without progress
OUTPUT_LIMIT = 100_000  # trailing bytes of Ansible's output
LAUNCHER = (  # Ansible keeps a temporary file open, which must not stop setup from moving /tmp to the disk
    "import gc, sys, tempfile; gc.set_threshold(20_000); del sys.argv[0]; "
    "tempfile.tempdir = sys.argv.pop(1); sys.path.insert(0, tempfile.tempdir); "
    "from ansible.cli.playbook import main; main()"
)


def send(event: str, **fields: Any) -> None:
    sys.stdout.write("\n" + json.dumps({"event": event, **fields}) + "\n")  # Ansible may have been cut off
    sys.stdout.flush()


def receive(size: int) -> bytes:
    data = b""
    while len(data) < size:
        if not (chunk := os.read(0, size - len(data))):
            sys.exit("the request is incomplete")
        data += chunk
    return data


def receive_request() -> dict[str, Any]:
    line = b""
    while not line.endswith(b"\n"):  # unbuffered, so that a thread can wait for the end of the input
        line += receive(1)
    return dict(json.loads(line))


def describe_network(address: str) -> list[str]:
    """Return the IPv4 routes that cover the address. They are the same on all nodes of a subnet."""
    try:
        number = int.from_bytes(ip_address(address).packed, sys.byteorder)
    except ValueError:
        return []
    rows = [line.split() for line in Path("/proc/net/route").read_text().splitlines()[1:]]
    routes = {(row[1], row[7], row[2]) for row in rows if number & int(row[7], 16) == int(row[1], 16)}
    return sorted("/".join(route) for route in routes if route[1] != "FFFFFFFF")


def probe(request: dict[str, Any], _data: bytes) -> None:
    send(
        "probe",
        python="{}.{}".format(*sys.version_info),
        missing=[name for name in NEEDED_MODULES if not importlib.util.find_spec(name)],
        container=Path("/run/systemd/container").exists(),
        network=describe_network(request["address"]),
        cpus=os.cpu_count(),
        memory=os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"),
        time=time.time(),
    )


def serve(request: dict[str, Any], data: bytes) -> None:
    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            self.request.settimeout(300)
            with contextlib.suppress(OSError):  # that node then asks for an upload
                self.request.sendall(data)

    class Server(socketserver.ThreadingTCPServer):
        address_family = socket.AF_INET6 if ":" in request["address"] else socket.AF_INET
        daemon_threads = True
        request_queue_size = 1024

    server = Server((request["address"], 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    send("serving", port=server.server_address[1])
    os.read(0, 1)


def fetch_runtime(runtime: dict[str, Any]) -> bytes:
    """Download the runtime from the node that serves it. If that fails, ask for it over SSH."""
    if runtime["server"]:
        with contextlib.suppress(OSError):
            connection = socket.create_connection(tuple(runtime["server"]), DOWNLOAD_TIMEOUT)
            with connection, connection.makefile("rb") as stream:
                data = stream.read(runtime["size"])
            if hashlib.sha256(data).hexdigest() == runtime["sha256"]:
                return data
    send("upload")
    return receive(runtime["size"])


@contextlib.contextmanager
def lock_directory() -> Iterator[tuple[Path, int]]:
    """Wait for any earlier run to end, then yield an empty private directory and the lock's descriptor."""
    RUN_DIR.mkdir(mode=0o711, exist_ok=True)
    lock = os.open(RUN_DIR, os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    directory = RUN_DIR / "run"
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(mode=0o700)
    try:
        yield directory, lock
    finally:
        shutil.rmtree(directory, ignore_errors=True)


def unpack(archive: bytes, directory: Path) -> None:
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        tar.extraction_filter = getattr(tarfile, "data_filter", None)
        tar.extractall(directory)  # noqa: S202 - it came over SSH, or its checksum did


def build_environment(directory: Path, user: pwd.struct_passwd, settings: dict[str, str]) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    own = {name: value.format(directory=directory) for name, value in settings.items()}
    return {**inherited, "HOME": user.pw_dir, "USER": user.pw_name, "LOGNAME": user.pw_name, **own}


def kill_at_end_of_input(process: subprocess.Popen[bytes]) -> None:
    os.read(0, 1)
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)


def read_tail(path: Path) -> str:
    return path.read_bytes()[-OUTPUT_LIMIT:].decode(errors="replace")


def run(request: dict[str, Any], data: bytes) -> None:
    """Run Ansible as the login user, so that each task has the same privileges as a pushed one."""
    send("connected")
    job = json.loads(zlib.decompress(data))
    job["variables"]["hosts"][request["node"]] = request["variables"]
    user = pwd.getpwnam(request["variables"]["ansible_user"])
    # The variables include secrets, so their file has no name.
    with lock_directory() as (directory, lock), tempfile.TemporaryFile(dir=directory) as variables:
        unpack(fetch_runtime(request["runtime"]), directory)
        unpack(base64.b64decode(job["roles"]), directory)
        (directory / "inventory.json").write_text(json.dumps(job["inventory"]))
        variables.write(json.dumps(job["variables"]).encode())
        variables.flush()
        os.fchown(variables.fileno(), user.pw_uid, user.pw_gid)
        events = os.dup(1)
        environment = {
            **build_environment(directory, user, job["environment"]),
            "ELASTICLUSTER_EVENTS_FD": str(events),
            "ELASTICLUSTER_VARIABLES": f"/proc/self/fd/{variables.fileno()}",
        }
        launcher = [sys.executable, "-IS", "-W", "ignore", "-c", LAUNCHER, "ansible-playbook", str(directory)]
        with (directory / "output").open("w+b") as output, (directory / "errors").open("w+b") as errors:
            for path in (*directory.rglob("*"), directory):  # so that Python can cache its bytecode
                os.chown(path, user.pw_uid, user.pw_gid)
            process = subprocess.Popen(
                [*launcher, "--inventory=inventory.json", f"--limit={request['node']}", *job["arguments"]],
                cwd=directory,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=errors,
                pass_fds=[events, lock, variables.fileno()],
                start_new_session=True,
                user=user.pw_uid,
                group=user.pw_gid,
                extra_groups=os.getgrouplist(user.pw_name, user.pw_gid),
            )
        threading.Thread(target=kill_at_end_of_input, args=[process], daemon=True).start()
        status = process.wait()
        shown = read_tail(directory / "output") if job["verbose"] else ""
        send("exit", status=status, errors=read_tail(directory / "errors"), output=shown)


def main() -> None:
    if os.geteuid():
        sys.exit("not running as root")
    request = receive_request()
    try:
        {"probe": probe, "serve": serve, "run": run}[request["verb"]](request, receive(request["size"]))
    except OSError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
