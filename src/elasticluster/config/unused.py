"""Find keys and variables that are valid, but have no effect.

Unlike :meth:`Entry.ignored`, these warnings do not make ``--set`` fail.
"""

from __future__ import annotations

import contextlib
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, TypeAlias

from elasticluster._keys.key import Key
from elasticluster._util.parsing import quote
from elasticluster.config.check import parse_entries
from elasticluster.config.legacy_keys import INVERTED, RENAMED, WITHOUT_EFFECT
from elasticluster.config.problems import OVERRIDE, Problem, did_you_mean
from elasticluster.config.providers import get_canonical_name, load_cloud_keys
from elasticluster.config.reader import DEFAULT, Document, Entry, Section
from elasticluster.config.tables import (
    ANSIBLE_KEYS,
    AUTOSCALER_KEYS,
    CLUSTER_KEYS,
    KIND_KEYS,
    LIMIT_KEYS,
    LOGIN_KEYS,
    NODE_KEYS,
    NODE_STORAGE_KEYS,
    PROVIDER,
    STORAGE_KEYS,
)
from elasticluster.config.variables import (
    GLOBAL,
    is_variable,
    list_direct_variables,
    merge_variables,
    variables,
)
from elasticluster.exceptions import ConfigurationError

if TYPE_CHECKING:
    from elasticluster.setup.settings import Settings

Layers: TypeAlias = Sequence[tuple[Collection[Key], Section]]
"""The sections that apply to a node kind, each with its keys. Later ones take precedence."""

_DYNAMIC_KEY_RE = re.compile(
    r"([\w-]+?)_(groups|nodes|nodes_min|nodes_max|min_nodes)|ansible_.*|elasticluster_playbooks"
)
_NAME_RE = re.compile(r"%\(([^()]*)\)s")


def find_unused_keys(kinds: Iterable[Layers]) -> Iterator[Problem]:
    """Yield a warning for each key that has no effect on any kind that it applies to."""
    reasons: dict[Entry, list[str]] = defaultdict(list)
    for layers in kinds:
        given = {
            key.name: (key, section.entries[key.name])
            for keys, section in layers
            for key in keys
            if key.name in section.entries
        }
        table = {key.name: key for keys, _ in layers for key in keys}
        invalid: list[Problem] = []
        values, _ = parse_entries(table.values(), {n: entry for n, (_, entry) in given.items()}, invalid)
        for name, (key, entry) in given.items():
            if key.unused and entry.text and values.get(name) not in (None, key.default):
                reasons[entry].append("" if invalid else key.unused(values))  # invalid keys look unset
            if key.type == "list" and (item := _find_repeated_name(values.get(name, ()))):
                yield entry.problem(f"sets {quote(item)} twice, and only the last value is used: remove one")
    yield from (entry.unused(f"has no effect: {texts[0]}") for entry, texts in reasons.items() if all(texts))


def _find_repeated_name(items: Iterable[str]) -> str:
    """Return a name that has different values in a list of ``NAME=VALUE`` items."""
    seen: dict[str, str] = {}
    pairs = (map(str.strip, item.split("=", 1)) for item in items if "=" in item)
    return next((name for name, value in pairs if seen.setdefault(name, value) != value), "")


def find_unused_variables(
    setup: Section, cluster: Section, settings: Settings, logins: Collection[str]
) -> Iterator[Problem]:
    """Yield a warning for each role variable that has no effect on any kind that it applies to."""
    from elasticluster.setup.effects import VariableEffects, describe_missing_groups

    effects = VariableEffects(settings, logins)
    merged = {kind: merge_variables(setup, cluster, kind) for kind in settings.groups}
    for key, scope, name, entry in (*variables(setup), *list_direct_variables(cluster)):
        kinds = [kind for kind in merged if scope in (GLOBAL, kind)]
        if not (kinds and entry.text):
            continue
        applied = {kind: merged[kind][name] for kind in effects.select_kinds(name, kinds)}
        warnings = [effects.explain(name, kind) for kind in applied if applied[kind] == entry]
        if not applied:
            others = [f"{kind}_var_{name}" for kind in effects.select_kinds(name, merged)]
            remedy = f"use {' and '.join(others)} instead" if others else "remove this variable"
            if groups := effects.list_open_groups(name):
                missing = describe_missing_groups(groups, "" if scope == GLOBAL else scope)
                yield entry.unused(f"has no effect: {missing}, or {remedy}")
            else:
                group = effects.list_groups(name)[0]
                yield entry.unused(f"has no effect: only the node in group '{group}' uses it; {remedy}")
        elif warnings and all(warnings):
            yield entry.unused(warnings[0])
        elif not warnings and all(other.key != key for other in applied.values()):
            yield from find_overridden(entry, [*applied.values()])


def find_overridden(entry: Entry, others: Sequence[Entry]) -> Iterator[Problem]:
    """Yield a warning if a value is set for all kinds, but each kind that uses it has its own in `others`.

    There is no warning if only one side comes from ``--set``. An override is meant to replace the files'
    values, and :mod:`overrides` reports a file's value that hides an override.
    """
    if others and all((other.at == OVERRIDE) == (entry.at == OVERRIDE) for other in others):
        places = ", ".join(dict.fromkeys(f"{other.key} at {other.at}" for other in others))
        message = f"has no effect: each kind that uses it has its own value ({places}); remove it"
        yield entry.unused(message, is_harmless=True)


def unused_defaults(document: Document) -> Iterator[Problem]:
    """Yield a warning for each ``[DEFAULT]`` key that is unknown and never referenced as ``%(NAME)s``."""
    if DEFAULT not in document.sections:
        return
    known = _collect_known_keys(document)
    entries = [entry for section in document.sections.values() for entry in section.entries.values()]
    used = {name for entry in entries for name in _NAME_RE.findall(entry.text)}
    used |= {match[1] for entry in entries if (match := _DYNAMIC_KEY_RE.fullmatch(entry.key)) and match[1]}
    for key, entry in document.sections[DEFAULT].entries.items():
        if not (key in known or key in used or is_variable(key) or _DYNAMIC_KEY_RE.fullmatch(key)):
            guess = did_you_mean(key, sorted(known))
            warning = entry.problem(f"unknown key, and never referenced as %({key})s{guess}")
            yield replace(warning, code="unread")


def _collect_known_keys(document: Document) -> set[str]:
    """Return every key that is valid in one of the document's sections, including legacy names."""
    from elasticluster.providers.registry import setup_keys

    keys = [PROVIDER, *CLUSTER_KEYS, *NODE_KEYS, *LOGIN_KEYS, *STORAGE_KEYS, *ANSIBLE_KEYS]
    keys += [*LIMIT_KEYS, *AUTOSCALER_KEYS, *KIND_KEYS, *NODE_STORAGE_KEYS]
    providers = (section.text("provider") for section in document.sections.values())
    for name in {"ansible", *map(get_canonical_name, providers)}:
        with contextlib.suppress(ConfigurationError):
            keys += [key for table in load_cloud_keys(name) or () for key in table]
        with contextlib.suppress(ConfigurationError):
            keys += setup_keys(name) or ()
    return {key.name for key in keys}.union(*RENAMED.values(), *INVERTED.values(), *WITHOUT_EFFECT.values())
