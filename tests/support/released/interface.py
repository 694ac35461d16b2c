"""Describe the public interface of the imported version of ElastiCluster."""

from __future__ import annotations

import argparse
import inspect
import json
import pkgutil
from collections.abc import Callable, Iterable, Iterator, Mapping
from enum import EnumType
from importlib import import_module
from importlib.resources import files
from typing import Any

import elasticluster
from elasticluster.cli.app import build_parser
from elasticluster.config import legacy_keys, tables
from elasticluster.config.legacy_cloud_keys import DOCUMENTED
from elasticluster.providers.ansible_provider import SETUP_KEYS
from elasticluster.providers.registry import CLOUDS, cloud_keys
from elasticluster.setup.legacy_variables import CHANGED, OLD
from elasticluster.setup.systems import catalog
from elasticluster.setup.variables import known_variables

MODULES = (
    "archives",
    "cluster",
    "conf",
    "engine.events",
    "exceptions",
    "gc3_config",
    "helpers",
    "images",
    "main",
    "model",
    "module",
    "naming",
    "orphans",
    "packages",
    "playbooks.nodelib",
    "providers",
    "providers.ansible_provider",
    "providers.docker",
    "providers.ec2_boto",
    "providers.gce",
    "providers.google",
    "providers.openstack",
    "repository",
    "subcommands",
    "volumes",
)
EXTRA_NAMES = (
    *(f":{name}" for name in ("Job", "LogEvent", "Usage", "UserUsage")),
    *(f":History.{name}" for name in ("delete", "events", "read_evidence", "recent", "selector", "stopped")),
    "config.keys:Key",
    "engine.configure:StartOptions",
    "engine.resize:ShrinkOptions",
    "engine.scale_plan:Growth",
    "engine.scale_plan:ScalePlan",
    "providers.ssh:SshProvider",
)
"""Documented classes and methods outside those modules."""


def api() -> dict[str, str]:
    """Return the arguments of all functions, classes and methods that ``docs/api.md`` documents, by name.

    What has no arguments is an empty text. An argument that may be left out ends in ``=``. What a class has
    from another documented one is told there.
    """
    found = dict(pair for module in MODULES for pair in _members(f"elasticluster.{module}"))
    found |= {name: _resolve(name) for name in EXTRA_NAMES}
    classes = {member for member in found.values() if isinstance(member, type)} | {str, int, Exception}
    named = {name: _arguments(member) for name, member in found.items()}
    for name, kind in found.items():
        if isinstance(kind, type):
            above = [base for base in kind.__mro__[1:] if base in classes]
            named |= {
                f"{name}.{part}": _arguments(getattr(kind, part))
                for part in dir(kind)
                if not part.startswith("_") and not any(hasattr(base, part) for base in above)
                if part not in getattr(kind, "__dataclass_fields__", ())
            }
    named |= {f":{name}": describe_arguments(f":{name}") for name in elasticluster.__all__}
    return dict(sorted(named.items()))


def _members(name: str) -> Iterator[tuple[str, object]]:
    module = import_module(name)
    listed = getattr(module, "__all__", None)
    for member in listed or vars(module):
        found = getattr(module, member)
        ours = not member.startswith("_") and getattr(found, "__module__", "") == name
        if listed or (ours and hasattr(found, "__qualname__")):
            yield f"{name.removeprefix('elasticluster.')}:{member}", found


def _arguments(found: object) -> str:
    if not callable(found) or isinstance(found, EnumType):
        return ""
    try:
        parameters = inspect.signature(found).parameters.values()
    except ValueError:  # of a built-in
        return ""
    marks = {inspect.Parameter.VAR_POSITIONAL: "*", inspect.Parameter.VAR_KEYWORD: "**"}
    words = []
    for parameter in parameters:
        if parameter.kind is parameter.KEYWORD_ONLY and "*" not in "".join(words):
            words.append("*")
        suffix = "" if parameter.default is parameter.empty else "="
        words.append(f"{marks.get(parameter.kind, '')}{parameter.name}{suffix}")
    return " ".join(words)


def describe_arguments(name: str) -> str:
    """Return the current arguments of a recorded name, wherever it is now defined."""
    return _arguments(_resolve(name))


def _resolve(name: str) -> object:
    module, _, path = name.partition(":")
    return pkgutil.resolve_name(f"elasticluster.{module}".rstrip(".") + f":{path}")


def list_options() -> Iterator[str]:
    """Yield each command, argument, choice, option and unambiguous abbreviation."""
    yield from _list_options("elasticluster", build_parser(argparse.Namespace(), ["list"])[0])


def _list_options(command: str, parser: argparse.ArgumentParser) -> Iterator[str]:
    yield f"{command}: exists"
    actions = parser._option_string_actions
    for option, action in actions.items():
        spellings = [option]
        for prefix in (option[:end] for end in range(len("--x"), len(option))):
            matches = [match[1] for match in parser._get_option_tuples(prefix)]
            if actions.get(prefix) is action or (prefix not in actions and matches == [option]):
                spellings.append(prefix)
        yield f"{command} {option}{'' if action.nargs == 0 else ' VALUE'}: {' '.join(sorted(spellings))}"
        if action.choices:
            yield f"{command} {option} choices: {' '.join(action.choices)}"
    for index, action in enumerate(parser._get_positional_actions(), 1):
        if isinstance(action, argparse._SubParsersAction):
            for name, subparser in action.choices.items():
                yield from _list_options(f"{command} {name}", subparser)
        else:
            counts = {None: "one", "?": "none one", "+": "one many"}.get(action.nargs, "none one many")
            yield f"{command} argument {index}: {' '.join([counts, *(action.choices or ())])}"


def list_keys() -> Iterator[str]:
    """Yield each configuration key with its type, choices and environment variables."""
    sections = {
        "cloud": [tables.PROVIDER],
        "login": tables.LOGIN_KEYS,
        "setup": [tables.SETUP_PROVIDER, *SETUP_KEYS, *tables.ANSIBLE_KEYS],
        "cluster": tables.CLUSTER_KEYS,
        "node": tables.NODE_KEYS,
        "storage": tables.STORAGE_KEYS,
    }
    for name, keys in {**DOCUMENTED, **{name: cloud_keys(name) for name in CLOUDS}}.items():
        sections[f"{name} cloud"], sections[f"{name} node"] = keys or ((), ())
    for section, keys in sections.items():
        for key in keys:
            optional = [] if key.required else ["optional"]
            features = [key.type, *optional, *key.choices, *(f"${name}" for name in key.environment)]
            yield f"{section} {key.name}: {' '.join(features)}"
    for table in (legacy_keys.RENAMED, legacy_keys.INVERTED, legacy_keys.WITHOUT_EFFECT):
        yield from (f"{section} {name}: legacy" for section, names in table.items() for name in names)


def list_roles() -> Iterator[str]:
    """Yield each group, and each role variable with its type and choices."""
    yield from (f"group {name}: exists" for name in {*catalog().groups, *catalog().older})
    yield from (f"variable {name}: legacy" for name in {*OLD, *CHANGED})
    for name, spec in known_variables().items():
        yield f"variable {name}: {' '.join([spec.get('type', 'str'), *map(str, spec.get('choices', ()))])}"


def list_json_fields() -> Iterator[str]:
    """Yield each field of the published JSON schemas with its types and values."""
    for path in files("elasticluster").joinpath("schemas").iterdir():
        yield from _list_fields(path.name.removesuffix(".schema.json"), json.loads(path.read_text()))


def _list_fields(path: str, schema: Mapping[str, Any], *features: str) -> Iterator[str]:
    types = schema.get("type", [])
    words = [*([types] if isinstance(types, str) else types), *features, *map(str, schema.get("enum", ()))]
    yield f"{path}: {' '.join(words) or 'exists'}"
    for name, field in schema.get("properties", {}).items():
        required = ["required"] if name in schema.get("required", ()) else []
        yield from _list_fields(f"{path}.{name}", field, *required)
    for keyword, suffix in (("items", "[]"), ("additionalProperties", ".*")):
        if isinstance(schema.get(keyword), dict):
            yield from _list_fields(path + suffix, schema[keyword])
    for alternative in (*schema.get("oneOf", ()), *schema.get("anyOf", ())):
        yield from _list_fields(path, alternative)


INVENTORIES: Mapping[str, Callable[[], Iterable[str]]] = {
    "options.txt": list_options,
    "keys.txt": list_keys,
    "roles.txt": list_roles,
    "json.txt": list_json_fields,
}
"""Sources of lines ``SUBJECT: FEATURE...``. Later versions may only add subjects and features."""
