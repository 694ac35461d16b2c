"""What can be checked before the first call that costs money, with a few calls for any number of nodes."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from elasticluster.engine.create import tags_of
from elasticluster.engine.events import Listener, Warned
from elasticluster.exceptions import CloudProviderError, FlavorError, ImageError, SubnetError
from elasticluster.model import ClusterRecord, InstanceRequest, Json, NodeSpec
from elasticluster.providers.common.keys import settings, texts
from elasticluster.providers.common.lookup import check_boot_disk, check_quota, check_user_data, suggestion
from elasticluster.providers.common.shared import Shared
from elasticluster.providers.ec2_boto.catalog import Catalog, Image, Network, architectures, boots
from elasticluster.providers.ec2_boto.client import Cloud
from elasticluster.providers.ec2_boto.instances import described, is_spot, placed

USER_DATA_BYTES = 16 * 1024
"""Most user data that a machine takes, before it is encoded (EC2 user guide, "Run commands at launch")."""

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
"""Quotas on virtual processors by families of flavors, on demand and spot (EC2 user guide, "On-Demand
Instance quotas" and "Spot Instance quotas"). All but the first begin at 0."""

SPREAD = 7
"""Most machines of a placement group that spreads them in one zone (EC2 user guide, "Placement groups")."""

_NEAR = "cluster"  # strategy of a placement group whose machines are close together


@dataclass(frozen=True, slots=True, kw_only=True)
class Kind:
    """Machines that differ only in name, by one of the flavors that they may have.

    Attributes:
        keys: what is configured.
        count: how many are to be made; 0 for flavors that are only taken where there is no room.
        flavor: what EC2 says of their flavor; nothing if the cloud does not tell.
        subnets: those that they are spread over.
    """

    spec: NodeSpec
    keys: Mapping[str, Json]
    count: int
    flavor: Mapping[str, Any] = field(default_factory=dict)
    subnets: Sequence[Network] = ()

    @property
    def zones(self) -> set[str]:
        """Zones that they are to be in; none if the cloud may choose."""
        return {*texts(self.keys.get("availability_zone")), *(one.zone for one in self.subnets)}


@dataclass(frozen=True, slots=True)
class Preflight:
    """The checks; `config` has the keys of ``[cloud/NAME]``."""

    cloud: Cloud
    catalog: Catalog
    shared: Shared
    config: Mapping[str, Json]
    tell: Listener

    def check(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
        specs = {repr(request.spec): request.spec for request in requests}.values()
        flavors = self.catalog.flavors([flavor for spec in specs for flavor in texts(spec.flavor)])
        kinds, own = [], self.shared.own_name(tags_of(cluster))
        for spec in specs:
            keys = placed(settings(spec, self.config), own)
            check_user_data(spec, USER_DATA_BYTES)
            count = sum(len(request.names) for request in requests if request.spec == spec)
            for place, flavor in enumerate(texts(spec.flavor)):
                kind = Kind(
                    spec=replace(spec, flavor=flavor),
                    keys=keys,
                    count=0 if place else count,
                    flavor=flavors.get(flavor, {}),
                    subnets=self.catalog.subnets(texts(keys.get("network_ids"))),
                )
                self._check_image(kind, self.catalog.image(spec))
                kinds.append(kind)
        vpc = self.catalog.vpc_of(specs, self.config)
        self._check_places(kinds)
        self.shared.check(cluster, requests, vpc, self.tell)
        self._check_placement_groups(kinds, own)
        for profile in sorted({str(kind.keys.get("instance_profile") or "") for kind in kinds} - {""}):
            self._check_profile(profile)
        self._check_quotas(kinds)
        private = all(one.subnets and not any(subnet.public for subnet in one.subnets) for one in kinds)
        asked = any(one.keys.get("request_floating_ip") for one in kinds)
        entered = cluster.login.proxy_command or any(node.public_ip for node in cluster.nodes)
        if private and not asked and not entered:
            self.tell(
                Warned(
                    "None of these machines gets a public address, so they are reached only from within "
                    "their network, which `ssh_from` has to name. `request_floating_ip=yes` for one kind "
                    "makes it the way to the others."
                )
            )

    def _check_image(self, kind: Kind, image: Image) -> None:
        wanted = kind.spec.image_id
        if not boots(kind.flavor, image):
            raise FlavorError(
                f"The image '{wanted}' is for {image.architecture}, and the flavor '{kind.spec.flavor}' "
                f"of kind '{kind.spec.kind}' for {', '.join(architectures(kind.flavor))}.",
                hint="Choose another flavor, or the same image for the other architecture.",
            )
        device = kind.keys.get("boot_disk_device")
        if device and image.device and device != image.device:  # it would be a second, empty disk
            raise ImageError(
                f"The boot disk of the image '{wanted}' is {image.device}, "
                f"not {device} (`boot_disk_device`).",
                hint="Leave `boot_disk_device` out: the image tells it.",
            )
        check_boot_disk(kind.keys, wanted, image.disk_size)

    def _check_places(self, kinds: Sequence[Kind]) -> None:
        """Check that flavors are offered where the machines are to be, and that there are addresses."""
        placed = [kind.spec.flavor for kind in kinds if kind.zones]
        offered = self.catalog.zones_of(placed) if placed else {}
        for kind in kinds:
            named = texts(kind.keys.get("availability_zone"))
            wrong = next((one for one in kind.subnets if named and one.zone not in named), None)
            if wrong:
                raise SubnetError(
                    f"The subnet '{wrong.id}' (`network_ids`) is in the zone '{wrong.zone}', "
                    f"not in '{', '.join(named)}' (`availability_zone`).",
                    hint="Leave `availability_zone` out: the subnet tells it.",
                )
            there = offered.get(kind.spec.flavor)
            if there is not None and kind.zones and not kind.zones & there:
                raise FlavorError(
                    f"The flavor '{kind.spec.flavor}' is not offered in {', '.join(sorted(kind.zones))}.",
                    hint=f"It is offered in {', '.join(sorted(there)) or 'no zone of the region'}.",
                )
            free = sum(one.free for one in kind.subnets)
            if kind.subnets and free < kind.count:
                raise SubnetError(
                    f"Kind '{kind.spec.kind}' needs {kind.count} addresses, and there are {free} left in "
                    f"{', '.join(one.id for one in kind.subnets)} (`network_ids`).",
                    hint="Name more subnets, or others.",
                )

    def _check_placement_groups(self, kinds: Sequence[Kind], own: str) -> None:
        """Check that placement groups exist and take the machines that are to be in them."""
        wanted = sorted({str(kind.keys.get("placement_group") or "") for kind in kinds} - {""})
        if not wanted:
            return
        found = self.cloud.if_told("list placement groups", "describe_placement_groups", "PlacementGroups")
        if found is None:
            return
        known = {one["GroupName"]: str(one.get("Strategy", "")) for one in found}
        known |= {own: _NEAR} if own in wanted else {}
        for name in wanted:
            if name not in known:
                raise CloudProviderError(
                    f"There is no placement group '{name}' (`placement_group`).",
                    hint=suggestion(name, known, "placement groups")
                    or f"Make it: aws ec2 create-placement-group --strategy cluster --group-name {name}",
                )
            members = [kind for kind in kinds if kind.keys.get("placement_group") == name]
            for kind in members:
                taken = kind.flavor.get("PlacementGroupInfo", {}).get("SupportedStrategies")
                if taken and known[name] not in {"", *taken}:
                    raise FlavorError(
                        f"The flavor '{kind.spec.flavor}' cannot be in the placement group '{name}', "
                        f"whose strategy is {known[name]}.",
                        hint=f"Choose another flavor, or a group with the strategy {' or '.join(taken)}.",
                    )
            zones = sorted(set().union(*(kind.zones for kind in members)))
            together = len(zones) == 1 and all(kind.zones for kind in members)
            if known[name] == _NEAR and not together and (zones or not self.cloud.is_aws):
                wrong = (
                    f"they would be in {', '.join(zones)}" if zones[1:] else "none is named for all of them"
                )
                raise SubnetError(  # each call would have its own
                    f"All machines of the placement group '{name}' have to be in one zone, and {wrong}.",
                    hint="Set `availability_zone`, or name subnets of one zone in `network_ids`.",
                )
            most = SPREAD * max(len(zones), 1) if known[name] == "spread" else None
            check_quota(
                f"machines in the placement group '{name}', {SPREAD} in a zone",
                sum(kind.count for kind in members),
                0,
                most,
                "Name subnets in more zones, or a group with the strategy partition.",
                whose="cloud",
            )

    def _check_profile(self, profile: str) -> None:
        name = profile.rpartition("/")[2]

        def known(iam: Any) -> list[str]:
            try:
                iam.get_instance_profile(InstanceProfileName=name)
            except iam.exceptions.NoSuchEntityException:
                pages = iam.get_paginator("list_instance_profiles").paginate()
                return [one["InstanceProfileName"] for page in pages for one in page["InstanceProfiles"]]
            return [name]

        names = self.cloud.ask("iam", known)
        if names is not None and name not in names:
            raise CloudProviderError(
                f"There is no instance profile '{name}' (`instance_profile`).",
                hint=suggestion(name, names, "instance profiles") or "IAM's console shows and makes them.",
            )

    def _check_quotas(self, kinds: Sequence[Kind]) -> None:
        """Check that virtual processors are left; no check where AWS does not tell."""
        needed: Counter[str] = Counter()
        for kind in kinds:
            if kind.flavor and kind.count:
                code = quota_of(kind.spec.flavor, spot=is_spot(kind.keys))
                needed[code] += kind.count * kind.flavor["VCpuInfo"]["DefaultVCpus"]
        needed.pop("", None)
        limits = {code: self._limit(code) for code in needed}
        used = self._used() if any(limit is not None for limit in limits.values()) else Counter()
        for code, limit in limits.items():
            market = "spot" if any(code == spot for *_, spot in QUOTAS) else "on-demand"
            name = f"virtual processors ({market})"
            check_quota(
                f"{name} in region '{self.cloud.region}'",
                needed[code],
                used[code],
                limit,
                f'Ask for more on the page "Service Quotas" of AWS\'s console (EC2, {code}), or take fewer '
                "or smaller machines.",
                whose="account",
            )

    def _limit(self, code: str) -> int | None:
        answer = self.cloud.ask(
            "service-quotas", lambda quotas: quotas.get_service_quota(ServiceCode="ec2", QuotaCode=code)
        )
        value = answer["Quota"].get("Value") if answer else None
        return None if value is None else int(value)

    def _used(self) -> Counter[str]:
        """Return how many processors the account's machines have, by quota."""
        used: Counter[str] = Counter()
        for one in described(self.cloud, {"instance-state-name": ["pending", "running"]}):
            options = one.get("CpuOptions", {})
            cpus = int(options.get("CoreCount", 1)) * int(options.get("ThreadsPerCore", 1))
            used[quota_of(one["InstanceType"], spot=one.get("InstanceLifecycle") == "spot")] += cpus
        return used


def quota_of(flavor: str, *, spot: bool) -> str:
    """Return the code of the quota that a flavor counts for; empty if there is none that we know of."""
    found = (codes for family, *codes in QUOTAS if re.match(family, flavor))
    return next(found, ["", ""])[spot]
