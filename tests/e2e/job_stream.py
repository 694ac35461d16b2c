"""A stream of short jobs that record their own runs, independently of the scheduler."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from typing import Any

from tests.e2e.custom_playbook import wait_for

JOBS = 200
# Later jobs are longer until the stream is released, so that it outlasts the disruptions on a slow machine.
SCRIPT = """#!/bin/sh
number=${1:-$SGE_TASK_ID}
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

    def release(self) -> None:
        self.ssh("touch stream/released")
