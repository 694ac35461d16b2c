"""What there is to make instances of: images, flavors and networks, each looked up once."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import partial

from elasticluster.exceptions import FlavorError, ImageError, SubnetError
from elasticluster.model import Json, NodeSpec
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.lookup import Lookup, suggestion
from elasticluster.providers.google.client import Cloud, Thing

_PUBLIC = {
    "almalinux": "almalinux-cloud",
    "centos": "centos-cloud",
    "cos": "cos-cloud",
    "debian": "debian-cloud",
    "rhel": "rhel-cloud",
    "rocky": "rocky-linux-cloud",
    "sles": "suse-cloud",
    "ubuntu": "ubuntu-os-cloud",
}
"""Projects with the images of distributions, by how their names begin ("Operating system details")."""

_PATH_RE = re.compile(r"(?:projects/([^/]+)/)?(?:global/)?images/(family/)?([^/]+)")
_GONE = ("OBSOLETE", "DELETED")


class Catalog:
    """Looks up what the keys of a node mean; what it returns is as the API describes it.

    Args:
        section: keys of ``[cloud/NAME]``.
    """

    def __init__(self, cloud: Cloud, section: Mapping[str, Json]) -> None:
        self._cloud = cloud
        self._network = str(section.get("network") or "default")
        self._lookup = Lookup()

    def image(self, spec: NodeSpec) -> Thing:
        return self._lookup.once(("image", spec.image_id), lambda: self._find_image(spec.image_id))

    def flavor(self, wanted: str, zone: str) -> Thing:
        return self._lookup.once(("flavor", wanted, zone), lambda: self._find_flavor(wanted, zone))

    def network(self) -> str:
        """Return the path of the network within the project."""
        return self._lookup.once("network", self._find_network)

    def region(self) -> Thing:
        """Return the region of the first zone, with its quotas."""
        name = region_of(self._cloud.zones[0])
        found = self._cloud.find(Action("look at region", f"look at the region '{name}'"), f"regions/{name}")
        if found is None:
            known = [one["name"] for one in self._cloud.listed("list zones", "zones")]
            hint = suggestion(self._cloud.zones[0], known, "zones")
            raise SubnetError(f"There is no zone '{self._cloud.zones[0]}' (`zone`).", hint=hint)
        return found

    def _find_image(self, wanted: str) -> Thing:
        """Return an image by its path, or by its name or family in the project or its distribution's."""
        path = _PATH_RE.search(wanted)
        if path:
            places = [(path[1] or self._cloud.project, path[2] or "", path[3])]
        else:
            projects = [_PUBLIC.get(wanted.partition("-")[0], ""), self._cloud.project]
            places = [(one, kind, wanted) for one in projects if one for kind in ("", "family/")]
        doing = Action("look for image", f"look for the image '{wanted}'")
        paths = (f"projects/{project}/global/images/{kind}{name}" for project, kind, name in places)
        found = next(filter(None, map(partial(self._cloud.find, doing), paths)), None)
        if found is None:
            own = self._cloud.listed("list images", "global/images")
            names = {str(one.get(key, "")) for one in own for key in ("name", "family")}
            hint = (
                suggestion(wanted, names, "images of the project")
                or "`gcloud compute images list` shows all."
            )
            raise ImageError(f"There is no image '{wanted}'.", hint=hint)
        ended = found.get("deprecated", {})
        if ended.get("state") in _GONE or found.get("status", "READY") != "READY":
            newer = str(ended.get("replacement", "")).rpartition("/")[2]
            state = ended.get("state") or found["status"]
            raise ImageError(
                f"The image '{wanted}' cannot be used: it is {state}.",
                hint=f"Use its successor '{newer}'."
                if newer
                else "Name its family: that is always the newest one.",
            )
        return found

    def _find_flavor(self, wanted: str, zone: str) -> Thing:
        found = self._cloud.find(
            Action("look for flavor", f"look for the flavor '{wanted}'"),
            f"zones/{zone}/machineTypes/{wanted}",
        )
        if found is None:
            known = self._cloud.listed("list flavors", f"zones/{zone}/machineTypes")
            raise FlavorError(
                f"There is no flavor '{wanted}' in zone '{zone}'.",
                hint=suggestion(wanted, [one["name"] for one in known], "flavors")
                or "There may be no such zone: `gcloud compute zones list` shows all.",
            )
        return found

    def _find_network(self) -> str:
        path = f"global/networks/{self._network}"
        if (
            self._cloud.find(Action("look for network", f"look for the network '{self._network}'"), path)
            is None
        ):
            known = [one["name"] for one in self._cloud.listed("list networks", "global/networks")]
            raise SubnetError(
                f"The project has no network '{self._network}' (`network`).",
                hint=suggestion(self._network, known, "networks")
                or f"Make one: gcloud compute networks create {self._network}",
            )
        return path


def region_of(zone: str) -> str:
    """Return the region of a zone.

    >>> region_of("us-central1-a")
    'us-central1'
    """
    return zone.rpartition("-")[0]
