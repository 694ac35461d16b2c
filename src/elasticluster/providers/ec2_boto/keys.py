"""Configuration keys for EC2."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from elasticluster._keys.key import Key
from elasticluster.providers.common.fixed_ips import FLOATING_IP
from elasticluster.providers.common.keys import (
    CLOSE_TOGETHER,
    NETWORK_IDS,
    REQUEST_FLOATING_IP,
    SSH_FROM_OR_GROUP,
    TAGS,
    ZONE,
    as_node_key,
    require_key,
)
from elasticluster.providers.common.markets import FAST_NETWORK, RESERVATION, SPOT_KEY, find_market_conflict

_PROVISIONED_IOPS_TYPES = ("io1", "io2", "io2a")


def _check_profile(profile: str, values: Mapping[str, Any]) -> str:
    both = profile and values.get("ec2_access_key")
    return "cannot be combined with ec2_access_key; remove one of them" if both else ""


def _check_subnets(networks: list[str] | None, values: Mapping[str, Any]) -> str:
    missing = values.get("vpc") and not networks
    return (
        f"is required because [cloud/…] sets vpc={values['vpc']}; list subnets of that VPC" if missing else ""
    )


def _check_disk_type(disk: str, values: Mapping[str, Any]) -> str:
    needed = disk in _PROVISIONED_IOPS_TYPES and not values.get("boot_disk_iops")
    return f"disk type {disk} requires boot_disk_iops" if needed else ""


def _check_iops(iops: int, values: Mapping[str, Any]) -> str:
    unsupported = iops and values.get("boot_disk_type") not in {*_PROVISIONED_IOPS_TYPES, "gp3", "gp3a"}
    return "requires boot_disk_type=io1, io2 or gp3" if unsupported else ""


def _check_kms_key(key: str | None, values: Mapping[str, Any]) -> str:
    conflict = key and values.get("boot_disk_encrypted") is False
    return "cannot be combined with boot_disk_encrypted=no; remove one of them" if conflict else ""


def check_reservation(reservation: str | None, values: Mapping[str, Any]) -> str:
    if reservation and not re.fullmatch(r"cr-[0-9a-f]+", reservation):
        return "expected the ID of a Capacity Reservation or a Capacity Block, such as cr-0123456789abcdef0"
    return find_market_conflict(values, implies_spot=bool(values.get("price")))


def _explain_unused_closeness(values: Mapping[str, Any]) -> str:
    is_unused = values["close_together"] and values.get("placement_group")
    return "placement_group takes precedence; remove one of them" if is_unused else ""


def _explain_unused_price(values: Mapping[str, Any]) -> str:
    is_unused = values["price"] and values.get("spot") is False
    return "it applies only to Spot Instances; remove this key, or `spot=no`" if is_unused else ""


_SPOT = replace(SPOT_KEY, help=f"{SPOT_KEY.help}. If `spot` is unset, `price` turns it on")
_PRICE = Key(
    "price",
    "float",
    minimum=0,
    help="maximum hourly price of a Spot Instance, in US dollars",
    unused=_explain_unused_price,
    reclaimable=True,
)
_TIMEOUT = Key(
    "timeout",
    "int",
    minimum=0,
    help="seconds to wait if the cloud has no capacity. With `spot=yes`, the wait lasts for "
    "`start_timeout` if this key is 0 or unset",
)
_IMDS = Key(
    "imdsv2",
    "str",
    choices=("required", "optional"),
    help="whether the instance metadata service requires tokens (IMDSv2); defaults to `required` on AWS",
)

CLOUD_KEYS: tuple[Key, ...] = (
    Key("ec2_url", "url", help="EC2 endpoint URL", place=True, environment=("EC2_URL",)),
    Key("ec2_region", "str", help="region", place=True, environment=("AWS_REGION", "AWS_DEFAULT_REGION")),
    Key(
        "ec2_access_key",
        "str",
        help="access key ID; defaults to the standard AWS credential chain",
        environment=("EC2_ACCESS_KEY",),
        instead_of=("ec2_profile",),
    ),
    Key(
        "ec2_secret_key",
        "str",
        help="secret access key",
        secret=True,
        environment=("EC2_SECRET_KEY",),
        check=require_key("ec2_access_key", "requires ec2_access_key"),
    ),
    Key(
        "ec2_profile",
        "str",
        help="AWS CLI profile to use instead of an access key",
        instead_of=("ec2_access_key", "ec2_secret_key"),
        check=_check_profile,
    ),
    Key(
        "ec2_session_token",
        "str",
        help="session token for a temporary access key",
        secret=True,
        check=require_key("ec2_access_key", "requires ec2_access_key"),
    ),
    REQUEST_FLOATING_IP,
    Key("vpc", "str", help="VPC name or ID; requires network_ids for every node kind"),
    Key("instance_profile", "str", help="IAM instance profile to attach to the instances"),
    _SPOT,
    _PRICE,
    _TIMEOUT,
    _IMDS,
    TAGS,
    SSH_FROM_OR_GROUP,
)

NODE_KEYS: tuple[Key, ...] = (
    replace(NETWORK_IDS, help="subnets to spread the instances over", check=_check_subnets),
    replace(
        ZONE,
        help="availability zone, if `network_ids` does not choose one. If you list several, the next is "
        "used when one has no capacity",
    ),
    Key("boot_disk_size", "int", minimum=1, help="boot disk size, in GB"),
    Key("boot_disk_type", "str", help="boot disk volume type, such as gp3", check=_check_disk_type),
    Key("boot_disk_device", "str", help="boot disk device name, such as /dev/sda1"),
    Key(
        "boot_disk_iops",
        "int",
        minimum=1,
        help="provisioned IOPS for an io1, io2 or gp3 boot disk",
        check=_check_iops,
    ),
    Key(
        "boot_disk_encrypted",
        "bool",
        help="whether to encrypt the nodes' disks and new volumes; defaults to `yes` on AWS",
    ),
    Key(
        "boot_disk_kms_key",
        "str",
        help="KMS key that encrypts the disks; defaults to the account's default key",
        check=_check_kms_key,
    ),
    replace(CLOSE_TOGETHER, unused=_explain_unused_closeness),
    Key("placement_group", "str", help="existing placement group to launch the instances in"),
    replace(FAST_NETWORK, help="whether to attach Elastic Fabric Adapters (EFA) for MPI"),
    replace(RESERVATION, help="ID of a Capacity Reservation or a Capacity Block", check=check_reservation),
    as_node_key(_SPOT),
    as_node_key(_PRICE),
    as_node_key(_TIMEOUT),
    replace(
        REQUEST_FLOATING_IP,
        default=None,
        help="overrides the setting in [cloud/NAME]; `no` also disables automatic public addresses",
    ),
    replace(
        FLOATING_IP,
        help="existing Elastic IP address for a kind with a single node. ElastiCluster never releases it",
    ),
)
