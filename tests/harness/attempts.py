"""The stored attempts to run a group, and what they mean for the current tree.

Each attempt has a directory ``build/full/GROUP/NUMBER`` with these files:

- ``attempt.json``: the tested tree, the conditions, the files and, unless it was interrupted, the result;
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
from fnmatch import fnmatchcase
from itertools import chain
from pathlib import Path

from tests.harness.levels import INPUTS, READ_EVERY_DOCUMENT, READ_EVERY_TEST, RESUMED_BY_TEST
from tests.harness.prerequisites import explain_missing
from tests.harness.tree import Tree

PASSED, FAILED, SKIPPED, NOT_RUN = OUTCOMES = ("passed", "failed", "skipped", "not yet run")


def describe_conditions(group: str, requires: Collection[str], without: Collection[str]) -> list[str]:
    """Return what besides the tree decides which of a group's tests run, and on what.

    An input is identified by its file name, because its directory differs between hosts.
    """
    inputs = {name: os.environ[name].split(":") for name in INPUTS.get(group, ()) if name in os.environ}
    return [
        f"Python {platform.python_version()}",
        *(f"without {name}" for name in sorted(requires) if name in without or explain_missing(name)),
        *(f"{name}={':'.join(Path(path).name for path in paths)}" for name, paths in inputs.items()),
    ]


@dataclass
class Attempt:
    """One run of some of a group's test files.

    Attributes:
        files: their paths, except that node IDs stand for those in `RESUMED_BY_TEST`.
        exit_code: None if the attempt was interrupted.
        has_residue: whether it left processes or temporary files behind.
        outcomes: of the tests that ended, by node ID.
        reasons: why tests were skipped.
        read: the documents that the test process opened.
    """

    directory: Path
    tree: Tree
    conditions: list[str]
    files: list[str]
    exit_code: int | None = None
    has_residue: bool = False
    outcomes: dict[str, str] = field(default_factory=dict)
    reasons: dict[str, str] = field(default_factory=dict)
    read: set[str] = field(default_factory=set)

    @property
    def group(self) -> str:
        return self.directory.parent.name

    @property
    def log(self) -> Path:
        return self.directory / "log"

    @property
    def events(self) -> Path:
        return self.directory / "events.jsonl"

    @property
    def failed_outside_tests(self) -> bool:
        return self.has_residue or (bool(self.exit_code) and not self.failed_files)

    @property
    def failed_files(self) -> set[str]:
        return {get_part(test) for test, outcome in self.outcomes.items() if outcome == FAILED}

    @classmethod
    def begin(cls, parent: Path, tree: Tree, conditions: list[str], files: list[str]) -> Attempt:
        number = max((int(path.name) for path in _list_directories(parent)), default=0) + 1
        attempt = cls(parent / str(number), tree, conditions, files)
        attempt.directory.mkdir(parents=True)
        attempt.save()
        return attempt

    def save(self) -> None:
        fields = {name: getattr(self, name) for name in ("conditions", "files", "exit_code", "has_residue")}
        fields["tree"] = vars(self.tree)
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

    def describe_events(self) -> Iterator[dict[str, str]]:
        """Yield the fewest events from which `read_events` gets the same results."""
        yield from ({"read": name} for name in sorted(self.read))
        for test, outcome in self.outcomes.items():
            reason = {"reason": self.reasons[test]} if outcome == SKIPPED else {}
            yield {"test": test, "outcome": "finished" if outcome == PASSED else outcome, **reason}

    def list_unchanged_files(self, tree: Tree) -> list[str]:
        paths = {file: file.partition("::")[0] for file in self.files}
        return [file for file, path in paths.items() if self.tree.tests.get(path) == tree.tests.get(path)]

    def applies_to(self, tree: Tree, conditions: list[str]) -> bool:
        then, now = self.tree.documents, tree.documents
        read = {*then, *now} if self.group in READ_EVERY_DOCUMENT else self.read
        return (
            (self.tree.code, self.conditions) == (tree.code, conditions)
            and all(then.get(name) == now.get(name) for name in read)
            and (self.group not in READ_EVERY_TEST or self.tree.tests == tree.tests)
        )


class Group:
    """A group's results on the current tree.

    A test file is the unit, because its tests may be consecutive steps; `get_part` makes the exceptions. Its
    result is that of the last attempt that ended or in which it failed. An interrupted attempt has had no
    check for leftovers, so it passes nothing, and it does not hide an earlier failure.

    Args:
        attempts: those that apply to the tree, oldest first.

    Attributes:
        sources: the attempt that counts, by file.
        outcomes: of each test, by node ID.
        faults: the logs of the attempts that count and have failed outside their tests.
    """

    def __init__(self, name: str, tests: Collection[str], attempts: Sequence[Attempt], tree: Tree) -> None:
        self.name, self._attempts, self._tree = name, attempts, tree
        self._files = [*dict.fromkeys(map(get_part, tests))] or [name]  # the static checks have no tests
        self.sources = {
            file: attempt
            for file in self._files
            for attempt in self._list_attempts(file)
            if attempt.exit_code is not None or file in attempt.failed_files
        }
        self.outcomes = dict.fromkeys(tests, NOT_RUN)
        for test in tests:
            if source := self.sources.get(get_part(test)):
                self.outcomes[test] = source.outcomes.get(test, NOT_RUN)
        self.faults = sorted({one.log for one in self.sources.values() if one.failed_outside_tests})

    @property
    def outcome(self) -> str:
        found = {*self.outcomes.values()}
        if self.faults or FAILED in found:
            return FAILED
        if self.list_remaining_files():
            return NOT_RUN
        return SKIPPED if found == {SKIPPED} else PASSED

    def list_remaining_files(self) -> list[str]:
        unfinished = {get_part(test) for test, found in self.outcomes.items() if found in (FAILED, NOT_RUN)}
        passed = {file for file, one in self.sources.items() if not one.failed_outside_tests} - unfinished
        return [file for file in self._files if file not in passed]

    def find_flaky(self) -> dict[str, Path]:
        """Return the tests that passed only on a rerun, each with the log of its last failure."""
        flaky = {
            test: attempt.log
            for test, outcome in self.outcomes.items()
            for attempt in self._list_attempts(get_part(test))
            if (attempt.outcomes.get(test), outcome) == (FAILED, PASSED)
        }
        for attempt in chain(*map(self._list_attempts, self._files)):
            if attempt.failed_outside_tests and self.outcome == PASSED:
                flaky[f"{self.name}, outside its tests"] = attempt.log
        return flaky

    def _list_attempts(self, file: str) -> list[Attempt]:
        return [one for one in self._attempts if file in one.list_unchanged_files(self._tree)]


def get_part(test: str) -> str:
    """Return the smallest part of the suite that includes a test and has a result of its own."""
    file = test.partition("::")[0]
    return test if any(fnmatchcase(file, pattern) for pattern in RESUMED_BY_TEST) else file


def load_attempts(parent: Path) -> Iterator[Attempt]:
    """Yield a group's attempts, oldest first, except those whose files are truncated."""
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
