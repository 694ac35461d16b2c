"""The htcondor role's status script, run against fake HTCondor commands."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

import pytest
from tests.support.playbooks.programs import install, on
from tests.support.snapshots import Snapshot

from elasticluster.setup.settings import PLAYBOOKS

PROGRAM = PLAYBOOKS / "roles/htcondor/files/status.py"
REST = {"Machine": "compute001.elasticluster.internal", "State": "Unclaimed"}
JOB = REST | {"State": "Claimed", "JobId": "7.0"}
DRAINED = {"State": "Drained", "Draining": True, "DrainReason": "disk is full"}
TOTALS = "Total for all users: 7 jobs; 0 completed, 0 removed, 4 idle, 2 running, 1 held, 0 suspended"


def run_status(node: Path, slots: list[dict[str, Any]]) -> Any:
    (node / "slots").write_text(json.dumps(slots) if slots else "")
    install(node, "condor_status", "cat slots")
    totals = f"echo 'Total for debian: 0 jobs; 9 idle, 9 running'; echo '{TOTALS}'"
    install(node, "condor_q", f'test "$1" != -totals || {{ {totals}; }}')
    return on(node, sys.executable, str(PROGRAM))


@pytest.mark.parametrize(
    ("slots", "state", "reason"),
    [
        ([REST], "idle", ""),
        ([REST, JOB], "busy", ""),
        ([REST | DRAINED], "drained", "disk is full"),
        ([REST | DRAINED, JOB | {"Draining": True}], "draining", "disk is full"),
        ([REST | {"State": "Owner"}], "owner", "START"),
    ],
)
def test_status_reports_node_state_and_reason(
    tmp_path: Path, slots: list[dict[str, Any]], state: str, reason: str, snapshot: Snapshot
) -> None:
    worker = json.loads(run_status(tmp_path, slots).stdout)["workers"]["compute001"]
    assert (worker["state"], worker.get("reason", "")) == (state, snapshot(reason) if reason else "")
    assert worker["usable"] is (state in ("idle", "busy"))


def test_jobs_from_all_users_are_counted(tmp_path: Path) -> None:
    found = json.loads(run_status(tmp_path, []).stdout)
    assert found == {
        "workers": {},
        "problems": [],
        "notes": [],
        "held_jobs": [],
        "partitions": [{"name": "queue", "state": "up", "running": 2, "pending": 4}],
    }
