"""Node variables, set with ``KIND_var_NAME`` and ``global_var_NAME``."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

from elasticluster.config.reader import DEFAULT, Entry, Section

GLOBAL = "global"
"""The prefix for variables that apply to all nodes. It cannot be used as a node kind."""

_ACCESS_VARIABLES = (
    "common_admins",
    "common_groups",
    "common_guests",
    "jupyterhub_https",
    "jupyterhub_teachers",
)

_VARIABLE_RE = re.compile(r"([A-Za-z0-9-]+)_var_(.+)", re.DOTALL)  # node kinds cannot contain underscores
_TYPO_RE = re.compile(r"([A-Za-z0-9-]+?)[-_. ]vars?[-_. ](.+)")


class Variable(NamedTuple):
    """A parsed ``KIND_var_NAME`` entry. `key` is the full key, and `kind` may be ``global``."""

    key: str
    kind: str
    name: str
    entry: Entry


def is_variable(key: str) -> bool:
    return bool(_VARIABLE_RE.fullmatch(key))


def grants_privileges(key: str) -> bool:
    """Return whether a key grants access or privileges, and so is not inherited from ``[DEFAULT]``."""
    match = _VARIABLE_RE.fullmatch(key)
    return match is not None and match[2] in _ACCESS_VARIABLES


def nearest_variable(key: str) -> str:
    """Return the correct spelling of a variable key such as ``compute-vars-x``.

    If `key` is not a misspelled variable key, return an empty string.
    """
    match = _TYPO_RE.fullmatch(key)
    return f"{match[1]}_var_{match[2]}" if match and not is_variable(key) else ""


def variables(section: Section) -> list[Variable]:
    """Return the variables of a ``[setup/NAME]`` or ``[cluster/NAME]`` section."""
    matches = ((_VARIABLE_RE.fullmatch(key), entry) for key, entry in section.entries.items())
    return [Variable(match[0], match[1], match[2], entry) for match, entry in matches if match]


def list_direct_variables(cluster: Section) -> list[Variable]:
    """Return the variables that are set directly in ``[cluster/NAME]``.

    Variables from ``[DEFAULT]`` are excluded, because the setup section already inherits them.
    """
    return [variable for variable in variables(cluster) if variable.entry.section != DEFAULT]


def merge_variables(setup: Section, cluster: Section | None, kind: str) -> Mapping[str, Entry]:
    """Return the effective variables for a node kind.

    Per-kind variables override global ones. Within each scope, the cluster section overrides the setup
    section.
    """
    declared = [*variables(setup), *(list_direct_variables(cluster) if cluster else ())]
    return {v.name: v.entry for scope in (GLOBAL, kind) for v in declared if v.kind == scope}
