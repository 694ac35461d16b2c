# ruff: noqa: INP001 - runs on nodes
"""Put upgraded copies into service without the restart that ``switch.py`` needs."""

from __future__ import annotations

import contextlib
import os
import shlex
from collections.abc import Collection, Iterator
from pathlib import Path

from elasticluster.playbooks.nodelib import run
from elasticluster.playbooks.software.roles.jupyterhub.files.switch import (
    CADDY,
    HUB,
    TIMEOUT,
    UpgradeError,
    call,
    finish,
    get_new,
    move_forward,
    query_service,
    read_cause,
)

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


def hand_over(prefixes: Collection[Path], hub: Path) -> None:
    """Start a hub that alone sees the copies in place of the originals. Move them once it has taken over.

    Raises:
        UpgradeError: the new hub has failed, or the old one is in use. The files are unchanged.
    """
    commands = [["mount", "--bind", str(get_new(prefix)), str(prefix)] for prefix in prefixes]
    commands.append(["exec", f"{hub}/bin/python", "-I", *SUCCESSOR_ARGUMENTS])
    invocation = query_service(HUB, "InvocationID")
    os.sync()  # so that moving the files takes no time
    SUCCESSOR.touch(mode=0o600)
    try:
        SUCCESSOR.write_text("\n".join(shlex.join(command) for command in commands))
        if run("systemctl", "reload", HUB, timeout=2 * TIMEOUT).error:
            raise UpgradeError(f"the new version exited: {read_cause(invocation)}")
    finally:
        SUCCESSOR.unlink()
    move_forward(prefixes, hub)
    finish()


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
