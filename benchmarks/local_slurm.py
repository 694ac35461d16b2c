"""Time a local three-node Slurm cluster from start to first completed job, compared with a baseline.

Alternates between `elasticluster start` and a minimal shell script (benchmarks/floor) on the same host, with
the same node image and packages. Each runs with and without accounting, from both a bare image and one with
the packages preinstalled (`elasticluster bake`, or an equivalent image for the baseline). Timing covers the
whole command, including preflight checks, and a job on both compute nodes.

The first start of each template determines the baseline's packages, and the benchmark aborts if the two
clusters end up with different ones. That start may also build the node image; a median of three ignores this.

With `--cache`, it instead times the first and second start with the image cache, and compares them with an
earlier commit's first start and with the script.
"""

from __future__ import annotations

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from unittest.mock import patch

from measurement import HERE, context, new_user, quiet, verdict, write
from setup_cost import export_commit

TEMPLATES = {False: "plain", True: "accounting"}
ACCOUNTING = "slurm_accounting"
TEMPLATE = """
[setup/{name}]
provider=ansible
frontend_groups=slurm_master
compute_groups=slurm_worker
global_var_{variable}={value}

[cluster/{name}]
cloud=local
login=local
setup={name}
image_id=debian-13
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=2
ssh_to=frontend
"""
BY_HAND = {"plain": 10.8, "accounting": 19.5}  # seconds from SSH availability to job completion, idle host
GOALS = {("bare", True): 1.3, ("baked", True): 4.0}  # maximum ratio to the baseline
FIRST_START_GOAL, SECOND_START_GOAL = 0.87, 0.4  # ratios to the earlier commit and to the script
JOB = "timeout 60 srun -N2 hostname"
FRONTEND, WORKER = "frontend001", "compute001"


@dataclass(frozen=True)
class Recipe:
    """Baseline inputs for the frontend and the workers.

    Attributes:
        bare: ElastiCluster's node image, without cluster software.
        images: images to boot.
        packages: names of the packages to install.
        installed: ``NAME VERSION`` lines from ElastiCluster's nodes, which the baseline must match.
        seconds: duration of the start that these inputs were taken from.
    """

    bare: str
    images: tuple[str, str]
    packages: tuple[tuple[str, ...], tuple[str, ...]]
    installed: tuple[frozenset[str], frozenset[str]]
    seconds: float


@dataclass(frozen=True)
class Row:
    """Per-round timings for one combination, in seconds."""

    image: str
    accounting: bool
    floor_seconds: list[float]
    elasticluster_seconds: list[float]

    @property
    def medians(self) -> tuple[float, float]:
        """Median times of the baseline and ElastiCluster."""
        return statistics.median(self.floor_seconds), statistics.median(self.elasticluster_seconds)

    @property
    def ratio(self) -> float:
        """ElastiCluster's median time divided by the baseline's."""
        below, above = self.medians
        return round(above / below, 2)


def configure(home: Path) -> None:
    """Add templates with and without accounting to the default configuration."""
    quiet("elasticluster", "list-templates")
    with (home / ".elasticluster" / "config").open("a", encoding="utf-8") as config:
        for accounting, name in TEMPLATES.items():
            value = "yes" if accounting else "no"
            config.write(TEMPLATE.format(name=name, variable=ACCOUNTING, value=value))


@contextmanager
def started(name: str, job: str = JOB) -> Iterator[float]:
    """Start a cluster, run a job and yield the elapsed seconds; destroy the cluster on exit."""
    begin = time.monotonic()
    try:
        quiet("elasticluster", "start", name)
        hosts = quiet("elasticluster", "ssh", name, "--", job)
        seconds = time.monotonic() - begin
        if not {"compute001", "compute002"} <= {*hosts.split()}:
            sys.exit(f"The job did not run on both compute nodes:\n{hosts}")
        yield round(seconds, 2)
    finally:
        stop = ["elasticluster", "stop", "--yes", "--force", name]
        subprocess.run(stop, capture_output=True, check=False)


def recipe(name: str, job: str = JOB) -> Recipe:
    """Start a cluster from a bare image and record the packages on its nodes."""
    with started(name, job) as seconds:
        frontend, worker = containers(name)
        image = image_of(frontend)
        return Recipe(
            bare=image,
            images=(image, image),
            packages=(asked_for(image, frontend), asked_for(image, worker)),
            installed=(installed(frontend), installed(worker)),
            seconds=seconds,
        )


def containers(name: str) -> tuple[str, str]:
    """Return the containers of a running cluster's frontend and of its first worker."""
    nodes = json.loads(quiet("elasticluster", "list-nodes", "--json", name))["nodes"]
    ids = {node["name"]: node["instance_id"] for node in nodes}
    return ids[FRONTEND], ids[WORKER]


def image_of(container: str) -> str:
    return quiet("docker", "inspect", "--format", "{{.Image}}", container).strip()


def asked_for(image: str, container: str) -> tuple[str, ...]:
    """Return the packages explicitly installed on a node, excluding those in its image."""
    command = ("apt-mark", "showmanual")
    before = quiet("docker", "run", "--rm", image, *command).split()
    return tuple(sorted({*quiet("docker", "exec", container, *command).split()} - {*before}))


def installed(container: str) -> frozenset[str]:
    """Return a line ``NAME VERSION`` for each package on a node."""
    query = ("dpkg-query", "--show", "--showformat", "${Package} ${Version}\\n")
    return frozenset(quiet("docker", "exec", container, *query).splitlines())


def floor(parts: Recipe, *more: str, script: str = "floor") -> float:
    """Run the baseline script and return the time it reports, which excludes cleanup."""
    frontend, worker = (" ".join(names) for names in parts.packages)
    options = [*more, "-f", frontend, "-w", worker]
    with tempfile.TemporaryDirectory() as folder:
        printed = quiet(str(HERE / script), *options, "-r", folder, *parts.images)
        for node, expected in zip(("front", "n1"), parts.installed, strict=True):
            found = frozenset(Path(folder, node).read_text(encoding="utf-8").splitlines())
            if found != expected:
                sys.exit(
                    f"The packages of the floor's {node} are not those of the product.\n"
                    f"Only the floor has: {', '.join(sorted(found - expected))}\n"
                    f"Only the product has: {', '.join(sorted(expected - found))}"
                )
    return float(printed.splitlines()[-1])


@contextmanager
def baked_floor(name: str, bare: Recipe) -> Iterator[Recipe]:
    """Build temporary baseline images with the packages preinstalled."""
    tags = tuple(f"floor-{os.getpid()}:{name}-{node}" for node in ("frontend", "worker"))
    try:
        for tag, image, packages in zip(tags, bare.images, bare.packages, strict=True):
            commit_image(image, tag, packages)
        yield replace(bare, images=(tags[0], tags[1]), packages=((), ()))
    finally:
        subprocess.run(["docker", "image", "rm", *tags], capture_output=True, check=False)


def commit_image(image: str, tag: str, packages: tuple[str, ...]) -> None:
    """Build an image by installing packages on top of a base image."""
    container = tag.replace(":", "-")
    script = (HERE / "install.sh").read_text(encoding="utf-8")
    try:
        quiet("docker", "run", "--name", container, image, "sh", "-c", script, "install", *packages)
        quiet("docker", "commit", container, tag)
    finally:
        subprocess.run(["docker", "rm", "--force", "--volumes", container], capture_output=True, check=False)


@contextmanager
def baked_product(name: str) -> Iterator[None]:
    """Bake a template's images and delete them on exit."""
    try:
        quiet("elasticluster", "bake", name)
        yield
    finally:
        subprocess.run(["elasticluster", "bake", name, "--remove"], capture_output=True, check=False)


def product(name: str, image: str, bare: str) -> float:
    """Time a start and verify that the nodes booted the expected type of image."""
    with started(name) as seconds:
        found = {image_of(container) for container in containers(name)}
        if found != {bare} if image == "bare" else bare in found:
            sys.exit(f"The nodes of cluster {name} were not made from {image} images.")
        return seconds


def in_turn(image: str, recipes: dict[bool, Recipe], rounds: int) -> list[Row]:
    """Alternate between the baseline and ElastiCluster, with and without accounting."""
    rows = [Row(image, accounting, [], []) for accounting in recipes]
    for number in range(1, rounds + 1):
        for one in rows:
            name, parts = TEMPLATES[one.accounting], recipes[one.accounting]
            one.floor_seconds.append(floor(parts, *(["-a"] if one.accounting else [])))
            is_measured = image == "bare" and number == 1
            one.elasticluster_seconds.append(
                parts.seconds if is_measured else product(name, image, parts.bare)
            )
            print(
                f"{image:5} {name:10} round {number}: floor {one.floor_seconds[-1]:6.2f} s"
                f"   elasticluster {one.elasticluster_seconds[-1]:6.2f} s",
                flush=True,
            )
    return rows


def measure(rounds: int) -> list[Row]:
    """Measure all four combinations. Bare images go first, because baked images are used automatically."""
    recipes = {accounting: recipe(name) for accounting, name in TEMPLATES.items()}
    rows = in_turn("bare", recipes, rounds)
    with ExitStack() as stack:
        print("making images with the packages in them", flush=True)
        for name in TEMPLATES.values():
            stack.enter_context(baked_product(name))
        floors = {
            accounting: stack.enter_context(baked_floor(TEMPLATES[accounting], bare))
            for accounting, bare in recipes.items()
        }
        rows += in_turn("baked", floors, rounds)
    return rows


def judge(rows: list[Row]) -> bool:
    """Print the medians and ratios; return whether all targets are met."""
    print("image  template        floor   elasticluster  ratio")
    for one in rows:
        below, above = one.medians
        print(f"{one.image:6} {TEMPLATES[one.accounting]:11} {below:7.2f} s {above:13.2f} s {one.ratio:6.2f}")
    hand = ", ".join(f"{name} {seconds} s" for name, seconds in BY_HAND.items())
    print(f"by hand, from SSH up, on two idle cores: {hand}")
    met = [
        verdict(f"{one.image}, {TEMPLATES[one.accounting]}: times the floor", one.ratio, goal)
        for one in rows
        if (goal := GOALS.get((one.image, one.accounting)))
    ]
    return all(met)


@contextmanager
def empty_cache() -> Iterator[None]:
    try:
        with patch.dict(os.environ, ELASTICLUSTER_IMAGE_CACHE_GB="10"):
            yield
    finally:
        quiet("elasticluster", "gc", "--images", "--cloud", "local", "--yes")  # only this user's


def measure_cache(home: Path, commit: str, rounds: int) -> dict[str, list[float]]:
    """Time the earlier commit, the script, and two starts from an empty cache, in turn."""
    name = TEMPLATES[True]
    earlier = {"HOME": str(home / "earlier"), "PYTHONPATH": str(export_commit(commit, home / "tree") / "src")}
    (home / "earlier").mkdir()
    with patch.dict(os.environ, earlier):
        configure(home / "earlier")
    samples: dict[str, list[float]] = {"earlier": [], "script": [], "first": [], "second": []}
    parts = recipe(name)
    for number in range(1, rounds + 1):
        with patch.dict(os.environ, earlier), empty_cache():
            samples["earlier"].append(product(name, "cached", parts.bare))
        samples["script"].append(floor(parts, "-a"))
        with empty_cache():
            for start in ("first", "second"):
                samples[start].append(product(name, "cached", parts.bare))
        print(
            f"round {number}:", ", ".join(f"{key} {all_[-1]} s" for key, all_ in samples.items()), flush=True
        )
    return samples


def judge_cache(samples: dict[str, list[float]], commit: str) -> bool:
    """Print both ratios of medians; return whether they meet their targets."""
    median = {name: statistics.median(seconds) for name, seconds in samples.items()}
    first = verdict(f"first start: times {commit}", median["first"] / median["earlier"], FIRST_START_GOAL)
    second = verdict("second start: times the script", median["second"] / median["script"], SECOND_START_GOAL)
    return first and second


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("rounds", type=int, nargs="?", default=3, help="runs per median (3)")
    parser.add_argument("--quick", action="store_true", help="measure only bare images with accounting")
    parser.add_argument("--cache", metavar="COMMIT", help="measure only the image cache, against this commit")
    options = parser.parse_args()
    result = context()
    with new_user() as home:
        configure(home)
        if options.cache:
            samples = measure_cache(home, options.cache, options.rounds)
            write("local_slurm_cache", result | {"earlier": options.cache, "seconds": samples})
            return 0 if judge_cache(samples, options.cache) else 1
        if options.quick:
            rows = in_turn("bare", {True: recipe(TEMPLATES[True])}, options.rounds)
        else:
            rows = measure(options.rounds)
    good = judge(rows)
    write("local_slurm", result | {"rows": [asdict(one) | {"ratio": one.ratio} for one in rows]})
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
