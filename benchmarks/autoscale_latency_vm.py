"""Time a Slurm job from `sbatch` to its start, on the README's cluster in the rehearsals' virtual EC2 cloud.

One job is submitted as `start` returns. Once the workers' image is ready, pairs follow: a job for which the
autoscaler launches a worker, and one for which that worker is started by hand. The phases are those of
autoscale_latency.py. Like a rehearsal, an interrupted run continues with the step that it was in.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import docker
from autoscale_latency import (
    MARK_DOWN,
    POLL_SECONDS,
    SUBMIT,
    Sample,
    compute_median,
    list_shares,
    parse_sample,
    print_sample,
)
from measurement import commit, context, reason_not_to_save, verdict, write
from setup_cost import export_commit
from tests.clouds.ec2.virtual.image import debian_image
from tests.rehearsal.base import Rehearsal, format_settings
from tests.rehearsal.readme import CLUSTER, read_commands

from elasticluster._node.autoscaler.installer import UNIT

GOAL = 1.4
FIRST, AUTOSCALER, BY_HAND = "as start returns", "autoscaler", "by hand"
COLLECT = "timeout 7200 sh -c 'until test -s times; do sleep 5; done' && cat times"
_SETTLE_SECONDS = 45  # for the autoscaler to finish its round and watch the queue again


class LatencyRehearsal(Rehearsal):
    """Its `name`, under which its state and its result are saved, depends on the options."""

    steps = ("init", "start", "measure", "stop")

    def __init__(self, image: Path, options: argparse.Namespace) -> None:
        super().__init__(image)
        self._is_managed, self._pairs = not options.on_host, 0 if options.commit else options.pairs
        self._context = context() | {"measured": options.commit or "checkout"}

    @property
    def samples(self) -> dict[str, list[Sample]]:
        return dict(self.progress.notes.get("seconds", {FIRST: [], AUTOSCALER: [], BY_HAND: []}))

    def init(self) -> None:
        (self.client.home / f".elasticluster/config.d/{CLUSTER}.conf").unlink(missing_ok=True)
        settings = format_settings() if self._is_managed else format_settings(autoscaler="manual")
        self.client.run(*read_commands()["init"], *settings)

    def start(self) -> None:
        """A `start` that continues another may return with the image ready, so its job is not timed."""
        is_repeated = bool(json.loads(self.client.run("list", "--json")))
        self.client.run(*read_commands()["start"])
        if not is_repeated:
            with contextlib.nullcontext() if self._is_managed else self._run_autoscaler():
                self._add(FIRST, self._time_by_autoscaler(0))

    def measure(self) -> None:
        """Take the missing pairs. Earlier samples count if they are from this commit and an idle host."""
        self.wait_for(lambda: self._ssh("scancel --me && echo up", expect=None))
        samples = self.samples
        if self.is_continued and (
            reason_not_to_save(self._context) or self.progress.notes.get("at") != commit()
        ):
            samples = {name: [] for name in samples}
        del samples[AUTOSCALER][len(samples[BY_HAND]) :]
        self.note(seconds=samples)
        for share in list_shares(self._pairs)[len(samples[BY_HAND]) :]:
            with self._run_autoscaler():
                self.wait_for(self._remove_worker)
                self._wait_for_image()
                self._add(AUTOSCALER, self._time_by_autoscaler(_SETTLE_SECONDS + POLL_SECONDS * share))
            self._add(BY_HAND, self._time_by_hand())
        write(self.name, {**self._context, "seconds": self.samples})

    def stop(self) -> None:
        if json.loads(self.client.run("list", "--json")):
            self._control_service("start")
            self.client.run("stop", "--yes", "--force", CLUSTER)
        self.assert_account_is_empty()

    def _add(self, name: str, sample: Sample) -> None:
        print_sample(name, sample)
        samples = self.samples | {name: [*self.samples[name], sample]}
        self.note(seconds=samples, at=not reason_not_to_save(self._context) and commit())

    @contextlib.contextmanager
    def _run_autoscaler(self) -> Iterator[None]:
        if self._is_managed:
            self._control_service("start")
            yield
            return
        with self.client.log.open("a") as log, self.client.begin("autoscale", CLUSTER, stdout=log) as process:
            try:
                yield
            finally:
                process.terminate()

    def _control_service(self, verb: str) -> None:
        if self._is_managed:
            self._ssh(f"sudo systemctl {verb} {UNIT}")

    def _remove_worker(self) -> bool:
        """Return whether there is no worker. The autoscaler may be starting, or hold the cluster's lock."""
        for worker in self._list_workers():
            self.client.run("remove-node", "--yes", "--force", CLUSTER, worker["name"], expect=None)
        return not self._list_workers()

    def _wait_for_image(self) -> None:
        def list_states() -> set[str]:
            ours = [{"Name": "tag-key", "Values": ["elasticluster.owner"]}]
            return {image["State"] for image in self._call("describe_images", Filters=ours)["Images"]}

        self.wait_for(lambda: "pending" not in list_states())
        if "available" not in list_states():  # the first job has taken the builder's quota
            self.client.run("setup", CLUSTER)
            self.wait_for(lambda: "available" in list_states())
        self.wait_for(lambda: len([*self.cloud.directory.glob("machines/*/root.disk")]) == 1)

    def _time_by_autoscaler(self, delay: float) -> Sample:
        submitted, output = self._ssh(f"sleep {delay}; {SUBMIT} && {COLLECT}").split("\n", 1)
        self.wait_for(lambda: [worker["state"] for worker in self._list_workers()] == ["ready"])
        launched = self._describe(self._list_workers()[0]["instance_id"])["LaunchTime"].timestamp()
        return parse_sample(float(submitted), launched, output)

    def _time_by_hand(self) -> Sample:
        worker = self._list_workers()[0]["instance_id"]
        self._control_service("stop")  # it would replace the stopped worker
        self._ssh(f'until test -z "$(squeue --noheader)"; do sleep 5; done; {MARK_DOWN}')
        self._call("stop_instances", InstanceIds=[worker])
        self.wait_for(lambda: self._describe(worker)["State"]["Name"] == "stopped")
        self._ssh(SUBMIT)
        began = time.time() + self.cloud.get_offset()
        self._call("start_instances", InstanceIds=[worker])
        return parse_sample(began, began, self._ssh(COLLECT))

    def _ssh(self, command: str, expect: int | None = 0) -> str:
        return self.client.run("ssh", CLUSTER, "--", command, expect=expect)

    def _list_workers(self) -> list[dict[str, str]]:
        nodes = json.loads(self.client.run("list-nodes", "--json", CLUSTER))["nodes"]
        return [node for node in nodes if node["kind"] == "compute"]

    def _describe(self, instance: str) -> Any:
        return self._call("describe_instances", InstanceIds=[instance])["Reservations"][0]["Instances"][0]

    def _call(self, action: str, **arguments: Any) -> Any:
        with self.cloud.as_client(), contextlib.closing(self.cloud.client()) as ec2:
            return getattr(ec2, action)(**arguments)


def judge(samples: dict[str, list[Sample]]) -> bool:
    if not samples[FIRST]:
        print("No job was timed as `start` returned, because the run was interrupted. Use `--pairs 0`.")
    for name, items in samples.items():
        if items:
            print(f"{name}: {compute_median(items):.0f} s")
    if not samples[BY_HAND]:
        return bool(samples[FIRST])
    ratio = compute_median(samples[AUTOSCALER]) / compute_median(samples[BY_HAND])
    installed = sum(sample["installed"] for sample in samples[AUTOSCALER])
    met = verdict("sbatch to job start / by hand", ratio, GOAL)
    return verdict("workers that installed a package", installed, 0) and met


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--pairs", type=int, default=5, help="pairs of jobs once the image is ready (5)")
    parser.add_argument("--commit", help="time only the first job, with this commit")
    parser.add_argument("--on-host", action="store_true", help="run the autoscaler outside the emulation")
    options = parser.parse_args()
    if options.pairs < 0:
        parser.error("expected --pairs >= 0")
    variant = options.commit or ("" if options.pairs else "first"), "on_host" if options.on_host else ""
    LatencyRehearsal.name = "_".join(filter(None, ["autoscale_latency_vm", *variant]))
    with contextlib.closing(docker.from_env()) as engine:
        rehearsal = LatencyRehearsal(debian_image(engine.api), options)
    with tempfile.TemporaryDirectory() as directory:
        if options.commit:
            rehearsal.client.source = export_commit(options.commit, Path(directory, "tree"))
        rehearsal.perform()
    return 0 if judge(rehearsal.samples) else 1


if __name__ == "__main__":
    sys.exit(main())
