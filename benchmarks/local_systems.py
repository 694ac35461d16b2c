"""Time local three-node Grid Engine, HTCondor and Hadoop clusters against their baselines.

Like ``local_slurm.py``, this alternates between `elasticluster start` followed by a job on both workers, and
a minimal shell script (``benchmarks/floor_SYSTEM``) with the same node image and packages.
"""

from __future__ import annotations

import argparse
import os
import statistics
import sys
from pathlib import Path

from local_slurm import floor, recipe, started
from measurement import HERE, context, new_user, quiet, verdict, write

GOALS = {"gridengine": 2.0, "hadoop": 1.5, "htcondor": 2.0}  # maximum ratio to the baseline
JOBS = {  # each command runs a job on every execution node and prints the node names
    "gridengine": "qsub -sync y -N job -t 1-2 -b y hostname >/dev/null; cat job.o*",
    "hadoop": (HERE / "job_hadoop.sh").read_text(encoding="utf-8"),
    "htcondor": (HERE / "job_htcondor.sh").read_text(encoding="utf-8"),
}


def measure(system: str, rounds: int) -> dict[str, object]:
    """Alternate between ElastiCluster and the baseline."""
    parts = recipe(system, JOBS[system])
    product, by_hand = [parts.seconds], []
    for number in range(1, rounds + 1):
        if number > 1:
            with started(system, JOBS[system]) as seconds:
                product.append(seconds)
        by_hand.append(floor(parts, script=f"floor_{system}"))
        print(
            f"{system} round {number}: floor {by_hand[-1]:.2f} s, elasticluster {product[-1]:.2f} s",
            flush=True,
        )
    ratio = round(statistics.median(product) / statistics.median(by_hand), 2)
    return {"system": system, "floor_seconds": by_hand, "elasticluster_seconds": product, "ratio": ratio}


def use_archive(home: Path) -> None:
    """Install Hadoop from a local archive, and disable Spark to match the baseline."""
    archive = quiet(
        sys.executable, str(HERE.parent / "tests/support/e2e/apache/archives.py"), "hadoop"
    ).strip()
    os.environ["HADOOP_ARCHIVE"] = archive
    folder = home / ".elasticluster/config.d"
    folder.mkdir()
    settings = f"[setup/hadoop]\nglobal_var_hadoop_archive={archive}\nglobal_var_hadoop_spark=no\n"
    (folder / "hadoop.conf").write_text(settings, encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("systems", nargs="*", default=[*JOBS], help=f"of {', '.join(JOBS)} (all)")
    parser.add_argument("--rounds", type=int, default=3, help="runs per median (3)")
    arguments = parser.parse_args()
    result = context()
    with new_user() as home:
        quiet("elasticluster", "list-templates")  # creates the default configuration and its templates
        if "hadoop" in arguments.systems:
            use_archive(home)
        rows = [measure(system, arguments.rounds) for system in arguments.systems]
    write("local_systems", result | {"rows": rows})
    met = [
        verdict(f"{row['system']}: times the floor", float(str(row["ratio"])), GOALS[str(row["system"])])
        for row in rows
    ]
    return 0 if all(met) else 1


if __name__ == "__main__":
    sys.exit(main())
