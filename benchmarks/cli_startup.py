"""Measure the time and memory of `--help` and `list`.

`list` runs without clusters, and with ten, one of which has 1000 nodes. The baseline ("floor") is an empty
Python program. Results depend on the hardware, so they are printed with the baseline but not asserted.

`--against REVISION` instead compares `--help` and `list` with another commit.
"""

from __future__ import annotations

import argparse
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import asdict, dataclass
from pathlib import Path

from measurement import context, write

from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec, NodeState
from elasticluster.naming import NodeNamingPolicy, new_uuid
from elasticluster.state.store import DiskStore

ROOT = Path(__file__).resolve().parent.parent
TARGET_RATIO = 1.1
BUDGET_SECONDS = 0.15
BUDGET_MB = 40
LARGE, SMALL, SMALL_CLUSTERS = 1000, 3, 9
HEAVIEST = 8


@dataclass(frozen=True)
class Figures:
    """Statistics over several runs of a command.

    Attributes:
        best: minimum wall time, in seconds.
        median: median wall time, in seconds.
        peak: peak resident set size, in MB.
    """

    best: float
    median: float
    peak: float


def cluster(name: str, size: int) -> ClusterRecord:
    """Return a running cluster with `size` nodes, one of them the frontend."""
    naming = NodeNamingPolicy()
    nodes = tuple(
        node(naming.new(kind), kind, i) for i, kind in enumerate(["frontend", *["compute"] * (size - 1)])
    )
    return ClusterRecord(
        uuid=new_uuid(),
        name=name,
        template="slurm",
        owner="somebody@somewhere",
        created=time.time(),
        cloud=ComponentRef(type="docker", section="local"),
        setup=ComponentRef(type="ansible", section="slurm"),
        kinds=("frontend", "compute"),
        nodes=nodes,
        ready=True,
    )


def node(name: str, kind: str, number: int) -> NodeRecord:
    """Return a fully populated record of a ready node."""
    return NodeRecord(
        name=name,
        spec=NodeSpec(kind=kind, image_id="debian-13", image_user="debian", flavor="2cpu-4ram"),
        state=NodeState.READY,
        instance_id=f"{number:012x}",
        batch=new_uuid(),
        public_ip="127.0.0.1",
        private_ip=f"10.0.{number // 250}.{number % 250 + 1}",
        ssh_port=32768 + number,
        host_keys=("ssh-ed25519 " + "A" * 68,),
    )


def store_clusters(storage: Path) -> None:
    """Store the ten sample clusters."""
    store = DiskStore(storage)
    store.save(cluster("large", LARGE))
    for number in range(SMALL_CLUSTERS):
        store.save(cluster(f"small{number}", SMALL))


def measure(command: list[str], statement: str, runs: int) -> Figures:
    """Run a command several times, after one run that warms the caches.

    Args:
        command: the command line to time.
        statement: equivalent Python code, used to measure memory in-process.
        runs: number of timed runs.
    """
    wall_seconds(command)
    seconds = [wall_seconds(command) for _ in range(runs)]
    return Figures(min(seconds), statistics.median(seconds), peak_megabytes(statement))


def wall_seconds(command: list[str], environment: dict[str, str] | None = None) -> float:
    """Time a command, which must succeed."""
    begin = time.perf_counter()
    subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=True)
    return time.perf_counter() - begin


def peak_megabytes(statement: str) -> float:
    """Return the largest resident set of an interpreter that runs a statement, in MB (Linux only).

    The process measures itself, because the figure reported to a parent includes the parent's own size.
    """
    code = f"try:\n {statement}\nfinally:\n open(2, 'w').write(open('/proc/self/status').read())"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    found = re.search(r"^VmHWM:\s+(\d+) kB$", done.stderr, flags=re.MULTILINE)
    return int(found[1]) * 1024 / 1e6 if found else float("nan")


def heaviest_imports(command: list[str]) -> list[str]:
    """Return the ``python -X importtime`` lines with the highest self time."""
    module = [sys.executable, "-X", "importtime", "-m", "elasticluster", *command[1:]]
    report = subprocess.run(module, capture_output=True, text=True, check=True).stderr
    found = re.findall(r"^import time: +(\d+) \| +\d+ \| +(\S+)$", report, flags=re.MULTILINE)
    heaviest = sorted(((int(own), name) for own, name in found), reverse=True)[:HEAVIEST]
    return [f"{own / 1000:8.1f} ms  {name}" for own, name in heaviest]


def report(title: str, figures: Figures, floor: Figures) -> None:
    """Print one row."""
    print(
        f"{title:28} {figures.best:7.3f} s {figures.median:7.3f} s {figures.peak:6.1f} MB"
        f"   {figures.median / floor.median:4.1f} x time, {figures.peak / floor.peak:4.1f} x memory"
    )


def prepare_version(source: Path, home: Path) -> dict[str, str]:
    """Store the sample clusters in a version's own format; return the environment that runs that version."""
    environment = os.environ | {"HOME": str(home), "PYTHONPATH": str(source)}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    program = (
        f"import elasticluster; assert elasticluster.__file__.startswith({str(source)!r})\n"
        "from cli_startup import Path, store_clusters; store_clusters(Path.home() / '.elasticluster/storage')"
    )
    subprocess.run([sys.executable, "-c", program], env=environment, cwd=ROOT / "benchmarks", check=True)
    return environment


def compare(revision: str, runs: int) -> None:
    """Time a commit and this checkout in alternation, so that changes in load affect both equally."""
    with tempfile.TemporaryDirectory() as directory:
        archive = subprocess.check_output(["git", "archive", revision, "src"], cwd=ROOT)
        subprocess.run(["tar", "-xf", "-", "-C", directory], input=archive, check=True)
        sources = {"old": Path(directory, "src"), "new": ROOT / "src"}
        versions = [prepare_version(source, Path(directory, name)) for name, source in sources.items()]
        print(f"{'':16} {revision:>9} {'checkout':>9}  ratio (target: {TARGET_RATIO})")
        for argument in ("--help", "list"):
            command = [sys.executable, "-m", "elasticluster", argument]
            _warm_up, *pairs = ([wall_seconds(command, env) for env in versions] for _ in range(runs + 1))
            for label, summarize in (("median", statistics.median), ("best", min)):
                old, new = (summarize(seconds) for seconds in zip(*pairs, strict=True))
                print(f"{argument + ', ' + label:16} {old:7.3f} s {new:7.3f} s  {new / old:5.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("runs", type=int, nargs="?", default=20, help="how often each command is run (20)")
    parser.add_argument("--against", metavar="REVISION", help="only compare with this commit")
    arguments = parser.parse_args()
    runs = arguments.runs
    if arguments.against:
        compare(arguments.against, runs)
        return
    host, results = context(engine=False), {}
    with tempfile.TemporaryDirectory() as home:
        os.environ["HOME"] = home
        # Cache bytecode as an installed package would, so that runs do not include compilation.
        os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
        storage = Path(home, "clusters")
        store_clusters(storage)
        commands = {
            "--help": ["elasticluster", "--help"],
            "list, no clusters": ["elasticluster", "list"],
            "list": ["elasticluster", "list", "--storage", str(storage)],
        }
        floor = measure([sys.executable, "-c", "pass"], "pass", runs)
        print(f"{'':28} {'best':>9} {'median':>9} {'peak':>9}   beside the floor")
        report("floor: python -c pass", floor, floor)
        for title, command in commands.items():
            statement = (
                f"import sys; sys.argv[1:] = {command[1:]}; from elasticluster.main import main; main()"
            )
            figures = measure(command, statement, runs)
            report(title, figures, floor)
            results[title] = asdict(figures)
        write("cli_startup", host | {"runs": runs, "floor": asdict(floor), "commands": results})
        print(f"{'budget':28} {'':9} {BUDGET_SECONDS:7.3f} s {BUDGET_MB:6.1f} MB")
        for title, command in commands.items():
            print(f"\nheaviest imports of {title}, each by itself:")
            print("\n".join(heaviest_imports(command)))


if __name__ == "__main__":
    main()
