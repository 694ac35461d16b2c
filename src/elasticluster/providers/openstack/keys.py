"""Configuration keys for OpenStack."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from elasticluster._keys.key import Key, always_unused, unused_with, unused_without
from elasticluster.providers.common.keys import (
    CLOSE_TOGETHER,
    NETWORK_IDS,
    REQUEST_FLOATING_IP,
    SSH_FROM_OR_GROUP,
    TAGS,
    ZONE,
    as_node_key,
)


def _define_env_key(name: str, text: str, **options: Any) -> Key:
    """Define a key that defaults to the matching ``OS_*`` environment variable."""
    return Key(name, "str", help=text, **{"environment": (f"OS_{name.upper()}",), **options})


def _define_version_key(name: str, *versions: str, **options: Any) -> Key:
    """Define a legacy key that used to select an API version."""
    text = "ignored; accepted for backward compatibility"
    return Key(
        name, "str", choices=versions, help=text, unused=always_unused("API versions are detected"), **options
    )


_OLD_TIMEOUT = always_unused("`start_timeout` replaces it")
_USER = ("username", "user_id", "password", "user_domain_name", "user_domain_id")
_CREDENTIAL = tuple(f"application_credential_{part}" for part in ("id", "name", "secret"))
_PROJECT = ("project_id", "project_name", "project_domain_name", "project_domain_id")


def _check_os_cloud(cloud: str, values: Mapping[str, Any]) -> str:
    """Return an error message if ``os_cloud`` is combined with an endpoint or credentials.

    A password is the only credential allowed alongside ``os_cloud``.
    """
    login = {"auth_url", *_USER, *_CREDENTIAL, "token"} - {"password"}
    conflicts = [name for name in sorted(login) if values.get(name)]
    return (
        f"takes its credentials from `clouds.yaml`; remove {', '.join(conflicts)}"
        if cloud and conflicts
        else ""
    )


def _check_single_auth_method(login: str, values: Mapping[str, Any]) -> str:
    """Return an error message if more than one of password, token and application credential is set."""
    methods = ("password", "token", "application_credential_secret")
    given = [name for name in methods if values.get(name)]
    return f"{' and '.join(given)} are mutually exclusive; keep only one" if login and given[1:] else ""


def _check_credential_secret(secret: str, values: Mapping[str, Any]) -> str:
    """Return an error message if an application credential secret is set without an ID or name."""
    if secret and not values.get(_CREDENTIAL[0]) and not values.get(_CREDENTIAL[1]):
        return f"requires either {_CREDENTIAL[0]}, or {_CREDENTIAL[1]} and username"
    return _check_single_auth_method(secret, values)


def _check_credential_name(name: str, values: Mapping[str, Any]) -> str:
    """Return an error message if an application credential name is set without a user."""
    ambiguous = name and not any(values.get(key) for key in ("username", "user_id", _CREDENTIAL[0]))
    return "requires username; alternatively, set application_credential_id" if ambiguous else ""


ACCESS_RULES = Key(
    "autoscaler_access_rules",
    "bool",
    help="`no` disables access rules, giving a managed autoscaler all the rights of a project member",
    unused=lambda values: (
        ""
        if values.get("autoscaler") == "managed"
        else "it requires autoscaler=managed; set that too, or remove this key"
    ),
)

CLOUD_KEYS: tuple[Key, ...] = (
    _define_env_key(
        "os_cloud",
        "`clouds.yaml` entry that supplies the endpoint and credentials",
        place=True,
        environment=("OS_CLOUD",),
        instead_of=("auth_url", *_CREDENTIAL, "token", *_USER, *_PROJECT, "region_name", "cacert"),
        check=_check_os_cloud,
    ),
    Key(
        "auth_url",
        "url",
        help="identity service (Keystone) URL",
        place=True,
        environment=("OS_AUTH_URL",),
        instead_of=("os_cloud",),
    ),
    _define_env_key(
        "application_credential_id",
        "application credential ID, instead of a username and password",
        instead_of=("os_cloud", "application_credential_name", "token", *_USER, *_PROJECT),
    ),
    _define_env_key(
        "application_credential_name",
        "application credential name, instead of its ID; requires a user",
        instead_of=("os_cloud", "application_credential_id", "token", "password", *_PROJECT),
        check=_check_credential_name,
    ),
    _define_env_key(
        "application_credential_secret",
        "application credential secret",
        secret=True,
        instead_of=("os_cloud", "token", "password"),
        check=_check_credential_secret,
    ),
    _define_env_key(
        "token",
        "authentication token, instead of a password",
        secret=True,
        instead_of=("os_cloud", *_CREDENTIAL, *_USER),
        check=_check_single_auth_method,
    ),
    _define_env_key(
        "username", "user", instead_of=("os_cloud", "application_credential_id", "token", "user_id")
    ),
    _define_env_key(
        "user_id",
        "user ID, instead of username",
        instead_of=(
            "os_cloud",
            "application_credential_id",
            "token",
            "username",
            "user_domain_name",
            "user_domain_id",
        ),
    ),
    _define_env_key("password", "password", secret=True, instead_of=("os_cloud", *_CREDENTIAL, "token")),
    _define_env_key(
        "project_id",
        "project ID, instead of project_name",
        place=True,
        environment=("OS_PROJECT_ID", "OS_TENANT_ID"),
        instead_of=("project_name", "project_domain_name", "project_domain_id"),
    ),
    _define_env_key(
        "project_name",
        "project (tenant) name",
        place=True,
        environment=("OS_PROJECT_NAME", "OS_TENANT_NAME"),
        instead_of=("project_id",),
    ),
    _define_env_key("user_domain_name", "name of the user's domain", instead_of=("user_domain_id",)),
    _define_env_key("user_domain_id", "ID of the user's domain", instead_of=("user_domain_name",)),
    _define_env_key("project_domain_name", "name of the project's domain", instead_of=("project_domain_id",)),
    _define_env_key("project_domain_id", "ID of the project's domain", instead_of=("project_domain_name",)),
    _define_env_key(
        "interface",
        "endpoint interface, such as `internal`; defaults to `public`",
        environment=("OS_INTERFACE", "OS_ENDPOINT_TYPE"),
    ),
    _define_env_key("region_name", "region", place=True),
    Key("cacert", "path", help="CA certificate bundle to trust", environment=("OS_CACERT",)),
    ZONE,
    REQUEST_FLOATING_IP,
    Key(
        "use_anti_affinity_groups",
        "bool",
        default=False,
        help="whether to spread the instances of each node kind across hosts",
        unused=unused_with("close_together"),
    ),
    Key(
        "shelve",
        "bool",
        default=True,
        help="whether `pause` shelves instances to release billable host resources, instead of stopping them",
    ),
    ACCESS_RULES,
    replace(TAGS, help="custom server metadata (NAME=VALUE, …), e.g. for cost tracking"),
    Key(
        "build_timeout",
        "int",
        minimum=0,
        help="ignored; accepted for backward compatibility (use `start_timeout`)",
        unused=_OLD_TIMEOUT,
    ),
    _define_version_key("compute_api_version", "1.1", "2"),
    _define_version_key("image_api_version", "1", "2"),
    _define_version_key("network_api_version", "2.0"),
    _define_version_key("volume_api_version", "1", "2", "3"),
    _define_version_key("identity_api_version", "2", "3", environment=("OS_IDENTITY_API_VERSION",)),
    SSH_FROM_OR_GROUP,
)

NODE_KEYS: tuple[Key, ...] = (
    NETWORK_IDS,
    as_node_key(REQUEST_FLOATING_IP),
    Key(
        "floating_ip",
        "str",
        help="existing floating IP address for a kind with a single node; kept when the node is deleted",
    ),
    CLOSE_TOGETHER,
    Key(
        "floating_network_id",
        "str",
        help="network to allocate floating IP addresses from; defaults to the router's external network",
        unused=unused_without("request_floating_ip"),
    ),
    as_node_key(ZONE),
    Key("boot_disk_size", "int", minimum=1, help="boot from a volume of this size, in GB"),
    Key("boot_disk_type", "str", help="boot volume type; the volume size defaults to the flavor's disk size"),
    Key(
        "config_drive",
        "bool",
        help="whether to supply the SSH key on a config drive, for networks without a metadata service",
    ),
    Key(
        "max_wait",
        "int",
        minimum=0,
        help="ignored; accepted for backward compatibility (`start_timeout` covers volume creation)",
        unused=_OLD_TIMEOUT,
    ),
)
