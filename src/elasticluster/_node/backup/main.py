# ruff: noqa: T201 - a program
"""The program that setup installs on the node that serves /home. It runs as root.

``install``   read the settings from standard input, and print ``changed`` if they are new
``check``     start the service if a backup is due, or else clean
``clean``     delete what interrupted restores have left
``run``       make a backup; this is the service
``now``       start the service, wait for it, and print the status
``status``    print the outcome of the last backup
``list``      print the snapshots
``restore``   read a request from standard input, and print the outcome
"""

from __future__ import annotations

import json
import subprocess
import sys
import time
from typing import Any
from urllib.parse import unquote

from elasticluster._node.backup.repository import (
    SETTINGS,
    BackupError,
    Settings,
    open_repository,
    write_file,
)
from elasticluster._node.backup.restore import delete_leftovers, restore
from elasticluster._node.backup.schedule import (
    History,
    is_due,
    load_history,
    reserve_job_ids,
    run_backup,
    save_history,
)
from elasticluster.playbooks.nodelib import output, report, run

SERVICE = "elasticluster-backup.service"


def load_settings() -> Settings | None:
    return Settings(**json.loads(SETTINGS.read_text())) if SETTINGS.exists() else None


def _identify_series(settings: Settings) -> tuple[str, ...]:
    return settings.location, settings.endpoint, settings.series


def install(request: dict[str, Any]) -> None:
    """Replace the settings if they work. Unchanged ones are not tested, so an outage cannot fail `resume`."""
    old = load_settings()
    decoded = {name: unquote(request[name]) for name in ("path", "notify_url")}
    new = Settings(**{**request, **decoded, "key": request["key"] or (old.key if old else {})})
    delete_leftovers(new)
    if new == old:
        return
    if not new.key:
        raise BackupError("the cluster's record has no key for the backups: set backup_key_file")
    is_new = old is None or _identify_series(old) != _identify_series(new)
    if is_new or (old and old.bucket != new.bucket):
        with open_repository(new) as repository:
            repository.prepare()
            reserve_job_ids(repository.list_snapshots())
    if is_new:
        run("systemctl", "stop", SERVICE, timeout=120)
        save_history(History(installed=time.time()))
    write_file(SETTINGS, json.dumps(new._asdict()))
    print("changed")


def is_running() -> bool:
    return run("systemctl", "is-active", SERVICE).stdout.strip() in ("activating", "deactivating")


def describe_status(settings: Settings) -> dict[str, Any]:
    running, history = is_running(), load_history()
    return {
        "location": settings.location,
        "last_success": history.success or None,
        "backup": history.snapshot,
        "running": running,
        "error": "it was interrupted" if history.unfinished and not running else history.error,
    }


def _run_service() -> None:
    subprocess.run(["systemctl", "start", "--quiet", SERVICE], check=False)


def back_up_now(settings: Settings) -> dict[str, Any]:
    """A backup that is already running may lack the latest changes, so another one follows it."""
    if is_running():
        _run_service()
    requested = time.time()
    _run_service()
    status = describe_status(settings)
    if (status["last_success"] or 0) < requested:
        raise BackupError(status["error"] or f"see `journalctl --unit={SERVICE}`")
    return status


def list_snapshots(settings: Settings) -> dict[str, Any]:
    with open_repository(settings) as repository:
        snapshots = repository.list_snapshots()
    return {"backups": [{**item._asdict(), "is_own": item.series == settings.series} for item in snapshots]}


def main(verb: str) -> None:
    if verb == "install":
        return install(json.load(sys.stdin))
    if not (settings := load_settings()):
        raise BackupError("backups have not been set up; run `setup`")
    if verb == "run":
        run_backup(settings)
    elif verb == "check":
        if is_due(load_history(), time.time()):
            output("systemctl", "start", "--no-block", SERVICE)
        else:  # the service does this first
            delete_leftovers(settings)
    elif verb == "clean":
        delete_leftovers(settings)
    elif verb == "restore":
        report(**restore(settings, json.load(sys.stdin)))
    else:
        report(**{"now": back_up_now, "status": describe_status, "list": list_snapshots}[verb](settings))
    return None


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (BackupError, OSError) as error:
        sys.exit(" ".join(str(error).split()))
