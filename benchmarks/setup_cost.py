"""Measure the cost of starting, growing and reconfiguring a baked local Slurm cluster.

With `--compare`, the checkout and that commit take turns, using the same installed dependencies. With
`--pull`, the checkout's starts are also measured in pull mode.

Counts come from `elasticluster list-nodes --timings`. A *host-task* is one Ansible task on one node, even if
it is skipped. *CPU seconds* cover `elasticluster` and Ansible, but not the nodes or the SSH master processes
of push mode. Wall times include creating and booting the nodes.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import statistics
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from measurement import HERE, context, new_user, quiet, run, verdict, write

CLUSTER = "slurm"
SMALL, LARGE, ADD, REPEAT, FULL = "small start", "large start", "add one", "repeated setup", "job on all"
CPU = "CPU per extra worker"
RELEASE = "753f52fc"  # 2.1.0
GOALS = {  # maximum ratios, by version and baseline
    ("checkout", "59ff8519"): {CPU: 0.87, **dict.fromkeys((SMALL, LARGE, ADD, REPEAT), 1.1)},
    ("pull mode", "59ff8519"): {CPU: 0.3},
    ("checkout", RELEASE): {CPU: 1},
}


class Version:
    """One version of ElastiCluster, with its own home directory and its measurements by operation."""

    def __init__(self, name: str, tree: Path, home: Path, *, pull: bool = False) -> None:
        home.mkdir()
        self.name, self.pull = name, pull
        self.command = (
            "env",
            f"HOME={home}",
            f"PYTHONPATH={tree}/src",
            sys.executable,
            "-m",
            "elasticluster",
        )
        self.samples: dict[str, list[dict[str, float]]] = defaultdict(list)
        if pull:
            quiet(*self.command, "list-templates")  # creates the default configuration
            (home / ".elasticluster/config.d").mkdir()
            (home / ".elasticluster/config.d/pull.conf").write_text(f"[setup/{CLUSTER}]\nsetup_mode=pull\n")

    def measure(self, operation: str, *arguments: str) -> None:
        done = run(*self.command, *arguments, CLUSTER)
        listing = json.loads(quiet(*self.command, "list-nodes", "--timings", "--json", CLUSTER))
        hosts = [host for step in listing["timings"]["steps"] for host in step["hosts"]]
        sample = {
            "workers": len(listing["nodes"]) - 1,
            "host_tasks": len(hosts),
            "changed": sum(host["status"] == "changed" for host in hosts),
            "cpu_seconds": round(done.cpu_seconds, 2),
            "wall_seconds": round(done.wall_seconds, 2),
        }
        self.samples[operation].append(sample)
        print(f"{self.name:10} {operation:15}", *(f"{k}={v}" for k, v in sample.items()), flush=True)

    def median(self, operation: str, field: str = "wall_seconds") -> float:
        return statistics.median(sample[field] for sample in self.samples[operation])

    @property
    def cpu_per_worker(self) -> float:
        seconds, workers = (
            self.median(LARGE, key) - self.median(SMALL, key) for key in ("cpu_seconds", "workers")
        )
        return seconds / workers

    @contextlib.contextmanager
    def bake(self) -> Iterator[None]:
        try:
            quiet(*self.command, "bake", CLUSTER)
            yield
        finally:
            subprocess.run([*self.command, "bake", "--remove", CLUSTER], capture_output=True, check=False)

    @contextlib.contextmanager
    def start(self, operation: str, workers: int) -> Iterator[None]:
        try:
            self.measure(operation, "start", "--nodes", f"{workers}:compute")
            yield
        finally:
            subprocess.run(
                [*self.command, "stop", "--yes", "--force", CLUSTER], capture_output=True, check=False
            )


def export_commit(commit: str, directory: Path) -> Path:
    directory.mkdir()
    archive = str(directory / "src.tar")
    quiet("git", "-C", str(HERE.parent), "archive", "--output", archive, commit)
    quiet("tar", "-xf", archive, "-C", str(directory))
    return directory


def measure_round(version: Version, options: argparse.Namespace, *, is_last: bool) -> None:
    """Start both sizes. To save time, all repeated setups use the last round's cluster."""
    with version.start(SMALL, options.small):
        if not version.pull:
            version.measure(ADD, "resize", "--add", "1:compute")
        if is_last and not version.pull:
            if (missing := options.medium - options.small - 1) > 0:
                quiet(*version.command, "resize", "--add", f"{missing}:compute", CLUSTER)
            for _ in range(options.repeats):
                version.measure(REPEAT, "setup")
    with version.start(LARGE, options.large):
        pass


def run_job_on_all(version: Version, workers: int) -> None:
    with version.start(FULL, workers):
        hosts = quiet(*version.command, "ssh", CLUSTER, "--", f"timeout 300 srun -N{workers} hostname")
    if len(set(hosts.split())) != workers:
        sys.exit(f"The job did not run on all {workers} workers:\n{hosts}")
    print(f"a job ran on all {workers} workers")


def judge(new: Version, old: Version) -> bool:
    """Print the ratios between two versions, and return whether they meet their targets, if any."""
    ratios = {operation: new.median(operation) / old.median(operation) for operation in new.samples}
    ratios[CPU] = new.cpu_per_worker / old.cpu_per_worker
    print(f"{new.name} / {old.name}:", ", ".join(f"{name} {ratio:.2f}" for name, ratio in ratios.items()))
    met = [verdict(name, ratios[name], goal) for name, goal in GOALS.get((new.name, old.name), {}).items()]
    return all(met)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--compare", metavar="COMMIT", help="also measure this commit")
    parser.add_argument("--pull", action="store_true", help="also measure the checkout in pull mode")
    parser.add_argument("--repeats", type=int, default=3, help="runs per median (3)")
    parser.add_argument("--small", type=int, default=2, help="workers in the small cluster (2)")
    parser.add_argument("--medium", type=int, default=8, help="workers for the repeated setup (8)")
    parser.add_argument("--large", type=int, default=20, help="workers in the large cluster (20)")
    parser.add_argument(
        "--job-on", type=int, metavar="WORKERS", help="finally, run one job on this many workers"
    )
    options = parser.parse_args()
    if options.repeats < 1 or not 0 < options.small < options.large:
        parser.error("expected --repeats >= 1 and 0 < --small < --large")
    if options.pull and options.small < 2:
        parser.error("--pull needs --small >= 2, because one worker is always pushed")
    return options


def main() -> int:
    options, result = parse_options(), context()
    with new_user() as home, contextlib.ExitStack() as stack:
        versions = [checkout := Version("checkout", HERE.parent, home / "new")]
        if options.pull:
            versions.append(Version("pull mode", HERE.parent, home / "pull", pull=True))
        if options.compare:
            versions.append(
                Version(options.compare, export_commit(options.compare, home / "tree"), home / "old")
            )
        for version in versions:
            stack.enter_context(version.bake())
        for number in range(1, options.repeats + 1):
            for version in versions:
                measure_round(version, options, is_last=number == options.repeats)
        for version in versions:
            print(f"{version.name}: {version.cpu_per_worker:.2f} CPU seconds per extra worker")
        met = [judge(new, versions[-1]) for new in versions[:-1]] if options.compare else []
        changed = sum(sample["changed"] for sample in checkout.samples[REPEAT])
        met.append(verdict("changed by repeated setups", changed, 0))
        result["versions"] = {version.name: version.samples for version in versions}
        write("setup_cost", result)  # now, in case the host cannot run the largest cluster
        if options.job_on:
            run_job_on_all(checkout, options.job_on)
            write("setup_cost", result)
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
