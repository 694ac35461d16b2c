"""The pbspro role's node scripts, run against fake OpenPBS 23.06.06 commands."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

import pytest
from tests.support.playbooks.programs import install, on, told
from tests.support.snapshots import Snapshot

from elasticluster.setup.schema import SetupSchema
from elasticluster.setup.settings import PLAYBOOKS, Settings

FILES = PLAYBOOKS / "roles/pbspro/files"
# Recorded, but for what no program reads.
NODE = {
    "Mom": "compute001.elasticluster.internal",
    "ntype": "PBS",
    "state": "free",
    "resources_available": {"host": "compute001", "mem": "1024mb", "ncpus": 1, "vnode": "compute001"},
    "resources_assigned": {},
    "sharing": "default_shared",
}
QUEUE = {
    "queue_type": "Execution",
    "total_jobs": 4,
    "state_count": "Transit:0 Queued:1 Held:0 Waiting:0 Running:2 Exiting:0 Begun:1 ",
    "enabled": "True",
    "started": "True",
}
SERVER = {
    "server_state": "Active",
    "scheduling": "True",
    "job_history_enable": "True",
    "resources_default": {"ncpus": 1, "place": "scatter"},
    "scheduler_iteration": 30,
}
NO_NODES = "echo 'pbsnodes: Server has no node list' >&2; exit 1"


def fake_pbs(node: Path, nodes: dict[str, Any]) -> None:
    """Install fake commands that report these nodes and record requested changes."""
    texts = {
        "nodes": {"nodes": nodes},
        "queues": {"Queue": {"workq": QUEUE}},
        "server": {"Server": {"f": SERVER}},
    }
    for name, text in texts.items():
        (node / name).write_text(json.dumps(text))
    listing = "cat nodes" if nodes else NO_NODES
    install(node, "pbsnodes", f'case $1 in -a) {listing} ;; *) echo "pbsnodes $*" >>done ;; esac')
    install(node, "qstat", "case $1 in -B) cat server ;; -f) cat job ;; *) cat queues ;; esac")
    install(node, "qmgr", 'case $2 in list*) echo "    state = idle" ;; *) echo "$2" >>done ;; esac')
    for command in ("qrerun", "qdel"):
        install(node, command, f'echo "{command} $*" >>done')


def status(node: Path) -> dict[str, Any]:
    done = on(node, sys.executable, str(FILES / "status.py"))
    assert done.returncode == 0, done.stderr
    found: dict[str, Any] = json.loads(done.stdout)
    return found


def test_status_describes_workers_and_queues(tmp_path: Path, snapshot: Snapshot) -> None:
    fake_pbs(
        tmp_path,
        {
            "compute001": NODE,
            "compute002": NODE | {"state": "job-busy", "jobs": ["4[0].frontend001", "2.frontend001"]},
            "compute003": NODE | {"state": "offline", "comment": "leaves the cluster"},
            "compute004": NODE | {"state": "down", "comment": "node down: communication closed"},
            "compute005": NODE | {"state": "state-unknown,down"},
        },
    )
    found = status(tmp_path)
    assert [(one["state"], one["usable"], one["reason"]) for one in found["workers"].values()] == [
        ("idle", True, ""),
        ("busy", True, ""),
        ("offline", False, "leaves the cluster"),
        ("down", False, "node down: communication closed"),
        ("down", False, snapshot("server")),
    ]
    assert found["partitions"] == [{"name": "workq", "state": "up", "running": 2, "pending": 1}]
    assert found["problems"] == []


def test_status_reports_stopped_scheduler_with_no_workers(tmp_path: Path, snapshot: Snapshot) -> None:
    fake_pbs(tmp_path, {})
    install(tmp_path, "qmgr", 'echo "    state = down"')
    found = status(tmp_path)
    assert found["workers"] == {}
    assert found["problems"] == [snapshot("systemctl reload pbs")]


def test_configure_script_updates_server_settings_and_workers_to_match_the_cluster(tmp_path: Path) -> None:
    """Unchanged settings are skipped, removed nodes are deleted and drained nodes are resumed."""
    returned = NODE | {"state": "offline", "comment": "leaves the cluster"}
    gone = NODE | {"state": "down", "jobs": ["7.frontend001"]}
    fake_pbs(
        tmp_path, {"compute001": returned, "compute002": gone, "compute004": NODE | {"state": "offline"}}
    )
    workers = {name: {"ncpus": 1, "memory_mb": 1024} for name in ("compute001", "compute003", "compute004")}
    cluster = {"workers": workers, "conf": {"job_history_duration": "24:00:00"}}
    (tmp_path / "cluster.json").write_text(json.dumps(cluster))
    done = on(tmp_path, sys.executable, str(FILES / "configure.py"), "cluster.json")
    assert done.returncode == 0, done.stderr
    assert told(tmp_path) == [
        'set server flatuid = "True"',
        'set server job_history_duration = "24:00:00"',
        "qrerun -W force 7.frontend001",
        "delete node compute002",
        "create node compute003",
        'set node compute003 resources_available.ncpus = "1"',
        'set node compute003 resources_available.mem = "1024mb"',
        "pbsnodes -C  -r compute001",
    ]


@pytest.mark.parametrize(
    ("current", "conf", "is_shortened"),
    [(600, {}, True), (120, {}, False), (600, {"scheduler_iteration": 600}, False)],
)
def test_scheduling_interval_is_shortened_unless_the_user_chose_it(
    tmp_path, monkeypatch, current, conf, is_shortened
):
    monkeypatch.setitem(SERVER, "scheduler_iteration", current)
    fake_pbs(tmp_path, {})
    (tmp_path / "cluster.json").write_text(json.dumps({"workers": {}, "conf": conf}))
    assert on(tmp_path, sys.executable, str(FILES / "configure.py"), "cluster.json").returncode == 0
    assert ('set server scheduler_iteration = "30"' in told(tmp_path)) == is_shortened


def test_server_is_reloaded_if_workers_are_down(tmp_path: Path) -> None:
    fake_pbs(tmp_path, {"compute001": NODE | {"state": "down"}})
    install(tmp_path, "systemctl", 'echo "systemctl $*" >>done')
    cluster = {"workers": {"compute001": {"ncpus": 1, "memory_mb": 1024}}, "conf": {"flatuid": True}}
    (tmp_path / "cluster.json").write_text(json.dumps(cluster))
    on(tmp_path, sys.executable, str(FILES / "configure.py"), "cluster.json")
    assert told(tmp_path) == ['set server flatuid = "True"', "systemctl reload pbs"]


def test_jobs_on_down_worker_do_not_block_removal(tmp_path: Path) -> None:
    jobs = {"jobs": ["4[0].frontend001"]}
    fake_pbs(tmp_path, {"compute001": NODE | jobs, "compute002": NODE | jobs | {"state": "down"}})
    output = on(tmp_path, sys.executable, str(FILES / "members.py"), "busy")
    assert output.stdout == "busy compute001 4[0]\n"


@pytest.mark.parametrize(
    ("state", "qsub", "problem"),
    [
        ("free", "echo 1.frontend001", ""),
        ("free", "echo 1.frontend001; exit 1", "home directory"),
        ("free", "echo 'qsub: Unknown queue' >&2; exit 170", "qsub: Unknown queue"),
        ("job-busy", "exit 1", ""),
        *((state, "exit 124", "") for state in ("offline", "busy", "maintenance", "provisioning", "sleep")),
        ("free", "sed -i s/free/job-busy/ nodes; exit 124", ""),  # a queued job got there first
        ("free", """sed -i 's/"free"/&, "jobs": ["7.f"]/' nodes; echo 8.f; exit 124""", ""),
        ("free", """sed -i 's/"free"/"job-busy", "jobs": ["8.f"]/' nodes; echo 8.f; exit 124""", "timed out"),
        ("down", "exit 1", "down"),
        ("Stale", "exit 1", "Stale"),
    ],
)
def test_worker_is_verified_with_a_test_job(
    tmp_path: Path, state: str, qsub: str, problem: str, snapshot: Snapshot
) -> None:
    fake_pbs(tmp_path, {"compute001": NODE | {"state": state}})
    install(tmp_path, "qsub", qsub)
    arguments = ["frontend001", "pbspro_master", "none", "0", "compute001"]
    done = on(tmp_path, sys.executable, str(FILES / "check.py"), *arguments)
    assert json.loads(done.stdout)["checks"] == {
        "pbspro_master": {"frontend001": ""},
        "pbspro_worker": {"compute001": snapshot(problem) if problem else ""},
    }


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("pbspro_conf", "{flatuid: false}", "flatuid"),
        ("pbspro_conf", "{node_fail_requeue: 60}", ""),
    ],
)
def test_invalid_settings_are_rejected(name: str, value: str, problem: str, snapshot: Snapshot) -> None:
    assert SetupSchema(Settings(groups={})).variable_problem(name, value) == (
        snapshot(problem) if problem else ""
    )


def test_worker_keeps_its_jobs_if_only_its_ssh_connection_is_down(tmp_path: Path) -> None:
    fake_pbs(tmp_path, {"compute001": NODE | {"state": "job-busy", "jobs": ["7.frontend001"]}})
    (tmp_path / "cluster.json").write_text(json.dumps({"workers": {}, "members": ["compute001"], "conf": {}}))
    done = on(tmp_path, sys.executable, str(FILES / "configure.py"), "cluster.json")
    assert done.returncode == 0, done.stderr
    assert [line for line in told(tmp_path) if "001" in line] == []


def test_worker_keeps_its_jobs_while_it_reconnects_to_a_restarted_server(tmp_path):
    fake_pbs(tmp_path, {"compute001": NODE | {"state": "state-unknown,down", "jobs": ["7.frontend001"]}})
    reconnect = "test ! -e asked || sed -i s/state-unknown,down/job-busy/ nodes; touch asked"
    install(tmp_path, "pbsnodes", f"cat nodes; {reconnect}")
    (tmp_path / "cluster.json").write_text(json.dumps({"workers": {}, "members": ["compute001"], "conf": {}}))
    assert on(tmp_path, sys.executable, str(FILES / "configure.py"), "cluster.json").returncode == 0
    assert [line for line in told(tmp_path) if "001" in line] == []


def test_non_rerunnable_job_is_deleted_when_its_node_is_removed(tmp_path):
    fake_pbs(tmp_path, {"compute001": NODE | {"state": "down", "jobs": ["7.frontend001/0"]}})
    (tmp_path / "job").write_text("Job Id: 7.frontend001\n    Rerunable = False\n")
    (tmp_path / "cluster.json").write_text(json.dumps({"workers": {}, "conf": {}}))
    on(tmp_path, sys.executable, str(FILES / "configure.py"), "cluster.json")
    assert told(tmp_path)[-2:] == ["qdel -W force 7.frontend001", "delete node compute001"]


def check(node: Path) -> Any:
    arguments = ["frontend001", "pbspro_master", "none", "0", "compute001"]
    return json.loads(on(node, sys.executable, str(FILES / "check.py"), *arguments).stdout)


def test_server_failure_is_not_blamed_on_workers(tmp_path: Path) -> None:
    for command in ("qstat", "pbsnodes"):
        install(tmp_path, command, "echo errno=15010 >&2; exit 1")
    results = check(tmp_path)["checks"]
    assert list(results) == ["pbspro_master"]
    assert "15010" in results["pbspro_master"]["frontend001"]


def test_workers_pass_the_check_while_scheduling_is_disabled(tmp_path: Path) -> None:
    fake_pbs(tmp_path, {"compute001": NODE})
    (tmp_path / "server").write_text(json.dumps({"Server": {"f": SERVER | {"scheduling": "False"}}}))
    install(tmp_path, "qsub", "exit 124")
    assert check(tmp_path)["checks"]["pbspro_worker"] == {"compute001": ""}


@pytest.mark.parametrize(
    ("node", "scheduling", "warning"),
    [
        ({"state": "offline", "comment": "bad disk"}, "True", "node state is 'offline' (bad disk)"),
        ({"state": "job-busy,offline"}, "True", "node state is 'job-busy,offline'"),
        ({"state": "maintenance"}, "True", "node state is 'maintenance'"),
        ({"state": "free"}, "False", "scheduling or the default queue is stopped"),
        ({"state": "job-busy"}, "True", ""),
        ({"state": "down,offline"}, "True", ""),  # reported as an error instead
    ],
)
def test_check_warns_and_skips_the_test_job_on_an_unavailable_worker(
    tmp_path: Path, node: dict[str, str], scheduling: str, warning: str
) -> None:
    fake_pbs(tmp_path, {"compute001": NODE | node})
    (tmp_path / "server").write_text(json.dumps({"Server": {"f": SERVER | {"scheduling": scheduling}}}))
    assert check(tmp_path)["warnings"] == ({"compute001": f"test job skipped: {warning}"} if warning else {})
