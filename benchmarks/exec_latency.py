"""Time a repeated `Cluster.exec("true")` on a local cluster, against `ssh` over an open ControlMaster.

Both are called from this process, in alternation, so that changes in load affect them equally.
"""

from __future__ import annotations

import argparse
import contextlib
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from measurement import context, new_user, quiet, verdict, write

import elasticluster

CLUSTER = "latency"
GOAL = 1.5
PLAYBOOK = "- hosts: all\n  gather_facts: false\n  tasks: []\n"
CONFIGURATION = """
[cloud/latency]
provider=docker

[login/latency]
image_user=debian

[setup/latency]
provider=ansible
playbook_path={playbook}
frontend_groups=front

[cluster/latency]
cloud=latency
login=latency
setup=latency
image_id={image}
flavor=1cpu-0.5ram
frontend_nodes=1
"""


@contextlib.contextmanager
def open_master(home: Path) -> Iterator[list[str]]:
    """Yield an `ssh` command that uses an open connection to the frontend, and cannot open another."""
    config, socket = str(home / "ssh_config"), str(home / "master")
    quiet(sys.executable, "-m", "elasticluster", "ssh-config", CLUSTER, "--output", config)
    quiet("ssh", "-F", config, "-S", socket, "-M", "-f", "-N", "-o", "ControlPersist=60", CLUSTER)
    try:
        yield ["ssh", "-F", "none", "-S", socket, "-o", "ProxyCommand=false", CLUSTER]
    finally:
        quiet("ssh", "-F", "none", "-S", socket, "-O", "exit", CLUSTER)


def time_call(function: Callable[[], object]) -> float:
    begin = time.perf_counter()
    function()
    return time.perf_counter() - begin


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--repeats", type=int, default=200, help="calls per median (200)")
    parser.add_argument("--image", default="debian-13", help="the node's image (debian-13)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    result = context()
    with new_user() as home:
        (home / "empty.yml").write_text(PLAYBOOK)
        (home / ".elasticluster").mkdir()
        text = CONFIGURATION.format(playbook=home / "empty.yml", image=options.image)
        (home / ".elasticluster/config").write_text(text)
        with elasticluster.start(CLUSTER) as cluster, open_master(home) as ssh:
            calls = {
                "exec": lambda: cluster.exec("true"),
                "ssh": lambda: subprocess.run([*ssh, "true"], input=b"", capture_output=True, check=True),
            }
            _warm_up, *pairs = ([*map(time_call, calls.values())] for _ in range(options.repeats + 1))
    medians = dict(zip(calls, map(statistics.median, zip(*pairs, strict=True)), strict=True))
    for name, seconds in medians.items():
        print(f"{name:5} {1000 * seconds:6.1f} ms")
    write("exec_latency", {**result, "image": options.image, "repeats": options.repeats, "seconds": medians})
    return (
        0 if verdict("exec / ssh over an open ControlMaster", medians["exec"] / medians["ssh"], GOAL) else 1
    )


if __name__ == "__main__":
    sys.exit(main())
