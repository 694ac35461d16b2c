"""Describe the options, keys, variables and JSON fields of the imported version of ElastiCluster."""

from __future__ import annotations

import argparse
import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from importlib.resources import files
from typing import Any

from elasticluster.cli.app import build_parser
from elasticluster.config import legacy_keys, tables
from elasticluster.providers.ansible_provider import SETUP_KEYS
from elasticluster.providers.registry import CLOUDS, cloud_keys
from elasticluster.setup.legacy_variables import CHANGED, OLD
from elasticluster.setup.systems import catalog
from elasticluster.setup.variables import known_variables


def list_options() -> Iterator[str]:
    """Yield each command, argument, choice and option that the help shows."""
    yield from _list_options("elasticluster", build_parser(argparse.Namespace(), ["list"])[0])


def _list_options(command: str, parser: argparse.ArgumentParser) -> Iterator[str]:
    yield f"{command}: exists"
    for option, action in parser._option_string_actions.items():
        if action.help == argparse.SUPPRESS:
            continue
        yield f"{command} {option}: {'flag' if action.nargs == 0 else 'value'}"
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
    for name in CLOUDS:
        sections[f"{name} cloud"], sections[f"{name} node"] = cloud_keys(name)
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
