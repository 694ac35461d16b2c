"""Convert a configuration to and from the version 1.x dictionary format.

::

    {TEMPLATE: {"setup": {KEY: VALUE, …},
                "cloud": {…},
                "login": {…},
                "cluster": {"cloud": NAME, …, "compute_nodes": 2},
                "nodes": {KIND: {"image_id": …, "flavor": …}}}}

The version 1.3 format is also accepted as input::

    {"cluster": {TEMPLATE: {"setup": {…}, "cloud": {…}, "login": {…}, "ssh_to": …,
                            "nodes": {KIND: {"num": 2, "min_num": 1, "flavor": …}}}},
     "storage": {…}}
"""

from __future__ import annotations

import itertools
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any

from elasticluster._keys.masking import format_config_value
from elasticluster.config.configuration import Configuration
from elasticluster.config.problems import Position, Problem
from elasticluster.config.reader import Document, Entry, Section
from elasticluster.config.tables import (
    AUTOSCALER_KEYS,
    CLUSTER_KEYS,
    KIND_KEYS,
    LIMIT_KEYS,
    LOGIN_KEYS,
    NODE_STORAGE_KEYS,
    PROVIDER,
    SETUP_PROVIDER,
)
from elasticluster.config.template import Template
from elasticluster.config.values import absolute_path
from elasticluster.model import NodeSpec

_POSITION = Position("cluster_conf")
_LOGIN_NAMES = frozenset(key.name for key in LOGIN_KEYS)
_CLUSTER_NAMES = frozenset(key.name for key in (*CLUSTER_KEYS, *LIMIT_KEYS, *AUTOSCALER_KEYS))
_SETUP_RE = re.compile(r".+_groups|.+_var_.+|ansible_.+")


def _is_setup_key(key: str) -> bool:
    from elasticluster.providers.ansible_provider import SETUP_KEYS

    return key in {known.name for known in (SETUP_PROVIDER, *SETUP_KEYS)} or bool(_SETUP_RE.fullmatch(key))


_TAKES_DEFAULT: Mapping[str, Callable[[str], bool]] = {
    "cloud": lambda key: key == PROVIDER.name,  # other keys come from the template, already typed
    "login": lambda key: key in _LOGIN_NAMES,
    "setup": _is_setup_key,
}
"""For each section type, a predicate that selects the keys to inherit from ``[DEFAULT]``."""


def to_dictionary(configuration: Configuration, names: Iterable[str]) -> dict[str, Any]:
    """Return the named templates as dictionaries of typed values."""
    return {name: _template_to_dict(configuration, name) for name in names}


def _template_to_dict(configuration: Configuration, name: str) -> dict[str, Any]:
    template = configuration.template(name)
    cluster = configuration.section(f"cluster/{name}", lambda key: key in _CLUSTER_NAMES)
    parts = {
        kind: configuration.section(f"{kind}/{cluster[kind]}", takes_default)
        for kind, takes_default in _TAKES_DEFAULT.items()
    }
    login = {key: value for key, value in asdict(template.login).items() if key in _LOGIN_NAMES}
    nodes = {kind: _spec_to_dict(item.spec, parts["login"]) for kind, item in template.kinds.items()}
    for kind, values in nodes.items():
        overrides = configuration.section(f"cluster/{name}/{kind}")
        values.update({key.name: overrides[key.name] for key in KIND_KEYS if key.name in overrides})
        values.update(_collect_storage_values(configuration, f"cluster/{name}/{kind}"))
    return {
        "setup": parts["setup"],
        "cloud": {**parts["cloud"], **template.cloud.args},
        "login": {**parts["login"], **login},
        "cluster": {
            **cluster,
            **_cluster_values(cluster, template),
            **_collect_storage_values(configuration, f"cluster/{name}"),
        },
        "nodes": nodes,
    }


def _collect_storage_values(configuration: Configuration, section: str) -> dict[str, str]:
    """Return a section's keys for scratch space and buckets, with the key file's path made absolute."""
    raw = configuration.section(section, lambda _: False)
    values = {key.name: raw[key.name] for key in NODE_STORAGE_KEYS if key.name in raw}
    for name in ("bucket_key_file", "backup_key_file"):
        if path := raw.get(name):
            origin = configuration.problem(section, name, "").at.path
            values[name] = absolute_path(path, Path(origin).parent)
    return values


def _cluster_values(raw: Mapping[str, str], template: Template) -> dict[str, Any]:
    """Return the numeric ``[cluster/NAME]`` settings under their canonical keys."""
    values: dict[str, Any] = {f"{kind}_nodes": nodes.count for kind, nodes in template.kinds.items()}
    for kind, nodes in template.kinds.items():
        if nodes.min_count is not None:
            values[f"{kind}_nodes_min"] = nodes.min_count
    numbers = {
        "start_timeout": template.start_timeout,
        "ssh_probe_timeout": template.login.probe_timeout,
        **template.extra,
    }
    return values | {key: value for key, value in numbers.items() if key in raw}


def _spec_to_dict(spec: NodeSpec, login: Mapping[str, str]) -> dict[str, Any]:
    """Return a node kind's settings as a dictionary.

    Values inherited from `login` are omitted, so that later edits to `login` take effect.
    """
    user = {"image_user": spec.image_user, "image_userdata": spec.image_userdata}
    return {
        "image_id": spec.image_id,
        "flavor": spec.flavor,
        "security_group": spec.security_group,
        **{name: value for name, value in user.items() if value != login.get(name, "")},
        **spec.extra,
    }


def from_dictionary(conf: object) -> Configuration:
    """Build a configuration from a dictionary whose values are typed or strings."""
    document = Document(paths=(str(_POSITION),), literal=True)
    if _is_grouped_by_type(conf):
        for name, cluster in _iter_items(_get_part(conf, "cluster")):
            _add_template(document, name, _regroup_template(cluster))
        _add_section(document, "storage", _get_part(conf, "storage"))
    elif isinstance(conf, Mapping):
        for name, parts in conf.items():
            _add_template(document, str(name), parts)
    else:
        document.problems.append(Problem(_POSITION, f"expected a dictionary, not {type(conf).__name__}"))
    return Configuration(document)


def _is_grouped_by_type(conf: object) -> bool:
    """Return whether `conf` is in the version 1.3 format.

    A top-level ``cluster`` key is not conclusive, because a template may also have that name.
    """
    return any(
        sum(key in _TAKES_DEFAULT and isinstance(value, Mapping) for key, value in _iter_items(cluster)) > 1
        for _, cluster in _iter_items(_get_part(conf, "cluster"))
    )


def _regroup_template(template: object) -> dict[str, Any]:
    """Convert a version 1.3 template to the format of :func:`to_dictionary`."""
    values = dict(_iter_items(template))
    cluster = {
        key: value for key, value in values.items() if key != "name" and not isinstance(value, Mapping)
    }
    parts: dict[str, Any] = {"cluster": cluster, "nodes": {}}
    for section in values.keys() & _TAKES_DEFAULT.keys():
        parts[section] = dict(_iter_items(values[section]))
        cluster[section] = parts[section].pop("name", None)
    for kind, node in _iter_items(values.get("nodes")):
        settings = {key: value for key, value in _iter_items(node) if key not in _CLUSTER_NAMES}
        for old, new in (("num", f"{kind}_nodes"), ("min_num", f"{kind}_nodes_min")):
            cluster[new] = settings.pop(old, cluster.get(new))
        parts["nodes"][kind] = settings
    return parts


def _add_template(document: Document, name: str, parts: object) -> None:
    """Add a template's sections, giving them unique names."""
    cluster = _add_section(document, f"cluster/{name}", _get_part(parts, "cluster"))
    for old, new in (("setup_provider", "setup"), *((kind, kind) for kind in _TAKES_DEFAULT)):
        if isinstance(parts, Mapping) and new in parts:
            section_name = _add_shared(document, new, cluster.text(old) or name, name, parts[new])
            cluster.entries.pop(old, None)
            cluster.entries[new] = Entry(cluster.name, new, section_name, _POSITION)
    for kind, node in _iter_items(_get_part(parts, "nodes")):
        _add_section(document, f"cluster/{name}/{kind}", node)


def _add_shared(document: Document, kind: str, preferred: str, template: str, values: object) -> str:
    """Add a cloud, login or setup section and return its name.

    If an identical section already exists, it is reused.
    """
    raw = {key: format_config_value(value) for key, value in _iter_items(values)}
    numbered = (f"{template}-{number}" for number in itertools.count(2))
    for name in itertools.chain((preferred, template), numbered):
        existing = document.sections.get(f"{kind}/{name}")
        if existing is None:
            _add_section(document, f"{kind}/{name}", values)
            return name
        if {key: entry.text for key, entry in existing.entries.items()} == raw:
            return name
    raise AssertionError("unreachable: the candidate names never run out")


def _add_section(document: Document, name: str, values: object) -> Section:
    section = document.sections.setdefault(name, Section(name, _POSITION))
    if not isinstance(values, Mapping):
        section.problems.append(section.problem(f"expected a dictionary, not {type(values).__name__}"))
    for key, value in _iter_items(values):
        entry = Entry(name, key, format_config_value(value), _POSITION)
        section.entries[key] = entry
        if isinstance(value, Mapping):
            section.problems.append(entry.problem("expected a string, a number or a list"))
    return section


def _get_part(parts: object, name: str) -> object:
    return parts.get(name, {}) if isinstance(parts, Mapping) else parts


def _iter_items(values: object) -> Iterator[tuple[str, Any]]:
    for key, value in values.items() if isinstance(values, Mapping) else ():
        if value is not None:
            yield str(key), value
