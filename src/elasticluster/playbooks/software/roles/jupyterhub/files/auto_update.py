# ruff: noqa: INP001, T201 - runs on nodes
"""Upgrade the hub weekly, while nobody uses it. A timer runs this every few minutes.

usage: auto_update.py REQUEST_FILE USER_PREFIX PYTHON
"""

from __future__ import annotations

import contextlib
import json
import signal
import sqlite3
import sys
import time
from datetime import datetime, timezone
from pathlib import Path

from elasticluster.playbooks.nodelib import output, run
from elasticluster.playbooks.software.roles.jupyterhub.files.class_python import update
from elasticluster.playbooks.software.roles.jupyterhub.files.switch import (
    DATABASE,
    HUB,
    SNAPSHOT,
    STATE,
    UpgradeError,
    discard_copies,
    get_new,
    switch,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.update_state import (
    get_age,
    is_update_due,
    record_failure,
    record_success,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.upgrade import (
    Request,
    describe_failure,
    lock,
    map_services,
    prepare,
)

QUIET_SECONDS = 600
HOLD = Path("/run/elasticluster-hub-setup")  # also in vars/main.yml
HOLD_SECONDS = 7200  # a setup that has failed leaves the file behind
USE_QUERY = """
SELECT (SELECT count(*) FROM spawners WHERE server_id IS NOT NULL), (SELECT max(last_activity) FROM users)
"""


def is_in_use(database: Path, now: float) -> bool:
    """Return whether a notebook server is running or starting on any node, or somebody has just visited."""
    with contextlib.closing(sqlite3.connect(f"file:{database}?mode=ro", uri=True)) as connection:
        servers, visited = connection.execute(USE_QUERY).fetchone()
    last = datetime.fromisoformat(visited).replace(tzinfo=timezone.utc).timestamp() if visited else 0
    return bool(servers) or now - last < QUIET_SECONDS


def has_settled() -> bool:
    """Return whether the hub has been running for a while. People come soon after a `resume`."""
    if run("systemctl", "is-active", HUB).error:
        return False
    started = output("systemctl", "show", "--value", "--property=ActiveEnterTimestampMonotonic", HUB)
    return time.monotonic() - int(started) / 1e6 >= QUIET_SECONDS


def is_quiet() -> bool:
    now = time.time()
    return get_age(HOLD, now) > HOLD_SECONDS and has_settled() and not is_in_use(STATE / DATABASE[0], now)


def try_upgrade(request: Request, user_prefix: Path, python: str) -> str:
    """Complete an unfinished switch, or make an upgrade. Return the outcome."""
    services, hub = map_services(request), Path(request.hub)
    if not SNAPSHOT.exists():
        discard_copies(services)
        prepare(request)
        if not any(get_new(prefix).exists() for prefix in services):
            record_success()
            return "JupyterHub is up to date."
        if not is_quiet():
            return "The update is postponed, because JupyterHub is in use again."
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # from here on, stopping would leave the hub down
    switch(services, hub, request.probe)
    update(user_prefix, hub, python)
    record_success()
    return "JupyterHub was updated."


def main(request_file: str, user_prefix: str, python: str) -> None:
    request = Request(**json.loads(Path(request_file).read_text()), keeps_majors=True)
    with lock():
        if not (SNAPSHOT.exists() or (is_update_due(time.time()) and is_quiet())):
            return
        try:
            print(try_upgrade(request, Path(user_prefix), python))
        except (UpgradeError, OSError, sqlite3.Error, SystemExit) as error:
            record_failure()
            sys.exit(describe_failure(error))
        finally:
            if not SNAPSHOT.exists():
                discard_copies(map_services(request))


if __name__ == "__main__":
    main(*sys.argv[1:])
