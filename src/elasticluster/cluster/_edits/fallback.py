"""Undo an edit for a node kind whose first nodes fail with it.

A setup can test an edit only on the nodes that exist, and an elastic kind often has none.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import TypeVar

from elasticluster.cluster._edits.access import ACCOUNT_VARIABLES
from elasticluster.cluster._edits.revert import GROUPS, VARIABLES, get_by_kind, get_prefix, is_same, set_aside
from elasticluster.model import SET_UP, ClusterRecord, Fallback, Layer, NodeRecord, NodeSettings, NodeSpec

_ValueT = TypeVar("_ValueT")

SETUP_LAYERS = frozenset({Layer.SETUP, Layer.CHECK})
_LAUNCH_LAYERS = frozenset(Layer) - {Layer.CREATE}  # a lack of capacity says nothing about the settings


def add_fallback(record: ClusterRecord, previous: NodeSettings) -> ClusterRecord:
    """Return an edited record that can fall back to its `previous` settings, or to the earlier fallback."""
    if record.fallback:
        previous = _restore(previous, record.fallback, record.fallback.kinds)
    kinds = tuple(dict.fromkeys((*record.kinds, *record.elastic)))
    previous = _restore(record.node_settings, Fallback(settings=previous, kinds=kinds), kinds)
    previous = replace(previous, backup=None)  # it is never restored, so its key need not be kept
    edited = tuple(kind for kind in kinds if _differs(record.node_settings, previous, kind))
    return replace(record, fallback=Fallback(settings=previous, kinds=edited) if edited else None)


def judge_kinds(record: ClusterRecord, names: Collection[str]) -> tuple[set[str], set[str]]:
    """Return the untested kinds that have worked on one of the named nodes, and those that have failed."""
    worked, failed, fallback = set[str](), set[str](), record.fallback
    for node in record.nodes:
        if not (fallback and node.kind in fallback.kinds and node.name in names):
            continue
        spec, old = _get_spec(record.node_settings, node.kind), _get_spec(fallback.settings, node.kind)
        tests_spec = not is_same(spec, old) and _has_spec(node, spec)
        if node.state in SET_UP and (is_same(spec, old) or tests_spec):
            worked.add(node.kind)
        elif node.failure and node.failure.layer in (_LAUNCH_LAYERS if tests_spec else SETUP_LAYERS):
            failed.add(node.kind)
    return worked, failed - worked


def settle(record: ClusterRecord, worked: Collection[str], failed: Collection[str]) -> ClusterRecord:
    """Return the record with the fallback's settings for the `failed` kinds.

    The kinds in `worked` and `failed` no longer count as untested.
    """
    fallback = record.fallback
    if fallback is None:
        return record
    fallback = replace(fallback, kinds=tuple(kind for kind in fallback.kinds if kind not in worked))
    if failed:
        record = set_aside(record, _restore(record.node_settings, fallback, failed), failed=True)
    kinds = tuple(kind for kind in fallback.kinds if kind not in failed)
    return replace(record, fallback=replace(fallback, kinds=kinds) if kinds else None)


def follow(mirror: ClusterRecord, remote: ClusterRecord) -> ClusterRecord:
    """Update a mirror with the kinds on which the frontend has tested the edit.

    Settings are restored from the mirror's own fallback, and never copied from the frontend's record.
    """
    untested = remote.fallback.kinds if remote.fallback else ()
    settled = {kind for kind in mirror.fallback.kinds if kind not in untested} if mirror.fallback else set()
    differing = {kind for kind in settled if _differs(mirror.node_settings, remote.node_settings, kind)}
    failed = differing if remote.waiting_edit else set()
    return settle(mirror, settled - failed, failed)


def _has_spec(node: NodeRecord, spec: NodeSpec | None) -> bool:
    return spec is not None and is_same(replace(node.spec, volume_zone=spec.volume_zone), spec)


def _get_spec(settings: NodeSettings, kind: str) -> NodeSpec | None:
    return settings.elastic[kind].spec if kind in settings.elastic else None


def _differs(first: NodeSettings, second: NodeSettings, kind: str) -> bool:
    def select(settings: NodeSettings) -> object:
        by_kind = {name: get_by_kind(settings.setup, name).get(kind) for name in (GROUPS, VARIABLES)}
        return {**settings.setup.args, **by_kind}, _get_spec(settings, kind), settings.node_storage.get(kind)

    return not is_same(select(first), select(second))


def _restore(current: NodeSettings, fallback: Fallback, kinds: Collection[str]) -> NodeSettings:
    """Return the `current` settings with the fallback's for some kinds.

    Accounts stay as they are, because all nodes must agree on them, and so do backups, which no worker makes.
    What all kinds share, such as playbooks, is restored only if no elastic kind has worked with it.
    """
    old = fallback.settings
    is_untested = current.elastic.keys() <= {*fallback.kinds}
    known = {*kinds} & get_by_kind(old.setup, GROUPS).keys()  # a new kind has nothing to return to
    groups, variables = (
        _take(get_by_kind(current.setup, name), get_by_kind(old.setup, name), known)
        for name in (GROUPS, VARIABLES)
    )
    for kind, values in get_by_kind(current.setup, VARIABLES).items():
        variables[kind] = _take(variables.get(kind, {}), values, ACCOUNT_VARIABLES)
    setup = (old if is_untested else current).setup
    args = {**setup.args, **{name: v for name, v in ((GROUPS, groups), (VARIABLES, variables)) if v}}
    elastic = {
        kind: replace(item, spec=(_get_spec(old, kind) if kind in kinds else None) or item.spec)
        for kind, item in current.elastic.items()
    }
    all_kinds = {*groups, *elastic}

    def is_restored(key: str) -> bool:
        kind = get_prefix(key)
        is_kept = key.partition("_var_")[2] in ACCOUNT_VARIABLES or key.endswith(("_nodes", "_nodes_max"))
        return not (is_kept or kind == "backup") and (kind in kinds if kind in all_kinds else is_untested)

    keys = [*filter(is_restored, {**old.overrides, **current.overrides})]
    return NodeSettings(
        setup=replace(setup, args=args),
        elastic=elastic,
        node_storage=_take(current.node_storage, old.node_storage, kinds),
        overrides=_take(current.overrides, old.overrides, keys),
        backup=current.backup,
    )


def _take(
    current: Mapping[str, _ValueT], old: Mapping[str, _ValueT], keys: Collection[str]
) -> dict[str, _ValueT]:
    """Return `current` with the entries for `keys` as they are in `old`, which may lack them."""
    merged = {**current, **{key: value for key, value in old.items() if key in keys}}
    return {key: value for key, value in merged.items() if key in old or key not in keys}
