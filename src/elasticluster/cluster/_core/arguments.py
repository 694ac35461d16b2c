"""Validation of the settings that programs pass to a Cluster."""

from __future__ import annotations

import math
import os
from collections.abc import Mapping, Sequence
from dataclasses import replace
from numbers import Real
from pathlib import Path
from typing import Any, TypeAlias

from elasticluster.exceptions import ConfigurationError, UsageError
from elasticluster.model import NodeSpec

StrPath: TypeAlias = str | os.PathLike[str]

DEFAULT_KEY_NAME = "elasticluster-key"
DEFAULT_KEYS = ("~/.ssh/id_rsa.pub", "~/.ssh/id_rsa")


def resolve_key_paths(public: str, private: str) -> tuple[str, str]:
    """Return the public and private key paths with ``~`` expanded.

    If both paths are the defaults and the private key does not exist, return two empty strings. If only
    the private key is given, the public path is empty, so that the public key is derived from it.
    """
    if (public, private) == DEFAULT_KEYS and not Path(private).expanduser().exists():
        return "", ""
    if (
        public == DEFAULT_KEYS[0]
        and private
        and Path(private).expanduser() != Path(DEFAULT_KEYS[1]).expanduser()
    ):
        public = ""
    return os.path.expanduser(public), os.path.expanduser(private)  # noqa: PTH111 - plain strings are stored


def check_start_failure(text: str) -> str:
    if text not in ("keep", "stop"):
        raise ConfigurationError(f"Invalid `start_failure` '{text}'; expected 'keep' or 'stop'.")
    return text


def parse_timeout(name: str, value: float | str) -> float:
    """Validate a timeout in seconds. Strings are accepted because legacy configurations used them."""
    try:
        seconds = value if isinstance(value, (int, float)) else float(value)
    except (TypeError, ValueError):
        seconds = 0
    if not 0 < seconds < math.inf:
        raise ConfigurationError(f"`{name}` must be a number of seconds greater than 0, not {value!r}.")
    return seconds


def parse_command(command: str | Sequence[str | os.PathLike[str] | float]) -> str | list[str]:
    """Return a shell command as it is, or the words of a list as strings."""
    if isinstance(command, str):
        if command.strip() and "\0" not in command:
            return command
    elif isinstance(command, list | tuple) and command:
        words = [os.fspath(word) if isinstance(word, os.PathLike) else word for word in command]
        if all(isinstance(word, str | Real) and "\0" not in str(word) for word in words):
            return [*map(str, words)]
    raise UsageError(
        f"Invalid command {command!r}; expected a string, or a list of strings, paths and numbers."
    )


def check_min_nodes(min_nodes: Mapping[str, Any], counts: Mapping[str, int]) -> dict[str, int]:
    for kind, minimum in min_nodes.items():
        if kind not in counts:
            known = ", ".join(counts) or "none"
            raise ConfigurationError(
                f"Unknown node kind '{kind}' in `min_nodes`.", hint=f"Available node kinds: {known}."
            )
        if not isinstance(minimum, int) or not 0 <= minimum <= counts[kind]:
            raise ConfigurationError(
                f"Invalid `min_nodes` value {minimum!r} for kind '{kind}'; "
                f"expected an integer from 0 to the node count, {counts[kind]}."
            )
    return dict(min_nodes)


def build_spec(
    kind: str, image: str, user: str, flavor: str, group: str, userdata: str, extra: Mapping[str, Any]
) -> NodeSpec:
    spec = NodeSpec(kind=kind, image_id=image, image_user=user, flavor=flavor, security_group=group)
    return replace(spec, image_userdata=userdata, extra=extra)
