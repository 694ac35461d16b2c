"""OpenPBS saves a change of holds only if the job's state changes too, or if qalter follows."""

import importlib
import os

import pytest

from elasticluster.playbooks.nodelib import Result


@pytest.mark.parametrize(
    ("script", "change", "command"),
    [
        ("holds", lambda module: module.SCHEDULER.hold, "qhold"),
        ("holds", lambda module: module.SCHEDULER.release, "qrls"),
        ("lock", lambda module: module.hold, "qhold"),
    ],
    ids=["hold", "release", "lock"],
)
def test_changed_holds_are_saved(monkeypatch, script, change, command):
    monkeypatch.setenv("PATH", os.environ["PATH"])  # the import changes it
    module = importlib.import_module(f"elasticluster.playbooks.roles.pbspro.files.{script}")
    calls = []

    def run(program, *args, **_options):
        calls.append((program.rpartition("/")[2], args[-2:]))
        return Result(0, "", "", "", timed_out=False)

    monkeypatch.setattr(module, "run", run)
    change(module)(["1.a", "2[].a"])
    assert calls == [(command, ("1.a", "2[].a")), ("qalter", ("1.a", "2[].a"))]
