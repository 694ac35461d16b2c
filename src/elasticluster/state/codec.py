"""Convert cluster records to and from JSON documents.

A document has the form ``{"version": N, "cluster": {…}}``, with one key per record field. Decoding rejects
missing, unknown and mistyped fields, so that no data is silently lost. Adding, removing or changing a field
requires a new entry in :data:`MIGRATIONS`, except that an unreleased version can still gain fields.
"""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import fields, is_dataclass
from enum import StrEnum
from functools import cache, partial
from math import isfinite
from typing import Any, TypeAlias, cast, get_type_hints

from elasticluster._util.decoding import TYPE_NAMES, Decoders, WrongTypeError
from elasticluster.exceptions import StateError
from elasticluster.model import ClusterRecord, Interval, Json, KindHistory, RunRecord, VolumeSpec
from elasticluster.naming import printable
from elasticluster.state.added_fields import ADDITIONS, FIRST_OPEN_VERSION, add_fields, remove_fields

Migration: TypeAlias = Callable[[dict[str, Json]], dict[str, Json]]
"""Upgrades the ``cluster`` object of a document by one version."""


def _to_version_2(cluster: dict[str, Json]) -> dict[str, Json]:
    """Add ``start_failure``. Version 2 also introduces the ``leaving`` node state."""
    return {**cluster, "start_failure": "keep"}


def _to_version_3(cluster: dict[str, Json]) -> dict[str, Json]:
    """Add scaling, spending limits and cost tracking, all disabled."""
    deadlines = dict.fromkeys(("expires", "term", "template_lifetime", "budget_deadline"))
    return {
        **cluster,
        "elastic": {},
        "limits": {"lifetime": None, "pause_when_idle": None, "budget": None, "hourly_costs": {}},
        "timers": {**deadlines, "coordinator": "", "installed": []},
        "ledger": {"prices": {}, "meters": {}, "spent": 0, "incomplete": False, "upper_bound": False},
    }


def _to_version_4(cluster: dict[str, Json]) -> dict[str, Json]:
    """Move the engine's state from ``extra`` to fields. A value of another type is the user's, and stays."""
    nodes, kinds = cluster.get("nodes"), cluster.get("elastic")
    if isinstance(nodes, list):
        cluster = {**cluster, "nodes": [*map(_upgrade_spec, nodes)]}
    if isinstance(kinds, dict):
        cluster = {**cluster, "elastic": {name: _upgrade_spec(kind) for name, kind in kinds.items()}}
    return _move_extra(
        cluster,
        ("cloud_account", "", None),
        ("home_server", None, None),
        ("volumes", [], lambda texts: [plain(VolumeSpec.parse(str(text))) for text in texts]),
        ("adopted", False, None),
        ("bake", False, None),
        ("pending_edits", [], None),
        ("former_groups", {}, None),
        (
            "autoscale_history",
            {},
            lambda kinds: {kind: plain(KindHistory(**kinds[kind])) for kind in {**kinds}},
        ),
        ("paused_by", "", None),
        ("undelivered_limits", [], None),
        (
            "unconfirmed_intervals",
            [],
            lambda rows: [plain(Interval(start=a, end=b, hourly=c)) for a, b, c in rows],
        ),
        ("runs", [], lambda runs: [plain(RunRecord(**run)) for run in runs]),
    )


def _upgrade_spec(owner: Json) -> Json:
    match owner:
        case {"spec": {"extra": dict(extra)} as spec}:
            extra = dict(extra)
            moved = {"host": extra.pop("existing_host", ""), "volume_zone": extra.pop("volume_zone", "")}
            return {**owner, "spec": {**spec, "extra": extra, **moved}}
    return owner  # the decoder reports it


def _move_extra(
    cluster: dict[str, Json], *keys: tuple[str, Json, Callable[[Json], Json] | None]
) -> dict[str, Json]:
    """Turn each ``(key, default, conversion)`` of ``extra`` into the field of the same name."""
    extra, hints = cluster.get("extra"), get_type_hints(ClusterRecord)
    upgraded = {**cluster, **{key: default for key, default, _ in keys}}
    if isinstance(extra, dict):
        upgraded["extra"] = extra = dict(extra)
        for key, _, convert in keys:
            with contextlib.suppress(KeyError, TypeError, ValueError, WrongTypeError):
                value = convert(extra[key]) if convert else extra[key]
                _DECODERS[hints[key]](value, key)
                upgraded[key] = value
                del extra[key]
    return upgraded


def _to_version_5(cluster: dict[str, Json]) -> dict[str, Json]:
    """Add the managed autoscaler, the nodes' markets, and the fields that are optional in version 4."""
    upgraded = {"former_users": {}, **cluster, "node_storage": {}, "autoscaler": None, "stored_on": ""}
    upgraded["open_ports"] = None
    if isinstance(ledger := cluster.get("ledger"), dict):
        upgraded["ledger"] = {"uptime": None, **ledger}
    if isinstance(nodes := cluster.get("nodes"), list):
        upgraded["nodes"] = [{**node, "market": ""} if isinstance(node, dict) else node for node in nodes]
    return upgraded


MIGRATIONS: tuple[Migration, ...] = (
    _to_version_2,
    _to_version_3,
    _to_version_4,
    _to_version_5,
    *(partial(add_fields, version) for version in ADDITIONS),
)
"""Migrations in order, starting with version 1 to 2."""

CURRENT_VERSION = 1 + len(MIGRATIONS)

_VERSION_LIMIT = 1 << 31  # larger integers may be too long to print

_DECODERS = Decoders(exact=True)


def encode(cluster: ClusterRecord, version: int = CURRENT_VERSION) -> dict[str, Json]:
    """Return a record's document. An earlier `version` lacks the fields that have been added since."""
    try:
        encoded = plain(cluster, "cluster")
    except TypeError as exc:
        raise StateError(
            f"Cluster `{cluster.name}` cannot be stored: {exc}.",
            hint="Use only strings, numbers, lists and dictionaries.",
        ) from exc
    remove_fields(version, encoded)
    return {"version": version, "cluster": encoded}


def decode(document: Json, source: str) -> ClusterRecord:
    version = read_version(document, source)
    cluster = document.get("cluster")
    first = version - 2 if version >= FIRST_OPEN_VERSION else version - 1  # repeat its own migration
    try:
        for migrate in MIGRATIONS[first:] if isinstance(cluster, dict) else ():
            cluster = migrate(cluster)
        record = cast("ClusterRecord", _DECODERS[ClusterRecord](cluster, "cluster"))
    except WrongTypeError as exc:
        raise corrupt(source, str(exc)) from exc
    duplicates = [name for name, count in Counter(node.name for node in record.nodes).items() if count > 1]
    if duplicates:
        raise corrupt(source, f"duplicate node name {duplicates[0]}")
    return record


def read_version(document: Json, source: str) -> int:
    """Return a document's version; raise StateError if it is invalid or too new."""
    version = document.get("version") if type(document) is dict else None
    if type(version) is not int or not 1 <= version < _VERSION_LIMIT:
        if type(version) in (str, float):
            raise corrupt(source, f"version: expected an integer, found {TYPE_NAMES[type(version)]}")
        raise corrupt(source, "the version field is missing or invalid")
    if version > CURRENT_VERSION:
        raise StateError(
            f"{source} was written by a newer version of ElastiCluster "
            f"(state version {version}; the latest supported is {CURRENT_VERSION}).",
            hint="Upgrade ElastiCluster to manage this cluster.",
        )
    return version


class CorruptStateError(StateError):
    """Stored state is damaged."""


def corrupt(source: str, problem: str) -> StateError:
    return CorruptStateError(
        f"{source} is corrupt: {printable(' '.join(problem.split()))}.",
        hint="Restore the file from a backup. If you have none, move the file elsewhere; "
        "the cluster's instances will keep running without a local record.",
    )


def plain(value: Any, where: str = "value") -> Json:
    """Convert a record or field to JSON-compatible data; `where` is its path, for error messages.

    Raises:
        TypeError: the value is not JSON-serializable.
    """
    if isinstance(value, StrEnum):
        return value.value
    if value is None or isinstance(value, bool | int | str) or (isinstance(value, float) and isfinite(value)):
        return value
    if isinstance(value, list | tuple):
        return [plain(item, f"{where}[{getattr(item, 'name', index)}]") for index, item in enumerate(value)]
    if isinstance(value, Mapping):
        return {_check_key(key, where): plain(item, f"{where}.{key}") for key, item in value.items()}
    if is_dataclass(value):
        names = _field_names(cast("type", type(value)))
        return {name: plain(getattr(value, name), f"{where}.{name}") for name in names}
    label = value if isinstance(value, float) else f"a value of type '{type(value).__name__}'"
    raise TypeError(f"{where}: {label} cannot be written as JSON")


def _check_key(key: Any, where: str) -> str:
    if isinstance(key, str):
        return key
    raise TypeError(f"{where}: the key {key!r} is not a string")


@cache
def _field_names(kind: type) -> tuple[str, ...]:
    return tuple(field.name for field in fields(kind))
