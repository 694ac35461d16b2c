"""The stored attempts to run a group, and what they mean for the current tree.

Each attempt has a directory ``build/full/GROUP/NUMBER`` with these files:

- ``attempt.json``: the tested tree, the conditions and, unless the attempt was interrupted, the exit code;
- ``events.jsonl``: see `recorder`;
- ``log``: the output.
"""

from __future__ import annotations

import contextlib
import json
import os
import platform
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tests.harness.levels import READ_EVERY_DOCUMENT
from tests.harness.prerequisites import explain_missing
from tests.harness.tree import Tree

PASSED, FAILED, SKIPPED, NOT_RUN = OUTCOMES = ("passed", "failed", "skipped", "not yet run")
_INPUT_VARIABLES = ("ELASTICLUSTER_TEST_", "ORANGEFS_PACKAGE")  # they enable tests or replace their inputs


def describe_conditions(requires: Collection[str], without: Collection[str]) -> list[str]:
    """Return what besides the tree decides which of a group's tests run, and on what."""
    return [
        f"Python {platform.python_version()}",
        *(f"without {name}" for name in sorted(requires) if name in without or explain_missing(name)),
        *sorted(f"{name}={value}" for name, value in os.environ.items() if name.startswith(_INPUT_VARIABLES)),
    ]


@dataclass
class Attempt:
    """One run of a group.

    Attributes:
        exit_code: None if the attempt was interrupted.
        outcomes: of the tests that ended, by node ID.
        reasons: why tests were skipped.
        read: the documents that the test process opened.
    """

    directory: Path
    tree: Tree
    conditions: list[str]
    exit_code: int | None = None
    outcomes: dict[str, str] = field(default_factory=dict)
    reasons: dict[str, str] = field(default_factory=dict)
    read: set[str] = field(default_factory=set)

    @property
    def log(self) -> Path:
        return self.directory / "log"

    @property
    def events(self) -> Path:
        return self.directory / "events.jsonl"

    @property
    def outcome(self) -> str:
        if self.exit_code or FAILED in self.outcomes.values():
            return FAILED
        if self.exit_code is None:
            return NOT_RUN
        return SKIPPED if {*self.outcomes.values()} == {SKIPPED} else PASSED

    @classmethod
    def begin(cls, parent: Path, tree: Tree, conditions: list[str]) -> Attempt:
        number = max((int(path.name) for path in _list_directories(parent)), default=0) + 1
        attempt = cls(parent / str(number), tree, conditions)
        attempt.directory.mkdir(parents=True)
        attempt.save()
        return attempt

    def save(self) -> None:
        fields = {"tree": vars(self.tree), "conditions": self.conditions, "exit_code": self.exit_code}
        write_atomically(self.directory / "attempt.json", json.dumps(fields, indent=1))

    def read_events(self) -> None:
        running = None
        for line in self.events.read_text().splitlines(keepends=True) if self.events.exists() else ():
            match json.loads(line) if line.endswith("\n") else None:
                case {"read": name}:
                    self.read.add(name)
                case {"test": test, "outcome": "running"}:
                    running = test
                case {"test": test, "outcome": "finished"}:
                    running = None
                    self.outcomes.setdefault(test, PASSED)
                case {"test": test, "outcome": "skipped", "reason": reason}:
                    self.outcomes[test], self.reasons[test] = SKIPPED, reason
                case {"test": test, "outcome": "failed"}:
                    self.outcomes[test] = FAILED
        if running and self.exit_code:  # it crashed or timed out
            self.outcomes[running] = FAILED

    def applies_to(self, tree: Tree, conditions: list[str]) -> bool:
        then, now = self.tree.documents, tree.documents
        read = {*then, *now} if self.directory.parent.name in READ_EVERY_DOCUMENT else self.read
        same_documents = all(then.get(name) == now.get(name) for name in read)
        return same_documents and (self.tree.code, self.conditions) == (tree.code, conditions)


@dataclass(frozen=True)
class Group:
    """A group's tests, and its attempts on the current tree, oldest first."""

    name: str
    tests: Collection[str]
    attempts: Sequence[Attempt]

    @property
    def last(self) -> Attempt | None:
        """The attempt that counts. An interruption does not hide an earlier failure."""
        decided = [attempt for attempt in self.attempts if attempt.outcome != NOT_RUN]
        return next(reversed(decided or self.attempts), None)

    @property
    def outcome(self) -> str:
        return self.last.outcome if self.last else NOT_RUN

    @property
    def outcomes(self) -> Mapping[str, str]:
        """The outcome of each test, by node ID."""
        ended = self.last.outcomes if self.last else {}
        return ended if self.outcome == PASSED else dict.fromkeys(self.tests, NOT_RUN) | ended

    def find_flaky(self) -> dict[str, Path]:
        """Return the tests that passed only on a rerun, each with the log of its last failure."""
        flaky, outcomes = {}, self.outcomes
        for attempt in self.attempts:
            failed = [test for test, outcome in attempt.outcomes.items() if outcome == FAILED]
            flaky |= {test: attempt.log for test in failed if outcomes.get(test) == PASSED}
            if attempt.outcome == FAILED and not failed and self.outcome == PASSED:
                flaky[f"{self.name}, outside its tests"] = attempt.log
        return flaky


def load_attempts(parent: Path) -> Iterator[Attempt]:
    """Yield a group's attempts, oldest first, except those that a crash has left unreadable."""
    for directory in sorted(_list_directories(parent), key=lambda path: int(path.name)):
        with contextlib.suppress(OSError, ValueError):
            fields = json.loads((directory / "attempt.json").read_text())
            attempt = Attempt(directory, Tree(**fields.pop("tree")), **fields)
            attempt.read_events()
            yield attempt


def write_atomically(path: Path, text: str) -> None:
    new = path.with_name(f"{path.name}~")
    new.write_text(f"{text}\n")
    new.replace(path)


def _list_directories(parent: Path) -> list[Path]:
    return [path for path in parent.glob("*") if path.name.isdecimal()]
