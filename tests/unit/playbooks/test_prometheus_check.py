"""The proof that Prometheus hears from nodes."""

from __future__ import annotations

import io
import json
import os
import runpy
import urllib.error
import urllib.request
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.setup.settings import PLAYBOOKS

PROGRAM = runpy.run_path(str(PLAYBOOKS / "roles/prometheus/files/check.py"))
HEARD = {"data": {"result": [{"metric": {"node": "compute001"}}]}}


@pytest.fixture
def check(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Any:
    """Return a function that checks a node while Prometheus answers 503 so many times."""

    def check(seconds: str, refusals: int) -> Any:
        left = [503] * refusals

        def answer(address: str, timeout: float) -> io.BytesIO:
            if left:
                raise urllib.error.HTTPError(address, left.pop(), "Service Unavailable", {}, None)  # type: ignore[arg-type]
            return io.BytesIO(json.dumps(HEARD).encode())

        monkeypatch.setattr(urllib.request, "urlopen", answer)
        PROGRAM["main"](seconds, "compute001")
        return json.loads(capsys.readouterr().out)

    return check


def test_check_waits_for_prometheus_to_replay_its_log(check: Any) -> None:
    assert check("60", 1) == {
        "prometheus_server": {os.uname().nodename: ""},
        "prometheus_node": {"compute001": ""},
    }


def test_unresponsive_prometheus_is_reported(check: Any, snapshot: Snapshot) -> None:
    assert check("0", 9) == {
        "prometheus_server": {os.uname().nodename: snapshot("9090")},
    }
