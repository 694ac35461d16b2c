"""The summary of a full run, for people and as a result file."""

from __future__ import annotations

import contextlib
import json
import platform
import subprocess
import time
from collections import Counter
from collections.abc import Sequence

from tests.harness.attempts import FAILED, OUTCOMES, PASSED, SKIPPED, Group, get_part
from tests.harness.levels import SLURM_VERSIONS
from tests.harness.tree import Tree
from tests.harness.versions import describe_slurm_versions


def format_summary(groups: Sequence[Group], tree: Tree) -> str:
    lines = [f"Results for the code {tree.code}, at commit {_describe_commit()}", ""]
    for outcome in OUTCOMES:
        names = [group.name for group in groups if group.outcome == outcome]
        lines.append(f"{f'{outcome.capitalize()}:':<13}{', '.join(names) or 'none'}")
    lines += ["", f"{'Tests':<14}" + "".join(f"{outcome:>13}" for outcome in OUTCOMES)]
    for group in filter(lambda group: group.outcomes, groups):
        counts = Counter(group.outcomes.values())
        lines.append(f"{group.name:<14}" + "".join(f"{counts[outcome]:13}" for outcome in OUTCOMES))
    sections = {
        "Slurm versions:": describe_slurm_versions(
            result for group in groups if group.name == SLURM_VERSIONS for result in group.outcomes.items()
        ),
        "Failed:": [
            *(f"{group.name} (log: {log})" for group in groups for log in group.faults),
            *(
                f"{test} (log: {group.sources[get_part(test)].log})"
                for group in groups
                for test in _select(group, FAILED)
            ),
        ],
        "Skipped tests:": [
            f"{test}: {reason}" for group in groups for test, reason in _explain_skips(group).items()
        ],
        "Passed only on a rerun. A flaky test is a fault; find its cause in the log of its failure:": [
            f"{test} (log: {log})" for group in groups for test, log in group.find_flaky().items()
        ],
    }
    for title, entries in sections.items():
        lines += ["", title, *(f"  {entry}" for entry in entries)] if entries else []
    return "\n".join(lines)


def format_result(groups: Sequence[Group], tree: Tree) -> str:
    """Return the JSON for a run in which no group has failed or is still to be run."""
    result = {
        "date": time.strftime("%Y-%m-%d"),
        "commit": _describe_commit(),
        "source": tree.source,
        "code": tree.code,
        "tests": tree.digest_tests(),
        "python": platform.python_version(),
        "system": platform.platform(),
        "summary": Counter(outcome for group in groups for outcome in group.outcomes.values()),
        "groups": {
            group.name: {
                "outcome": group.outcome,
                "passed_only_on_rerun": [*group.find_flaky()],
                "skipped": _explain_skips(group),
                "passed": _select(group, PASSED),
            }
            for group in groups
        },
    }
    return json.dumps(result, indent=1)


def _select(group: Group, wanted: str) -> list[str]:
    return [test for test, outcome in group.outcomes.items() if outcome == wanted]


def _explain_skips(group: Group) -> dict[str, str]:
    return {test: group.sources[get_part(test)].reasons[test] for test in _select(group, SKIPPED)}


def _describe_commit() -> str:
    git = ["git", "describe", "--always", "--dirty", "--abbrev=12"]
    with contextlib.suppress(OSError, subprocess.CalledProcessError):
        return subprocess.run(git, capture_output=True, text=True, check=True).stdout.strip()
    return "unknown"
