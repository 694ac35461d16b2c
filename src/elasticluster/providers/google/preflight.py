"""What can be checked before the first call that costs money."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from elasticluster.exceptions import UnsupportedError
from elasticluster.model import InstanceRequest, Json
from elasticluster.providers.common.keys import settings, texts
from elasticluster.providers.common.lookup import check_boot_disk, check_quota, check_user_data
from elasticluster.providers.google.catalog import Catalog
from elasticluster.providers.google.client import Cloud, Thing
from elasticluster.providers.google.instances import USER_DATA_BYTES, is_public

_MOST_OF_NODE = 50  # characters of a node's name, which ends that of its machine
_SHARED_FAMILIES = ("e2", "f1", "g1", "n1")  # whose processors count as CPUS, and no others'


@dataclass(frozen=True, slots=True)
class Preflight:
    """The checks; `config` has the keys of ``[cloud/NAME]``."""

    cloud: Cloud
    catalog: Catalog
    config: Mapping[str, Json]

    def check(self, requests: Sequence[InstanceRequest]) -> None:
        self.catalog.network()
        region = self.catalog.region()
        needed: Counter[str] = Counter()
        for request in requests:
            spec, count = request.spec, len(request.names)
            keys = settings(spec, self.config)
            check_user_data(spec, USER_DATA_BYTES)
            self._check_names(request)
            self._check_disk(request, keys)
            flavors = [self.catalog.flavor(flavor, self.cloud.zones[0]) for flavor in texts(spec.flavor)]
            needed[_quota_of(flavors[0], region, spot=bool(keys.get("scheduling")))] += (
                count * flavors[0]["guestCpus"]
            )
            needed["IN_USE_ADDRESSES"] += count * is_public(keys)
        for quota in region.get("quotas", ()):
            name, used, limit = quota["metric"], int(quota["usage"]), int(quota["limit"])
            check_quota(f"{name} in region '{region['name']}'", needed[name], used, limit)

    def _check_names(self, request: InstanceRequest) -> None:
        long = next((name for name in request.names if len(name) > _MOST_OF_NODE), "")
        if long:
            raise UnsupportedError(
                f"The name of node '{long}' is too long for Google: {len(long)} characters.",
                hint="Give its kind a shorter name.",
            )

    def _check_disk(self, request: InstanceRequest, keys: Mapping[str, Json]) -> None:
        image = self.catalog.image(request.spec)
        check_boot_disk(keys, request.spec.image_id, int(image.get("diskSizeGb") or 0))


def _quota_of(flavor: Thing, region: Thing, *, spot: bool) -> str:
    """Return the name of the quota that the processors of a flavor count for ("Allocation quotas")."""
    known = {quota["metric"] for quota in region.get("quotas", ())}
    family = str(flavor["name"]).partition("-")[0]
    if spot and "PREEMPTIBLE_CPUS" in known:
        return "PREEMPTIBLE_CPUS"
    own = f"{family.upper()}_CPUS"
    return own if family not in _SHARED_FAMILIES and own in known else "CPUS"
