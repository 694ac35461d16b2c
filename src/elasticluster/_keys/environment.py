"""Fall back to environment variables for keys that the configuration does not set.

The configuration takes precedence because it is the same in every shell: stopping a cluster a week later must
reach the same cloud. Keys that identify the cloud are stored with the cluster; secrets are reread each time.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from elasticluster._keys.key import Key

_hidden: ContextVar[bool] = ContextVar("hidden", default=False)


@contextmanager
def hide_variables() -> Iterator[None]:
    """Hide environment variables while a provider is created from a stored record.

    Records are untrusted: a malicious record could make the provider send credentials to any endpoint.
    """
    token = _hidden.set(True)
    try:
        yield
    finally:
        _hidden.reset(token)


def get_environ() -> Mapping[str, str]:
    """Return ``os.environ``, or an empty mapping while the environment is hidden."""
    return {} if _hidden.get() else os.environ


def find_fallbacks(keys: Iterable[Key], given: Collection[str]) -> dict[str, str]:
    """Map each unset key to the environment variable that supplies its value.

    Superseded keys (:attr:`Key.instead_of`) are skipped. For example, an application credential supersedes
    the user name and password.

    Args:
        keys: the provider's key definitions. If two keys supersede each other, the first is used.
        given: the keys that are already set.
    """
    table, environ = [*keys], get_environ()
    superseded = {name for key in table if key.name in given for name in key.instead_of}
    variables: dict[str, str] = {}
    for key in table:
        variable = next((name for name in key.environment if environ.get(name)), "")
        if variable and key.name not in given and key.name not in superseded:
            variables[key.name] = variable
            superseded |= {*key.instead_of}
    return variables


def read_fallbacks(keys: Iterable[Key], given: Mapping[str, Any]) -> dict[str, str]:
    """Return values from the environment for the keys that are missing or empty in `given`."""
    present = {name for name, value in given.items() if value not in (None, "")}
    return {name: os.environ[variable] for name, variable in find_fallbacks(keys, present).items()}
