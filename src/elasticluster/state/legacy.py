"""Convert ElastiCluster 1.x state files (up to 1.3) to cluster records.

These files contain no UUID, node states or providers. The UUID is derived deterministically from the file,
and the providers are looked up in the configuration by template name.
"""

from __future__ import annotations

import base64
import binascii
import getpass
import hashlib
import hmac
import ipaddress
import json
import socket
import uuid
from collections.abc import Iterable, Mapping, Sequence
from math import isfinite
from pathlib import Path
from typing import Any

from elasticluster.model import ClusterRecord, ComponentRef, Json, Login, NodeRecord, NodeSpec, NodeState
from elasticluster.state.codec import corrupt

_UUID_NAMESPACE = uuid.UUID("5b2d9a4e-8f0c-4c55-9c0f-2a6f0e5a3d11")  # arbitrary, but must not change
_SSH_PORT = 22
_PRIVATE_NETWORKS = tuple(
    ipaddress.ip_network(net)
    for net in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7", "fe80::/10")
)
_UNDERSCORED = ("user_key_name", "user_key_public", "user_key_private")  # once stored with a "_" prefix
_SPEC_KEYS = ("image", "image_id", "image_user", "image_userdata", "flavor", "security_group")
_CONNECTION_KEYS = ("instance_id", "ips", "preferred_ip", "ip_public", "ip_private", "ssh_proxy_command")
_NODE_KEYS = frozenset(
    {"name", "kind", "cluster_name", "extra", *_SPEC_KEYS, *_CONNECTION_KEYS, *_UNDERSCORED}
)


def is_original(document: Json) -> bool:
    """Return whether a document looks like version 1.x state."""
    return isinstance(document, dict) and "version" not in document and {"name", "nodes"} <= document.keys()


def to_record(document: Mapping[str, Json], known_hosts: str, source: str) -> ClusterRecord:
    """Build a record from a version 1.x document and the contents of its known-hosts file."""
    try:
        return _convert_cluster(document, known_hosts, source)
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError, RecursionError) as exc:
        raise corrupt(source, f"invalid cluster data ({type(exc).__name__})") from exc


def _convert_cluster(document: Mapping[str, Json], known_hosts: str, source: str) -> ClusterRecord:
    data = _normalize_keys(document)
    name, extra = _as_str(data.get("name")), _as_dict(data.get("extra"))
    kinds = _nodes_by_kind(data, source)
    paused = _as_dict(data.get("paused_nodes"))
    nodes = tuple(
        _convert_node(kind, node, paused, known_hosts) for kind, group in kinds.items() for node in group
    )
    first = next((node for group in kinds.values() for node in group), {})
    return ClusterRecord(
        uuid=_derive_uuid(name, nodes, source),
        name=name,
        template=_as_str(data.get("template")) or name,
        cloud=ComponentRef(type=""),
        setup=ComponentRef(type=""),
        login=_convert_login(data, _as_dict(extra.pop("login", None)), first),
        kinds=tuple(kinds),
        nodes=nodes,
        min_nodes=_min_nodes(kinds),
        ssh_to=_as_str(data.get("ssh_to")),
        start_timeout=_as_float(data.get("start_timeout"), 600),
        extra=_to_json(extra)
        | {
            "availability_zone": _as_str(data.get("availability_zone")),
            "thread_pool_max_size": int(_as_float(data.get("thread_pool_max_size"), 10)),
        },
    )


def _derive_uuid(name: str, nodes: Iterable[NodeRecord], source: str) -> str:
    """Derive a stable UUID from the cluster name and instance IDs.

    If there are no instances, the host, user and directory distinguish clusters with the same name.
    """
    instance_ids = sorted(node.instance_id for node in nodes if node.instance_id)
    place = (
        [] if instance_ids else [socket.gethostname(), getpass.getuser(), str(Path(source).parent.absolute())]
    )
    return str(uuid.uuid5(_UUID_NAMESPACE, json.dumps([name, *instance_ids, *place])))


def _nodes_by_kind(data: Mapping[str, Json], source: str) -> dict[str, list[dict[str, Json]]]:
    stored = data.get("nodes")
    if not isinstance(stored, dict):
        raise corrupt(source, "`nodes` must map node kinds to lists of nodes")
    kinds: dict[str, list[dict[str, Json]]] = {}
    for kind, nodes in stored.items():
        for number, node in enumerate(nodes if isinstance(nodes, list) else [None]):
            if not isinstance(node, dict) or not _as_str(node.get("name")):
                raise corrupt(source, f"node {number} of kind {kind} is not a mapping with a name")
        kinds[str(kind)] = [_normalize_keys(node) for node in nodes]
    return kinds


def _convert_node(
    kind: str, data: Mapping[str, Json], paused: Mapping[str, Json], known_hosts: str
) -> NodeRecord:
    name = _as_str(data.get("name"))
    instance_id = _instance_id(data.get("instance_id")) or _instance_id(
        _as_dict(paused.get(name)).get("instance_id")
    )
    is_paused = name in paused
    found = [] if is_paused or not instance_id else _addresses(data)
    public, private, port = _select_addresses(found, data)
    state = NodeState.RUNNING if instance_id else NodeState.PLANNED
    extra = _extra_attributes(data) | _as_dict(data.get("extra"))
    return NodeRecord(
        name=name,
        spec=NodeSpec(
            kind=kind,
            image_id=_as_str(data.get("image_id") or data.get("image")),
            image_user=_as_str(data.get("image_user")),
            flavor=_as_str(data.get("flavor")),
            security_group=_as_str(data.get("security_group")) or "default",
            image_userdata=_as_str(data.get("image_userdata")),
            extra=_to_json({key: extra[key] for key in extra if key not in ("login", "min_num")}),
        ),
        state=NodeState.PAUSED if is_paused and instance_id else state,
        instance_id=instance_id,
        public_ip=public,
        private_ip=private,
        ssh_port=port,
        host_keys=_host_keys(known_hosts, name, found),
    )


def _extra_attributes(data: Mapping[str, Json]) -> dict[str, Json]:
    """Return a node's provider-specific scalar attributes, skipping pickled objects."""
    return {
        key: value
        for key, value in data.items()
        if key not in _NODE_KEYS and not key.startswith("_") and isinstance(value, str | int | float)
    }


def _instance_id(value: Json) -> str | None:
    """Return an instance ID as a string. Azure IDs were stored as [group, name]."""
    if isinstance(value, list):
        return "/".join(_as_str(part) for part in value) or None
    return _as_str(value) or None


def _convert_login(data: Mapping[str, Json], login: Mapping[str, Json], node: Mapping[str, Json]) -> Login:
    """Read the login settings from the cluster, its ``login`` section or its first node, in that order."""

    def value(name: str) -> str:
        return next(filter(None, (_as_str(place.get(name)) for place in (data, login, node))), "")

    return Login(
        user_key_name=value("user_key_name") or "elasticluster-key",
        user_key_public=value("user_key_public"),
        user_key_private=value("user_key_private"),
        image_sudo=_as_str(login.get("image_sudo"), "true").lower() in ("true", "yes", "on", "1"),
        image_user_sudo=_as_str(login.get("image_user_sudo")) or "root",
        proxy_command=value("ssh_proxy_command"),
        probe_timeout=_as_float(data.get("ssh_probe_timeout"), 5),
    )


def _min_nodes(kinds: Mapping[str, Sequence[Mapping[str, Json]]]) -> dict[str, int]:
    """Return the minimum node count for each kind that specifies one."""
    minimums = {}
    for kind, nodes in kinds.items():
        counts = [_as_float(_as_dict(node.get("extra")).get("min_num"), -1) for node in nodes]
        if counts and counts[0] >= 0:
            minimums[kind] = min(int(counts[0]), len(nodes))
    return minimums


# -- addresses and host keys -----------------------------------------------------------------------


def _addresses(data: Mapping[str, Json]) -> list[tuple[str, int]]:
    """Return a node's SSH (host, port) pairs, with the preferred address first."""
    stored = data.get("ips")
    ips = stored if isinstance(stored, list) else [stored]
    texts = [data.get("preferred_ip"), *ips, data.get("ip_public"), data.get("ip_private")]
    return list(dict.fromkeys(_parse_address(text) for text in texts if isinstance(text, str) and text))


def _parse_address(text: str) -> tuple[str, int]:
    """Parse ``HOST``, ``HOST:PORT``, ``V6`` or ``[V6]:PORT`` into ``(host, port)``."""
    if text.startswith("["):
        host, _, port = text[1:].partition("]")
        port = port.removeprefix(":")
    elif text.count(":") == 1:
        host, _, port = text.partition(":")
    else:
        host, port = text, ""
    return host, int(port) if port.isdecimal() else _SSH_PORT


def _select_addresses(
    addresses: Sequence[tuple[str, int]], data: Mapping[str, Json]
) -> tuple[str | None, str | None, int]:
    """Return the public address, private address and SSH port.

    The preferred address is known to work. If that address is private, the public addresses are dropped so
    that they do not take precedence.
    """
    named = {_parse_address(text)[0] for text in (data.get("ip_private"),) if isinstance(text, str)}
    private = [address for address in addresses if address[0] in named or _is_private(address[0])]
    public = [address for address in addresses if address not in private]
    if data.get("preferred_ip") and private and addresses[0] in private:
        public = []
    used = (public or private or [("", _SSH_PORT)])[0]
    return (public[0][0] if public else None, private[0][0] if private else None, used[1])


def _is_private(host: str) -> bool:
    try:
        address = ipaddress.ip_address(host.partition("%")[0])
    except ValueError:
        return False  # a host name
    return any(address in net for net in _PRIVATE_NETWORKS)


def _host_keys(known_hosts: str, name: str, addresses: Iterable[tuple[str, int]]) -> tuple[str, ...]:
    """Return the ``"TYPE BASE64"`` keys of a node in a known-hosts file, found by name or address."""
    hosts = {name, *(host if port == _SSH_PORT else f"[{host}]:{port}" for host, port in addresses)}
    found = []
    for line in known_hosts.splitlines():
        match line.split():
            case [names, kind, key, *_] if names[0] not in "#@" and _matches_host(names, hosts):
                found.append(f"{kind} {key}")
    return tuple(dict.fromkeys(found))


def _matches_host(names: str, hosts: Iterable[str]) -> bool:
    """Return whether the host field of a known-hosts line, plain or hashed, matches any given host."""
    if not names.startswith("|"):
        return not set(names.split(",")).isdisjoint(hosts)
    try:
        _, _, salt, digest = names.split("|")
        key, expected = base64.b64decode(salt), base64.b64decode(digest)
    except (ValueError, binascii.Error):
        return False
    return any(hmac.digest(key, place.encode(), hashlib.sha1) == expected for place in hosts)


# -- type coercion ----- ----------------------------------------------------------------------------


def _normalize_keys(data: Mapping[str, Json]) -> dict[str, Json]:
    """Strip the leading underscore that early versions added to some keys."""
    older = {name: data[f"_{name}"] for name in _UNDERSCORED if f"_{name}" in data}
    return older | {str(key): value for key, value in data.items()}


def _as_dict(value: Json) -> dict[str, Json]:
    return dict(value) if isinstance(value, dict) else {}


def _as_str(value: Json, default: str = "") -> str:
    return str(value) if isinstance(value, str | int | float) else default


def _as_float(value: Json, default: float) -> float:
    try:
        number = float(value)
    except (TypeError, ValueError):
        return default
    return number if isfinite(number) else default


def _to_json(value: Any) -> Any:
    """Convert a value to JSON-compatible data; dates and other unsupported types become strings."""
    if isinstance(value, dict):
        return {str(key): _to_json(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_to_json(item) for item in value]
    if value is None or isinstance(value, bool | int | str) or (isinstance(value, float) and isfinite(value)):
        return value
    return str(value)
