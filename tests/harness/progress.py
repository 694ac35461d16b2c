"""Continue an unfinished full run on another host: ``python -m tests.harness.progress save|load``.

The saved file has the outcomes of the attempts that apply to the current tree, but not their logs.
"""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Iterator
from pathlib import Path

from tests.harness.attempts import Attempt, load_attempts, write_atomically
from tests.harness.full import STATE
from tests.harness.tree import PROGRESS, Tree


def list_attempts() -> Iterator[Attempt]:
    for parent in sorted(STATE.glob("*/")):
        yield from load_attempts(parent)


def save() -> None:
    tree = Tree.read(Path())
    attempts = [
        {
            "group": one.group,
            "conditions": one.conditions,
            "files": one.list_unchanged_files(tree),
            "exit_code": one.exit_code,
            "has_residue": one.has_residue,
            "events": [*one.describe_events()],
        }
        for one in list_attempts()
        if one.applies_to(tree, one.conditions)
    ]
    if not attempts:
        sys.exit(f"{STATE} has no results for this code. Run `scripts/test --full` first.")
    Path(PROGRESS).parent.mkdir(parents=True, exist_ok=True)
    write_atomically(Path(PROGRESS), json.dumps({"tree": vars(tree), "attempts": attempts}, indent=1))


def load() -> None:
    if any(list_attempts()):
        sys.exit(f"{STATE} already has results. To replace them with those in {PROGRESS}, delete it first.")
    saved = json.loads(Path(PROGRESS).read_text())
    for one in saved["attempts"]:
        attempt = Attempt.begin(STATE / one["group"], Tree(**saved["tree"]), one["conditions"], one["files"])
        attempt.events.write_text("".join(f"{json.dumps(event)}\n" for event in one["events"]))
        attempt.log.write_text(f"This attempt was loaded from {PROGRESS}, without its log.\n")
        attempt.exit_code, attempt.has_residue = one["exit_code"], one["has_residue"]
        attempt.save()


if __name__ == "__main__":
    actions = {"save": save, "load": load}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("action", choices=actions)
    actions[parser.parse_args().action]()
