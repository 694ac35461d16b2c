"""Build Nova server requests and parse server descriptions."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

from elasticluster.exceptions import FlavorError
from elasticluster.model import InstanceRequest, InstanceState, Json, NodeSpec
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.keys import drop_empty
from elasticluster.providers.common.tags import IMAGE, PREFIX, to_strings, to_tags

FIRST_INDEX_KEY = f"{PREFIX}first"
"""Metadata key for the offset of a create call's first server in ``request.names``."""

FLOATING_NETWORK_KEY = f"{PREFIX}floating"
"""Metadata key for the network that supplies the server's floating IP address."""

MANAGED_TAG = "elasticluster"
"""Tag on every server that ElastiCluster creates."""

USER_DATA_BYTES = 65535 // 4 * 3
"""Maximum user data size: 65535 characters after Base64 encoding (Compute API, "Create server")."""

_PACKAGES_GB = 10  # added to the image size if no disk size is specified

_STUCK_AFTER = timedelta(minutes=5)
"""A build with no progress for this long is reported as stuck; copying an image takes a few minutes."""

_INDEX_RE = re.compile(r".*-(\d+)", re.DOTALL)
_DELETING = frozenset({"deleting", "soft-deleting", "force-deleting"})
_TRANSITION_RE = re.compile(r"powering-o|suspending|resuming|pausing|unpausing|(un)?shelving|spawning")
_STATES = {
    "ACTIVE": InstanceState.RUNNING,
    "PASSWORD": InstanceState.RUNNING,
    "VERIFY_RESIZE": InstanceState.RUNNING,
    "MIGRATING": InstanceState.RUNNING,
    "SHUTOFF": InstanceState.STOPPED,
    "SUSPENDED": InstanceState.STOPPED,
    "PAUSED": InstanceState.STOPPED,
    "SHELVED": InstanceState.STOPPED,
    "SHELVED_OFFLOADED": InstanceState.STOPPED,
    "ERROR": InstanceState.ERROR,
    "DELETED": InstanceState.TERMINATED,
    "SOFT_DELETED": InstanceState.TERMINATED,
}
"""Instance states by Nova status (Compute API guide, "Server Concepts"). Any other status is pending."""


def build_server_args(
    request: InstanceRequest, common: Mapping[str, Any], first: int, count: int
) -> dict[str, Json]:
    """Build the ``create_server`` arguments for `count` servers, starting at index `first` of a request.

    Args:
        common: arguments shared by all servers of the request.
    """
    node = request.names[first] if count == 1 else ""
    tags = to_strings(replace(request.tags, batch=request.token, node=node))
    arguments = {
        **common,
        "name": f"{request.tags.name}-{node or request.spec.kind or 'node'}",
        "metadata": {**common.get("metadata", {}), **tags, FIRST_INDEX_KEY: str(first)},
        "min_count": 1,
        "max_count": count,
    }
    return drop_empty(arguments)


def uuid_tag(cluster: str) -> str:
    """Return the tag for a cluster's servers. Nova limits tags to 60 characters."""
    return f"{PREFIX}uuid={cluster}"


def batch_tag(token: str) -> str:
    return f"{PREFIX}batch={token}"


def get_boot_volume_size(spec: NodeSpec, flavor: Any, image: Any) -> int:
    """Return the boot volume size in GB, or 0 if the node boots from the flavor's disk.

    On most clouds, a flavor with a 0 GB disk requires a boot volume (Nova policy ``zero_disk_flavor``).
    """
    needed = max(image.min_disk or 0, -(-(image.virtual_size or 0) // 2**30))
    size = int(spec.extra.get("boot_disk_size") or 0)
    if not size and (spec.extra.get("boot_disk_type") or not flavor.disk):
        size = flavor.disk or needed + _PACKAGES_GB
    available = size or flavor.disk
    if needed > available:
        raise FlavorError(
            f"Image '{image.name}' needs a disk of {needed} GB, but "
            f"{'`boot_disk_size` is' if size else f'flavor {flavor.name!r} has'} {available} GB.",
            hint="Choose a larger flavor, or set `boot_disk_size`.",
        )
    return size


def to_machine(server: Any) -> Machine:
    """Convert an openstacksdk server, fetched with full details, to a :class:`Machine`."""
    metadata = server.metadata or {}
    state = _get_state(server)
    networks = server.addresses or {} if state is InstanceState.RUNNING else {}
    addresses = sorted((ip for network in networks.values() for ip in network), key=lambda ip: ip["version"])
    fixed = [ip for ip in addresses if ip.get("OS-EXT-IPS:type") != "floating"]
    # SSH is allowed over IPv4 if available, so a dual-stack node's global IPv6 address is unreachable.
    reachable = [ip for ip in fixed if ip["version"] == fixed[0]["version"]]
    public = [ip["addr"] for ip in addresses if ip not in fixed]
    public += [ip["addr"] for ip in reachable if ipaddress.ip_address(ip["addr"]).is_global]
    return Machine(
        id=str(server.id),
        state=state,
        tags=to_tags(metadata),
        public_ip=public[0] if public else None,
        private_ip=fixed[0]["addr"] if fixed else None,
        launch_index=_get_launch_index(server),
        reason=_get_reason(server, state),
        flavor=get_flavor_name(server),
        address_from=str(metadata.get(FLOATING_NETWORK_KEY) or ""),
        image=str(metadata.get(IMAGE) or ""),
        started_at=_get_start_time(server),
    )


def get_flavor_name(server: Any) -> str:
    """Return the name of a server's flavor, or its ID before microversion 2.47."""
    flavor = server.flavor or {}
    return str(flavor.get("original_name") or flavor.get("id") or "")


def _get_start_time(server: Any) -> float:
    """Return when a server was launched or last unshelved. Nova gives the time in UTC, without a zone."""
    try:
        return datetime.fromisoformat(server.launched_at).replace(tzinfo=UTC).timestamp()
    except (AttributeError, TypeError, ValueError):
        return 0


def _get_launch_index(server: Any) -> int:
    """Derive a server's launch index from its name.

    Nova shows the actual launch index only to administrators.
    """
    first = str((server.metadata or {}).get(FIRST_INDEX_KEY, ""))
    match = _INDEX_RE.fullmatch(server.name or "")
    offset = int(match[1]) - 1 if match and not to_tags(server.metadata or {}).node else 0
    return (int(first) if first.isdecimal() else 0) + max(offset, 0)


def build_boot_args(spec: NodeSpec, flavor: Any, image: Any) -> dict[str, Json]:
    """Return the arguments to boot from the image, or from a volume that is deleted with the server."""
    size = get_boot_volume_size(spec, flavor, image)
    if not size:
        return {"image_id": image.id}
    volume = {
        "boot_index": 0,
        "uuid": image.id,
        "source_type": "image",
        "destination_type": "volume",
        "volume_size": size,
        "delete_on_termination": True,
    }
    disk_type = spec.extra.get("boot_disk_type")
    return {"block_device_mapping": [{**volume, **({"volume_type": disk_type} if disk_type else {})}]}


def _get_state(server: Any) -> InstanceState:
    status, task = str(server.status), str(server.task_state or "")
    if task in _DELETING:
        return InstanceState.TERMINATED
    if _TRANSITION_RE.match(task):
        return InstanceState.PENDING
    return _STATES.get(status, InstanceState.PENDING)


def _get_reason(server: Any, state: InstanceState) -> str:
    if state is InstanceState.ERROR:
        return str((server.fault or {}).get("message", ""))
    changed = str(server.updated_at or "")
    stuck = changed and datetime.now(UTC) - datetime.fromisoformat(changed) >= _STUCK_AFTER
    if server.status != "BUILD" or not stuck:
        return ""
    return (
        f"stuck in {server.status}/{server.task_state} since {changed}; run `openstack server delete "
        f"{server.id}`, then `start` to recreate it"
    )
