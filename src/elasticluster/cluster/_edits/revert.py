"""Return a record to the settings that worked, except for revoked access and smaller sizes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from elasticluster.cluster._edits.access import ACCOUNT_VARIABLES, revoke_buckets, revoke_variables
from elasticluster.config import tables
from elasticluster.config.backup import merge_backup
from elasticluster.config.former_users import find_former_users
from elasticluster.engine.removal.losses import find_former_groups
from elasticluster.engine.scaling.service import is_managed
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    ElasticKind,
    Json,
    NodeSettings,
    NodeStorage,
    WaitingEdit,
)
from elasticluster.state.codec import plain

GROUPS, VARIABLES = "groups", "environment_vars"

_IMMEDIATE_KEYS = {
    key.name
    for key in (*tables.CLUSTER_KEYS, *tables.LIMIT_KEYS, *tables.KIND_KEYS)
    if key.name not in ("login", "setup") and key not in tables.BACKUP_KEYS
} | {"ssh_from"}
"""The keys that are in force before setup begins, or that do not affect new nodes."""

_AUTOSCALER_KEYS = {key.name for key in tables.AUTOSCALER_KEYS} - {tables.BAKE_WORKERS.name}
_SCALING_KEYS = {"scale_down_after", tables.BAKE_WORKERS.name, *_AUTOSCALER_KEYS}
"""Likewise, but they need an elastic kind."""


def is_same(first: object, second: object) -> bool:
    """Compare settings as they are stored, which turns tuples into lists."""
    try:
        return first == second or plain(first) == plain(second)
    except TypeError:
        return False


def get_by_kind(setup: ComponentRef, name: str) -> Mapping[str, Json]:
    """Return the groups or variables of each node kind. Other setup providers may have neither."""
    values = setup.args.get(name)
    return values if isinstance(values, Mapping) else {}


def set_aside(record: ClusterRecord, working: NodeSettings, *, failed: bool) -> ClusterRecord:
    """Return the record with the `working` settings, and with its own as the waiting edit.

    If the edit has `failed`, some nodes may have its users, groups, mounts and backups, so these count as
    removed. Its users' UIDs are not stored, because a UID may be the very reason for the failure.
    """
    held = hold_back(record, working, keep_sizes=not failed)
    if failed:
        storage = {**dict.fromkeys(record.node_storage, NodeStorage()), **held.node_storage}
        held = replace(held, node_storage=storage, backup=merge_backup(record.backup, held.backup))
    waiting = WaitingEdit(settings=record.node_settings, failed=failed)
    reverted = switch_settings(record.with_settings(working), held)
    if failed:
        undone = switch_settings(record, held)
        former_users = {**dict.fromkeys(undone.former_users), **reverted.former_users}
        reverted = replace(undone, former_users=former_users)
    return replace(reverted, waiting_edit=waiting)


def switch_settings(record: ClusterRecord, settings: NodeSettings) -> ClusterRecord:
    """Return the record with other settings, and with a note of the users and groups that these remove."""
    return replace(
        record.with_settings(settings),
        former_users=find_former_users(record, settings.setup),
        former_groups=find_former_groups(record, get_by_kind(settings.setup, GROUPS)),
    )


def hold_back(record: ClusterRecord, working: NodeSettings, *, keep_sizes: bool) -> NodeSettings:
    """Return the `working` settings, plus the record's edits that revoke access or lower a size.

    Args:
        keep_sizes: also apply larger floors and maximums.
    """
    storage = {
        kind: revoke_buckets(item, record.node_storage.get(kind, NodeStorage()))
        for kind, item in working.node_storage.items()
    }
    elastic = {
        kind: replace(item, spec=working.elastic.get(kind, item).spec)
        if keep_sizes
        else _take_smaller(working.elastic[kind], item)
        for kind, item in record.elastic.items()
        if keep_sizes or kind in working.elastic
    }
    backup = working.backup if record.backup and record.backup.path else record.backup
    held = NodeSettings(
        setup=hold_setup(working.setup, record.setup), elastic=elastic, node_storage=storage, backup=backup
    )
    return replace(held, overrides=_hold_overrides(record, working, held))


def hold_setup(working: ComponentRef, edited: ComponentRef) -> ComponentRef:
    """Return the `working` setup without the access that the `edited` one revokes.

    New node kinds keep their groups and variables, because the cluster may already have their nodes.
    """
    if working.type != edited.type:
        return working
    groups, variables = get_by_kind(working, GROUPS), get_by_kind(working, VARIABLES)
    wanted = get_by_kind(edited, VARIABLES)
    by_kind = {
        GROUPS: {**get_by_kind(edited, GROUPS), **groups},
        VARIABLES: {kind: values for kind, values in wanted.items() if kind not in groups}
        | {kind: revoke_variables(values, wanted.get(kind, {})) for kind, values in variables.items()},
    }
    return replace(working, args={**working.args, **{name: v for name, v in by_kind.items() if v}})


def _take_smaller(working: ElasticKind, edited: ElasticKind) -> ElasticKind:
    lower = working if working.floor < edited.floor else edited
    return replace(
        edited,
        spec=working.spec,
        floor=lower.floor,
        template_floor=lower.template_floor,
        maximum=min(working.maximum, edited.maximum),
    )


def _hold_overrides(record: ClusterRecord, working: NodeSettings, held: NodeSettings) -> Mapping[str, str]:
    """Keep the record's overrides that have taken effect. Otherwise, the next command would undo them.

    They must be valid without the others, so keys that depend on each other are kept or dropped together.
    """
    kinds = get_by_kind(working.setup, GROUPS).keys()
    new_kinds = get_by_kind(record.setup, GROUPS).keys() - kinds

    def has_effect(key: str) -> bool:
        name, kind = key.rpartition(".")[2], get_prefix(key)
        if kind in new_kinds:
            return kind in held.elastic
        if (
            name in _AUTOSCALER_KEYS
            and record.overrides.get("autoscaler") == "managed"
            and not is_managed(record)
        ):
            return False
        if name in _SCALING_KEYS:
            return record.elastic.keys() <= held.elastic.keys()
        is_immediate = name in _IMMEDIATE_KEYS or name in record.cloud.args
        return is_immediate or _read_value(held, name, kinds) != _read_value(working, name, kinds)

    overrides = {}
    for key in {**working.overrides, **record.overrides}:
        if value := (record.overrides if has_effect(key) else working.overrides).get(key):
            overrides[key] = value
    return overrides


def get_prefix(key: str) -> str:
    """Return the first word of an override's key, which may be a node kind."""
    return key.replace(".", "_").partition("_")[0]


def _read_value(settings: NodeSettings, key: str, kinds: Iterable[str]) -> object:
    """Return the settings that a key belongs to, for the keys that :func:`hold_back` can change."""
    if variable := key.partition("_var_")[2]:
        names = ACCOUNT_VARIABLES if variable in ACCOUNT_VARIABLES else (variable,)
        by_kind = get_by_kind(settings.setup, VARIABLES)
        return [by_kind.get(kind, {}).get(name) for kind in kinds for name in names]
    if key.startswith("bucket"):
        return settings.node_storage
    if key.startswith("backup"):
        return settings.backup
    kind, _, size = key.partition("_")
    scaling = settings.elastic.get(kind)
    return scaling and {"nodes": scaling.floor, "nodes_max": scaling.maximum}.get(size)
