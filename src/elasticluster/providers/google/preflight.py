"""Checks that run before any billable resource is created."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from elasticluster.engine.events import Listener, Warned
from elasticluster.engine.launch.quotas import sum_demand
from elasticluster.engine.limits.userdata import needs_cloud_init
from elasticluster.exceptions import FlavorError, ImageError, UnsupportedError
from elasticluster.model import ClusterRecord, InstanceRequest, Json, NodeSpec
from elasticluster.providers.common.keys import merge_settings, parse_string_list
from elasticluster.providers.common.lookup import check_boot_disk, check_quotas, check_user_data
from elasticluster.providers.common.markets import warn_about_spot_frontend
from elasticluster.providers.google.capacity import Capacity, list_markets
from elasticluster.providers.google.catalog import Catalog, can_boot
from elasticluster.providers.google.client import ApiResource, Cloud, get_resource_path
from elasticluster.providers.google.fixed_ips import check_addresses
from elasticluster.providers.google.instances import USER_DATA_BYTES
from elasticluster.providers.google.quotas import measure_nodes

_MAX_NODE_NAME = 50  # characters; the node name is part of the instance name
_NO_CLOUD_INIT = ("centos-cloud", "debian-cloud", "rhel-cloud", "rocky-linux-cloud")  # image projects


@dataclass(frozen=True, slots=True)
class Preflight:
    """Validates launch requests. `config` holds the ``[cloud/NAME]`` settings."""

    cloud: Cloud
    catalog: Catalog
    config: Mapping[str, Json]
    tell: Listener

    def check(self, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
        region = self.catalog.region()
        existing = [node.spec for node in cluster.nodes if node.instance_id and node.spec.flavor]
        self.catalog.network([*existing, *(request.spec for request in requests)])
        for request in requests:
            spec, count = request.spec, len(request.names)
            keys, image = merge_settings(spec, self.config), self.catalog.image(spec)
            image_size = int(image.get("diskSizeGb") or 0)
            check_user_data(spec, USER_DATA_BYTES)
            self._check_names(request)
            check_boot_disk(keys, spec.image_id, image_size)
            flavors = [*map(self.catalog.flavor, parse_string_list(spec.flavor))]
            self._check_image(spec, image, flavors)
            if keys.get("fast_network"):
                _check_gvnic(spec, image, flavors)
            Capacity(self.cloud, self.catalog, spec, keys).check(count)
            warn_about_spot_frontend(request, list_markets(keys), self.tell)
        check_addresses(self.cloud, cluster, requests)
        demands = measure_nodes(self.catalog, region, self.config, [request.spec for request in requests])
        check_quotas(sum_demand(demands, (len(request.names) for request in requests)))

    def _check_image(self, spec: NodeSpec, image: ApiResource, flavors: Sequence[ApiResource]) -> None:
        for flavor in flavors:
            if not can_boot(flavor, image):
                raise FlavorError(
                    f"Image '{spec.image_id}' is built for {image['architecture']}, but flavor "
                    f"'{flavor['name']}' (node kind '{spec.kind}') requires {flavor['architecture']}.",
                    hint="Choose a matching image. Arm image families end in -arm64, as in debian-13-arm64.",
                )
        project = get_resource_path(image).split("/")[1]
        if needs_cloud_init(spec.image_userdata) and project in _NO_CLOUD_INIT:
            self.tell(
                Warned(
                    f"`image_userdata` of '{spec.kind}' nodes is ignored: image '{spec.image_id}' has no "
                    "cloud-init. Use a shell script instead, or an Ubuntu image."
                )
            )

    def _check_names(self, request: InstanceRequest) -> None:
        long = next((name for name in request.names if len(name) > _MAX_NODE_NAME), "")
        if long:
            raise UnsupportedError(
                f"Node name '{long}' is too long for Compute Engine ({len(long)} characters).",
                hint="Use a shorter name for the node kind.",
            )


def _check_gvnic(spec: NodeSpec, image: ApiResource, flavors: Sequence[ApiResource]) -> None:
    if metal := next((flavor["name"] for flavor in flavors if "-metal" in flavor["name"]), ""):
        raise FlavorError(
            f"`fast_network` of '{spec.kind}' nodes needs gVNIC, which bare-metal flavor '{metal}' lacks.",
            hint="Remove `fast_network`: bare-metal instances have direct access to their network card.",
        )
    if {"type": "GVNIC"} not in image.get("guestOsFeatures", ()):
        raise ImageError(
            f"`fast_network` of '{spec.kind}' nodes needs gVNIC, which image '{spec.image_id}' lacks.",
            hint="Choose a current public image, or create yours with `--guest-os-features=GVNIC`.",
        )
