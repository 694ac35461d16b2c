"""Pytest plugin that tells `full` which tests there are, how they end, and which documents they read."""

from __future__ import annotations

import json
import os
import sys
from collections import defaultdict
from pathlib import Path

import pytest
from tests.harness.plugin import PLACEMENT
from tests.harness.tree import is_document


def pytest_addoption(parser: pytest.Parser) -> None:
    add = parser.getgroup("elasticluster").addoption
    add("--write-plan", type=Path, metavar="FILE", help="list each group's tests and prerequisites")
    add("--write-events", type=Path, metavar="FILE", help="append outcomes and the documents that are read")


@pytest.hookimpl(tryfirst=True)  # a conftest.py may read documents too
def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    if path := early_config.known_args_namespace.write_events:
        recorder = _Recorder(path, early_config.rootpath)
        sys.addaudithook(recorder.audit)
        early_config.pluginmanager.register(recorder)


def pytest_collection_finish(session: pytest.Session) -> None:
    if path := session.config.option.write_plan:
        plan = defaultdict(dict)
        for item in session.items:
            placement = item.stash[PLACEMENT]
            plan[placement.group][item.nodeid] = sorted(placement.requires)
        path.write_text(json.dumps(plan))


class _Recorder:
    """Writes each event at once, so that a killed run loses none."""

    def __init__(self, path: Path, root: Path) -> None:
        self._file = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
        self._root = f"{root}{os.sep}"

    def audit(self, event: str, arguments: tuple) -> None:
        if event == "open" and not isinstance(arguments[0], int):
            try:
                path = os.path.abspath(os.fsdecode(arguments[0]))  # noqa: PTH100 - `resolve` is much slower
            except OSError:  # a test has deleted the working directory
                return
            if path.startswith(self._root) and is_document(name := path.removeprefix(self._root)):
                self._write(read=name)

    def pytest_runtest_logstart(self, nodeid: str) -> None:
        self._write(test=nodeid, outcome="running")

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.skipped:
            reason = report.longrepr[2] if isinstance(report.longrepr, tuple) else "expected to fail"
            self._write(test=report.nodeid, outcome="skipped", reason=reason.removeprefix("Skipped: "))
        elif report.failed:
            self._write(test=report.nodeid, outcome="failed")

    def pytest_runtest_logfinish(self, nodeid: str) -> None:
        self._write(test=nodeid, outcome="finished")

    def _write(self, **event: str) -> None:
        os.write(self._file, f"{json.dumps(event)}\n".encode())
