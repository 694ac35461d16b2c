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
from elasticluster.playbooks.software.roles.jupyterhub.files.seamless import (
    HANDOVER,
    end_handover,
    hand_over,
    keep_port_open,
    needs_migration,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.switch import (
    CADDY,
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
POSTPONED = "The update is postponed, because JupyterHub is in use again."
USE_QUERY = """
SELECT (SELECT count(*) FROM spawners WHERE server_id IS NOT NULL), (SELECT max(last_activity) FROM users)
"""


def read_use(database: Path) -> tuple[int, float]:
    """Return how many notebook servers are running or starting, and the time of the last visit."""
    with contextlib.closing(sqlite3.connect(f"file:{database}?mode=ro", uri=True)) as connection:
        servers, visited = connection.execute(USE_QUERY).fetchone()
    return servers, datetime.fromisoformat(visited).replace(tzinfo=timezone.utc).timestamp() if visited else 0


def is_in_use(database: Path, now: float) -> bool:
    servers, visited = read_use(database)
    return bool(servers) or now - visited < QUIET_SECONDS


def has_settled() -> bool:
    """Return whether the hub has been running for a while. People come soon after a `resume`."""
    if run("systemctl", "is-active", HUB).error:
        return False
    started = output("systemctl", "show", "--value", "--property=ActiveEnterTimestampMonotonic", HUB)
    return time.monotonic() - int(started) / 1e6 >= QUIET_SECONDS


def is_quiet() -> bool:
    now = time.time()
    return get_age(HOLD, now) > HOLD_SECONDS and has_settled() and not is_in_use(STATE / DATABASE[0], now)


def install_copies(request: Request) -> bool:
    """Put the prepared copies into service. Return false if somebody has started a server meanwhile."""
    hub, proxy, caddy = map_services(request)
    if get_new(caddy).exists():
        with keep_port_open(caddy):
            switch({caddy: CADDY}, hub, request.probe)
        discard_copies([caddy])
    if needs_migration(hub):
        if not is_quiet():
            return False
        switch({hub: HUB, proxy: HUB}, hub, request.probe)
    elif prefixes := [prefix for prefix in (hub, proxy) if get_new(prefix).exists()]:
        try:
            hand_over(prefixes, hub)
        except UpgradeError:
            if not SNAPSHOT.exists() and read_use(STATE / DATABASE[0])[0]:
                return False
            raise
    return True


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
            return POSTPONED
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # from here on, stopping would leave the hub down
    if HANDOVER.exists():
        if not end_handover([hub, Path(request.proxy["prefix"])]):
            return "The update was interrupted, and is still due."
    elif SNAPSHOT.exists():
        switch(services, hub, request.probe)
    elif not install_copies(request):
        return POSTPONED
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
