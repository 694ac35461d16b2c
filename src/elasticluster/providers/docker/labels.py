"""Converts containers to instances, and their labels to tags."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from elasticluster.model import InstanceState
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.tags import PREFIX, to_tags

SSH_PORT = 22
_SHORT_ID_LENGTH = 12
_HOST = "127.0.0.1"
_STOPPED_EXIT_CODES = frozenset({0, 130, 137, 143})  # systemd was halted or killed
_INIT_FAILED = 255

_STATES = {
    "running": InstanceState.RUNNING,
    "restarting": InstanceState.PENDING,
    "paused": InstanceState.STOPPED,
    "removing": InstanceState.TERMINATED,
    "dead": InstanceState.TERMINATED,
}


def cluster_filter(cluster: str | None) -> dict[str, Any]:
    """Return a label filter for one cluster (by UUID) or for all clusters."""
    return {"label": [f"{PREFIX}uuid={cluster}" if cluster else f"{PREFIX}uuid"]}


def short_id(container: str) -> str:
    """Abbreviate a container ID as ``docker ps`` does. The engine accepts both forms."""
    return container[:_SHORT_ID_LENGTH]


def to_machine(summary: Mapping[str, Any]) -> Machine:
    state, reason = _parse_state(summary)
    running = state is InstanceState.RUNNING  # stopped containers may report stale addresses
    ports = (summary.get("Ports") or []) if running else []
    port = next((binding.get("PublicPort") for binding in ports if binding["PrivatePort"] == SSH_PORT), None)
    return Machine(
        id=short_id(summary["Id"]),
        state=state,
        tags=to_tags(summary["Labels"] or {}),
        public_ip=_HOST if port else None,
        private_ip=_get_cluster_address(summary) if running else None,
        ssh_port=port or SSH_PORT,
        reason=reason,
    )


def init_failed(summary: Mapping[str, Any]) -> bool:
    """Return whether init exited with status 255, as it does when inotify instances run out.

    The engine reports the same status for containers that were running when the engine or host crashed.
    """
    return summary["State"] == "exited" and _parse_exit_status(summary) == _INIT_FAILED


def _get_cluster_address(summary: Mapping[str, Any]) -> str | None:
    """Return the address on the network that the container was created with; users may connect others."""
    networks = (summary.get("NetworkSettings") or {}).get("Networks") or {}
    addresses: dict[str, str] = {
        name: net["IPAddress"] for name, net in networks.items() if net.get("IPAddress")
    }
    primary = (summary.get("HostConfig") or {}).get("NetworkMode", "")
    return addresses.get(primary) or next(iter(addresses.values()), None)


def _parse_state(summary: Mapping[str, Any]) -> tuple[InstanceState, str]:
    if summary["State"] == "created":  # must be an interrupted launch: an active one holds the cluster lock
        return InstanceState.ERROR, "the container was created but never started"
    if summary["State"] != "exited":
        return _STATES.get(summary["State"], InstanceState.ERROR), ""
    status = _parse_exit_status(summary)
    if status in _STOPPED_EXIT_CODES:
        return InstanceState.STOPPED, ""
    reason = f"the container's init process exited with status {status}"
    if status == _INIT_FAILED:
        reason += (
            "; if this happened at boot, the host has probably run out of inotify instances "
            "(fs.inotify.max_user_instances)"
        )
    return InstanceState.ERROR, reason


def _parse_exit_status(summary: Mapping[str, Any]) -> int:
    match = re.match(r"Exited \((\d+)\)", summary["Status"])
    return int(match[1]) if match else 0
