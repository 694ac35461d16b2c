"""The module that lets a service run with its files, with stand-ins for the programs of systemd."""

from __future__ import annotations

import os
import runpy
import subprocess
from pathlib import Path
from typing import Any

import pytest
from tests.support.playbooks.modules import run_module
from tests.support.playbooks.programs import install, told

from elasticluster.setup.settings import PLAYBOOKS

STARTED = 1795190400.5  # when systemctl says that the service was started
SYSTEMCTL = """
case "$1" in
  show)
    test -e enabled && echo UnitFileState=enabled || echo UnitFileState=disabled
    if rm starting 2>/dev/null; then echo ActiveState=activating; echo SubState=start
    elif test -e active; then echo ActiveState=active
    else echo ActiveState=failed; fi
    echo "NeedDaemonReload=$(cat reload)"
    echo "ActiveEnterTimestamp=Fri 2026-11-20 16:00:00.500000 UTC"
    echo "StateChangeTimestamp=Fri 2026-11-20 16:00:10.500000 UTC" # reloaded since
    ;;
  restart) echo "$*" >>done; test ! -e broken ;;
  *) echo "$*" >>done ;;
esac
"""


@pytest.fixture
def node(tmp_path: Path) -> Path:
    """Return a folder with a service that runs with its file."""
    install(tmp_path, "systemctl", SYSTEMCTL)
    install(tmp_path, "journalctl", "cat logged")
    (tmp_path / "reload").write_text("no")
    for name in ("active", "enabled", "conf", "logged"):
        (tmp_path / name).touch()
    os.utime(tmp_path / "conf", (STARTED - 0.1, STARTED - 0.1))
    return tmp_path


def start(node: Path, ready: str | None = None) -> Any:
    """Return what the module says."""
    module = PLAYBOOKS / "library/elasticluster_service.py"
    return run_module(module, node, name="slurmd", files=[str(node / "conf")], ready=ready)


def test_up_to_date_service_is_not_restarted(node: Path) -> None:
    assert start(node)["changed"] is False
    assert told(node) == []


def test_service_that_is_still_starting_is_not_restarted(node: Path) -> None:
    (node / "starting").touch()
    assert start(node)["changed"] is False
    assert told(node) == []


@pytest.mark.parametrize(
    ("name", "written", "needs_reload", "waits"),
    [
        ("systemd/slurmd.conf", 15, "no", False),
        ("systemd/slurmd.conf", 5, "yes", False),  # systemd has begun another attempt with the old unit
        ("systemd/slurmd.conf", 5, "no", True),
        ("database.cnf", 15, "yes", True),
    ],
)
def test_start_in_progress_is_awaited_unless_its_unit_is_outdated(node, name, written, needs_reload, waits):
    """slurmd keeps trying the controller's address in its unit, even if the controller has a new one."""
    file = node / name
    file.parent.mkdir(exist_ok=True)
    file.touch()
    os.utime(file, (STARTED + written, STARTED + written))
    (node / "reload").write_text(needs_reload)
    (node / "starting").touch()
    install(node, "systemctl", f'echo "$1" >>calls\n{SYSTEMCTL}')
    run_module(PLAYBOOKS / "library/elasticluster_service.py", node, name="slurmd", files=[str(file)])
    assert (node / "calls").read_text().split() == ["show", *["show"] * waits, "daemon-reload", "restart"]


def test_service_is_restarted_after_file_change(node: Path) -> None:
    os.utime(node / "conf", (STARTED + 0.1, STARTED + 0.1))
    assert start(node)["changed"] is True
    assert told(node) == ["daemon-reload", "restart slurmd"]


@pytest.mark.parametrize(
    ("missing", "done"),
    [
        ("active", ["daemon-reload", "restart slurmd"]),
        ("enabled", ["enable --quiet --no-reload slurmd", "daemon-reload"]),
    ],
)
def test_service_is_started_and_enabled(node: Path, missing: str, done: list[str]) -> None:
    (node / missing).unlink()
    assert start(node)["changed"] is True
    assert told(node) == done


@pytest.mark.parametrize(
    ("logged", "why"),
    [
        ("", ""),
        ("Started.\nThat was all.", ": Started.; That was all."),
        (
            "slurmd: error: no such key: Foo\n[16:00] error: no such key: Foo\nslurmd: fatal: no file\nbye",
            ": error: no such key: Foo; fatal: no file",
        ),
    ],
)
def test_start_failure_reports_the_cause(node: Path, logged: str, why: str) -> None:
    (node / "active").unlink()
    (node / "broken").touch()
    (node / "logged").write_text(logged)
    summary, separator, detail = start(node)["msg"].partition(":")
    assert summary.startswith("slurmd ")
    assert separator + detail == why


class FakeSystemd:
    """Runs the module in this process. When the service starts, it appends `written` to those files."""

    def __init__(self, monkeypatch):
        self.module = runpy.run_path(str(PLAYBOOKS / "library/elasticluster_service.py"))["run_module"]
        monkeypatch.setitem(self.module.__globals__, "run_command", self.run_command)
        self.state = {"ActiveState": "inactive", "UnitFileState": "enabled", "NeedDaemonReload": "no"}
        self.started = {"ActiveState": "active", "Result": "success", "Type": "simple"}
        self.exit_code, self.written, self.output = 0, {}, ""
        self.calls = []

    def run_command(self, *command):
        self.calls.append(" ".join(command))
        exit_code, stdout = 0, ""
        if command[:2] == ("systemctl", "show"):
            stdout = "".join(f"{name}={value}\n" for name, value in self.state.items())
        elif command[:2] in (("systemctl", "start"), ("systemctl", "restart")):
            exit_code, self.state = self.exit_code, self.state | self.started
            for file, text in self.written.items():
                file.write_text((file.read_text() if file.exists() else "") + text)
        elif "_SYSTEMD_UNIT=daemon.service" in command:
            stdout = self.output
        elif "--unit=daemon" in command:
            stdout = f"{self.output}Main process exited\nFailed with result\nFailed to start\n"
        elif command[0] == "timeout":
            exit_code, stdout = 1, "probe: error: Connection refused\n"
        return subprocess.CompletedProcess(command, exit_code, stdout, "")

    def start(self, **options):
        defaults = dict.fromkeys(("log", "ready", "jobs_url", "_ansible_check_mode"))
        defaults |= {"name": "daemon", "files": [], "requires": {}, "on_change": "restart"}
        return self.module(defaults | {"timeout": 0, "watch": 0} | options)


@pytest.fixture
def systemd(monkeypatch):
    return FakeSystemd(monkeypatch)


@pytest.mark.parametrize(
    ("is_drop_in_loaded", "exit_code", "calls"),
    [
        (True, 0, ["start daemon", "enable --quiet daemon"]),
        (True, 1, ["start daemon", "enable --quiet daemon"]),
        (False, 0, ["enable --quiet --no-reload daemon", "daemon-reload", "restart daemon"]),
    ],
)
def test_new_service_starts_before_the_reload_unless_systemd_lacks_a_file(
    systemd, tmp_path, is_drop_in_loaded, exit_code, calls
):
    drop_in = tmp_path / "daemon.service.d/own.conf"
    drop_in.parent.mkdir()
    drop_in.touch()
    systemd.module.__globals__["_UNITS"], systemd.exit_code = tmp_path, exit_code
    systemd.state |= {"Id": "daemon.service", "UnitFileState": "disabled", "FragmentPath": "/lib/unit"}
    systemd.state["DropInPaths"] = str(drop_in) if is_drop_in_loaded else ""
    assert systemd.start().get("failed", False) == bool(exit_code)
    changes = [call for call in systemd.calls if call.startswith("systemctl") and " show " not in call]
    assert changes == [f"systemctl {call}" for call in calls]


def test_unresponsive_service_is_reported_with_its_own_new_errors(systemd, tmp_path):
    log = tmp_path / "daemon.log"
    log.write_text("[15:00] error: fixed long ago\n")
    systemd.written = {log: "[16:00] error: Access denied\n[16:05] error: Access denied\n[16:05] waiting\n"}
    assert systemd.start(ready="probe --all", log=[str(log)])["msg"] == (
        "daemon is not responding: error: Access denied (probe: error: Connection refused)"
    )


def test_unresponsive_service_without_a_log_is_reported_with_the_error_of_its_check(systemd):
    assert systemd.start(ready="probe")["msg"] == "daemon is not responding: probe: error: Connection refused"


@pytest.mark.parametrize(
    "cause",
    [
        "01/02/2027 16:00:00|  main|compute001|C|can't create directory",
        '01/02/27 16:00:00 ERROR "Cannot open the lock file" at line 1',
        "[2027-01-02 16:00:00 +0000] E [MSGID: 101019] 0-management: Initialization failed",
        "java.net.BindException: Address already in use",
    ],
    ids=["gridengine", "htcondor", "glusterfs", "java"],
)
def test_cause_is_found_in_a_new_log_file_that_matches_a_pattern(systemd, tmp_path, cause):
    systemd.exit_code, systemd.written = 1, {tmp_path / "20270102": f"{cause}\n" + "shutting down\n" * 9}
    problem, _, detail = systemd.start(log=[str(tmp_path / "*")])["msg"].partition(": ")
    assert problem == "daemon failed to start"
    assert detail
    assert cause.endswith(detail)


@pytest.mark.parametrize(
    ("output", "result", "expected"),
    [
        ("Permission denied\n", "exit-code", ": Permission denied"),
        ("Loading\n", "oom-kill", " (oom-kill): Loading"),
        ("", "exit-code", ": Main process exited; Failed with result; Failed to start"),
    ],
)
def test_messages_of_systemd_do_not_displace_those_of_the_service(systemd, output, result, expected):
    systemd.exit_code, systemd.output, systemd.started["Result"] = 1, output, result
    assert systemd.start()["msg"] == f"daemon failed to start{expected}"


def test_watched_service_that_exits_right_after_its_start_is_reported(systemd):
    assert systemd.start(watch=0.001) == {"changed": True}
    systemd.state["ActiveState"] = "inactive"
    systemd.started["ActiveState"], systemd.output = "activating", "fatal: no plugin\n"
    assert systemd.start(watch=0.001)["msg"] == "daemon exited unexpectedly: fatal: no plugin"


def test_readiness_check_is_retried_until_service_responds(node: Path) -> None:
    assert start(node, "sh -c 'test -e asked || { touch asked; exit 1; }'")["changed"] is False


def test_service_exit_during_readiness_check_reports_the_cause(node: Path, snapshot) -> None:
    (node / "logged").write_text("fatal: CLUSTER ID MISMATCH.")
    result = start(node, "sh -c 'rm active; exit 1'")
    assert result["msg"] == snapshot("slurmd", "fatal: CLUSTER ID MISMATCH.")


def test_readiness_check_is_not_retried_on_configuration_error(node: Path, snapshot) -> None:
    result = start(node, "sh -c 'echo error: key Foo; echo fatal: unable to read; exit 1'")
    assert result["msg"] == snapshot("slurmd", "error: key Foo; fatal: unable to read")


@pytest.mark.parametrize("jobs", ['["app-1"]', "[]", None], ids=["busy", "idle", "down"])
def test_restart_is_deferred_only_while_jobs_are_running(node, jobs):
    os.utime(node / "conf", (STARTED + 1, STARTED + 1))
    if jobs:
        (node / "jobs").write_text(f'{{"apps": {jobs}}}')
    options = {"files": [str(node / "conf")], "jobs_url": (node / "jobs").as_uri(), "jobs_key": "apps"}
    result = run_module(PLAYBOOKS / "library/elasticluster_service.py", node, name="spark", **options)
    busy = jobs == '["app-1"]'
    assert [*result.get("elasticluster_summary", {}).get("not_applied", ())] == ["*_var_spark_*"] * busy
    assert ("restart spark" in told(node)) != busy


@pytest.mark.parametrize(("files", "restarted"), [([], ["munge"]), (["conf"], ["munge", "slurmd"])])
def test_dependency_is_restarted_before_the_service_that_requires_it(node, files, restarted):
    os.utime(node / "conf", (STARTED + 1, STARTED + 1))
    module = PLAYBOOKS / "library/elasticluster_service.py"
    assert run_module(module, node, name="slurmd", files=files, requires={"munge": ["conf"]})["changed"]
    assert [line.split()[1] for line in told(node) if line.startswith("restart")] == restarted


def test_service_and_its_dependency_share_one_daemon_reload(node):
    (node / "enabled").unlink()
    (node / "active").unlink()
    run_module(PLAYBOOKS / "library/elasticluster_service.py", node, name="slurmd", requires={"munge": []})
    assert told(node) == [
        "enable --quiet --no-reload munge slurmd",
        "daemon-reload",
        "restart munge",
        "restart slurmd",
    ]


@pytest.mark.parametrize(
    ("written", "calls"), [(5, []), (15, ["daemon-reload", "reload-or-restart pbs"])], ids=["before", "after"]
)
def test_service_is_reloaded_only_if_files_changed_since_last_reload(node, written, calls):
    os.utime(node / "conf", (STARTED + written, STARTED + written))
    module = PLAYBOOKS / "library/elasticluster_service.py"
    assert run_module(module, node, name="pbs", files=["conf"], on_change="reload")["changed"] == bool(calls)
    assert told(node) == calls


def test_report_mode_flags_an_outdated_running_service_instead_of_restarting_it(node):
    module = PLAYBOOKS / "library/elasticluster_service.py"
    options = {"name": "slurmctld", "files": ["conf"], "on_change": "report"}
    assert run_module(module, node, **options) == {"changed": False}
    os.utime(node / "conf", (STARTED + 1, STARTED + 1))
    assert run_module(module, node, **options, ready="false") == {"changed": False, "outdated": True}
    assert told(node) == []
    (node / "active").unlink()
    assert run_module(module, node, **options) == {"changed": True}
    assert told(node) == ["daemon-reload", "restart slurmctld"]
