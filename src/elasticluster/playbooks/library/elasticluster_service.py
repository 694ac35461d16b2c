# ruff: noqa: INP001 - Ansible loads it by its path
"""Ansible module that lets a service run with what its files say now.

It enables and starts a service of systemd, or restarts it where one of its files is newer than its start.
So the next run makes good what an interrupted one left between writing and restarting; a handler would not.

Options:
    name: of the service.
    files: what it reads at its start.
    jobs_url, jobs_key: a JSON document, and its entry that lists running jobs. While there are any, a restart
        is deferred to a later run.
    ready: command that succeeds once the service answers; by default it is enough to have started.
    timeout: seconds until it has to answer; by default 60.
    log: file to which it writes its errors, if not to the journal alone.
"""

from __future__ import annotations

import json
import re
import socket
import time
import urllib.request
from datetime import datetime, timezone
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import-untyped]

_PROPERTIES = "ActiveState,UnitFileState,NeedDaemonReload,ActiveEnterTimestamp"
_ENVIRONMENT = {"SYSTEMCTL_SKIP_SYSV": "1"}  # scripts beside units do not count, and take long to enable
_ERRORS = 3  # that are named: the last ones tell most
_PREFIX_RE = r"^(\[[^]]*\] )?({name}: )?"


class Service:
    """A service of systemd, and what it has said since this module began."""

    def __init__(self, module: AnsibleModule) -> None:
        self.module = module
        self.name: str = module.params["name"]
        self.log = Path(module.params["log"] or "/dev/null")
        self.began = time.time()
        self.logged = self.log.stat().st_size if self.log.is_file() else 0

    def systemctl(self, *arguments: str) -> tuple[int, str]:
        """Run systemctl; return its exit status and what it printed."""
        status, output, _ = self.module.run_command(["systemctl", *arguments], environ_update=_ENVIRONMENT)
        return status, output

    def state(self) -> dict[str, str]:
        """Return what systemd says of the service."""
        _, said = self.systemctl("show", "--timestamp=us+utc", f"--property={_PROPERTIES}", self.name)
        return dict(line.split("=", 1) for line in said.splitlines() if "=" in line)

    def fail(self, problem: str, said: str = "") -> None:
        """End the module; its message names the last errors among what was said."""
        news = said or self._news()
        lines = [line for line in news.splitlines() if line.strip()]
        errors = [line for line in lines if re.search("error|fatal", line, re.IGNORECASE)] or lines
        plain = dict.fromkeys(re.sub(_PREFIX_RE.format(name=self.name), "", line) for line in errors)
        why = "; ".join([*plain][-_ERRORS:])
        self.module.fail_json(msg=f"{self.name} {problem}{': ' if why else ''}{why}", stdout=news)

    def _news(self) -> str:
        since = f"--since=@{int(self.began)}"
        command = ["journalctl", f"--unit={self.name}", since, "--output=cat", "--no-pager"]
        _, journal, _ = self.module.run_command(command)
        if not self.log.is_file():
            return str(journal)
        return str(journal) + self.log.read_bytes()[self.logged :].decode(errors="replace")


def is_older(state: dict[str, str], files: list[str]) -> bool:
    """Return whether the service was started before one of its files was written."""
    day_and_time = state["ActiveEnterTimestamp"].split(" ", 1)[
        1
    ]  # the name of the day depends on the language
    started = datetime.strptime(day_and_time, "%Y-%m-%d %H:%M:%S.%f UTC").replace(tzinfo=timezone.utc)
    return any(Path(file).stat().st_mtime > started.timestamp() for file in files)


def has_running_jobs(url: str, key: str) -> bool:
    """Query a scheduler. One that is down runs no jobs, but one that is slow might."""
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=30) as response:
            return bool(json.load(response).get(key))
    except (OSError, ValueError) as error:
        return isinstance(error, socket.timeout)


def must_defer_restart(service: Service) -> bool:
    params = service.module.params
    if not params["jobs_url"]:
        return False
    state = service.state()
    is_outdated = state["ActiveState"] == "active" and is_older(state, params["files"])
    return is_outdated and has_running_jobs(params["jobs_url"], params["jobs_key"])


def run(service: Service, files: list[str]) -> bool:
    """Enable and start the service, or restart it; return whether there was something to do."""
    state = service.state()
    enabled = state["UnitFileState"] not in ("", "disabled")
    current = state["ActiveState"] == "active" and not is_older(state, files)
    if service.module.check_mode:
        return not (enabled and current)
    if not enabled:
        service.systemctl("enable", "--quiet", "--no-reload", service.name)
    if not (enabled and current) or state["NeedDaemonReload"] == "yes":
        service.systemctl("daemon-reload")  # it does not always notice a new file in a new folder
    if not current and service.systemctl("restart", service.name)[0]:
        service.fail("does not start")
    return not (enabled and current)


def wait(service: Service, command: str) -> None:
    """Wait until the command succeeds."""
    deadline = time.monotonic() + service.module.params["timeout"]
    while True:
        status, output, errors = service.module.run_command(f"timeout 20 {command}")
        if not status:
            return
        if service.state()["ActiveState"] != "active":
            service.fail("has ended")
        if "fatal:" in output + errors:  # the command cannot read its own configuration
            service.fail("cannot be asked", output + errors)
        if time.monotonic() > deadline:
            service.fail("does not answer", output + errors)
        time.sleep(0.2)


def main() -> None:
    """Run as Ansible runs a module."""
    options = {
        "name": {"type": "str", "required": True},
        "files": {"type": "list", "elements": "path", "default": []},
        "jobs_url": {"type": "str"},
        "jobs_key": {"type": "str", "no_log": False},
        "ready": {"type": "str"},
        "timeout": {"type": "int", "default": 60},
        "log": {"type": "path"},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    service = Service(module)
    if must_defer_restart(service):
        warning = f"{service.name} keeps its old settings because jobs are running. Rerun `setup` afterwards."
        module.exit_json(changed=False, elasticluster_warning=warning)
    changed = run(service, module.params["files"])
    if module.params["ready"] and not module.check_mode:
        wait(service, module.params["ready"])
    module.exit_json(changed=changed)


if __name__ == "__main__":
    main()
