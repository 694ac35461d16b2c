"""Time a Slurm job from `sbatch` to its start, on a baked cluster in the rehearsals' virtual EC2 cloud.

The phases and the baseline are those of autoscale_latency.py. The machines are emulated, but the autoscaler
and Ansible run on the host. Like a rehearsal, an interrupted run continues with the step that it was in.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import statistics
import sys
import time
from pathlib import Path
from typing import Any

import docker
from autoscale_latency import (
    CLUSTER,
    MARK_DOWN,
    POLL_SECONDS,
    SUBMIT,
    Sample,
    print_sample,
    split_phases,
)
from measurement import commit, context, reason_not_to_save, verdict, write
from tests.clouds.ec2.virtual.image import debian_image
from tests.rehearsal.base import Rehearsal, format_settings

GOAL = 1.5
COLLECT = "timeout 3600 sh -c 'until test -s times; do sleep 5; done' && cat times"
SETTINGS = format_settings(
    compute_nodes=0,
    compute_nodes_max=1,
    autoscaler="manual",
    scale_down_after="1h",
    global_var_slurm_mpi="no",
)


class LatencyRehearsal(Rehearsal):
    name = CLUSTER
    steps = ("init", "bake", "start", "measure", "stop")

    def __init__(self, image: Path, repeats: int) -> None:
        super().__init__(image)
        self._repeats, self._context = repeats, context()

    def init(self) -> None:
        (self.client.home / f".elasticluster/config.d/{CLUSTER}.conf").unlink(missing_ok=True)
        self.client.run("init", "aws", "--name", CLUSTER, *SETTINGS)

    def bake(self) -> None:
        self.client.run("bake", CLUSTER)

    def start(self) -> None:
        """The first worker of a kind needs a full setup, so it is not timed."""
        self.client.run("start", CLUSTER)
        if not self._find_worker():
            self.client.run("resize", "--add", "1:compute", CLUSTER)

    def measure(self) -> None:
        """Take the missing samples. Earlier ones count if they are from this commit and an idle host."""
        self.wait_for(lambda: self.client.run("ssh", CLUSTER, "--", "scancel --me && echo up", expect=None))
        samples = self.progress.notes.get("seconds", {"checkout": [], "by hand": []})
        if reason_not_to_save(self._context) or self.progress.notes.get("measured") != commit():
            samples = {name: [] for name in samples}
        for name, take in (("checkout", self._start_by_autoscaler), ("by hand", self._start_by_hand)):
            del samples[name][self._repeats :]
            for number in range(len(samples[name]), self._repeats):
                samples[name].append(take(number))
                print_sample(name, samples[name][-1])
                self.note(seconds=samples, measured=not reason_not_to_save(self._context) and commit())
        write("autoscale_latency_vm", {**self._context, "seconds": samples})

    def stop(self) -> None:
        if json.loads(self.client.run("list", "--json")):
            self.client.run("stop", "--yes", CLUSTER)
        self.client.run("bake", "--remove", CLUSTER)
        self.assert_account_is_empty()

    def _start_by_autoscaler(self, number: int) -> Sample:
        if self._find_worker():
            self.client.run("remove-node", "--yes", "--force", CLUSTER, "compute001")
        self.wait_for(lambda: len([*self.cloud.directory.glob("machines/*/root.disk")]) == 1)
        delay = POLL_SECONDS * (1 + (number + 0.5) / self._repeats)
        offset = self.client.log.stat().st_size
        with self.client.log.open("a") as log, self.client.begin("autoscale", CLUSTER, stdout=log) as process:
            try:
                submitted, *times = self._ssh(f"sleep {delay}; {SUBMIT} && {COLLECT}").split()
                self.wait_for(lambda: b"Added compute001" in self.client.log.read_bytes()[offset:])
            finally:
                process.terminate()
        return split_phases(submitted, self._describe(self._find_worker())["LaunchTime"].timestamp(), *times)

    def _start_by_hand(self, _number: int) -> Sample:
        worker = self._find_worker()
        self._ssh(f'until test -z "$(squeue --noheader)"; do sleep 5; done; {MARK_DOWN}')
        self._call("stop_instances", worker)
        self.wait_for(lambda: self._describe(worker)["State"]["Name"] == "stopped")
        self._ssh(SUBMIT)
        began = time.time() + self.cloud.get_offset()
        self._call("start_instances", worker)
        booted, sshd, slurmd, started = map(float, self._ssh(COLLECT).split())
        return split_phases(began, began, booted, min(sshd, slurmd), slurmd, started)

    def _ssh(self, command: str) -> str:
        return self.client.run("ssh", CLUSTER, "--", command)

    def _find_worker(self) -> str:
        nodes = json.loads(self.client.run("list-nodes", "--json", CLUSTER))["nodes"]
        return next((node["instance_id"] for node in nodes if node["kind"] == "compute"), "")

    def _describe(self, instance: str) -> Any:
        return self._call("describe_instances", instance)["Reservations"][0]["Instances"][0]

    def _call(self, action: str, instance: str) -> Any:
        with self.cloud.as_client(), contextlib.closing(self.cloud.client()) as ec2:
            return getattr(ec2, action)(InstanceIds=[instance])


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--repeats", type=int, default=3, help="jobs per median (3)")
    options = parser.parse_args()
    if options.repeats < 1:
        parser.error("expected --repeats >= 1")
    with contextlib.closing(docker.from_env()) as engine:
        rehearsal = LatencyRehearsal(debian_image(engine.api), options.repeats)
    rehearsal.perform()
    samples = rehearsal.progress.notes["seconds"]
    new, by_hand = (statistics.median(item["total"] for item in items) for items in samples.values())
    return 0 if verdict("sbatch to job start / by hand", new / by_hand, GOAL) else 1


if __name__ == "__main__":
    sys.exit(main())
