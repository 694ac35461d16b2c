"""What a client sends to the frontend, and what it accepts in return.

A record names programs, files and templates that the client would use, and the frontend's root can edit its
copy. Only the state in :data:`STATE` is therefore accepted, and only if its values are inert.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import fields, replace

from elasticluster._keys.masking import drop_secrets
from elasticluster.cluster._edits.fallback import follow
from elasticluster.exceptions import StateError
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    Json,
    ManagedAutoscaler,
    NodeRecord,
    NodeSpec,
    NodeState,
    RunRecord,
)
from elasticluster.naming import KIND_RE, NODE_NAME_RE, printable
from elasticluster.state import codec

STATE = (
    "nodes",
    "min_nodes",
    "ready",
    "timers",
    "ledger",
    "autoscale_history",
    "paused_by",
    "undelivered_limits",
    "unconfirmed_intervals",
    "image_builds",
)
"""The fields that the autoscaler and other clients change."""

_SHARED_SETTINGS = {
    "elastic": "elastic kinds",
    "limits": "limits",
    "secrets": "service secrets",
    "volumes": "volumes",
    "node_storage": "scratch space and buckets",
    "open_ports": "open ports",
}
_MAX_COUNT, _MAX_NUMBER = 2**20, 2**37  # the latter is within the range of `datetime`
_ADDRESS_RE = re.compile(r"[A-Za-z0-9:][A-Za-z0-9.:-]{0,252}")
_ID_RE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._:/@-]{0,254}")
_HOST_KEY_RE = re.compile(r"[a-z][a-z0-9@.-]{1,63} [A-Za-z0-9+/=]{1,8192}")
_TEMPLATE_RE = re.compile(r"\{(?=[{%#])")
_PORTS = range(1, 65536)


class RejectedError(StateError):
    """The frontend's record is invalid. The message is a clause that says why."""


def get_frontend(record: ClusterRecord) -> NodeRecord | None:
    """Return the node that has the authoritative record, if this one is a mirror."""
    return record.node(record.stored_on)


def as_authoritative(record: ClusterRecord) -> ClusterRecord:
    return replace(record, stored_on="")


def prepare_upload(record: ClusterRecord, name: str) -> ClusterRecord:
    """Return the record for the frontend, without anything that may hold the user's credentials."""
    return replace(
        as_authoritative(record),
        name=name,
        cloud=ComponentRef(type=record.cloud.type, section=record.cloud.section),
        login=replace(record.login, proxy_command=""),
        extra=drop_secrets(record.extra),
        kept_runs=(),
    )


def rebase(changed: ClusterRecord, mirror: ClusterRecord, remote: ClusterRecord) -> ClusterRecord:
    """Return the frontend's record with this client's changes, keeping the settings of other clients."""
    before, after = prepare_upload(mirror, remote.name), prepare_upload(changed, remote.name)
    edited = [
        field.name
        for field in fields(ClusterRecord)
        if field.name in STATE or getattr(before, field.name) != getattr(after, field.name)
    ]
    nodes = tuple(_keep_spec(node, mirror.node(node.name), remote.node(node.name)) for node in changed.nodes)
    rebased = replace(remote, **{name: getattr(after, name) for name in edited})
    return replace(rebased, nodes=nodes, runs=merge_runs(changed, mirror, remote))


def merge_runs(changed: ClusterRecord, mirror: ClusterRecord, remote: ClusterRecord) -> tuple[RunRecord, ...]:
    """Return this client's runs, and those of other clients, which a mirror never has."""
    ours = {run.name for run in (*mirror.runs, *changed.runs)}
    return (*(run for run in remote.runs if run.name not in ours), *changed.runs)


def differs_only_in_runs(record: ClusterRecord, mirror: ClusterRecord) -> bool:
    same_nodes = len(record.nodes) == len(mirror.nodes) and all(
        mirror.node(n.name) == n for n in record.nodes
    )
    return same_nodes and mirror == replace(
        record, nodes=mirror.nodes, runs=mirror.runs, kept_runs=mirror.kept_runs
    )


def _keep_spec(node: NodeRecord, mirrored: NodeRecord | None, remote: NodeRecord | None) -> NodeRecord:
    unchanged = mirrored and mirrored.spec == node.spec and mirrored.batch == node.batch
    return replace(node, spec=remote.spec) if unchanged and remote and remote.spec != node.spec else node


def list_differences(mirror: ClusterRecord, remote: ClusterRecord) -> list[str]:
    """Name the settings that differ, and with which this client would launch different nodes."""
    return [
        label for name, label in _SHARED_SETTINGS.items() if getattr(mirror, name) != getattr(remote, name)
    ]


def decode(document: Json) -> ClusterRecord:
    try:
        return codec.decode(document, "it")
    except StateError as error:
        raise RejectedError(error.message.rstrip(".")[:500]) from error
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError, RecursionError) as error:
        raise RejectedError("it is malformed") from error


def accept(mirror: ClusterRecord, remote: ClusterRecord) -> ClusterRecord:
    """Return the mirror with the state of the frontend's record.

    Raises:
        RejectedError: the state contains a value that no client or autoscaler writes.
    """
    frontend = get_frontend(mirror)
    if remote.uuid != mirror.uuid:
        raise RejectedError("it belongs to another cluster")
    if not (frontend and (theirs := remote.node(frontend.name)) and theirs.staying):
        raise RejectedError("it lacks the frontend")
    for node in remote.nodes:
        for field in _find_invalid_fields(node, mirror.node(node.name)):
            raise RejectedError(f"node {printable(node.name[:63])} has an invalid {field}")
    blank = replace(mirror, nodes=())
    nodes = [
        replace(node, spec=NodeSpec(kind="", image_id="", image_user="", flavor="")) for node in remote.nodes
    ]
    state = codec.encode(replace(remote, nodes=tuple(nodes)))["cluster"]
    document = codec.encode(blank)
    document["cluster"] |= {name: _defuse(state[name], name) for name in STATE}
    clean = decode(document)
    accepted = (
        replace(_with_latest_check(node, mirror, clean), spec=find_spec(mirror, original.kind, node.name))
        for node, original in zip(clean.nodes, remote.nodes, strict=True)
    )
    # The connection has just proved the frontend's identity and address.
    proven = replace(frontend, state=theirs.state, failure=(clean.node(frontend.name) or frontend).failure)
    result = replace(clean, nodes=tuple(accepted)).with_nodes(proven)
    kinds = tuple(dict.fromkeys([*mirror.kinds, *(node.kind for node in result.nodes)]))
    result = replace(result, kinds=kinds, autoscaler=_accept_expiry(mirror.autoscaler, remote.autoscaler))
    return follow(result, remote)


def _with_latest_check(node: NodeRecord, mirror: ClusterRecord, remote: ClusterRecord) -> NodeRecord:
    """Return a node of the frontend's record with the findings of a pause that reached only the mirror."""
    ours, uptime = mirror.node(node.name), remote.ledger.uptime
    since = uptime.since.get(node.name) if uptime else None
    is_paused = ours and ours.instance_id == node.instance_id and ours.state is NodeState.PAUSED
    if not (ours and is_paused and since and ours.uploads_checked > since):
        return node
    return replace(
        node,
        pending_uploads=ours.pending_uploads,
        reported_uploads=ours.reported_uploads,
        uploads_checked=ours.uploads_checked,
        unsaved_paths=ours.unsaved_paths,
    )


def _accept_expiry(
    ours: ManagedAutoscaler | None, theirs: ManagedAutoscaler | None
) -> ManagedAutoscaler | None:
    """Another client may have renewed the identity."""
    if not (ours and ours.identity and theirs and theirs.identity):
        return ours
    return replace(
        ours, identity=replace(ours.identity, expires=_defuse(theirs.identity.expires, "autoscaler"))
    )


def find_spec(mirror: ClusterRecord, kind: str, name: str = "") -> NodeSpec:
    """Return this client's launch settings for a node. Without any, it can be listed and destroyed only."""
    known = mirror.node(name)
    if known and known.kind == kind:
        return known.spec
    if kind in mirror.elastic:
        return mirror.elastic[kind].spec
    user = next((spec.image_user for spec in mirror.specs), "")
    unknown = NodeSpec(kind=kind, image_id="", image_user=user, flavor="")
    return next((node.spec for node in reversed(mirror.of_kind(kind))), unknown)


def _find_invalid_fields(node: NodeRecord, known: NodeRecord | None) -> Iterator[str]:
    """Check the values that end up in command lines, inventories and known-hosts files."""
    checks: dict[str, tuple[re.Pattern[str], list[str | None]]] = {
        "name": (NODE_NAME_RE, [node.name]),
        "kind": (KIND_RE, [node.kind]),
        "instance ID": (_ID_RE, [node.instance_id]),
        "request token": (_ID_RE, [node.batch]),
        "address": (_ADDRESS_RE, [node.public_ip, node.private_ip]),
        "host key": (_HOST_KEY_RE, [*node.host_keys]),
    }
    for label, (pattern, values) in checks.items():
        if not all(value is None or pattern.fullmatch(value) for value in values):
            yield label
    if node.ssh_port not in _PORTS:
        yield "SSH port"
    if node.untagged and not (known and known.untagged and known.instance_id == node.instance_id):
        yield "instance ID"  # its ownership could not be checked before deleting it


def _defuse(value: Json, where: str) -> Json:
    """Check the numbers in a document, and remove control characters and template syntax from its text."""
    if isinstance(value, Mapping):
        return {_defuse(key, where): _defuse(item, where) for key, item in value.items()}
    if isinstance(value, list):
        return [_defuse(item, where) for item in value]
    if isinstance(value, str):
        return _TEMPLATE_RE.sub("{ ", "\n".join(map(printable, value.split("\n"))))
    limit = _MAX_COUNT if isinstance(value, int) else _MAX_NUMBER
    if value is not None and not -limit < value < limit:
        raise RejectedError(f"a number in `{where}` is out of range")
    return value
