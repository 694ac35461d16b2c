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
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from pathlib import Path

from tests.harness.levels import INPUTS, READ_EVERY_DOCUMENT, READ_EVERY_TEST
from tests.harness.prerequisites import explain_missing
from tests.harness.tree import Tree

PASSED, FAILED, SKIPPED, NOT_RUN = OUTCOMES = ("passed", "failed", "skipped", "not yet run")


def describe_conditions(group: str, requires: Collection[str], without: Collection[str]) -> list[str]:
    """Return what besides the tree decides which of a group's tests run, and on what."""
    return [
        f"Python {platform.python_version()}",
        *(f"without {name}" for name in sorted(requires) if name in without or explain_missing(name)),
        *(f"{name}={os.environ[name]}" for name in INPUTS.get(group, ()) if name in os.environ),
    ]


@dataclass
class Attempt:
    """One run of a group's remaining test files.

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
    def failed_outside_tests(self) -> bool:
        return bool(self.exit_code) and FAILED not in self.outcomes.values()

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
        group = self.directory.parent.name
        then, now = self.tree.documents, tree.documents
        read = {*then, *now} if group in READ_EVERY_DOCUMENT else self.read
        return (
            (self.tree.code, self.conditions) == (tree.code, conditions)
            and all(then.get(name) == now.get(name) for name in read)
            and (group not in READ_EVERY_TEST or self.tree.tests == tree.tests)
        )


class Group:
    """A group's results on the current tree.

    A test file is the unit, because its tests may be consecutive steps. It takes its result from the last
    attempt in which it failed or ran to its end, so an interruption does not hide an earlier failure.

    Args:
        attempts: those that apply to the tree, oldest first.

    Attributes:
        outcomes: of each test, by node ID.
        sources: the attempt from which each test has its outcome.
        fault: the last attempt that ended, if it failed outside its tests.
    """

    def __init__(self, name: str, tests: Collection[str], attempts: Sequence[Attempt], tree: Tree) -> None:
        self.name, self._attempts, self._tree = name, attempts, tree
        self._ended = [attempt for attempt in attempts if attempt.exit_code is not None]
        self.fault = next((attempt for attempt in self._ended[-1:] if attempt.failed_outside_tests), None)
        self.sources: dict[str, Attempt] = {}
        for file, group in groupby(sorted(tests, key=get_file), get_file):
            members = [*group]
            for attempt in self._list_attempts(file):
                found = {attempt.outcomes.get(test) for test in members}
                if FAILED in found or not (None in found or attempt.failed_outside_tests):
                    self.sources |= dict.fromkeys(members, attempt)
        self.outcomes = {
            test: self.sources[test].outcomes.get(test, NOT_RUN) if test in self.sources else NOT_RUN
            for test in tests
        }

    @property
    def outcome(self) -> str:
        found = {*self.outcomes.values()} or {PASSED if self._ended else NOT_RUN}
        if self.fault:
            return FAILED
        return next(outcome for outcome in (FAILED, NOT_RUN, PASSED, SKIPPED) if outcome in found)

    def list_remaining_files(self) -> list[str]:
        tests = (test for test, outcome in self.outcomes.items() if outcome in (FAILED, NOT_RUN))
        return [*dict.fromkeys(map(get_file, tests))]

    def find_flaky(self) -> dict[str, Path]:
        """Return the tests that passed only on a rerun, each with the log of its last failure."""
        flaky = {
            test: attempt.log
            for test, outcome in self.outcomes.items()
            for attempt in self._list_attempts(get_file(test))
            if (attempt.outcomes.get(test), outcome) == (FAILED, PASSED)
        }
        for attempt in self._attempts:
            if attempt.failed_outside_tests and self.outcome == PASSED:
                flaky[f"{self.name}, outside its tests"] = attempt.log
        return flaky

    def _list_attempts(self, file: str) -> list[Attempt]:
        return [one for one in self._attempts if one.tree.tests.get(file) == self._tree.tests.get(file)]


def get_file(test: str) -> str:
    return test.partition("::")[0]


def load_attempts(parent: Path) -> Iterator[Attempt]:
    """Yield a group's attempts, oldest first, except those that are truncated or in an older format."""
    for directory in sorted(_list_directories(parent), key=lambda path: int(path.name)):
        with contextlib.suppress(OSError, TypeError, ValueError):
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
