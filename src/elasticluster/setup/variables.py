"""The variables of roles: which there are, and what a text in the configuration means."""

from __future__ import annotations

import contextlib
import math
import re
from collections.abc import Callable, Mapping
from functools import cache
from ipaddress import ip_network
from pathlib import Path
from typing import TYPE_CHECKING, Any

from elasticluster.exceptions import ConfigurationError
from elasticluster.literals import TRUTH, WHOLE_RE
from elasticluster.model import Json
from elasticluster.setup.older import OLD, SUCCESSORS
from elasticluster.setup.systems import ROLES

if TYPE_CHECKING:
    import yaml

_URL_RE = re.compile(r"https?://(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+)(:[0-9]+)?(/[A-Za-z0-9._~/+-]*)?")
_URLS = frozenset({"common_proxy_url", "common_package_mirror", "common_security_mirror"})
_BAD_CHECKSUM_RE = re.compile(r"https?://[^#]*#(?!(sha256=[0-9a-fA-F]{64}|sha512=[0-9a-fA-F]{128})$)")
_MOUNT_FIELDS = 4
_DECIMAL_RE = re.compile(r"(0|-?[1-9][0-9]*)$")
_TRUTH_RE = re.compile(r"(true|True|TRUE|false|False|FALSE)$")
_LOOKS_LIKE_JSON = re.compile(r"-?[1-9][0-9]*|0|true|false|\[.*\]|\{.*\}", re.DOTALL)


@cache
def known_variables(folders: tuple[str, ...] = ()) -> Mapping[str, Mapping[str, Any]]:
    """Return the options of the roles' argument specs, by name."""
    import yaml

    options: dict[str, Mapping[str, Any]] = {}
    for folder in (ROLES, *map(Path, folders)):
        for path in sorted(folder.glob("*/meta/argument_specs.yml")):
            try:
                specs = yaml.safe_load(path.read_text(encoding="utf-8-sig"))["argument_specs"]
                for entry_point in specs.values():
                    options.update(entry_point.get("options", {}))
            except (OSError, ValueError, TypeError, KeyError, AttributeError, yaml.YAMLError) as exc:
                raise ConfigurationError(f"{path} cannot be read as argument specs: {exc}") from exc
    return options


def typed(name: str, value: Json, *, older: bool = True, folders: tuple[str, ...] = ()) -> Json:
    """Return the value of a variable as its role expects it.

    A variable that no shipped role knows becomes what it looks like: an integer, ``true`` or ``false``, a
    list or a dictionary; anything else stays text, so that a version ``1.10`` does not become a number.

    Raises:
        ValueError: the text is not what the role expects; says what that is.
    """
    if not isinstance(value, str):
        return value
    name = OLD.get(name, name) if older else name
    spec = known_variables(folders).get(name)
    if spec is None:
        return _parse_unknown(value)
    if name in _URLS and value and not _URL_RE.fullmatch(value):
        raise ValueError("expected http://HOST:PORT or the like, without user and password")
    converted = _CONVERTERS.get(spec.get("type", "str"), str)(SUCCESSORS.get(name, {}).get(value, value))
    choices = spec.get("choices")
    if choices and converted not in choices:
        raise ValueError(f"expected {', '.join(map(str, choices))}, not '{value}'")
    if name == "common_trusted_networks":
        _validate_networks(_list(value))
    return converted


def validate_contents(name: str, value: Json) -> None:
    """Check the strings in a typed value. The errors do not quote them, since they may hold secrets."""
    if isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            validate_contents(name, item)
    elif re.search(r"\{[{%#]", text := str(value)):
        _validate_jinja(text)
    elif name == "common_mounts" and len(text.split()) < _MOUNT_FIELDS:
        raise ValueError('expected a list of fstab entries: ["SOURCE /MOUNT/POINT TYPE OPTION,OPTION"]')
    elif name == "common_packages" and "://" in text:
        raise ValueError("expected package names, not URLs")
    elif name.endswith("_packages") and name != "ipython_packages" and _BAD_CHECKSUM_RE.match(text):
        raise ValueError("expected #sha256= and 64 hexadecimal digits, or #sha512= and 128, after the URL")


def _validate_jinja(text: str) -> None:
    import jinja2

    try:
        # Ansible accepts backslash sequences that plain Jinja rejects.
        jinja2.Environment(autoescape=True).parse(re.sub(r"\\.", "_", text))
    except jinja2.TemplateSyntaxError:
        raise ValueError("invalid Jinja; enclose literal text in {% raw %} and {% endraw %}") from None


def _validate_networks(networks: list[Json]) -> None:
    for network in map(str, networks):
        try:
            if "{{" not in network:  # Jinja is evaluated later
                ip_network(network, strict=False)
        except ValueError:
            raise ValueError(
                f"expected a network such as 10.8.0.0/16 or fd00::/64, not '{network}'"
            ) from None


def set_for_roles(
    given: Mapping[str, Json], *, older: bool = True, folders: tuple[str, ...] = ()
) -> dict[str, Json]:
    """Return variables as they are set on a node: typed, and older ones under their present names too."""
    values = {name: typed(name, value, older=older, folders=folders) for name, value in given.items()}
    return _under_present_names(given) | values


def _under_present_names(given: Mapping[str, Json]) -> dict[str, Json]:
    present = {}
    for name in filter(OLD.__contains__, given):
        with contextlib.suppress(ValueError):  # a playbook of the user's may mean something else by the name
            present[OLD[name]] = typed(name, given[name])
    return present


def _parse_unknown(text: str) -> Json:
    if not _LOOKS_LIKE_JSON.fullmatch(text):
        return text
    try:
        return _parse_yaml(text)
    except ValueError:
        return text


def _parse_yaml(text: str) -> Json:
    import yaml

    try:
        return _loader()(text).get_single_data()
    except yaml.YAMLError:
        raise ValueError("invalid YAML; check its quotes and brackets") from None  # it may hold a secret


@cache
def _loader() -> type[yaml.SafeLoader]:
    """Return YAML's loader for which ``12:00:00`` is no number to the base of 60, ``0700`` none to that of 8.

    Times and modes are written like this in the files of services. A date stays text too, as JSON has none.
    So do ``on``, ``off``, ``yes`` and ``no``: services tell them from each other and from ``true``.
    """
    import yaml

    class Loader(yaml.SafeLoader):
        pass

    Loader.yaml_implicit_resolvers = {
        first: [
            (tag, regexp) for tag, regexp in resolvers if not tag.endswith((":int", ":timestamp", ":bool"))
        ]
        for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()
    }
    Loader.add_implicit_resolver("tag:yaml.org,2002:int", _DECIMAL_RE, list("-0123456789"))
    Loader.add_implicit_resolver("tag:yaml.org,2002:bool", _TRUTH_RE, list("tTfF"))
    return Loader


def _integer(text: str) -> int:
    if not WHOLE_RE.fullmatch(text):
        raise ValueError(f"expected a whole number, not '{text}'")
    return int(text)


def _parse_float(text: str) -> float:
    with contextlib.suppress(ValueError):
        if math.isfinite(number := float(text)):
            return number
    raise ValueError(f"expected a number, not '{text}'")


def _boolean(text: str) -> bool:
    if text.lower() not in TRUTH:
        raise ValueError(f"expected yes or no, not '{text}'")
    return TRUTH[text.lower()]


def _list(text: str) -> list[Json]:
    if text.startswith("["):
        value = _parse_yaml(text)
        if isinstance(value, list):
            return value
    return [item.strip() for item in text.split(",") if item.strip()]


def _dictionary(text: str) -> dict[str, Json]:
    value: Json = _parse_yaml(text)
    if isinstance(value, dict):
        return value
    raise ValueError("expected {name: value, …}")


_CONVERTERS: Mapping[str, Callable[[str], Json]] = {
    "raw": _parse_unknown,
    "float": _parse_float,
    "int": _integer,
    "bool": _boolean,
    "list": _list,
    "dict": _dictionary,
}
"""Converters by Ansible argument type. Other types, such as ``path``, stay strings."""
