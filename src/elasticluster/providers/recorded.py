"""Saving and restoring a cloud provider's arguments.

Secrets from the configuration file or the environment are stored as None and reread when needed.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import Any

from elasticluster._keys import environment
from elasticluster._keys.key import Key
from elasticluster._keys.masking import redact_value
from elasticluster.exceptions import CredentialsError
from elasticluster.model import ComponentRef


def build_stored_arguments(arguments: Mapping[str, Any], keys: Collection[Key]) -> dict[str, Any]:
    """Return the arguments to store for a provider that was constructed in Python.

    Explicit arguments are stored in full, since there is no other copy. Endpoint settings from the
    environment are stored too, so that every shell uses the same cloud. Secrets from the environment become
    None.
    """
    secrets = {key.name for key in keys if key.secret}
    explicit = {name: value for name, value in arguments.items() if name not in secrets or value is not None}
    from_env = environment.read_fallbacks(keys, arguments)
    endpoint = {key.name: from_env[key.name] for key in keys if key.place and key.name in from_env}
    return {**explicit, **endpoint, **dict.fromkeys(secrets & from_env.keys())}


def restore_secrets(ref: ComponentRef, keys: Collection[Key], *, shared: bool = False) -> ComponentRef:
    """Fill in a stored provider's missing secrets from the environment.

    If the provider came from a configuration section or a `shared` database, the environment must specify the
    same endpoint. Otherwise an untrusted record could send the secrets to a server of its choice.
    """
    missing = [key for key in keys if key.secret and ref.args.get(key.name, "") is None]
    if not missing:
        return ref
    credential_keys = {key.name for key in keys if key.identifies}
    stored = {name: value for name, value in ref.args.items() if value is not None}
    if ref.section:
        stored = {name: value for name, value in stored.items() if name not in credential_keys}
    from_env = environment.read_fallbacks(keys, {} if ref.section else stored)
    endpoint = environment.read_fallbacks(keys, {})
    same_endpoint = all(endpoint.get(key.name) == (stored.get(key.name) or None) for key in keys if key.place)
    if shared and not ref.section and not same_endpoint:
        raise _build_endpoint_error(ref, [key for key in keys if key.place])
    if not any(key.name in from_env for key in keys if key.secret) or (ref.section and not same_endpoint):
        raise _build_missing_secret_error(ref, missing[0], keys)
    return replace(
        ref, args={**stored, **{name: from_env[name] for name in credential_keys & from_env.keys()}}
    )


def check_token_endpoints(ref: ComponentRef, keys: Collection[Key], trusted: Mapping[str, str]) -> None:
    """Reject a stored URL unless it matches its `trusted` pattern or the environment.

    The user's access token is sent to this URL, even if the configuration contains no secrets.
    """
    for name, pattern in trusted.items():
        url = str(ref.args.get(name) or "")
        if url and not re.match(pattern, url) and url != environment.read_fallbacks(keys, {}).get(name):
            raise _build_endpoint_error(ref, [key for key in keys if key.name == name])


def _build_endpoint_error(ref: ComponentRef, keys: Iterable[Key]) -> CredentialsError:
    variables = " ".join(
        f"{key.environment[0]}={shlex.quote(redact_value(key.name, str(ref.args.get(key.name) or '')))}"
        for key in keys
        if key.environment
    )
    return CredentialsError(
        "Your credentials were not sent to this cluster's cloud: its endpoint comes from a shared database "
        "and does not match your environment.",
        hint=f"If you trust the endpoint, run: export {variables}" if variables else "",
    )


def _build_missing_secret_error(ref: ComponentRef, secret: Key, keys: Iterable[Key]) -> CredentialsError:
    variable = next(iter(secret.environment), "")
    if not ref.section:
        return CredentialsError(
            f"Cannot initialize cloud provider '{ref.type}': {secret.name} was read from ${variable}, which "
            "is no longer set.",
            hint=f"Set {variable} to the value it had when the cluster was created.",
        )
    endpoint_keys = [key for key in keys if key.place and ref.args.get(key.name)]
    endpoint = ", ".join(
        f"{key.name}={redact_value(key.name, str(ref.args[key.name]))}" for key in endpoint_keys
    )
    requirement = f" (which must match the cluster's endpoint: {endpoint})" if endpoint else ""
    problem, alternative = "is not set in that section", ""
    if variable:
        endpoint_vars = ", ".join(key.environment[0] for key in endpoint_keys if key.environment)
        problem = f"is not set in that section or in ${variable}"
        alternative = f", or set {variable}" + (f" and the matching {endpoint_vars}" if endpoint_vars else "")
    return CredentialsError(
        f"Cannot use [cloud/{ref.section}]: {secret.name} is not stored with the cluster and {problem}.",
        hint=f"Add it to [cloud/{ref.section}]{requirement}{alternative}.",
    )
