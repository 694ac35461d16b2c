"""The quotas of a region and of the project (Compute Engine documentation, "Allocation quotas")."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import QUOTA_HINT
from elasticluster.providers.common.markets import RESERVED, SPOT
from elasticluster.providers.google.capacity import list_markets
from elasticluster.providers.google.catalog import Catalog, get_series
from elasticluster.providers.google.client import ApiResource
from elasticluster.providers.google.disk_types import DISK_QUOTAS, choose_boot_type
from elasticluster.providers.google.instances import is_public

_SSD_HINT = " Disks with `boot_disk_type=pd-standard` are slower but have a separate quota."
_SHARED_SERIES = ("e2", "n1")  # these count against the generic CPUS quota
_GPU_SERIES = ("a2", "a3", "a4", "a4x", "g2", "g4")  # these need no CPU quota, even if the region lists one
_GLOBAL_CPUS, _GLOBAL_GPUS = "CPUS_ALL_REGIONS", "GPUS_ALL_REGIONS"  # only some new projects have these


def measure_nodes(
    catalog: Catalog, region: ApiResource, config: Mapping[str, Json], specs: Sequence[NodeSpec]
) -> list[dict[Quota, int]]:
    """Return what one node of each spec takes from the quotas. `config` holds the cloud's settings.

    Quotas that the API does not list are omitted, such as ``CPUS_PER_VM_FAMILY`` for recent machine series.
    """
    quotas = _parse_quotas(region.get("quotas", ()), f" in region '{region['name']}'")
    if not config.get("launch_only"):  # a managed autoscaler has no permission to read the project
        listed = catalog.list_global_quotas()
        quotas |= _parse_quotas(item for item in listed if item["metric"] in (_GLOBAL_CPUS, _GLOBAL_GPUS))
    demands = []
    for spec in specs:
        keys, flavor = merge_settings(spec, config), catalog.flavor(parse_string_list(spec.flavor)[0])
        disk_type = keys.get("boot_disk_type") or choose_boot_type(flavor["name"])
        disk_size = keys.get("boot_disk_size") or catalog.image(spec).get("diskSizeGb") or 0
        needed = {
            **_count_processors(flavor, keys, quotas),
            "IN_USE_ADDRESSES": int(is_public(keys)),
            DISK_QUOTAS.get(disk_type, ""): int(disk_size),
        }
        demands.append({quota: needed[metric] for metric, quota in quotas.items() if needed.get(metric)})
    return demands


def _parse_quotas(items: Iterable[ApiResource], scope: str = "") -> dict[str, Quota]:
    return {
        item["metric"]: Quota(
            name=item["metric"] + scope,
            used=int(item["usage"]),
            limit=int(item["limit"]),
            hint=QUOTA_HINT + (_SSD_HINT if item["metric"] == "SSD_TOTAL_GB" else ""),
        )
        for item in items
    }


def _count_processors(
    flavor: ApiResource, keys: Mapping[str, Json], quotas: Mapping[str, Quota]
) -> dict[str, int]:
    """Return the CPUs and GPUs that one node needs, by quota metric."""
    series, markets = get_series(flavor["name"]), list_markets(keys)
    if RESERVED in markets:  # the reservation already counts against the quotas
        return {}
    built_in: int = sum(item["guestAcceleratorCount"] for item in flavor.get("accelerators", ()))
    attached = int(keys.get("accelerator_count") or 0)
    gpus = {} if SPOT in markets else {_GLOBAL_GPUS: built_in or attached}
    if series in _GPU_SERIES:
        return gpus
    if built_in:  # TPUs have their own quotas
        return {}
    preemptible = quotas.get("PREEMPTIBLE_CPUS")
    if SPOT in markets and preemptible and preemptible.limit:  # until it is granted, the regular ones apply
        has_fallback = len(markets) > 1  # then either quota will do
        return {} if has_fallback else {"PREEMPTIBLE_CPUS": flavor["guestCpus"]}
    regional = "CPUS" if series in _SHARED_SERIES else f"{series.upper()}_CPUS"
    return gpus | {regional: flavor["guestCpus"], _GLOBAL_CPUS: flavor["guestCpus"]}
