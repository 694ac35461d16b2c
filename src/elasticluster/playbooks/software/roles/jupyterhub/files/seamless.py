# ruff: noqa: INP001 - runs on nodes
"""Put upgraded copies into service without the restart that ``switch.py`` needs.

While a handover is unfinished, ``SNAPSHOT`` contains ``HANDOVER``. The hub may then be running from the
copies, so the next run must neither delete them nor stop the hub.
"""

from __future__ import annotations

import contextlib
import os
import shlex
from collections.abc import Collection, Iterator
from pathlib import Path

from elasticluster.playbooks.nodelib import poll, run
from elasticluster.playbooks.software.roles.jupyterhub.files.switch import (
    CADDY,
    HUB,
    SNAPSHOT,
    TIMEOUT,
    UpgradeError,
    call,
    finish,
    get_new,
    get_old,
    move_copies,
    query_service,
    read_cause,
)

HANDOVER = SNAPSHOT / "handover"  # also in auto-update.sh
SUCCESSOR = Path("/run/elasticluster-hub-successor")  # also in jupyterhub.service.j2
SUCCESSOR_ARGUMENTS = (
    "/etc/jupyterhub/elasticluster_hub/handover.py",
    "--config=/etc/jupyterhub/jupyterhub_config.py",
)
STANDBY = "jupyterhub-https-standby.service"
STANDBY_PROPERTIES = (  # as in jupyterhub-https.service.j2
    *("Type=notify", "DynamicUser=yes", "User=jupyterhub-https", "AmbientCapabilities=CAP_NET_BIND_SERVICE"),
    *("StateDirectory=jupyterhub-https", "StateDirectoryMode=0700"),
    "Environment=HOME=/var/lib/jupyterhub-https",
    f"RuntimeMaxSec={3 * TIMEOUT}",  # in case this program is killed
)


def needs_migration(hub: Path) -> bool:
    """Return whether the new JupyterHub has another database schema, which the two cannot share."""

    def list_migrations(prefix: Path) -> set[str]:
        paths = prefix.glob("lib/python*/site-packages/jupyterhub/alembic/versions/*.py")
        return {path.name for path in paths}

    return get_new(hub).exists() and list_migrations(get_new(hub)) != list_migrations(hub)


def begin_handover() -> None:
    """Create the snapshot and its marker in one step, because the snapshot alone calls for a restart."""
    partial = SNAPSHOT.with_suffix(".partial")
    partial.mkdir(mode=0o700, exist_ok=True)
    (partial / HANDOVER.name).touch()
    partial.rename(SNAPSHOT)
    os.sync()  # also so that moving the files takes no time


def has_taken_over(prefixes: Collection[Path]) -> bool:
    """Return whether the hub runs from the copies, or did so when an earlier run began to move them."""
    if not poll(lambda: query_service(HUB, "ActiveState") not in ("reloading", ""), TIMEOUT, delay=1):
        raise UpgradeError(f"{HUB} did not finish reloading within {TIMEOUT} seconds")
    root = f"/proc/{query_service(HUB, 'MainPID')}/root"
    for prefix in prefixes:
        with contextlib.suppress(FileNotFoundError):  # it has no copy, or the hub is not running
            if get_old(prefix).exists() or get_new(prefix).samefile(f"{root}{prefix}"):
                return True
    return False


def end_handover(prefixes: Collection[Path]) -> bool:
    """Move the copies into place if the new hub has taken over, and return whether it has."""
    if is_new := has_taken_over(prefixes):
        move_copies(prefixes)
    finish()
    return is_new


def hand_over(prefixes: Collection[Path], hub: Path) -> None:
    """Start a hub that alone sees the copies in place of the originals. Move them once it has taken over.

    Raises:
        UpgradeError: the new hub has failed, or the old one is in use. The files are unchanged,
            unless `HANDOVER` still exists.
    """
    commands = [["mount", "--bind", str(get_new(prefix)), str(prefix)] for prefix in prefixes]
    commands.append(["exec", f"{hub}/bin/python", "-I", *SUCCESSOR_ARGUMENTS])
    invocation = query_service(HUB, "InvocationID")
    begin_handover()
    SUCCESSOR.touch(mode=0o600)
    try:
        SUCCESSOR.write_text("\n".join(shlex.join(command) for command in commands))
        if not run("systemctl", "reload", HUB, timeout=2 * TIMEOUT).error:
            move_copies(prefixes)
            finish()
        elif not end_handover(prefixes):  # the reload goes on if systemctl is killed
            raise UpgradeError(f"the new version exited: {read_cause(invocation)}")
    finally:
        SUCCESSOR.unlink()


@contextlib.contextmanager
def keep_port_open(caddy: Path) -> Iterator[None]:
    """Run a second Caddy during the block. Processes of one user can share the port."""
    if run("systemctl", "is-active", CADDY).error:
        yield
        return
    options = [f"--unit={STANDBY}", "--collect", *(f"--property={text}" for text in STANDBY_PROPERTIES)]
    call("systemd-run", *options, f"{caddy}/bin/caddy", "run", "--config=/etc/jupyterhub/https/caddy.json")
    try:
        yield
    finally:
        call("systemctl", "stop", STANDBY)
