"""A region's quotas (Compute Engine documentation, "Allocation quotas")."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from elasticluster.engine.launch.quotas import Quota
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import QUOTA_HINT
from elasticluster.providers.common.markets import RESERVED, SPOT
from elasticluster.providers.google.capacity import list_markets
from elasticluster.providers.google.catalog import Catalog
from elasticluster.providers.google.client import ApiResource
from elasticluster.providers.google.disk_types import DISK_QUOTAS, choose_boot_type
from elasticluster.providers.google.instances import is_public

_SSD_HINT = " Disks with `boot_disk_type=pd-standard` are slower but have a separate quota."
_SHARED_FAMILIES = ("e2", "f1", "g1", "n1")  # these count against the generic CPUS quota


def measure_nodes(
    catalog: Catalog, region: ApiResource, config: Mapping[str, Json], specs: Sequence[NodeSpec]
) -> list[dict[Quota, int]]:
    """Return what one node of each spec takes from the quotas. `config` holds the cloud's settings."""
    quotas = {
        item["metric"]: Quota(
            name=f"{item['metric']} in region '{region['name']}'",
            used=int(item["usage"]),
            limit=int(item["limit"]),
            hint=QUOTA_HINT + (_SSD_HINT if item["metric"] == "SSD_TOTAL_GB" else ""),
        )
        for item in region.get("quotas", ())
    }
    demands = []
    for spec in specs:
        keys, flavor = merge_settings(spec, config), catalog.flavor(parse_string_list(spec.flavor)[0])
        disk_type = keys.get("boot_disk_type") or choose_boot_type(flavor["name"])
        disk_size = keys.get("boot_disk_size") or catalog.image(spec).get("diskSizeGb") or 0
        needed = {
            _get_cpu_metric(flavor, quotas, list_markets(keys)): flavor["guestCpus"],
            "IN_USE_ADDRESSES": int(is_public(keys)),
            DISK_QUOTAS.get(disk_type, ""): int(disk_size),
        }
        demands.append({quota: needed[metric] for metric, quota in quotas.items() if metric in needed})
    return demands


def _get_cpu_metric(flavor: ApiResource, quotas: Mapping[str, Quota], markets: Sequence[str]) -> str:
    """Return the quota metric that a flavor's CPUs must fit in, if there is one."""
    family, preemptible = str(flavor["name"]).partition("-")[0], quotas.get("PREEMPTIBLE_CPUS")
    if RESERVED in markets:  # the reservation already counts against the quota
        return ""
    if SPOT in markets and preemptible and preemptible.limit:  # until it is granted, the regular one applies
        return "" if markets[1:] else "PREEMPTIBLE_CPUS"  # with a fallback, either quota will do
    family_metric = f"{family.upper()}_CPUS"
    return family_metric if family not in _SHARED_FAMILIES and family_metric in quotas else "CPUS"
