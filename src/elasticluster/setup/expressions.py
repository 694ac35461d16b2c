"""Evaluate an expression that names a node before Ansible runs, from ``groups`` and the user's variables."""

from __future__ import annotations

import contextlib
import functools
from collections.abc import Callable, Iterator, Mapping, Sequence

from elasticluster.model import Json, NodeRecord
from elasticluster.setup.formats import is_template
from elasticluster.setup.settings import Settings

_FACTS = ("ansible_", "hostvars")


class _NeedsAnsibleError(Exception):
    """The result depends on a variable, filter or test that only Ansible can have."""


def evaluate_expression(
    expression: str, variables: Mapping[str, Json], settings: Settings, nodes: Sequence[NodeRecord]
) -> str:
    """Return the result, or an empty string if the expression is invalid or needs Ansible."""
    with contextlib.suppress(_NeedsAnsibleError):
        return _render(expression, variables, settings, nodes)
    return ""


def needs_ansible(
    expression: str, variables: Mapping[str, Json], settings: Settings, nodes: Sequence[NodeRecord]
) -> bool:
    try:
        _render(expression, variables, settings, nodes)
    except _NeedsAnsibleError:
        return True
    return False


def _render(
    expression: str, variables: Mapping[str, Json], settings: Settings, nodes: Sequence[NodeRecord]
) -> str:
    from jinja2 import StrictUndefined, TemplateAssertionError, TemplateRuntimeError, meta
    from jinja2.sandbox import SandboxedEnvironment

    groups = _build_groups(settings, nodes)
    environment = SandboxedEnvironment(undefined=StrictUndefined)
    environment.filters = {name: _make_eager(function) for name, function in environment.filters.items()}
    known = {"groups", *(name for name, value in variables.items() if not is_template(str(value)))}
    unknown: set[str] = set()
    try:
        parsed = environment.parse(expression)
        unknown = meta.find_undeclared_variables(parsed) - known
        template = environment.from_string(parsed)
        result = template.render({**variables, "groups": groups, "elasticluster": {"groups": groups}})
    except Exception as error:  # an expression can raise anything
        lacks_plugin = type(error) in (TemplateAssertionError, TemplateRuntimeError)  # not their subclasses
        if unknown or lacks_plugin:
            raise _NeedsAnsibleError from error
        return ""
    if any(name.startswith(_FACTS) for name in unknown):  # the result was only the fact's default
        raise _NeedsAnsibleError
    if unknown and all(node.name != result for node in nodes):  # for example, another expression
        raise _NeedsAnsibleError
    return result


def _make_eager(function: Callable[..., object]) -> Callable[..., object]:
    """Make a filter return a list instead of an iterator, as in Ansible, so that ``| last`` can follow it."""

    @functools.wraps(function)
    def call(*args: object, **kwargs: object) -> object:
        result = function(*args, **kwargs)
        return list(result) if isinstance(result, Iterator) else result

    return call


def _build_groups(settings: Settings, nodes: Sequence[NodeRecord]) -> dict[str, list[str]]:
    """Return the members of each group, also under its former names."""
    members = [(node.name, {"all", *settings.expand_groups(node.kind)}) for node in nodes]
    names = {*settings.catalog.groups}.union(*(groups for _, groups in members))
    parts = {name: (name,) for name in names} | {**settings.catalog.older}
    return {group: [name for name, has in members if {*parts[group]} <= has] for group in parts}
