"""Play many random sequences: ``python -m tests.simulation.campaign FIRST_SEED COUNT``.

The outcomes are appended to a log in ``build/sequences``, next to the transcripts of the failures. A repeated
command skips the seeds that have passed on the same code.
"""

import argparse
import contextlib
import gc
import hashlib
import multiprocessing
import os
import sys
import tempfile
import traceback
from collections import defaultdict
from pathlib import Path

from tests.harness.namespace import can_isolate, isolate_network
from tests.harness.network import confine_to_loopback
from tests.simulation.semester import Semester
from tests.simulation.sequence import Sequence
from tests.simulation.shortcuts import apply_shortcuts
from tests.simulation.world import Killed, create_world
from tests.support.paths import ROOT

import elasticluster

LENGTH = 5
LOGS = ROOT / "build/sequences"


def play(cloud, seed, directory, length=LENGTH):
    """Play one sequence. A violation raises an AssertionError whose note is the transcript."""
    with create_world(cloud, directory) as world:
        if cloud == "fake":
            apply_shortcuts(world._patch)
        (Semester if cloud == "fake" else Sequence)(world, seed).play(length)


def _try_seed(seed):
    """Return the seed and the broken rule, which is empty if there is none."""
    with contextlib.ExitStack() as stack:
        stack.enter_context(confine_to_loopback())
        if can_isolate():
            stack.enter_context(isolate_network())
        try:
            play("fake", seed, Path(stack.enter_context(tempfile.TemporaryDirectory())))
        except (Exception, Killed) as error:  # noqa: BLE001 - the other seeds go on
            (LOGS / f"{seed}.txt").write_text("".join(traceback.format_exception(error)))
            return seed, str(error).partition("\n")[0].partition(": ")[0] or repr(error)
    return seed, ""


def _digest_code():
    folders = (Path(elasticluster.__file__).parent, Path(__file__).parent)
    files = sorted(path for folder in folders for path in folder.rglob("*.py"))
    return hashlib.sha256(b"".join(path.read_bytes() for path in files)).hexdigest()[:12]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("first", type=int, help="the first seed")
    parser.add_argument("count", type=int, help="the number of sequences")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="the number of processes")
    args = parser.parse_args()
    LOGS.mkdir(parents=True, exist_ok=True)
    log, failures = LOGS / f"{_digest_code()}.log", defaultdict(list)
    done = log.read_text().splitlines() if log.exists() else []
    seeds = sorted(
        {*range(args.first, args.first + args.count)} - {int(line) for line in done if line.isdigit()}
    )
    gc.freeze()
    with multiprocessing.Pool(args.jobs) as pool, log.open("a", buffering=1) as file:
        for seed, rule in pool.imap_unordered(_try_seed, seeds):
            file.write(f"{seed} {rule}".strip() + "\n")
            if rule:
                failures[rule].append(seed)
    for rule, found in sorted(failures.items()):
        sys.stdout.write(f"{len(found)} x {rule}: seeds {' '.join(map(str, sorted(found)[:8]))}\n")
    failed = sum(map(len, failures.values()))
    sys.stdout.write(f"{args.count - failed} passed, {failed} failed\n")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
