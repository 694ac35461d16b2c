"""Cached lookups of images, flavors and networks."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import partial

from elasticluster.exceptions import CredentialsError, FlavorError, ImageError, SubnetError
from elasticluster.model import NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import MissingSettingError
from elasticluster.providers.common.lookup import LookupCache, suggest_names
from elasticluster.providers.google.client import ApiResource, Cloud, get_resource_path, to_path

_PUBLIC_IMAGE_PROJECTS = {
    "almalinux": "almalinux-cloud",
    "centos": "centos-cloud",
    "cos": "cos-cloud",
    "debian": "debian-cloud",
    "rhel": "rhel-cloud",
    "rocky": "rocky-linux-cloud",
    "sles": "suse-cloud",
    "ubuntu": "ubuntu-os-cloud",
}
"""Public image projects by image name prefix (Compute Engine docs, "Operating system details")."""

_PATH_RE = re.compile(r"(?:projects/([^/]+)/)?(?:global/)?images/(family/)?([^/]+)")
_NAME_RE = re.compile(r"[a-z]([-a-z0-9]{0,61}[a-z0-9])?|[1-9][0-9]{0,19}")  # the API rejects other names
_DATED_RE = re.compile(r"\d{8}")  # the names of public images contain a date, and their families do not
_DEFAULT_NETWORK = "global/networks/default"
_UNUSABLE_STATES = ("OBSOLETE", "DELETED")
_SERIES_WITHOUT_SMT = {"a4x", "c4a", "h3", "h4d", "n4a", "t2a", "t2d"}


class Catalog:
    """Resolves names in the configuration to API resources."""

    def __init__(self, cloud: Cloud) -> None:
        self._cloud = cloud
        self._lookup = LookupCache()

    def image(self, spec: NodeSpec) -> ApiResource:
        return self._lookup.get_or_compute(("image", spec.image_id), lambda: self._find_image(spec.image_id))

    def flavor(self, wanted: str) -> ApiResource:
        """Return a machine type from the first configured zone that offers it."""
        zones = self._cloud.zones
        if flavor := next(filter(None, (self.find_flavor(wanted, zone) for zone in zones)), None):
            return flavor
        self.region()  # an unknown zone gives a clearer error
        known = self._cloud.list_all("list flavors", f"zones/{zones[0]}/machineTypes")
        raise FlavorError(
            f"Flavor '{wanted}' not found in zone {' or '.join(map(repr, zones))}.",
            hint=suggest_names(wanted, [item["name"] for item in known], "flavors"),
        )

    def find_flavor(self, wanted: str, zone: str) -> ApiResource | None:
        action = Action.on("look up flavor", wanted)
        return self._find(action, f"zones/{zone}/machineTypes/{wanted}")

    def find_reservation(self, path: str) -> ApiResource | None:
        return self._find(Action.on("look up reservation", path.rpartition("/")[2]), path)

    def network(self, specs: Sequence[NodeSpec]) -> str:
        """Return the resource path of the nodes' network.

        Unless `network` is configured, the network is derived from the nodes' subnets.
        """
        subnets = {self.subnet(spec, zone) for spec in specs for zone in self._cloud.zones} or {""}
        networks = {
            self._find_subnet_network(subnet) if subnet else self._find_network() for subnet in subnets
        }
        if self._cloud.network != _DEFAULT_NETWORK:
            networks.add(self._find_network())
        if len(networks) > 1:
            raise SubnetError(
                f"`network` and `subnetwork` select different networks: {', '.join(sorted(networks))}.",
                hint="Set `subnetwork` for every node kind, to subnets of the same network.",
            )
        if "" in subnets and specs and not self._get_network().get("autoCreateSubnetworks", True):
            region = f"/regions/{get_region(self._cloud.zones[0])}/"
            links = self._get_network().get("subnetworks", ())
            known = [link.rpartition("/")[2] for link in links if region in link]
            raise SubnetError(
                f"Network '{self._cloud.network}' is a custom-mode network and requires `subnetwork`.",
                hint=f"Its subnets in this region: {', '.join(known) or 'none'}.",
            ) from MissingSettingError("subnetwork", known)
        return networks.pop()

    def subnet(self, spec: NodeSpec, zone: str) -> str:
        """Return the resource path of a node's subnet, or an empty string if none is configured.

        A bare subnet name is resolved in the project that owns the network.
        """
        name = str(spec.extra.get("subnetwork") or "")
        project, region = self._cloud.network.rpartition("global/")[0], f"regions/{get_region(zone)}/"
        if "/" not in name:
            return f"{project}{region}subnetworks/{name}" if name else ""
        if region not in name:
            raise SubnetError(
                f"Subnet '{name}' (`subnetwork`) is not in the region of zone '{zone}'.",
                hint="Set `zone` to zones in the subnet's region.",
            )
        return to_path(name)

    def region(self) -> ApiResource:
        """Check that all zones exist, and return the first zone's region with its quotas."""
        regions = {
            name: self._cloud.find(Action("get region", f"look up region '{name}'"), f"regions/{name}")
            for name in filter(None, dict.fromkeys(map(get_region, self._cloud.zones)))
        }
        found = [*filter(None, regions.values())]
        existing = {link.rpartition("/")[2] for region in found for link in region["zones"]}
        for zone in self._cloud.zones:
            if zone not in existing:
                known = [item["name"] for item in self._cloud.list_all("list zones", "zones")]
                raise SubnetError(
                    f"Unknown zone '{zone}' in `zone`.", hint=suggest_names(zone, known, "zones")
                )
        return found[0]

    def list_global_quotas(self) -> list[ApiResource]:
        """Return the quotas that span all regions, or none without permission to read them."""
        try:
            project = self._cloud.find("look up the project's quotas", "", fields="quotas") or {}
        except CredentialsError:  # earlier releases did not need compute.projects.get
            return []
        return [*project.get("quotas", ())]

    def _find(self, action: str, path: str) -> ApiResource | None:
        return self._lookup.get_or_compute(path, lambda: self._cloud.find(action, path))

    def _find_image(self, wanted: str) -> ApiResource:
        """Find an image by path, name or family.

        A name or family is looked up in the distribution's public image project, then in the user's project.
        """
        path = _PATH_RE.search(wanted)
        if path:
            candidates = [(path[1] or self._cloud.project, path[2] or "", path[3])]
        else:
            public, own = _PUBLIC_IMAGE_PROJECTS.get(wanted.partition("-")[0]), self._cloud.project
            kinds = ("", "family/") if _DATED_RE.search(wanted) else ("family/", "")  # the likelier one first
            candidates = [(public, kind, wanted) for kind in kinds] if public else []
            candidates += [(own, "", wanted), (own, "family/", wanted)]
        action = Action.on("look up image", wanted)
        paths = (
            f"projects/{project}/global/images/{kind}{name}"
            for project, kind, name in candidates
            if _NAME_RE.fullmatch(name)
        )
        image = next(filter(None, map(partial(self._cloud.find, action), paths)), None)
        if image is None:
            project_images = self._cloud.list_all("list images", "global/images")
            names = {str(item.get(key, "")) for item in project_images for key in ("name", "family")}
            hint = (
                suggest_names(wanted, names, "project images")
                or "List the available images with `gcloud compute images list`."
            )
            raise ImageError(f"Image '{wanted}' not found.", hint=hint)
        deprecation = image.get("deprecated", {})
        if deprecation.get("state") in _UNUSABLE_STATES or image.get("status", "READY") != "READY":
            replacement = str(deprecation.get("replacement", "")).rpartition("/")[2]
            state = deprecation.get("state") or image["status"]
            raise ImageError(
                f"Cannot use image '{wanted}': its state is {state}.",
                hint=f"Use its replacement, '{replacement}'."
                if replacement
                else "Specify the image family to get the latest version.",
            )
        return image

    def _find_network(self) -> str:
        return get_resource_path(self._get_network())

    def _get_network(self) -> ApiResource:
        collection, _, name = self._cloud.network.rpartition("/")
        network = self._find(Action.on("look up network", name), self._cloud.network)
        if network is None:
            known = [item["name"] for item in self._cloud.list_all("list networks", collection)]
            raise SubnetError(
                f"Network '{name}' (`network`) not found.",
                hint=suggest_names(name, known, "networks")
                or f"Create it: gcloud compute networks create {name}",
            ) from MissingSettingError("network", known)
        return network

    def _find_subnet_network(self, path: str) -> str:
        try:
            subnet = self._find(Action.on("look up subnet", path), path)
        except CredentialsError:  # earlier releases did not need compute.subnetworks.get
            return self._find_network()
        if subnet is None:
            raise SubnetError(
                f"Subnet '{path}' (`subnetwork`) not found.",
                hint="List the available subnets with `gcloud compute networks subnets list-usable`.",
            )
        network = to_path(subnet["network"])
        is_shared = path.startswith("projects/") and path.split("/")[1] != self._cloud.project
        if is_shared and self._cloud.network == _DEFAULT_NETWORK:  # `gc` must know where the rules are
            raise SubnetError(
                f"Subnet '{path}' (`subnetwork`) belongs to another project.",
                hint=f"Set `network={network}` in the cloud section.",
            )
        return network


def is_public_image_project(project: str) -> bool:
    return project in _PUBLIC_IMAGE_PROJECTS.values()


def get_region(zone: str) -> str:
    """Return the region of a zone.

    >>> get_region("us-central1-a")
    'us-central1'
    """
    return zone.rpartition("-")[0]


def get_series(flavor: str) -> str:
    """Return a flavor's machine series.

    >>> get_series("c3d-standard-4"), get_series("custom-2-4096"), get_series("f1-micro")
    ('c3d', 'n1', 'n1')
    """
    prefix = flavor.partition("-")[0]
    return "n1" if prefix in ("custom", "f1", "g1") else prefix


def can_boot(flavor: ApiResource, image: ApiResource) -> bool:
    """Return whether a flavor supports an image's architecture.

    If either architecture is unknown, return True.
    """
    return {flavor.get("architecture"), image.get("architecture")} != {"ARM64", "X86_64"}


def count_threads_per_core(flavor: ApiResource) -> int:
    """Return a flavor's default number of vCPUs per core (Compute Engine docs, "CPU platforms")."""
    is_single = (
        flavor["guestCpus"] == 1
        or flavor.get("architecture") == "ARM64"
        or flavor["name"].partition("-")[0] in _SERIES_WITHOUT_SMT
    )
    return 1 if is_single else 2
