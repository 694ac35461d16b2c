"""Cached lookups of images, flavors and networks."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import partial

from elasticluster.exceptions import FlavorError, ImageError, SubnetError
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.lookup import LookupCache, suggest_names
from elasticluster.providers.google.client import ApiResource, Cloud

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
_UNUSABLE_STATES = ("OBSOLETE", "DELETED")


class Catalog:
    """Resolves names in the configuration to API resources.

    Args:
        section: keys of ``[cloud/NAME]``.
    """

    def __init__(self, cloud: Cloud, section: Mapping[str, Json]) -> None:
        self._cloud = cloud
        self._network = str(section.get("network") or "default")
        self._lookup = LookupCache()

    def image(self, spec: NodeSpec) -> ApiResource:
        return self._lookup.once(("image", spec.image_id), lambda: self._find_image(spec.image_id))

    def flavor(self, wanted: str, zone: str) -> ApiResource:
        return self._lookup.once(("flavor", wanted, zone), lambda: self._find_flavor(wanted, zone))

    def network(self) -> str:
        """Return the path of the network within the project."""
        return self._lookup.once("network", self._find_network)

    def region(self) -> ApiResource:
        """Return the region of the first zone, with its quotas."""
        name = get_region(self._cloud.zones[0])
        region = self._cloud.find(Action("look at region", f"look up region '{name}'"), f"regions/{name}")
        if region is None:
            known = [zone["name"] for zone in self._cloud.listed("list zones", "zones")]
            hint = suggest_names(self._cloud.zones[0], known, "zones")
            raise SubnetError(f"Unknown zone '{self._cloud.zones[0]}' in `zone`.", hint=hint)
        return region

    def _find_image(self, wanted: str) -> ApiResource:
        """Find an image by path, name or family, in its distribution's project or the user's."""
        path = _PATH_RE.search(wanted)
        if path:
            candidates = [(path[1] or self._cloud.project, path[2] or "", path[3])]
        else:
            projects = [_PUBLIC_IMAGE_PROJECTS.get(wanted.partition("-")[0], ""), self._cloud.project]
            candidates = [
                (project, kind, wanted) for project in projects if project for kind in ("", "family/")
            ]
        action = Action("look for image", f"look up image '{wanted}'")
        paths = (f"projects/{project}/global/images/{kind}{name}" for project, kind, name in candidates)
        image = next(filter(None, map(partial(self._cloud.find, action), paths)), None)
        if image is None:
            project_images = self._cloud.listed("list images", "global/images")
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

    def _find_flavor(self, wanted: str, zone: str) -> ApiResource:
        flavor = self._cloud.find(
            Action("look for flavor", f"look up flavor '{wanted}'"),
            f"zones/{zone}/machineTypes/{wanted}",
        )
        if flavor is None:
            known = self._cloud.listed("list flavors", f"zones/{zone}/machineTypes")
            raise FlavorError(
                f"Flavor '{wanted}' not found in zone '{zone}'.",
                hint=suggest_names(wanted, [item["name"] for item in known], "flavors")
                or "Check that the zone exists with `gcloud compute zones list`.",
            )
        return flavor

    def _find_network(self) -> str:
        path = f"global/networks/{self._network}"
        if self._cloud.find(Action("look for network", f"look up network '{self._network}'"), path) is None:
            known = [network["name"] for network in self._cloud.listed("list networks", "global/networks")]
            raise SubnetError(
                f"Network '{self._network}' (set by `network`) not found in the project.",
                hint=suggest_names(self._network, known, "networks")
                or f"Create it: gcloud compute networks create {self._network}",
            )
        return path


def get_region(zone: str) -> str:
    """Return the region of a zone.

    >>> get_region("us-central1-a")
    'us-central1'
    """
    return zone.rpartition("-")[0]
