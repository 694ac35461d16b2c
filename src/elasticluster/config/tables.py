"""Provider-independent key definitions and legacy key names."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Any, NamedTuple, Protocol, TypeAlias

from elasticluster.config.keys import Key
from elasticluster.model import Json

ProviderTables: TypeAlias = Mapping[str, tuple[Collection[Key], Collection[Key]] | None]
"""Maps each cloud provider to its ``[cloud/NAME]`` keys and its ``[cluster/NAME]`` keys.

A provider mapped to None declares no keys and receives all values as strings.
"""


class SetupSchema(Protocol):
    """Validates a setup section. Each method returns a message, or an empty string if there is none."""

    def key_problem(self, key: str, value: Json) -> str: ...
    def key_warning(self, key: str) -> str: ...
    def group_problem(self, group: str) -> str: ...
    def group_warning(self, group: str) -> str: ...
    def group_note(self, group: str) -> str: ...
    def variable_problem(self, name: str, value: str) -> str: ...
    def variable_warning(self, name: str, value: str) -> str: ...


class SetupTable(NamedTuple):
    """A setup provider's key definitions and validation hooks.

    Attributes:
        keys: the provider's keys, excluding groups, variables and ``ansible_…``.
        schema: builds a schema from the values of `keys`. If None, any group or variable is accepted.
        located: makes the paths in a value absolute, given the key, the value and the configuration
            directory.
        beside: returns settings discovered from files in the configuration directory.
    """

    keys: Collection[Key]
    schema: Callable[[Mapping[str, Any]], SetupSchema] | None = None
    located: Callable[[str, str, Path], str] | None = None
    beside: Callable[[Path], Mapping[str, str]] | None = None


SetupTables: TypeAlias = Mapping[str, SetupTable | None]
"""Key definitions by setup provider. A provider mapped to None receives all values as strings."""

PROVIDER = Key("provider", "str", required=True, help="cloud provider")
SETUP_PROVIDER = Key("provider", "str", default="ansible", help="setup provider")

LOGIN_KEYS = (
    Key("image_user", "str", required=True, help="SSH login user"),
    Key("image_sudo", "bool", default=True, help="whether setup uses sudo"),
    Key("image_user_sudo", "str", default="root", help="user to become with sudo"),
    Key("image_userdata", "str", default="", help="shell script run once, as root, after boot"),
    Key("user_key_name", "str", default="elasticluster-key", help="key pair name in the cloud"),
    Key(
        "user_key_private",
        "path",
        default="",
        help="private key file; if unset, an SSH agent or a generated key is used",
    ),
    Key("user_key_public", "path", default="", help="public key file; derived from the private key if unset"),
)

ANSIBLE_KEYS = (
    Key("ansible_ssh_pipelining", "bool", help="whether to use SSH pipelining"),
    Key("ansible_forks", "int", minimum=1, help="number of nodes to configure in parallel"),
    Key("ansible_timeout", "int", minimum=1, help="connection timeout, in seconds"),
)
"""The ``ansible_…`` keys that are validated. All such keys are passed to the provider as strings."""

CLUSTER_KEYS = (
    Key("cloud", "str", required=True, help="name of a [cloud/…] section"),
    Key("login", "str", required=True, help="name of a [login/…] section"),
    Key("setup", "str", required=True, help="name of a [setup/…] section"),
    Key("ssh_to", "str", default="", help="node name or kind that `ssh` and `sftp` connect to"),
    Key("ssh_probe_timeout", "float", default=5.0, help="timeout per SSH attempt, in seconds"),
    Key("ssh_proxy_command", "str", default="", help="SSH ProxyCommand; supports %h, %p, %r, %n and %i"),
    Key("start_timeout", "float", default=600.0, help="seconds to wait for boot, and again for SSH"),
    Key(
        "start_failure",
        "str",
        default="keep",
        choices=("keep", "stop"),
        help="what to do with new instances if `start` fails",
    ),
    Key("volumes", "list", help="persistent volumes, as NAME:GB:/MOUNT/POINT"),
    Key("thread_pool_max_size", "int", help="ignored; accepted for compatibility"),
)

NODE_KEYS = (
    Key("image_id", "str", required=True, help="image to boot"),
    Key("flavor", "str", required=True, help="instance type"),
    Key("security_group", "str", default="", help="security group; created per cluster if unset"),
    Key("image_user", "str", help="SSH login user; overrides [login/…]"),
    Key("image_userdata", "str", help="shell script run once, as root, after boot"),
)

STORAGE_KEYS = (
    Key("storage_path", "folder", default="", help="directory or database URL for cluster state"),
    Key("storage_type", "str", default="", choices=("json", "yaml", "pickle"), help="state file format"),
)

SECTION_BY_KEY: Mapping[str, str] = {
    key.name: section_type
    for section_type, keys in {"login": LOGIN_KEYS, "cluster": (*CLUSTER_KEYS, *NODE_KEYS)}.items()
    for key in keys
}
"""Maps each key to the section type it belongs in."""

RENAMED: Mapping[str, Mapping[str, str]] = {
    "cloud": {"tenant_name": "project_name", "nova_api_version": "compute_api_version"},
    "setup": {"ssh_pipelining": "ansible_ssh_pipelining", "ansible_library": "ansible_module_dir"},
    "cluster": {"setup_provider": "setup", "image": "image_id", "frontend_class": "ssh_to"},
}
"""Maps legacy key names to current names, per section type."""

RENAMED_SUFFIX: Mapping[str, Mapping[str, str]] = {"cluster": {"_min_nodes": "_nodes_min"}}
"""Maps legacy key suffixes to current suffixes, per section type."""

INVERTED: Mapping[str, Mapping[str, str]] = {"cloud": {"auto_ip_assignment": "request_floating_ip"}}
"""Maps legacy boolean keys to current keys with the opposite meaning, per section type."""

_ALWAYS_SAFE = "setup never trades safety for speed"

WITHOUT_EFFECT: Mapping[str, Mapping[str, str]] = {
    "azure": {
        "certificate": "service principals authenticate with `secret`",
        "wait_timeout": "set `start_timeout` in the cluster section instead",
    },
    "setup": {"slow_but_safer": _ALWAYS_SAFE, "safe_but_slower": _ALWAYS_SAFE},
    "cluster": {"node_name": "node names are generated from the kind and an index"},
}
"""Obsolete keys and the reason each is ignored, per section type or cloud provider."""

RENAMED_PROVIDER: Mapping[str, str] = {"boto": "ec2_boto"}
