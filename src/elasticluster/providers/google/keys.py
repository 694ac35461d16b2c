"""Configuration keys for Google Compute Engine."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from elasticluster._keys.key import Key, always_unused, unused_without
from elasticluster.providers.common.fixed_ips import FLOATING_IP
from elasticluster.providers.common.keys import (
    CLOSE_TOGETHER,
    REQUEST_FLOATING_IP,
    SSH_FROM,
    as_node_key,
    parse_string_list,
)
from elasticluster.providers.common.markets import FAST_NETWORK, RESERVATION, SPOT_KEY, find_market_conflict

_LABEL_RE = re.compile(r"[a-z][a-z0-9_-]{0,62}=[a-z0-9_-]{0,63}")
_TAG_RE = re.compile(r"[a-z]([-a-z0-9]{0,61}[a-z0-9])?")
_RESERVATION_RE = re.compile(rf"(projects/[a-z0-9.:-]+/reservations/)?{_TAG_RE.pattern}")


def _build_list_validator(pattern: re.Pattern[str], expected: str) -> Callable[[Any, Mapping[str, Any]], str]:
    """Return a validator that requires every list item to match a pattern."""

    def check(value: Any, _: Mapping[str, Any]) -> str:
        invalid = next((item for item in parse_string_list(value) if not pattern.fullmatch(item)), "")
        return f"'{invalid}' is not {expected}" if invalid else ""

    return check


def check_reservation(reservation: str | None, values: Mapping[str, Any]) -> str:
    if reservation and not _RESERVATION_RE.fullmatch(reservation):
        return "must be a name, or projects/PROJECT/reservations/NAME if another project shares it"
    return find_market_conflict(values, implies_spot=bool(values.get("scheduling")))


_LEGACY_LOGIN = always_unused("credentials come from `gcloud` or a service account")
_TIMEOUT = Key(
    "timeout",
    "int",
    minimum=0,
    help="seconds to wait if the cloud has no capacity. With `spot=yes`, the wait lasts for "
    "`start_timeout` if this key is 0 or unset",
)
_ADDRESS = replace(
    REQUEST_FLOATING_IP,
    default=True,
    help="give instances a public IP address; without one, they need Cloud NAT to download packages",
)

CLOUD_KEYS: tuple[Key, ...] = (
    Key(
        "gce_project_id",
        "str",
        help="project ID; defaults to the project of the credentials",
        place=True,
        environment=("GOOGLE_CLOUD_PROJECT", "CLOUDSDK_CORE_PROJECT"),
    ),
    Key(
        "gce_client_id",
        "str",
        help="OAuth client ID. If version 1.x saved credentials for this client, they are used",
    ),
    Key("gce_client_secret", "str", help="ignored legacy setting", secret=True, unused=_LEGACY_LOGIN),
    Key(
        "noauth_local_webserver",
        "bool",
        help="ignored legacy setting; log in with `gcloud` instead",
        unused=_LEGACY_LOGIN,
    ),
    Key(
        "gce_url",
        "url",
        help="Compute Engine API URL, for private endpoints",
        place=True,
        environment=("CLOUDSDK_API_ENDPOINT_OVERRIDES_COMPUTE",),
    ),
    Key(
        "zone",
        "str",
        default="us-central1-a",
        help="zone; list several to fall back when one is out of capacity",
        place=True,
    ),
    Key("network", "str", default="default", help="VPC network name, or the path of a Shared VPC network"),
    _ADDRESS,
    Key(
        "labels",
        "list",
        help="custom labels (NAME=VALUE, …) for instances and disks, e.g. for cost tracking",
        check=_build_list_validator(
            _LABEL_RE, "a valid label: use name=value with lowercase letters, digits, '_' and '-'"
        ),
    ),
    SSH_FROM,
    SPOT_KEY,
    _TIMEOUT,
)

NODE_KEYS: tuple[Key, ...] = (
    Key("subnetwork", "str", help="subnet name or path; required for custom-mode networks"),
    as_node_key(_ADDRESS),
    replace(
        FLOATING_IP,
        help="reserved external IP address for a kind with a single node. ElastiCluster never releases it",
    ),
    Key("boot_disk_size", "int", minimum=10, help="boot disk size in GB; defaults to the image size"),
    Key(
        "boot_disk_type", "str", help="boot disk type, such as pd-balanced; the default depends on the flavor"
    ),
    Key(
        "accelerator_count",
        "int",
        default=0,
        minimum=0,
        help="number of GPUs to attach, for flavors without built-in GPUs",
    ),
    Key(
        "accelerator_type",
        "str",
        help="GPU type, such as nvidia-tesla-t4",
        check=lambda value, values: (
            ""
            if value or not values.get("accelerator_count")
            else "is required when accelerator_count is set"
        ),
        unused=unused_without("accelerator_count"),
    ),
    Key(
        "allow_project_ssh_keys",
        "bool",
        help="also accept project-wide SSH keys, which are blocked by default to keep user IDs consistent",
    ),
    Key("local_ssd_count", "int", default=0, minimum=0, help="number of local SSDs"),
    Key(
        "local_ssd_interface",
        "str",
        default="SCSI",
        choices=("SCSI", "NVME"),
        help="local SSD interface",
        unused=unused_without("local_ssd_count"),
    ),
    Key("min_cpu_platform", "str", help="minimum CPU platform, such as Intel Ice Lake"),
    Key(
        "scheduling",
        "str",
        choices=("preemptible",),
        reclaimable=True,
        help="set to `preemptible` for Spot VMs, unless `spot` is set",
        unused=lambda values: "spot takes precedence; remove one of them" if "spot" in values else "",
    ),
    as_node_key(SPOT_KEY),
    as_node_key(_TIMEOUT),
    replace(RESERVATION, help="name of a reservation, or the path of a shared one", check=check_reservation),
    replace(FAST_NETWORK, help="whether to use Google Virtual NIC (gVNIC)"),
    CLOSE_TOGETHER,
    Key(
        "tags",
        "list",
        help="network tags, for applying your own firewall rules",
        check=_build_list_validator(
            _TAG_RE, "a valid network tag: use lowercase letters, digits and hyphens"
        ),
    ),
    Key(
        "service_account",
        "str",
        help="service account that gives the instances API access",
    ),
    Key(
        "security_group",
        "str",
        default="",
        help="ignored; see `tags`",
        unused=always_unused("on Google Cloud, `tags` apply your own firewall rules"),
    ),
)
