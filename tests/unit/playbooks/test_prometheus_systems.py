"""Job and worker metrics for Prometheus."""

from __future__ import annotations

import json
import runpy
import shutil
import subprocess
from pathlib import Path

import pytest

from elasticluster.engine.scaling import health
from elasticluster.setup.settings import PLAYBOOKS

PROGRAM = runpy.run_path(str(PLAYBOOKS / "roles/prometheus/files/systems.py"))
FILTER = runpy.run_path(str(PLAYBOOKS / "roles/prometheus/filter_plugins/prometheus_command.py"))
STATUS = """
from elasticluster.playbooks.nodelib import report
report(**{
    "workers": {"compute001": {"state": "idle", "usable": True}},
    "partitions": [{"name": 'of "me"', "state": "up", "running": 2, "pending": 7}],
})
"""


def test_status_output_is_converted_to_metrics(tmp_path: Path) -> None:
    (tmp_path / "status.py").write_text(STATUS)
    command = FILTER["build_command"](str(tmp_path / "status.py"))
    assert "".join(PROGRAM["collect"]("slurm", command)).splitlines() == [
        'system_up{system="slurm"} 1',
        'system_worker{system="slurm",worker="compute001",state="idle"} 1',
        r'system_jobs{system="slurm",queue="of \"me\"",state="running"} 2',
        r'system_jobs{system="slurm",queue="of \"me\"",state="pending"} 7',
    ]


@pytest.mark.parametrize("command", [["false"], ["echo", "not JSON"]])
def test_system_up_metric_is_zero_if_the_status_script_fails(command: list[str]) -> None:
    assert list(PROGRAM["collect"]("slurm", command)) == ['system_up{system="slurm"} 0\n']


def test_drain_reason_label_escapes_newlines_and_backslashes_but_not_tabs() -> None:
    status = {"workers": {"n1": {"state": "drained", "usable": False, "reason": "a\tb\nc\\"}}}
    *_, sample = PROGRAM["collect"]("slurm", ["printf", "%s", json.dumps(status)])
    assert sample == 'system_worker_unusable{system="slurm",worker="n1",reason="a\tb\\nc\\\\"} 1\n'


def test_deadline_metric_is_earliest_deadline_or_zero(tmp_path: Path) -> None:
    path = tmp_path / "deadlines"
    assert PROGRAM["collect_deadline"](path) == 'cluster_deadline_seconds{limit=""} 0\n'
    path.write_text("serial 5\n1000 lifetime\n900 budget\n")
    assert PROGRAM["collect_deadline"](path) == 'cluster_deadline_seconds{limit="budget"} 900\n'


def test_autoscaler_report_is_exported_only_while_it_is_fresh(tmp_path):
    heartbeat = tmp_path / "heartbeat"
    heartbeat.write_text(json.dumps({"faults": ['no "quota"'], "transitions": {"n1": "leaving"}}))
    written = heartbeat.stat().st_mtime
    assert [*PROGRAM["collect_scaling"](heartbeat, written + 60, [])] == [
        'system_problem{system="autoscaler",problem="no \\"quota\\""} 1\n',
        'system_worker_transition{worker="n1",state="leaving"} 1\n',
    ]
    assert [*PROGRAM["collect_scaling"](heartbeat, written + 300, [])] == []


@pytest.mark.parametrize(
    ("busy", "jobs", "age", "reported"),
    [
        ([], [{}], None, True),
        ([], [{}], health.HEARTBEAT_TIMEOUT + 1, True),
        ([], [{}], health.HEARTBEAT_TIMEOUT - 1, False),
        ([], [], None, False),
        ([False], [{}], None, False),
        ([False], [{"nodes": 2}], None, True),
        ([False], [{"nodes": 2, "spread": True}], None, False),
        ([True], [{"nodes": 2}], None, False),
    ],
)
def test_problem_is_reported_if_jobs_are_queued_and_no_autoscaler_is_running(
    tmp_path, busy, jobs, age, reported
):
    heartbeat, now = tmp_path / "heartbeat", 0
    if age:
        heartbeat.write_text('{"faults": [], "transitions": {}}')
        now = heartbeat.stat().st_mtime + age
    nodes = {f"n{index}": {"state": "up", "busy": value} for index, value in enumerate(busy)}
    command = ["echo", json.dumps({"nodes": nodes, "jobs": jobs})]
    assert (health.UNATTENDED in "".join(PROGRAM["collect_scaling"](heartbeat, now, [command]))) == reported


@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
def test_dashboard_shows_neither_a_leaving_nor_a_removed_worker_as_unreachable():
    samples = [
        *({"metric": {"__name__": "up", "job": "nodes", "node": f"n{n}"}, "value": [0, "0"]} for n in "123"),
        {
            "metric": {"__name__": "system_worker_transition", "worker": "n1", "state": "leaving"},
            "value": [0, "1"],
        },
    ]
    reply = {"data": {"result": samples, "activeTargets": [{"labels": {"node": "n2"}}]}}
    script = (PLAYBOOKS / "roles/prometheus/files/dashboard/metrics.js").read_text()
    script += f"globalThis.fetch = async () => Response.json({json.dumps(reply)});"
    script += "console.log(JSON.stringify((await fetchSnapshot()).nodes));"
    nodes = json.loads(subprocess.check_output(["node", "--input-type=module"], input=script, text=True))
    assert [(node["status"], node["severity"]) for node in nodes] == [("leaving", 0), ("unreachable", 2)]


@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
def test_dashboard_counts_a_drained_worker_as_out_of_service():
    kind = {"name": "n", "ready": 2, "launching": 1}
    scaling = {"current": True, "transitions": {"n3": "launching"}}
    workers = [{"name": name, "usable": name in ("n1", "gpu1")} for name in ("n1", "n2", "n3", "gpu1")]
    script = (PLAYBOOKS / "roles/prometheus/files/dashboard/metrics.js").read_text()
    script += f"console.log(JSON.stringify(countWorkers(...{json.dumps([kind, scaling, [], workers])})));"
    counts = json.loads(subprocess.check_output(["node", "--input-type=module"], input=script, text=True))
    assert counts == {"ready": 1, "launching": 1, "withheld": 1}
