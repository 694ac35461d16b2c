"""What a cluster has besides machines: firewall rules, and disks that machines have left.

The rules name its machines by a network tag, which all of these have.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Sequence

from elasticluster.exceptions import SecurityGroupError
from elasticluster.model import Resource, Tags
from elasticluster.naming import object_name
from elasticluster.providers.base import SSH_PORT, do_all
from elasticluster.providers.common.addresses import WORKERS
from elasticluster.providers.common.errors import ExistsError
from elasticluster.providers.common.ownership import delete_owned, is_owned
from elasticluster.providers.common.tags import shared_name, to_strings, to_tags
from elasticluster.providers.google.client import Cloud, Thing, path_of
from elasticluster.providers.google.instances import get_cluster_label, ours, texts_of

RULE, DISK = "firewall rule", "disk"

_ALLOWING, _DENYING = 1000, 2000  # priorities: the lower number counts
_SSH = [{"IPProtocol": "tcp", "ports": [str(SSH_PORT)]}]


class GoogleShared:
    """Finds, makes and removes what clusters have; descriptions say whose it is, as rules have no labels."""

    def __init__(self, cloud: Cloud) -> None:
        self._cloud = cloud

    def resources(self, cluster: str | None = None) -> list[Resource]:
        """Return firewall rules, and disks that no machine uses; those of a machine go with it."""
        disks = self._cloud.listed("list disks", "aggregated/disks", filter=ours(cluster))
        idle = [
            (DISK, path_of(one), one)
            for one in disks
            if not one.get("users") and is_owned(get_cluster_label(one), cluster)
        ]
        rules = [(RULE, str(one["name"]), one) for one in self._rules(cluster)]
        found = [
            Resource(type=kind, id=name, tags=to_tags(texts_of(one.get("description", ""))))
            for kind, name, one in [*rules, *idle]
        ]
        return [resource for resource in found if is_owned(resource.tags.uuid, cluster)]

    def release(self, cluster: str) -> None:
        """Remove what a cluster has."""
        delete_owned(self.resources(cluster), cluster, self._remove, WORKERS)

    def _remove(self, resource: Resource) -> None:
        path = f"global/firewalls/{resource.id}" if resource.type == RULE else resource.id
        self._cloud.remove(f"remove the {resource.type} '{resource.id}'", path)

    def ensure_rules(self, tags: Tags, network: str, sources: Sequence[str]) -> None:
        """Let SSH in from some networks and from nowhere else, and everything among the machines.

        A default network lets SSH in from everywhere, so that has to be denied. Networks that a rule lets in
        already stay: somebody may work with the same cluster from there.
        """
        there = {one["name"]: one for one in self._rules(tags.uuid)}
        wanted = self._wanted(tags, network, sources)

        def make(name: str) -> None:
            doing, rule, known = f"make the firewall rule '{name}'", wanted[name], there.get(name)
            missing = {*rule.get("sourceRanges", ())} - {*(known or {}).get("sourceRanges", ())}
            if known is None:
                with contextlib.suppress(ExistsError):  # another command makes it
                    self._cloud.complete(doing, "POST", "global/firewalls", rule, SecurityGroupError)
            elif missing:
                more = {"sourceRanges": sorted({*known["sourceRanges"], *missing})}
                self._cloud.complete(doing, "PATCH", f"global/firewalls/{name}", more, SecurityGroupError)

        do_all(make, [*wanted], WORKERS)

    def _rules(self, cluster: str | None) -> list[Thing]:
        found = self._cloud.listed("list firewall rules", "global/firewalls")
        known = ((one, to_tags(texts_of(one.get("description", ""))).uuid) for one in found)
        return [one for one, uuid in known if is_owned(uuid, cluster)]

    @staticmethod
    def _wanted(tags: Tags, network: str, sources: Sequence[str]) -> dict[str, Thing]:
        """Return the rules by name."""
        members = shared_name(tags)
        common = {"network": network, "direction": "INGRESS", "targetTags": [members]}
        version_4 = [one for one in sources if ":" not in one]  # a rule has networks of one version
        rules: dict[str, Thing] = {
            "ssh": {"priority": _ALLOWING, "allowed": _SSH, "sourceRanges": version_4 or [*sources]},
            "inside": {"priority": _ALLOWING, "allowed": [{"IPProtocol": "all"}], "sourceTags": [members]},
            "others": {"priority": _DENYING, "denied": _SSH, "sourceRanges": ["0.0.0.0/0"]},
        }
        names = {kind: object_name(f"elasticluster-{tags.name}", tags.uuid, kind) for kind in rules}
        text = json.dumps(to_strings(tags))
        return {
            names[kind]: {"name": names[kind], "description": text, **common, **rules[kind]} for kind in rules
        }
