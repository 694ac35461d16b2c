#!/usr/bin/python
# ruff: noqa: E402, EXE001, T201 - JSONARGS module; see docs/architecture.md
"""Ansible module that keeps a systemd service running with its current configuration.

The service is enabled and started, and restarted if one of its files has changed since it started. Unlike a
handler, this still restarts the service after an interrupted run.

Options:
    name: service name.
    files: files that the service reads at startup.
    on_change: what to do if the service is running with outdated files: ``restart`` (default), ``reload``,
        or ``report``, which only returns ``outdated`` so that the role can restart the service safely.
    requires: services to keep running first, each mapped to its files. This saves a task.
    jobs_url, jobs_key: a JSON document's URL and the key that lists running jobs. While jobs run, a restart
        is deferred to a later run. For a service ROLE-NAME, edits of that role's variables stay pending.
    ready: optional command that succeeds once the service is ready.
    timeout: seconds to wait for `ready` (default 60).
    watch: seconds for which a service of ``Type=simple`` must keep running after it has been started. systemd
        reports success for such a service even if it exits at once.
    log: log files or glob patterns to search for errors, in addition to the journal.
"""

from __future__ import annotations

import sys

sys.path = [*filter(None, sys.path)]  # do not import from the login user's directory

import glob
import json
import os
import re
import shlex
import subprocess
import time
from datetime import datetime
from pathlib import Path
from typing import Any, NoReturn

_PARAMS = r"""<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>"""
_PROPERTIES = "Id,Type,ActiveState,SubState,Result,UnitFileState,NeedDaemonReload"
_PROPERTIES += ",ActiveEnterTimestamp,StateChangeTimestamp,FragmentPath,DropInPaths"
_ENVIRONMENT = {"SYSTEMCTL_SKIP_SYSV": "1"}  # enabling SysV scripts is slow and unnecessary
_UNITS = Path("/etc/systemd/system")
_STARTUP_SECONDS = 120
_MAX_ERRORS = 5  # Slurm follows the cause with three or four errors about its consequences
_MAX_OTHER_LINES = 3  # quoted if no line looks like an error
_ERROR_RE = r"(?i:error|fatal|exception)|\|[EC]\||\] [EC] \["  # Grid Engine and GlusterFS use one letter
_PREFIX_RE = r"^(\[[^]]*\] )?({name}: )?"


class ServiceError(Exception):
    """The service failed. The arguments are the message and the output that explains it."""


def expand(text: str) -> str:
    """Expand ``~`` and environment variables, as Ansible does in paths and commands."""
    return os.path.expanduser(os.path.expandvars(text))  # noqa: PTH111


def run_command(*command: str) -> subprocess.CompletedProcess[str]:
    env = {**os.environ, **_ENVIRONMENT}
    return subprocess.run(command, input="", env=env, capture_output=True, errors="replace", check=False)


class Service:
    """A systemd service and its log output since the module started."""

    def __init__(self, name: str, logs: list[str] | None = None) -> None:
        self.name = name
        self.log_patterns = [expand(pattern) for pattern in logs or []]
        self.began = time.time()
        self.old_sizes = {path: path.stat().st_size for path in self._list_log_files()}

    def state(self) -> dict[str, str]:
        """Return the unit's systemd properties."""
        result = run_command(
            "systemctl", "show", "--timestamp=us+utc", f"--property={_PROPERTIES}", self.name
        )
        return dict(line.split("=", 1) for line in result.stdout.splitlines() if "=" in line)

    def wait_for_startup(self, state: dict[str, str]) -> dict[str, str]:
        """Return the state after any start in progress, as at boot. MariaDB hangs if it is stopped then."""
        deadline = time.monotonic() + _STARTUP_SECONDS
        while is_starting(state) and time.monotonic() < deadline:
            time.sleep(0.2)
            state = self.state()
        return state

    def watch(self, seconds: float) -> None:
        """Fail if the service exits within this time, unless systemd has waited for it to be ready."""
        if self.state().get("Type") == "simple":
            time.sleep(seconds)
            if self.state()["ActiveState"] != "active":
                self.fail("exited unexpectedly")

    def fail(self, problem: str, check_output: str = "") -> NoReturn:
        """Fail the module, quoting the service's own logs and then the output of its readiness check."""
        state = self.state()
        if state.get("Result", "success") not in ("success", "exit-code"):  # such as oom-kill or timeout
            problem += f" ({state['Result']})"
        run_command("journalctl", "--sync")
        logged = self._read_journal(f"_SYSTEMD_UNIT={state.get('Id', self.name + '.service')}")
        logged += "".join(map(self._read_new_text, self._list_log_files()))
        if not (logged or check_output):
            logged = self._read_journal(f"--unit={self.name}")  # systemd's messages about the service
        cause, symptom = self.quote_errors(logged), self.quote_errors(check_output)
        detail = f"{cause} ({symptom})" if cause and symptom else cause or symptom
        raise ServiceError(f"{self.name} {problem}{': ' if detail else ''}{detail}", logged + check_output)

    def quote_errors(self, text: str) -> str:
        """Return the last distinct errors in one line, or the last lines if there are none."""
        prefix = re.compile(_PREFIX_RE.format(name=re.escape(self.name)))
        lines = [line for line in text.splitlines() if line.strip()]
        errors = [line for line in lines if re.search(_ERROR_RE, line)]
        messages = [*dict.fromkeys(prefix.sub("", line).strip() for line in errors or lines)]
        return "; ".join(messages[-(_MAX_ERRORS if errors else _MAX_OTHER_LINES) :])

    def _read_journal(self, selector: str) -> str:
        options = (f"--since=@{int(self.began)}", "--output=cat", "--no-pager", "--quiet")
        return run_command("journalctl", selector, *options).stdout

    def _list_log_files(self) -> list[Path]:
        names = [name for pattern in self.log_patterns for name in sorted(glob.glob(pattern))]  # noqa: PTH207
        return [path for path in map(Path, names) if path.is_file()]

    def _read_new_text(self, path: Path) -> str:
        old_size = self.old_sizes.get(path, 0)
        with path.open("rb") as file:
            file.seek(old_size if old_size <= path.stat().st_size else 0)  # it may have been rotated
            return file.read().decode(errors="replace")


def is_starting(state: dict[str, str]) -> bool:
    return state.get("SubState", "").startswith("start")


def is_written_after(files: list[str], timestamp: str) -> bool:
    _weekday, day, clock, _zone = timestamp.split()
    moment = datetime.fromisoformat(f"{day}T{clock}+00:00")
    return any(Path(expand(file)).stat().st_mtime > moment.timestamp() for file in files)


def is_starting_with_old_unit(state: dict[str, str], files: list[str]) -> bool:
    """Return whether a start in progress uses an outdated unit file.

    Such a start may never finish: slurmd, for example, keeps trying the controller's former address.
    """
    units = [file for file in files if "/systemd/" in file]
    if not (units and is_starting(state)):
        return False
    return state["NeedDaemonReload"] == "yes" or is_written_after(units, state["StateChangeTimestamp"])


def is_outdated(state: dict[str, str], files: list[str], on_change: str) -> bool:
    """Return whether the service is running, and one of its files was written after it last read them."""
    if state["ActiveState"] != "active":
        return False
    timestamp = "StateChangeTimestamp" if on_change == "reload" else "ActiveEnterTimestamp"
    return is_written_after(files, state[timestamp])


def has_running_jobs(url: str, key: str) -> bool:
    """Return whether the scheduler at `url` may have running jobs.

    A scheduler that is down is treated as idle. If its response times out, it is treated as busy.
    """
    import socket  # both are slow, and most services do not need them
    import urllib.request

    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=30) as response:
            return bool(json.load(response).get(key))
    except (OSError, ValueError) as error:
        return isinstance(error, socket.timeout)


def must_defer_restart(service: Service, params: dict[str, Any]) -> bool:
    if not params["jobs_url"]:
        return False
    outdated = is_outdated(service.state(), params["files"], params["on_change"])
    return outdated and has_running_jobs(params["jobs_url"], params["jobs_key"])


def is_freshly_loaded(state: dict[str, str]) -> bool:
    """Return whether a disabled service has not started yet, and systemd has loaded its current files."""
    if not state.get("FragmentPath") or state["NeedDaemonReload"] == "yes":
        return False
    own = [*_UNITS.glob(state["Id"]), *_UNITS.glob(f"{state['Id']}.d/*.conf")]
    loaded = {state["FragmentPath"], *state["DropInPaths"].split()}
    is_new = (state["UnitFileState"], state["ActiveState"]) == ("disabled", "inactive")
    return is_new and loaded.issuperset(map(str, own))


def start_then_enable(services: list[Service]) -> None:
    """Start the services first, so that a new worker's job need not wait for systemd's slow reload."""
    try:
        for service in services:
            if run_command("systemctl", "start", service.name).returncode:
                service.fail("failed to start")
    finally:
        run_command("systemctl", "enable", "--quiet", *(service.name for service in services))


def run(services: list[tuple[Service, list[str], str]], *, check_mode: bool) -> bool:
    """Enable the services, then start, restart or reload each in turn. Return whether anything changed."""
    states = {service.name: service.state() for service, _, _ in services}
    disabled = [name for name, state in states.items() if state["UnitFileState"] in ("", "disabled")]
    if not check_mode and all(map(is_freshly_loaded, states.values())):
        start_then_enable([service for service, _, _ in services])
        return True
    changed, reloaded = bool(disabled), False
    if disabled and not check_mode:
        run_command("systemctl", "enable", "--quiet", "--no-reload", *disabled)
    for service, files, on_change in services:
        state = states[service.name]
        if not is_starting_with_old_unit(state, files):
            state = service.wait_for_startup(state)
        current = state["ActiveState"] == "active" and not is_outdated(state, files, on_change)
        changed |= not current
        if check_mode:
            continue
        if not reloaded and (changed or state["NeedDaemonReload"] == "yes"):
            run_command("systemctl", "daemon-reload")  # NeedDaemonReload can miss a new drop-in directory
            reloaded = True
        verb = "reload-or-restart" if on_change == "reload" else "restart"
        if not current and run_command("systemctl", verb, service.name).returncode:
            service.fail("failed to start")
    return changed


def wait(service: Service, command: str, timeout: int) -> None:
    """Wait until the command succeeds."""
    deadline = time.monotonic() + timeout
    argv = [expand(word) for word in shlex.split(command)]
    while True:
        result = run_command("timeout", "20", *argv)
        if not result.returncode:
            return
        output = result.stdout + result.stderr
        if service.state()["ActiveState"] != "active":
            service.fail("exited unexpectedly")
        if "fatal:" in output:  # the command cannot read its own configuration
            service.fail("could not be queried", output)
        if time.monotonic() > deadline:
            service.fail("is not responding", output)
        time.sleep(0.2)


def apply(params: dict[str, Any]) -> dict[str, Any]:
    service, check_mode = Service(params["name"], params["log"]), params["_ansible_check_mode"]
    if must_defer_restart(service, params):
        text = f"{service.name} keeps its old settings because jobs are running. Rerun `setup` afterwards."
        edits = f"*_var_{service.name.partition('-')[0]}_*"  # a resize changes the files too
        return {"changed": False, "elasticluster_summary": {"not_applied": {edits: f"{{nodes}}: {text}"}}}
    if params["on_change"] == "report" and is_outdated(service.state(), params["files"], "report"):
        return {"changed": False, "outdated": True}
    required = [(Service(name), files, "restart") for name, files in params["requires"].items()]
    changed = run([*required, (service, params["files"], params["on_change"])], check_mode=check_mode)
    if params["watch"] and changed and not check_mode:
        service.watch(params["watch"])
    if params["ready"] and not check_mode:
        wait(service, params["ready"], params["timeout"])
    return {"changed": changed}


def run_module(params: dict[str, Any]) -> dict[str, Any]:
    try:
        return apply(params)
    except ServiceError as error:
        return {"failed": True, "msg": error.args[0], "stdout": error.args[1]}
    except (OSError, ValueError) as error:
        return {"failed": True, "msg": f"{params['name']}: {error}"}


if __name__ == "__main__":
    print(json.dumps(run_module(json.loads(_PARAMS))))
