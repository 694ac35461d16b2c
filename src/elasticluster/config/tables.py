"""Provider-independent key definitions."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from elasticluster._keys.key import Key, always_unused, unused_without

PROVIDER = Key("provider", "str", required=True, help="cloud provider")
SETUP_PROVIDER = Key("provider", "str", default="ansible", help="setup provider")

LOGIN_KEYS = (
    Key("image_user", "str", required=True, help="SSH login user"),
    Key("image_sudo", "bool", default=True, help="whether setup uses sudo"),
    Key(
        "image_user_sudo",
        "str",
        default="root",
        help="the user as whom your own playbook (`playbook_path`) runs its tasks, through sudo",
        unused=unused_without("image_sudo"),
    ),
    Key(
        "image_userdata",
        "str",
        default="",
        help="script run as root at first boot; some clouds rerun it at every boot",
    ),
    Key(
        "user_key_name",
        "str",
        default="elasticluster-key",
        help="the name under which your own SSH key is uploaded to the cloud",
        unused=unused_without("user_key_private", "user_key_public"),
    ),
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

NOTIFY_URL = Key("notify_url", "str", secret=True, help="webhook for messages about limits, scaling and runs")

BACKUP_KEYS = (
    Key("backup", "str", help="bucket for daily backups, as s3:NAME/PREFIX or gs:NAME/PREFIX"),
    Key(
        "backup_key_file", "path", help="credentials for the `backup` bucket", unused=unused_without("backup")
    ),
    Key(
        "backup_endpoint",
        "str",
        help="URL of an S3-compatible store for `backup`",
        unused=unused_without("backup"),
    ),
    Key("backup_region", "str", help="region of the `backup` bucket", unused=unused_without("backup")),
)

REFERENCES = ("cloud", "login", "setup")
"""The keys that name a template's other sections."""

CLUSTER_KEYS = (
    Key("cloud", "str", required=True, help="name of a [cloud/…] section"),
    Key("login", "str", required=True, help="name of a [login/…] section"),
    Key("setup", "str", required=True, help="name of a [setup/…] section"),
    Key("description", "str", help="summary that `list-templates` shows"),
    Key("ssh_to", "str", default="", help="node name or kind that `ssh` and `sftp` connect to"),
    Key("ssh_probe_timeout", "float", default=5.0, help="timeout per SSH attempt, in seconds"),
    Key(
        "ssh_proxy_command",
        "str",
        default="",
        help="command through which SSH reaches the nodes, such as `ssh -W %h:%p gate`. It can contain %h, "
        "%p, %r, %n and %i",
    ),
    Key(
        "start_timeout",
        "float",
        default=600.0,
        help="seconds to wait for an instance to boot, and then as long again for its SSH server. On "
        "existing hosts, the wait is at most 30 seconds",
    ),
    Key(
        "start_failure",
        "str",
        default="keep",
        choices=("keep", "stop"),
        help="what to do with new instances if `start` fails",
    ),
    Key("volumes", "list", help="persistent volumes, as NAME:GB:/MOUNT/POINT"),
    NOTIFY_URL,
    *BACKUP_KEYS,
    Key(
        "thread_pool_max_size",
        "int",
        help="ignored; accepted for compatibility",
        unused=always_unused("`--max-concurrent-requests` replaces it"),
    ),
)

NODE_KEYS = (
    Key("image_id", "str", required=True, help="image to boot"),
    Key("flavor", "str", required=True, help="instance type"),
    Key(
        "security_group",
        "str",
        default="",
        help="existing security group for the nodes, on clouds that have such groups. If unset, the "
        "cluster gets its own",
    ),
    Key("image_user", "str", help="SSH login user; overrides [login/…]"),
    Key(
        "image_userdata",
        "str",
        help="script that a node runs as root when it first boots; overrides the one in [login/…]",
    ),
)

LIMIT_KEYS = (
    Key("lifetime", "duration", minimum=60, help="time after which the nodes power off"),
    Key(
        "pause_when_idle",
        "duration",
        minimum=60,
        words=("auto", "never"),
        help="idle time after which the nodes power off. `auto` is 30 minutes, but waits while a pause would "
        "erase a user's files. `never` also turns off the limit that `run` sets",
    ),
    Key(
        "budget",
        "float",
        minimum=0.01,
        help="amount that the nodes may cost in total. They power off when their estimated cost reaches it",
    ),
)

BAKE_WORKERS = Key(
    "bake_workers",
    "bool",
    help="whether the cluster builds an image for each elastic kind, so that new workers install no "
    "packages. `stop` deletes these images. The default is `no`",
)

AUTOSCALER_KEYS = (
    Key(
        "autoscaler",
        "str",
        choices=("manual", "managed"),
        help="who runs the autoscaler. With `managed`, ElastiCluster runs it as a service. With `manual`, "
        "the default, you run `elasticluster autoscale` yourself",
    ),
    Key(
        "autoscaler_identity",
        "str",
        help="an existing instance profile, service account or `clouds.yaml` entry for the managed "
        "autoscaler to use",
    ),
    Key(
        "autoscaler_consent",
        "bool",
        help="whether you accept that the managed autoscaler's credential can also delete other clusters' "
        "servers, on a cloud that cannot restrict it",
    ),
    BAKE_WORKERS,
)


def _explain_unused_bucket_key(values: Mapping[str, Any]) -> str:
    buckets = [line.strip() for text in values.get("buckets", ()) for line in text.split("\n")]
    if buckets and all(bucket.endswith(":public") for bucket in buckets):
        return "public buckets need no key; remove this key, or `:public`"
    return unused_without("buckets")(values)


NODE_STORAGE_KEYS = (
    Key("scratch", "str", help="mount point for the instance's local disks, such as /scratch"),
    Key(
        "buckets",
        "list",
        help="buckets to mount, as s3:NAME:/PATH or gs:NAME:/PATH. Append :ro to mount one read-only, or "
        ":public if it needs no credentials",
    ),
    Key(
        "bucket_key_file",
        "path",
        help="file with an access key for the buckets. Without it, nodes use their own cloud identity",
        unused=_explain_unused_bucket_key,
    ),
    Key("bucket_endpoint", "str", help="URL of an S3-compatible store", unused=unused_without("buckets")),
    Key("bucket_region", "str", help="region of the S3 buckets", unused=unused_without("buckets")),
)
"""Per-kind keys that apply to running nodes too."""

OPEN_PORTS = Key("open_ports", "list", help="ports to open besides SSH, such as 8000-8010 or 5000/udp")
OPEN_PORTS_FROM = Key(
    "open_ports_from",
    "list",
    help="networks (CIDR) that may reach `open_ports`; by default, the networks that may use SSH",
)

KIND_KEYS = (
    Key("hourly_cost", "float", minimum=0, help="price of one node per hour; overrides the cloud's price"),
    Key(
        "scale_down_after",
        "duration",
        help="how long a worker may be idle before the autoscaler removes it; 5m if unset",
    ),
    OPEN_PORTS,
    OPEN_PORTS_FROM,
)
"""Per-kind keys that are not launch settings."""

CLOUD_FEATURES: Mapping[str, str] = {
    "reservation": "capacity reservations",
    "fast_network": "fast network interfaces",
}
"""Node keys that only some providers declare, with what the others lack."""

_OPT_IN_NAMES = frozenset(
    key.name
    for key in (NOTIFY_URL, *BACKUP_KEYS, *LIMIT_KEYS, *AUTOSCALER_KEYS, *KIND_KEYS, *NODE_STORAGE_KEYS)
).union(CLOUD_FEATURES)

STORAGE_KEYS = (
    Key("storage_path", "folder", default="", help="directory or database URL for cluster state"),
    Key(
        "storage_type",
        "str",
        default="",
        choices=("json", "yaml", "pickle"),
        help="state file format; `json` if unset",
    ),
)

SECTION_BY_KEY: Mapping[str, str] = {
    key.name: section_type
    for section_type, keys in {
        "login": LOGIN_KEYS,
        "cluster": (*CLUSTER_KEYS, *NODE_KEYS, *LIMIT_KEYS, *AUTOSCALER_KEYS, *KIND_KEYS, *NODE_STORAGE_KEYS),
    }.items()
    for key in keys
} | dict.fromkeys(CLOUD_FEATURES, "cluster")
"""Maps each key to the section type it belongs in."""


def is_opt_in(name: str) -> bool:
    """Return whether a key controls scaling or spending, and so is not inherited from ``[DEFAULT]``."""
    return name in _OPT_IN_NAMES or (name.endswith("_nodes_max") and "_var_" not in name)
