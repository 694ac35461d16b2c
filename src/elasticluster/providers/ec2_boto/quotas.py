"""The account's vCPU quotas."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.model import Json
from elasticluster.providers.common.markets import RESERVED
from elasticluster.providers.ec2_boto.client import Cloud
from elasticluster.providers.ec2_boto.instances import describe_instances, get_markets, is_spot

QUOTAS = (
    (r"(?:[acdhimrtz]|im|is)\d", "L-1216C47A", "L-34B43A08"),  # A, C, D, H, I, M, R, T, Z
    (r"(?:gr?|vt)\d", "L-DB2E81BA", "L-3819A6DF"),
    (r"p\d", "L-417A185B", "L-7212CCBC"),
    (r"inf\d", "L-1945791B", "L-B5D1601B"),
    (r"trn\d", "L-2C3B7624", ""),
    (r"f\d", "L-74FC7D96", "L-88CF9481"),
    (r"x\d", "L-7295265B", "L-E3A00192"),
    (r"dl\d", "L-6E869C2A", "L-85EED4F7"),
    (r"hpc\d", "L-F7808C92", ""),
    (r"u[\d-]", "L-43DA4232", ""),
)
"""On-Demand and Spot vCPU quota codes by instance family.

All but the first default to 0 (EC2 user guide, "On-Demand Instance quotas" and "Spot Instance quotas").
"""

_SPOT_CODES = {spot for *_, spot in QUOTAS}


def measure_vcpus(
    cloud: Cloud, nodes: Iterable[tuple[Mapping[str, Any], Mapping[str, Json]]]
) -> list[dict[Quota, int]]:
    """Return what each node, given as its instance type description and settings, takes from the quotas.

    Quotas that cannot be read are omitted.
    """
    demands = [_count_vcpus(flavor, keys) for flavor, keys in nodes]
    codes = dict.fromkeys(code for demand in demands for code in demand)
    limits = {code: limit for code in codes if (limit := _read_limit(cloud, code)) is not None}
    used = _count_used_vcpus(cloud) if limits else Counter()
    quotas = {
        code: Quota(
            name=f"vCPUs ({'spot' if code in _SPOT_CODES else 'on-demand'}) in region '{cloud.region}'",
            used=used[code],
            limit=limit,
            hint=f"Request an increase in the AWS Service Quotas console (EC2, {code}), or use fewer or "
            "smaller instances.",
            whose="account",
        )
        for code, limit in limits.items()
    }
    return [{quotas[code]: count for code, count in demand.items() if code in quotas} for demand in demands]


def get_quota_code(flavor: str, *, spot: bool) -> str:
    """Return a flavor's vCPU quota code, or an empty string if it is unknown."""
    found = (codes for family, *codes in QUOTAS if re.match(family, flavor))
    return next(found, ["", ""])[spot]


def _count_vcpus(flavor: Mapping[str, Any], keys: Mapping[str, Json]) -> dict[str, int]:
    """Reservations already count toward the quotas, and with two markets either quota may be enough."""
    markets = get_markets(keys)
    if not flavor or len(markets) > 1 or RESERVED in markets:
        return {}
    code = get_quota_code(flavor["InstanceType"], spot=is_spot(keys))
    return {code: flavor["VCpuInfo"]["DefaultVCpus"]} if code else {}


def _read_limit(cloud: Cloud, code: str) -> int | None:
    response = cloud.query_service(
        "service-quotas", lambda quotas: quotas.get_service_quota(ServiceCode="ec2", QuotaCode=code)
    )
    value = response["Quota"].get("Value") if response else None
    return None if value is None else int(value)


def _count_used_vcpus(cloud: Cloud) -> Counter[str]:
    """Count the account's vCPUs in use, by quota code.

    Only On-Demand and Spot Instances count, not those in other markets, such as Capacity Blocks, or on
    Dedicated Hosts.
    """
    used: Counter[str] = Counter()
    for instance in describe_instances(cloud, {"instance-state-name": ["pending", "running"]}):
        lifecycle, options = instance.get("InstanceLifecycle"), instance.get("CpuOptions", {})
        if (lifecycle and lifecycle != "spot") or instance.get("Placement", {}).get("Tenancy") == "host":
            continue
        code = get_quota_code(instance["InstanceType"], spot=lifecycle == "spot")
        used[code] += int(options.get("CoreCount", 1)) * int(options.get("ThreadsPerCore", 1))
    return used
