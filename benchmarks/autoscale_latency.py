"""Time a Slurm job from `sbatch` to its start, on a baked local cluster that has no workers.

The checkout and an earlier commit run one after the other, using the same installed dependencies. Each first
adds one worker, so that the size of its kind is known. Each job is submitted after the autoscaler has removed
the previous worker. The delays are spread evenly over the 15-second poll, so the median waits for half of it.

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
from collections.abc import Iterator, Sequence
from datetime import datetime
from pathlib import Path

from measurement import HERE, context, new_user, quiet, verdict, write
from setup_cost import export_commit

CLUSTER = "latency"
POLL_SECONDS = 15
TIMEOUT = 600  # seconds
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
"""
PHASES = ("noticing", "launching", "booting", "setup", "registration")
# Prints when the worker's systemd, sshd and slurmd started, and then the job. Containers share one clock.
JOB = """#!/bin/sh
started=$(date +%s.%N)
show() { date +%s.%N --date "$(systemctl show --value --timestamp=us+utc --property "$@")"; }
echo $(show UserspaceTimestamp) $(show ActiveEnterTimestamp ssh) $(show ActiveEnterTimestamp slurmd) $started
"""
SUBMIT = f"rm -f times; date +%s.%N; printf %s {shlex.quote(JOB)} | sbatch --quiet --output=times"
COLLECT = f"timeout {TIMEOUT} sh -c 'until test -s times; do sleep 0.5; done' && cat times"
MARK_DOWN = "sudo scontrol update NodeName=compute001 State=DOWN Reason=benchmark"

Sample = dict[str, float]


@contextlib.contextmanager
def start_cluster(command: Sequence[str]) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        for undo in (["bake", "--remove"], ["stop", "--yes", "--force"]):
            stack.callback(subprocess.run, [*command, *undo, CLUSTER], capture_output=True, check=False)
        for action in (["bake"], ["start"], ["resize", "--add", "1:compute"]):
            quiet(*command, *action, CLUSTER)
        yield


def wait_for_removal(autoscaler: subprocess.Popen[bytes], log: Path, count: int) -> None:
    deadline = time.monotonic() + TIMEOUT
    while log.read_text().count("Removed compute001") < count:
        if autoscaler.poll() is not None or time.monotonic() > deadline:
            sys.exit(f"The autoscaler did not remove the idle worker:\n{log.read_text()}")
        time.sleep(0.1)


def find_worker(command: Sequence[str]) -> str:
    nodes = json.loads(quiet(*command, "list-nodes", "--json", CLUSTER))["nodes"]
    return str(next(node["instance_id"] for node in nodes if node["kind"] == "compute"))


def split_phases(*times: float | str) -> Sample:
    seconds = [float(end) - float(begin) for begin, end in itertools.pairwise(times)]
    return {
        name: round(value, 2)
        for name, value in zip((*PHASES, "total"), (*seconds, sum(seconds)), strict=True)
    }


def print_sample(name: str, sample: Sample) -> None:
    print(f"{name:10}", *(f"{key}={value:.2f}" for key, value in sample.items()), flush=True)


def start_by_hand(ssh: Sequence[str], worker: str) -> Sample:
    quiet(*ssh, MARK_DOWN)
    quiet("docker", "stop", worker)
    with subprocess.Popen([*ssh, f"{SUBMIT} && {COLLECT}"], stdout=subprocess.PIPE, text=True) as job:
        time.sleep(3)  # for the login and the submission
        began = time.time()
        quiet("docker", "start", worker)
        _, booted, sshd, slurmd, started = map(float, job.communicate()[0].split())
    quiet(*ssh, 'until test -z "$(squeue --noheader)"; do sleep 0.5; done')
    return split_phases(began, began, booted, min(sshd, slurmd), slurmd, started)


def start_by_autoscaler(command: Sequence[str], ssh: Sequence[str], delay: float) -> Sample:
    submitted, *times = quiet(*ssh, f"sleep {delay}; {SUBMIT} && {COLLECT}").split()
    created = quiet("docker", "inspect", "--format", "{{.Created}}", find_worker(command)).strip()
    return split_phases(submitted, datetime.fromisoformat(created).timestamp(), *times)


def measure(name: str, tree: Path, home: Path, options: argparse.Namespace) -> Iterator[tuple[str, Sample]]:
    """Yield one version's samples. The checkout's are preceded by those of the baseline."""
    home.mkdir()
    config, log = home / "config", home / "autoscale.log"
    config.write_text(CONFIGURATION.format(image=options.image))
    command = ["env", f"HOME={home}", f"PYTHONPATH={tree}/src", "PYTHONUNBUFFERED=1", sys.executable]
    command += ["-m", "elasticluster", "-c", str(config), "-s", str(home / "storage")]
    ssh = ["ssh", "-F", str(home / "ssh_config"), CLUSTER]
    with start_cluster(command), log.open("wb") as output:
        quiet(*command, "ssh-config", CLUSTER, "--output", ssh[2])
        for _ in range(options.repeats if name == "checkout" else 0):
            yield "by hand", start_by_hand(ssh, find_worker(command))
        quiet(*command, "setup", CLUSTER)  # a restarted container has a new port
        with subprocess.Popen([*command, "autoscale", CLUSTER], stdout=output, stderr=output) as autoscaler:
            try:
                for number in range(options.repeats):
                    wait_for_removal(autoscaler, log, number + 1)
                    delay = POLL_SECONDS * (number + 0.5) / options.repeats
                    yield name, start_by_autoscaler(command, ssh, delay)
            finally:
                autoscaler.terminate()


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--compare", metavar="COMMIT", default="59ff8519", help="also measured (59ff8519)")
    parser.add_argument("--repeats", type=int, default=3, help="jobs per median (3)")
    parser.add_argument("--image", default="debian-13", help="the image to bake from (debian-13)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    result = context()
    with new_user() as home:
        trees = {"checkout": HERE.parent, options.compare: export_commit(options.compare, home / "tree")}
        samples: dict[str, list[Sample]] = defaultdict(list)
        for number, (version, tree) in enumerate(trees.items()):
            for name, sample in measure(version, tree, home / str(number), options):
                samples[name].append(sample)
                print_sample(name, sample)
    write("autoscale_latency", {**result, "image": options.image, "seconds": samples})
    by_hand, new, old = (statistics.median(item["total"] for item in items) for items in samples.values())
    print(f"sbatch to job start / by hand: {new / by_hand:.2f}")
    return 0 if verdict(f"sbatch to job start / {options.compare}", new / old, 0.5) else 1


if __name__ == "__main__":
    sys.exit(main())
