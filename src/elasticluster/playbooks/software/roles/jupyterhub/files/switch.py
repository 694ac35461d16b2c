# ruff: noqa: INP001 - runs on nodes
"""Put upgraded copies of the hub's environments into service, and go back if the services do not start.

The copy of ``PREFIX`` is ``PREFIX.new``, and the original is ``PREFIX.old`` while the copy is on trial. The
directory ``SNAPSHOT`` exists for as long as a switch is unfinished, so that the next run can complete it.
"""

from __future__ import annotations

import errno
import filecmp
import os
import re
import shlex
import shutil
import time
from collections.abc import Collection, Mapping
from pathlib import Path

from elasticluster.playbooks.nodelib import poll, run

HUB, CADDY = "jupyterhub.service", "jupyterhub-https.service"
STATE = Path("/var/lib/jupyterhub")
SNAPSHOT = STATE / "before-upgrade"
DATABASE = ("jupyterhub.sqlite", "jupyterhub.sqlite-journal")
TIMEOUT = 600  # seconds


class UpgradeError(Exception):
    """A step failed. The argument says why."""


def call(*command: str) -> None:
    if error := run(*command, timeout=TIMEOUT).error:
        raise UpgradeError(error)


def get_new(prefix: Path) -> Path:
    return prefix.with_name(f"{prefix.name}.new")


def get_old(prefix: Path) -> Path:
    return prefix.with_name(f"{prefix.name}.old")


def remove(directory: Path) -> None:
    if directory.exists():
        shutil.rmtree(directory)


def discard_copies(prefixes: Collection[Path]) -> None:
    for prefix in prefixes:
        remove(get_new(prefix))
        remove(get_old(prefix))


def set_aside(prefix: Path) -> None:
    try:
        prefix.rename(get_old(prefix))
    except OSError as error:
        if error.errno != errno.EXDEV:  # a container cannot rename a directory of its image
            raise
        partial = prefix.with_name(f"{prefix.name}.partial")
        remove(partial)
        call("cp", "--archive", "--link", str(prefix), str(partial))
        partial.rename(get_old(prefix))


def copy_database(source: Path, destination: Path) -> None:
    partial = destination / "database.partial"
    for name in DATABASE:
        if (source / name).exists():
            shutil.copy2(source / name, partial)
            os.sync()
            partial.replace(destination / name)
        else:
            (destination / name).unlink(missing_ok=True)


def migrate_database(hub: Path) -> None:
    """If the migration changes nothing, drop the saved copy: the previous version can use later data too."""
    database, saved = STATE / DATABASE[0], SNAPSHOT / DATABASE[0]
    path = f"PATH={hub}/bin:/usr/bin:/bin"  # it runs alembic
    call("env", f"--chdir={STATE}", path, "jupyterhub", "upgrade-db")
    if saved.exists() and filecmp.cmp(saved, database, shallow=False):
        saved.unlink()


def query_service(service: str, name: str) -> str:
    return run("systemctl", "show", "--value", f"--property={name}", service, timeout=TIMEOUT).stdout.strip()


def read_cause(invocation: str) -> str:
    """Return the last exception that a service has logged, or else its last message."""
    run("journalctl", "--sync", timeout=TIMEOUT)
    log = run("journalctl", "--output=cat", f"_SYSTEMD_INVOCATION_ID={invocation}", timeout=TIMEOUT)
    lines = [line.strip() for line in log.stdout.splitlines() if "[ConfigProxy]" not in line]
    exceptions = [line for line in lines if re.match(r"[\w.]*(Error|Exception): ", line)]
    return (exceptions or lines or ["it logged nothing"])[-1]


def try_to_start(service: str, probe: str) -> str:
    """Start a service and wait until it is ready. If it exits instead, return the cause."""

    def is_running() -> bool:
        is_active = query_service(service, "ActiveState") == "active"
        return is_active and query_service(service, "InvocationID") == invocation

    def is_settled() -> bool:
        return service != HUB or not is_running() or not run(*shlex.split(probe)).error

    run("systemctl", "start", service, timeout=TIMEOUT)
    invocation = query_service(service, "InvocationID")
    if not poll(is_settled, TIMEOUT, delay=1):
        raise UpgradeError(f"{service} did not respond within {TIMEOUT} seconds")
    return "" if is_running() else f"{service} exited: {read_cause(invocation)}"


def start(services: Collection[str], probe: str) -> None:
    """Start each service. It gets a second try, and more if it has only timed out.

    The hub may still have an earlier release's configuration, which gives the proxy ten seconds to start.
    """
    for service in services:
        deadline, is_first_try = time.monotonic() + TIMEOUT, True
        while error := try_to_start(service, probe):
            is_slow = "TimeoutError" in error and time.monotonic() < deadline
            if not (is_first_try or is_slow):
                raise UpgradeError(error)
            is_first_try = False


def move_copies(prefixes: Collection[Path]) -> None:
    for prefix in prefixes:
        if get_new(prefix).exists():
            if not get_old(prefix).exists():
                set_aside(prefix)
            remove(prefix)
            get_new(prefix).rename(prefix)


def move_forward(prefixes: Collection[Path], hub: Path) -> None:
    SNAPSHOT.mkdir(mode=0o700, parents=True, exist_ok=True)
    if hub in prefixes and not get_old(hub).exists():
        copy_database(STATE, SNAPSHOT)
    os.sync()
    move_copies(prefixes)


def move_back(prefixes: Collection[Path], hub: Path) -> None:
    if get_old(hub).exists() and (SNAPSHOT / DATABASE[0]).exists():
        copy_database(SNAPSHOT, STATE)
    for prefix in prefixes:
        if get_old(prefix).exists():
            if get_new(prefix).exists():
                remove(prefix)
            else:
                prefix.rename(get_new(prefix))
            get_old(prefix).rename(prefix)


def finish() -> None:
    """Remove the snapshot in one step, because a part of it would be mistaken for the whole."""
    finished = SNAPSHOT.with_suffix(".finished")
    if SNAPSHOT.exists():
        remove(finished)
        os.sync()
        SNAPSHOT.rename(finished)
        os.sync()
        shutil.rmtree(finished, ignore_errors=True)


def switch(users: Mapping[Path, str], hub: Path, probe: str) -> list[str]:
    """Replace each environment that has a copy, and return the services that were restarted.

    Args:
        users: the service that uses each environment.

    Raises:
        UpgradeError, OSError: the previous version is back in place, unless `SNAPSHOT` still exists.
    """
    prefixes = [prefix for prefix in users if get_new(prefix).exists() or get_old(prefix).exists()]
    affected = dict.fromkeys(users[prefix] for prefix in prefixes)
    services = [service for service in affected if not run("systemctl", "is-enabled", service).error]

    def stop() -> None:
        for service in services:
            call("systemctl", "stop", service)

    is_in_place = not any(get_new(prefix).exists() for prefix in prefixes)
    is_in_service = is_in_place and not run(*shlex.split(probe)).error  # since a power failure
    try:
        if not is_in_service:
            stop()
            move_forward(prefixes, hub)
            if hub in prefixes and (STATE / DATABASE[0]).exists():
                migrate_database(hub)
        start(services, probe)
    except (UpgradeError, OSError) as error:
        stop()
        move_back(prefixes, hub)
        finish()
        try:
            start(services, probe)
        except UpgradeError as second:
            raise UpgradeError(f"{error}. The previous version does not start either: {second}") from error
        loss = ". The attempt has stopped the notebook servers" if HUB in services else ""
        raise UpgradeError(f"{str(error).rstrip('.')}{loss}") from error
    finish()
    return [] if is_in_service else services
