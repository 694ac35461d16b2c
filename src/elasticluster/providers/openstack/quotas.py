"""The project's quotas in Nova, Neutron and Cinder."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.exceptions import UnsupportedError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.lookup import QUOTA_HINT, check_quota, select_by_id_or_name
from elasticluster.providers.openstack.catalog import Catalog
from elasticluster.providers.openstack.client import Cloud
from elasticluster.providers.openstack.instances import get_boot_volume_size
from elasticluster.providers.openstack.shared import is_address

_SERVER_LIMITS = {
    "instances": ("instances", "instances_used", "instances"),
    "cores": ("total_cores", "total_cores_used", "vCPUs"),
    "ram": ("total_ram", "total_ram_used", "MB of memory"),
}
"""For each Nova quota: openstacksdk's limit attribute, its usage attribute, and a label for messages."""

_NETWORK_LIMITS = {
    "port": "ports",
    "floatingip": "floating IP addresses",
    "security_group": "security groups",
    "security_group_rule": "security group rules",
}
_VOLUME_HINT = "Request fewer or smaller volumes, or a quota increase."


def measure_nodes(cloud: Cloud, catalog: Catalog, specs: Sequence[NodeSpec]) -> list[dict[Quota, int]]:
    """Return what one node of each spec takes from the quotas, including its boot volume."""
    quotas = read_quotas(cloud)
    demands = [select_quotas(count_resources(catalog, spec), quotas) for spec in specs]
    volumes = {
        index: (str(spec.extra.get("boot_disk_type") or ""), size)
        for index, spec in enumerate(specs)
        if (size := get_boot_volume_size(spec, catalog.flavors(spec)[0], catalog.image(spec)))
    }
    for index, demand in zip(volumes, measure_volumes(cloud, [*volumes.values()]), strict=True):
        demands[index] |= demand
    return demands


def count_resources(catalog: Catalog, spec: NodeSpec) -> Counter[str]:
    """Return what one node needs from Nova and Neutron, by quota name."""
    flavor, external = catalog.flavors(spec)[0], catalog.external_network(spec)
    return Counter(
        instances=1,
        cores=int(flavor.vcpus),
        ram=int(flavor.ram),
        port=len(catalog.networks(spec)),
        floatingip=0 if is_address(external) or not external else 1,
    )


def select_quotas(needed: Mapping[str, int], quotas: Mapping[str, Quota]) -> dict[Quota, int]:
    return {quota: needed[name] for name, quota in quotas.items() if name in needed}


def read_limits(cloud: Cloud) -> Any:
    """Return Nova's absolute limits."""
    action = Action("get project limits", "get the project's limits")
    return cloud.call(action, lambda api: api.compute.get_limits().absolute)


def read_quotas(cloud: Cloud) -> dict[str, Quota]:
    """Return Nova's and Neutron's quotas by name."""
    absolute = read_limits(cloud)
    path = f"/quotas/{cloud.project_id()}/details.json"
    response = cloud.call(
        Action("get project quotas", "get the project's quotas"), lambda api: api.network.get(path)
    )
    details = response.json().get("quota", {}) if response.ok else {}  # an optional Neutron extension
    nova = {
        name: Quota(
            name=label, used=getattr(absolute, used) or 0, limit=getattr(absolute, limit), hint=QUOTA_HINT
        )
        for name, (limit, used, label) in _SERVER_LIMITS.items()
        if getattr(absolute, limit)  # with unified limits, 0 may mean that no limit is registered
    }
    return nova | {
        name: _parse_quota(label, details.get(name) or {}, "used", QUOTA_HINT)
        for name, label in _NETWORK_LIMITS.items()
    }


def measure_volumes(cloud: Cloud, volumes: Sequence[tuple[str, int]]) -> list[dict[Quota, int]]:
    """Return what each volume, given as (type, size in GB), takes from the quotas. Reject invalid ones."""
    if not volumes:
        return []
    known = cloud.call("list volume types", lambda api: [*api.block_storage.types()])
    path = f"/os-quota-sets/{cloud.project_id()}?usage=True"
    response = cloud.call(
        Action("get volume quotas", "get the volume quotas"), lambda api: api.block_storage.get(path)
    )
    details = response.json().get("quota_set", {}) if response.ok else {}

    def get_quota(name: str) -> Quota:
        label = name.replace("gigabytes", "GB of volumes").replace("_", " of type ", 1)
        return _parse_quota(label, details.get(name, {}), "in_use", _VOLUME_HINT)

    demands = []
    for disk_type, size in volumes:
        needed = {"volumes": 1, "gigabytes": size}
        if disk_type:
            missing = f"Volume type '{disk_type}' not found."
            name = select_by_id_or_name(disk_type, known, "volume types", UnsupportedError, missing).name
            needed |= {f"volumes_{name}": 1, f"gigabytes_{name}": size}
        largest = details.get("per_volume_gigabytes", {}).get("limit")
        check_quota("GB per volume", size, 0, largest, _VOLUME_HINT)
        demands.append({get_quota(name): amount for name, amount in needed.items()})
    return demands


def _parse_quota(label: str, details: Mapping[str, int], used: str, hint: str) -> Quota:
    in_use = int(details.get(used, 0)) + int(details.get("reserved", 0))
    return Quota(name=label, used=in_use, limit=details.get("limit", -1), hint=hint)
