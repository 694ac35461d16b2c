"""Generation of per-cluster secrets."""

from __future__ import annotations

import secrets
from collections.abc import Iterable, Mapping

from elasticluster.setup.authority import generate_key

AUTHORITY_KEY = "ssh_ca_key"
"""Name of the private key that signs the host keys of a cluster's nodes."""

USER_KEY = "ssh_user_key"
"""Name of the private key for SSH logins between nodes."""

REQUIRED_SECRETS = (AUTHORITY_KEY, USER_KEY)
"""Secrets that every cluster needs, regardless of its roles."""


def _generate_token() -> str:
    return secrets.token_hex(64)


_GENERATORS = {AUTHORITY_KEY: generate_key, USER_KEY: generate_key}


def make(names: Iterable[str]) -> dict[str, str]:
    """Generate the named secrets. All except the SSH keys are 128 random hexadecimal digits."""
    return {name: _GENERATORS.get(name, _generate_token)() for name in sorted(names)}


def exclude_ca_key(cluster_secrets: Mapping[str, str]) -> dict[str, str]:
    """Return all secrets except the CA key, which would let a node impersonate any other."""
    return {name: value for name, value in cluster_secrets.items() if name != AUTHORITY_KEY}
