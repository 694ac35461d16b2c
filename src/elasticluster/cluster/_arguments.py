"""Argument validation and legacy signatures for the Cluster and Node constructors."""

from __future__ import annotations

import functools
import math
import os
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, TypeVar, cast

from elasticluster.exceptions import ConfigurationError

Init = TypeVar("Init", bound=Callable[..., None])

DEFAULT_KEY_NAME = "elasticluster-key"
DEFAULT_KEYS = ("~/.ssh/id_rsa.pub", "~/.ssh/id_rsa")

_LEGACY_ORDER = (
    "cloud_provider",
    "setup_provider",
    "user_key_name",
    "user_key_public",
    "user_key_private",
    "repository",
)
"""The positional arguments that follow `name` in the legacy (2016) Cluster signature."""


def accept_legacy_order(init: Init) -> Init:
    """Make the Cluster constructor also accept the legacy argument order.

    The argument after `name` distinguishes the two: in the current order it is a string, the key pair name.
    """

    @functools.wraps(init)
    def wrapper(self: Any, *args: Any, **kwargs: Any) -> None:
        if len(args) > 1 and not isinstance(args[1], str):
            kwargs = _bind_legacy_args(args[1:], kwargs)
            args = args[:1]
        init(self, *args, **kwargs)

    return cast("Init", wrapper)


def _bind_legacy_args(args: Sequence[Any], kwargs: Mapping[str, Any]) -> dict[str, Any]:
    if len(args) > len(_LEGACY_ORDER):
        limit = len(_LEGACY_ORDER) + 1
        raise TypeError(f"Cluster() takes at most {limit} arguments in the legacy order, not {len(args) + 1}")
    bound = dict(zip(_LEGACY_ORDER, args, strict=False))
    if duplicates := bound.keys() & kwargs.keys():
        raise TypeError(f"Cluster() got multiple values for argument '{min(duplicates)}'")
    return {**bound, **kwargs}


def accept_keyword_aliases(**names: str) -> Callable[[Init], Init]:
    def decorate(function: Init) -> Init:
        @functools.wraps(function)
        def wrapper(*args: Any, **kwargs: Any) -> None:
            function(*args, **{names.get(name, name): value for name, value in kwargs.items()})

        return cast("Init", wrapper)

    return decorate


def resolve_key_paths(public: str, private: str) -> tuple[str, str]:
    """Return the expanded key paths, or empty strings if they are the defaults and do not exist."""
    if (public, private) == DEFAULT_KEYS and not Path(private).expanduser().exists():
        return "", ""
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
