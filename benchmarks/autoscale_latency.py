"""Time a Slurm job from `sbatch` to its start, on a baked local cluster that has no workers.

The checkout and an earlier commit run one after the other, using the same installed dependencies. Each first
adds one worker, so that the size of its kind is known. Each job is submitted after the autoscaler has removed
the previous worker. The submissions are spread evenly over the 15-second poll, and also over the second,
because Slurm starts jobs on the full second.

The baseline is that first worker, stopped and then started by hand with its slurmd already configured.
"""

from __future__ import annotations

import argparse
import contextlib
import itertools
import json
import shlex
import statistics
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import datetime
from pathlib import Path

from measurement import HERE, context, new_user, quiet, verdict, write
from setup_cost import RELEASE, export_commit

GOAL = 0.7
CLUSTER = "latency"
POLL_SECONDS = 15
TIMEOUT = 600  # seconds
_STARTUP_SECONDS = 3  # until a new autoscaler watches the queue
CONFIGURATION = """
[cloud/latency]
provider=docker

[login/latency]
image_user=debian

[setup/latency]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_slurm_mpi=no
{setup}

[cluster/latency]
cloud=latency
login=latency
setup=latency
image_id={image}
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=0
compute_nodes_max=1
scale_down_after=1s
{cluster}
"""
PHASES = ("noticing", "launching", "booting", "setup", "registration")
# Prints when the worker's systemd, sshd and slurmd started, when the job did, and when the last package was
# installed. Containers share one clock.
JOB = """#!/bin/sh
started=$(date +%s.%N)
show() { date +%s.%N --date "$(systemctl show --value --timestamp=us+utc --property "$@")"; }
echo $(show UserspaceTimestamp) $(show ActiveEnterTimestamp ssh) $(show ActiveEnterTimestamp slurmd) \\
  $started $(stat -c %Y /var/lib/dpkg/status)
"""
SUBMIT = f"rm -f times; date +%s.%N; printf %s {shlex.quote(JOB)} | sbatch --quiet --output=times"
COLLECT = f"timeout {TIMEOUT} sh -c 'until test -s times; do sleep 0.5; done' && cat times"
MARK_DOWN = "sudo scontrol update NodeName=compute001 State=DOWN Reason=benchmark"

Sample = dict[str, float]
"""The seconds of each phase, their ``total``, and whether the worker has ``installed`` a package."""


def parse_sample(submitted: float, launched: float, output: str) -> Sample:
    booted, sshd, slurmd, started, installed = map(float, output.split())
    times = submitted, launched, booted, min(sshd, slurmd), slurmd, started
    phases = {name: end - begin for name, (begin, end) in zip(PHASES, itertools.pairwise(times), strict=True)}
    rounded = {name: round(value, 2) for name, value in (phases | {"total": started - submitted}).items()}
    return {**rounded, "installed": installed > booted}


def print_sample(name: str, sample: Sample) -> None:
    print(f"{name:16}", *(f"{key}={value}" for key, value in sample.items()), flush=True)


def compute_median(samples: Iterable[Sample]) -> float:
    return statistics.median(sample["total"] for sample in samples)


class LocalCluster:
    """An elastic cluster of one version of ElastiCluster, with its own home directory.

    Args:
        setup, cluster: further lines for these sections of the template.
    """

    def __init__(self, tree: Path, home: Path, image: str, *, setup: str = "", cluster: str = "") -> None:
        home.mkdir()
        (home / "config").write_text(CONFIGURATION.format(image=image, setup=setup, cluster=cluster))
        self._log, self._ssh_config = home / "autoscale.log", str(home / "ssh_config")
        self._ssh = ["ssh", "-F", self._ssh_config, CLUSTER]
        self._command = [
            *("env", f"HOME={home}", f"PYTHONPATH={tree}/src", "PYTHONUNBUFFERED=1", sys.executable),
            *("-m", "elasticluster", "-c", str(home / "config"), "-s", str(home / "storage")),
        ]

    def run(self, *arguments: str) -> str:
        return quiet(*self._command, *arguments, CLUSTER)

    @contextlib.contextmanager
    def bake(self) -> Iterator[None]:
        with self._undo_with("bake", "--remove"):
            self.run("bake")
            yield

    @contextlib.contextmanager
    def start(self) -> Iterator[None]:
        with self._undo_with("stop", "--yes", "--force"):
            self.run("start")
            self.run("ssh-config", "--output", self._ssh_config)
            yield

    def time_by_hand(self, share: float) -> Sample:
        """Stop the worker, submit a job, and start the worker at this share of a second."""
        worker = self._find_worker()
        quiet(*self._ssh, MARK_DOWN)
        quiet("docker", "stop", worker)
        with subprocess.Popen(
            [*self._ssh, f"{SUBMIT} && {COLLECT}"], stdout=subprocess.PIPE, text=True
        ) as job:
            time.sleep(2 + (share - time.time()) % 1)  # for the login and the submission
            began = time.time()
            quiet("docker", "start", worker)
            output = job.communicate()[0].partition("\n")[2]
        quiet(*self._ssh, 'until test -z "$(squeue --noheader)"; do sleep 0.5; done')
        return parse_sample(began, began, output)

    def time_by_autoscaler(self, shares: Iterable[float]) -> Iterator[Sample]:
        """Submit one job at each of these shares of the poll, whenever the cluster has no worker."""
        command, workers = [*self._command, "autoscale", CLUSTER], int(bool(self._find_worker()))
        with self._log.open("wb") as log, subprocess.Popen(command, stdout=log, stderr=log) as autoscaler:
            try:
                for removed, share in enumerate(shares, start=workers):
                    self._wait_for(autoscaler, "Removed compute001", removed)
                    delay = int(POLL_SECONDS * share) + (0 if removed else _STARTUP_SECONDS)
                    moment = int(time.time()) + 2 + delay + share
                    pause = f"python3 -c 'import time; time.sleep(max(0, {moment} - time.time()))'"
                    submitted, output = quiet(*self._ssh, f"{pause}; {SUBMIT} && {COLLECT}").split("\n", 1)
                    created = quiet("docker", "inspect", "--format", "{{.Created}}", self._find_worker())
                    launched = datetime.fromisoformat(created.strip()).timestamp()
                    yield parse_sample(float(submitted), launched, output)
            finally:
                autoscaler.terminate()

    @contextlib.contextmanager
    def _undo_with(self, *arguments: str) -> Iterator[None]:
        try:
            yield
        finally:
            subprocess.run([*self._command, *arguments, CLUSTER], capture_output=True, check=False)

    def _wait_for(self, autoscaler: subprocess.Popen[bytes], message: str, count: int) -> None:
        deadline = time.monotonic() + TIMEOUT
        while self._log.read_text().count(message) < count:
            if autoscaler.poll() is not None or time.monotonic() > deadline:
                sys.exit(f"The autoscaler did not report '{message}':\n{self._log.read_text()}")
            time.sleep(0.1)

    def _find_worker(self) -> str:
        nodes = json.loads(self.run("list-nodes", "--json"))["nodes"]
        return str(next((node["instance_id"] for node in nodes if node["kind"] == "compute"), ""))


def list_shares(repeats: int) -> list[float]:
    """Return the midpoints of this many equal parts of a period."""
    return [(number + 0.5) / repeats for number in range(repeats)]


def measure(name: str, cluster: LocalCluster, repeats: int) -> Iterator[tuple[str, Sample]]:
    """Yield one version's samples. The checkout's are preceded by those of the baseline."""
    with cluster.bake(), cluster.start():
        cluster.run("resize", "--add", "1:compute")
        if name == "checkout":
            yield from (("by hand", cluster.time_by_hand(share)) for share in list_shares(repeats))
            cluster.run("setup")  # a restarted container has a new port
        yield from ((name, sample) for sample in cluster.time_by_autoscaler(list_shares(repeats)))


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--compare", metavar="COMMIT", default=RELEASE, help=f"also measured ({RELEASE})")
    parser.add_argument("--repeats", type=int, default=3, help="jobs per median (3)")
    parser.add_argument("--image", default="debian-13", help="the image to bake from (debian-13)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    result = context()
    samples: dict[str, list[Sample]] = defaultdict(list)
    with new_user() as home:
        trees = {"checkout": HERE.parent, options.compare: export_commit(options.compare, home / "tree")}
        for number, (version, tree) in enumerate(trees.items()):
            cluster = LocalCluster(tree, home / str(number), options.image)
            for name, sample in measure(version, cluster, options.repeats):
                samples[name].append(sample)
                print_sample(name, sample)
    write("autoscale_latency", {**result, "image": options.image, "seconds": samples})
    by_hand, new, old = map(compute_median, samples.values())
    print(f"sbatch to job start / by hand: {new / by_hand:.2f}")
    return 0 if verdict(f"sbatch to job start / {options.compare}", new / old, GOAL) else 1


if __name__ == "__main__":
    sys.exit(main())
