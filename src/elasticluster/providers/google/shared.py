"""A cluster's firewall rules and leftover disks.

The rules select the cluster's instances by network tag.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Mapping, Sequence

from elasticluster._util.ports import PortRange
from elasticluster.exceptions import SecurityGroupError
from elasticluster.model import OpenPorts, Resource, Tags
from elasticluster.naming import object_name
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import WORKERS, ExistsError, run_all_or_raise
from elasticluster.providers.common.firewall import (
    SSH_PORT,
    Rule,
    get_port_sources,
    report_closed,
    report_revoked,
    select_closed,
    select_revoked,
)
from elasticluster.providers.common.ownership import delete_owned, is_owned
from elasticluster.providers.common.tags import shared_name, to_strings, to_tags
from elasticluster.providers.google.client import ApiResource, Cloud, get_resource_path
from elasticluster.providers.google.instances import build_cluster_filter, get_cluster_label, parse_tags_json

RULE, DISK = "firewall rule", "disk"

_ALLOW_PRIORITY, _DENY_PRIORITY = 1000, 2000  # the lower number takes precedence
_PORTS = "ports"  # the purpose of the rule for `open_ports`
_ALL = [{"IPProtocol": "all"}]
_SSH = [{"IPProtocol": "tcp", "ports": [str(SSH_PORT)]}]


class GoogleShared:
    """Manages cluster resources. Tags are stored in descriptions, because firewall rules have no labels."""

    def __init__(self, cloud: Cloud) -> None:
        self._cloud = cloud
        # The rules of a Shared VPC belong to its host project.
        self._rules = cloud.network.rpartition("global/")[0] + "global/firewalls"

    def resources(self, cluster: str | None = None) -> list[Resource]:
        """Return firewall rules and unattached disks. Attached disks are deleted with their instance."""
        disks = self._cloud.list_all("list disks", "aggregated/disks", filter=build_cluster_filter(cluster))
        unattached = [
            (DISK, get_resource_path(disk), disk)
            for disk in disks
            if not disk.get("users") and is_owned(get_cluster_label(disk), cluster)
        ]
        rules = [(RULE, str(rule["name"]), rule) for rule in self._list_rules(cluster)]
        found = [
            Resource(type=kind, id=name, tags=to_tags(parse_tags_json(item.get("description", ""))))
            for kind, name, item in [*rules, *unattached]
        ]
        return [resource for resource in found if is_owned(resource.tags.uuid, cluster)]

    def release(self, cluster: str) -> None:
        delete_owned(self.resources(cluster), cluster, self._remove, WORKERS)

    def _remove(self, resource: Resource) -> None:
        path = f"{self._rules}/{resource.id}" if resource.type == RULE else resource.id
        self._cloud.remove(Action.on(f"remove {resource.type}", resource.id), path)

    def ensure_rules(
        self,
        tags: Tags,
        network: str,
        sources: Sequence[str],
        *,
        configured: bool = False,
        open_ports: OpenPorts | None = None,
    ) -> None:
        """Admit `sources` to SSH and the open ports, allow all traffic between members, and deny the rest.

        The deny rule overrides the default network's rules, which allow SSH from anywhere and all internal
        traffic. If the sources were `configured` in ``ssh_from``, all others lose their access.
        """
        existing = {str(rule["name"]): rule for rule in self._list_rules(tags.uuid)}
        # After a cluster is renamed, its new instances have a different network tag.
        members = {
            shared_name(tags),
            *(tag for rule in existing.values() for tag in rule.get("targetTags", ())),
        }
        current = _list_sources(existing, "ssh")
        revoked = select_revoked(current, sources, configured=configured)
        wanted = _build_rules(sorted(members), sorted({*current, *sources} - {*revoked}))
        old_rules = _list_port_rules(existing)
        closed = select_closed(old_rules, open_ports, sources, configured=configured)
        if open_ports and open_ports.ports:
            kept = {rule.source or "" for rule in old_rules if rule not in closed}
            admitted = sorted({*get_port_sources(open_ports, sources), *kept})
            wanted[_PORTS] = wanted["ssh"] | _build_port_fields(open_ports, admitted)
        missing = wanted.keys() - map(_get_purpose, existing)
        names = [object_name(f"elasticluster-{tags.name}", tags.uuid, purpose) for purpose in sorted(missing)]
        common = {"network": network, "direction": "INGRESS", "description": json.dumps(to_strings(tags))}

        def apply(name: str) -> None:
            action = Action.on("create firewall rule", name)
            rule = wanted.get(_get_purpose(name), {})
            if name not in existing:
                with contextlib.suppress(ExistsError):  # created by a concurrent command
                    body = {"name": name, **common, **rule}
                    self._cloud.complete(action, "POST", self._rules, body, SecurityGroupError)
            elif not rule and _get_purpose(name) == _PORTS:
                self._remove(Resource(type=RULE, id=name, tags=tags))
            elif changes := {key: value for key, value in rule.items() if existing[name].get(key) != value}:
                self._cloud.complete(action, "PATCH", f"{self._rules}/{name}", changes, SecurityGroupError)

        run_all_or_raise(apply, [*existing, *names], WORKERS)
        report_revoked(revoked)
        report_closed(closed)

    def _list_rules(self, cluster: str | None) -> list[ApiResource]:
        rules = self._cloud.list_all("list firewall rules", self._rules)
        owners = ((rule, to_tags(parse_tags_json(rule.get("description", ""))).uuid) for rule in rules)
        return [rule for rule, uuid in owners if is_owned(uuid, cluster)]


def _get_purpose(rule_name: str) -> str:
    return rule_name.rpartition("-")[2]


def _list_sources(rules: Mapping[str, ApiResource], purpose: str) -> list[str]:
    selected = (rule for name, rule in rules.items() if _get_purpose(name) == purpose)
    return sorted({source for rule in selected for source in rule.get("sourceRanges", ())})


def _list_port_rules(rules: Mapping[str, ApiResource]) -> list[Rule]:
    """Expand the rule for the open ports into one rule per port range and source."""
    entries = (
        entry
        for name, rule in rules.items()
        if _get_purpose(name) == _PORTS
        for entry in rule.get("allowed", ())
    )
    ranges = [
        (entry["IPProtocol"], numbers.split("-")) for entry in entries for numbers in entry.get("ports", ())
    ]
    return [
        Rule(protocol=protocol, first=int(ends[0]), last=int(ends[-1]), source=source)
        for protocol, ends in ranges
        for source in _list_sources(rules, _PORTS)
    ]


def _select_family(sources: list[str]) -> list[str]:
    """Return the IPv4 sources if there are any, because a rule cannot mix IP versions."""
    return [source for source in sources if ":" not in source] or sources


def _build_port_fields(open_ports: OpenPorts, sources: list[str]) -> ApiResource:
    allowed = [
        {"IPProtocol": ports.protocol, "ports": [ports.numbers]}
        for ports in map(PortRange.parse, open_ports.ports)
    ]
    return {"allowed": allowed, "sourceRanges": _select_family(sources)}


def _build_rules(members: list[str], sources: list[str]) -> dict[str, ApiResource]:
    """Return the updatable fields of a cluster's firewall rules, keyed by each rule's purpose."""
    rules: dict[str, ApiResource] = {
        "ssh": {"priority": _ALLOW_PRIORITY, "allowed": _SSH, "sourceRanges": _select_family(sources)},
        "inside": {"priority": _ALLOW_PRIORITY, "allowed": _ALL, "sourceTags": members},
        "others": {"priority": _DENY_PRIORITY, "denied": _ALL, "sourceRanges": ["0.0.0.0/0"]},
    }
    return {purpose: {**rule, "targetTags": members} for purpose, rule in rules.items()}
