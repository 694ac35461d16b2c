"""Find unused ``[DEFAULT]`` keys."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterator

from elasticluster.config.legacy_cloud_keys import DOCUMENTED
from elasticluster.config.legacy_keys import INVERTED, RENAMED, WITHOUT_EFFECT
from elasticluster.config.problems import Problem, did_you_mean
from elasticluster.config.providers import load_cloud_keys
from elasticluster.config.reader import DEFAULT, Document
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
from elasticluster.config.variables import is_variable
from elasticluster.exceptions import ConfigurationError

_DYNAMIC_KEY_RE = re.compile(
    r"([\w-]+?)_(groups|nodes|nodes_min|nodes_max|min_nodes)|ansible_.*|elasticluster_playbooks"
)
_NAME_RE = re.compile(r"%\(([^()]*)\)s")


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
            yield entry.problem(f"unknown key, and never referenced as %({key})s{guess}")


def _collect_known_keys(document: Document) -> set[str]:
    """Return every key that is valid in some section, including legacy names."""
    from elasticluster.providers.registry import setup_keys

    keys = [PROVIDER, *CLUSTER_KEYS, *NODE_KEYS, *LOGIN_KEYS, *STORAGE_KEYS, *ANSIBLE_KEYS]
    keys += [*LIMIT_KEYS, *AUTOSCALER_KEYS, *KIND_KEYS, *NODE_STORAGE_KEYS]
    providers = (section.text("provider") for section in document.sections.values())
    for name in {"ansible", *DOCUMENTED, *providers}:
        with contextlib.suppress(ConfigurationError):
            keys += [key for table in load_cloud_keys(name) or () for key in table]
        with contextlib.suppress(ConfigurationError):
            keys += setup_keys(name) or ()
    return {key.name for key in keys}.union(*RENAMED.values(), *INVERTED.values(), *WITHOUT_EFFECT.values())
