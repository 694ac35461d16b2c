"""A stream of short jobs that record their own runs, independently of the scheduler."""

from __future__ import annotations

import contextlib
import subprocess
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.progress import wait_for_drain

JOBS = 200
CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/{cluster}]
frontend_groups={prefix}_master
compute_groups={prefix}_worker
{variables}

[cluster/{cluster}]
cloud=local
login=local
setup={cluster}
image_id=debian-13
flavor=1cpu-1ram
frontend_nodes=1
compute_nodes=1
"""
# Later jobs are longer until the stream is released, so that it outlasts the disruptions on a slow machine.
SCRIPT = """#!/bin/sh
number=${1:-${SGE_TASK_ID:-$PBS_ARRAY_INDEX}}
mktemp "stream/start.$number.XXXXXX"
for _ in $(seq $((number % 4 * number / 2))); do test -e stream/released || sleep 0.2; done
mktemp "stream/end.$number.XXXXXX"
"""
VICTIM = """#!/bin/sh
echo $$ >victim.pid
echo started >>victim.starts
test "$(wc -l <victim.starts)" -gt 1 || exec sleep 3600
"""


@dataclass
class Stream:
    user: Any
    cluster: str
    prefix: str = ""  # of the scheduler's groups
    variables: tuple[str, ...] = ()

    def configure(self, *variables: str) -> None:
        """Write the template, with these ``NAME=VALUE`` role variables in addition to the stream's own."""
        lines = "\n".join(f"global_var_{variable}" for variable in (*self.variables, *variables))
        self.user.configure(CONFIGURATION.format(cluster=self.cluster, prefix=self.prefix, variables=lines))

    @contextlib.contextmanager
    def start_cluster(self) -> Iterator[Stream]:
        self.configure()
        try:
            self.user.ok("start", self.cluster, timeout=1200)
            self.write_scripts()
            yield self
        finally:
            self.user.run("stop", "--yes", "--force", self.cluster)

    def ssh(self, command: str, stdin: str = "") -> str:
        return self.user.ok("ssh", self.cluster, "--", command, stdin=stdin)

    def write_scripts(self) -> None:
        self.ssh("mkdir stream; touch victim.starts")
        for name, text in (("stream.sh", SCRIPT), ("victim.sh", VICTIM)):
            self.ssh(f"cat >{name}; chmod +x {name}", stdin=text)

    def count(self, event: str) -> Counter[int]:
        """Return how many times each job has reached `event`, which is ``start`` or ``end``."""
        names = self.ssh("ls stream").split()
        return Counter(int(name.split(".")[1]) for name in names if name.startswith(event))

    def wait_until(self, condition: str, seconds: int = 500) -> None:
        self.ssh(f"timeout {seconds} sh", stdin=f"until {condition}; do sleep 1; done")

    def disrupt(self, *command: str) -> None:
        """Run an ElastiCluster command, and assert that jobs are still dispatched afterwards."""
        self.user.ok(*command)
        before = self.count("start")
        wait_for(lambda: self.count("start") != before)

    def check_killed_removal(self, node: str, submit: str) -> None:
        """Assert that ``setup`` reopens a busy node whose drain was killed. `submit` runs victim.sh there."""
        self.ssh(f": >victim.starts; {submit}")
        self.wait_until("test -s victim.starts")
        command = ["remove-node", "--yes", self.cluster, node]
        with self.user.begin(*command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as removal:
            try:
                wait_for_drain(removal, node)
            finally:
                removal.kill()
        self.user.ok("setup", self.cluster)
        self.user.ok("ssh", self.cluster, "-n", node, "--", "kill -0 $(cat victim.pid)")
        self.ssh(submit)
        self.wait_until('test "$(wc -l <victim.starts)" = 2', 120)

    def release(self) -> None:
        self.ssh("touch stream/released")
