# ruff: noqa: T201 - a program
"""Run the tests of the full level that have not passed on this tree. Use `scripts/test --full`."""

from __future__ import annotations

import argparse
import fcntl
import json
import os
import shutil
import signal
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from typing import IO

from tests.harness.attempts import (
    FAILED,
    PASSED,
    SKIPPED,
    Attempt,
    Group,
    describe_conditions,
    get_part,
    load_attempts,
    write_atomically,
)
from tests.harness.full_summary import format_result, format_summary
from tests.harness.levels import LEVELS, STATIC_CHECKS, get_lowest_level
from tests.harness.tree import PROGRESS, RESULT, Tree

STATE = Path("build/full")
_PYTEST = (sys.executable, "-m", "pytest", "-p", "tests.harness.recorder", "--level=full")
_ALL_SKIPPED = 5  # pytest's exit code; see `summary`
_LOG_TAIL = 30  # lines
_BATCH_FILES = 12


class StoppedError(Exception):
    """The run cannot continue."""

    def __init__(self, message: str, exit_code: int = 1) -> None:
        super().__init__(message)
        self.exit_code = exit_code


@dataclass(frozen=True, order=True, kw_only=True)
class Batch:
    """The test files for one process. Batches start in the order of these fields.

    Attributes:
        has_failed: whether it has failed on this tree. If so it goes last, so that a resumed run progresses.
        is_light: whether it boots no virtual machines. Batches that do are slow, so they go first, in turn.
        has_passed_before: whether it has passed on any tree. If not it goes early, because it is likelier to
            need a fix, and a fix invalidates every result.
    """

    has_failed: bool
    is_light: bool
    has_passed_before: bool
    level: int
    group: str
    files: list[str]


class FullRun:
    """Runs each batch in its own process, so that its result depends on no other batch.

    Args:
        lock: an open file that the children inherit, so that an orphaned one excludes a new run.
        without: the prerequisites to do without.
        slots: how many batches run at once.
    """

    def __init__(self, lock: IO[str], without: Sequence[str], slots: int) -> None:
        self._lock, self._without, self._slots = lock, without, slots
        self._children: list[subprocess.Popen[bytes]] = []
        self._signal = 0
        self._tested = self._tree = Tree.read(Path())
        self._plan = {STATIC_CHECKS: {}, **_collect()}
        needs = {name: {*chain(*tests.values())} for name, tests in self._plan.items()}
        self._conditions = {name: describe_conditions(name, needs[name], without) for name in needs}

    def run(self, names: Sequence[str], temporary: Path) -> bool:
        """Run the named groups or all of them, print the summary, and return whether they have passed."""
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, self._interrupt)
        try:
            selected = [group for group in self._summarize() if group.name in names or not names]
            self._run_batches(sorted(chain(*map(self._split, selected))), temporary)
        finally:
            groups = self._summarize()
            print(f"\n{(STATE / 'summary.txt').read_text()}\nThis summary is in {STATE / 'summary.txt'}.")
        if all(group.outcome in (PASSED, SKIPPED) for group in groups):
            Path(RESULT).parent.mkdir(parents=True, exist_ok=True)
            write_atomically(Path(RESULT), format_result(groups, self._tree))
            Path(PROGRESS).unlink(missing_ok=True)
            print(f"No group has failed or is still to be run. The result is in {RESULT}.")
        outcomes = {group.outcome for group in groups if group.name in names or not names}
        return outcomes - {SKIPPED} == {PASSED}

    def _summarize(self) -> list[Group]:
        groups, tree = [], self._tree
        for name, tests in self._plan.items():
            attempts = [a for a in load_attempts(STATE / name) if a.applies_to(tree, self._conditions[name])]
            groups.append(Group(name, tests, attempts, tree))
        write_atomically(STATE / "summary.txt", format_summary(groups, tree))
        return groups

    def _split(self, group: Group) -> Iterator[Batch]:
        """Keep batches short, so that an interruption loses little. A file that uses Docker runs alone."""
        tests, remaining = self._plan[group.name], group.list_remaining_files()
        needs: dict[str, set[str]] = defaultdict(set)
        for test, names in tests.items():
            needs[get_part(test)].update(names)
        unproven = _find_unproven(group.name, tests) if tests else {*remaining}
        slow = [file for file in remaining if "docker" in needs[file]]
        quick = sorted({*remaining} - {*slow}, key=lambda file: (file not in unproven, file))
        chunks = [quick[start : start + _BATCH_FILES] for start in range(0, len(quick), _BATCH_FILES)]
        for files in chunks + [[file] for file in slow]:
            yield Batch(
                has_failed=any(file in group.sources for file in files),
                is_light=not any("qemu" in needs[file] for file in files),
                has_passed_before=unproven.isdisjoint(files),
                level=LEVELS.index(get_lowest_level(group.name)) if tests else -1,
                group=group.name,
                files=files,
            )

    def _run_batches(self, waiting: list[Batch], temporary: Path) -> None:
        running: dict[Future[None], Batch] = {}
        with ThreadPoolExecutor(self._slots) as pool:
            try:
                while waiting or running:
                    all_light = all(batch.is_light for batch in running.values())
                    batch = next((batch for batch in waiting if batch.is_light or all_light), None)
                    if batch and len(running) < self._slots:
                        self._check_continuation()
                        waiting.remove(batch)
                        attempt = self._begin(batch)
                        running[pool.submit(self._finish, attempt, temporary / str(len(waiting)))] = batch
                        continue
                    for future in wait(running, return_when=FIRST_COMPLETED).done:
                        del running[future]
                        future.result()
                    self._summarize()
            except Exception:
                if not self._signal:
                    self._interrupt(signal.SIGTERM, None)
                raise

    def _begin(self, batch: Batch) -> Attempt:
        attempt = Attempt.begin(STATE / batch.group, self._tree, self._conditions[batch.group], batch.files)
        print(f"Running {batch.group}; its log is {attempt.log}", flush=True)
        return attempt

    def _finish(self, attempt: Attempt, temporary: Path) -> None:
        temporary.mkdir()
        temporary.chmod(0o755)  # PostgreSQL runs as another user
        exit_code = self._execute(self._build_command(attempt, temporary), attempt, temporary)
        if exit_code == _ALL_SKIPPED:
            attempt.read_events()
            exit_code = 0 if attempt.outcomes else exit_code
        attempt.has_residue = bool(self._execute(["scripts/residue", str(temporary)], attempt, temporary))
        attempt.exit_code = exit_code
        attempt.save()
        if attempt.exit_code or attempt.has_residue:
            print(*attempt.log.read_text(errors="replace").splitlines()[-_LOG_TAIL:], sep="\n", flush=True)
        else:
            shutil.rmtree(temporary, ignore_errors=True)

    def _build_command(self, attempt: Attempt, temporary: Path) -> list[str]:
        if attempt.group == STATIC_CHECKS:
            return ["scripts/lint"]
        return [
            *_PYTEST,
            *("-v", "--durations=15", "--report-at-once"),
            *(f"--group={attempt.group}", f"--basetemp={temporary}/run"),
            f"--write-events={attempt.events}",
            f"--junitxml={attempt.directory}/junit.xml",
            *(f"--without={name}" for name in self._without),
            *attempt.files,
        ]

    def _execute(self, command: list[str], attempt: Attempt, temporary: Path) -> int:
        # A kept cluster would let steps that passed on other code count for this code.
        environment = {name: value for name, value in os.environ.items() if name != "LIFECYCLE_KEEP"}
        with attempt.log.open("a") as log:
            child = subprocess.Popen(
                command,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=environment | {"TMPDIR": str(temporary)},
                pass_fds=[self._lock.fileno()] if command[0] == sys.executable else [],
            )
        self._children.append(child)
        if self._signal:  # it came too early to reach this child
            child.terminate()
        exit_code = child.wait()
        self._check_continuation()
        return exit_code

    def _interrupt(self, number: int, _frame: object) -> None:
        """Let pytest clean up. A terminal's SIGINT has reached it already, and a second would abort that."""
        self._signal = number
        if number != signal.SIGINT:
            for child in self._children:
                child.send_signal(signal.SIGINT)

    def _check_continuation(self) -> None:
        self._tree = Tree.read(Path())
        if self._signal:
            raise StoppedError("Interrupted. To continue, run the same command again.", 128 + self._signal)
        if (self._tree.code, self._tree.tests) != (self._tested.code, self._tested.tests):
            raise StoppedError("The code changed during the run. To test it, run the same command again.")


def _collect() -> dict[str, dict[str, list[str]]]:
    """Return each test's prerequisites, by group and node ID."""
    plan = STATE / "plan.json"
    command = [*_PYTEST, "--collect-only", "-qq", f"--write-plan={plan}"]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode:
        raise StoppedError(f"{done.stdout}The tests cannot be collected.")
    return dict(sorted(json.loads(plan.read_text()).items()))


def _find_unproven(group: str, tests: Iterable[str]) -> set[str]:
    """Return the files with a test that has not passed on any tree."""
    ended = (attempt.outcomes.items() for attempt in load_attempts(STATE / group))
    proven = {test for test, outcome in chain(*ended) if outcome != FAILED}
    return {get_part(test) for test in tests if test not in proven}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    names = {"action": "extend", "type": lambda text: text.split(","), "default": []}
    parser.add_argument("temporary", type=Path, help="an empty directory with a short path")
    parser.add_argument("--group", help="run only these groups", **names)
    parser.add_argument("--without", help="skip the tests that need these prerequisites", **names)
    parser.add_argument("--slots", type=int, default=3, help="how many processes run tests at once")
    options = parser.parse_args()
    STATE.mkdir(parents=True, exist_ok=True)
    with (STATE / "lock").open("w") as lock:
        try:
            _acquire(lock)
            run = FullRun(lock, options.without, options.slots)
            return 0 if run.run(options.group, options.temporary) else 1
        except StoppedError as error:
            print(error, file=sys.stderr)
            return error.exit_code
        except KeyboardInterrupt:
            return 128 + signal.SIGINT


def _acquire(lock: IO[str]) -> None:
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise StoppedError(f"Another full run, or a test process of one, holds {lock.name}.") from None


if __name__ == "__main__":
    sys.exit(main())
