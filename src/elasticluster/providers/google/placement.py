"""A cluster's compact placement policies. Tags are stored in descriptions, because they have no labels."""

from __future__ import annotations

import contextlib
import json
from dataclasses import replace

from elasticluster.exceptions import CredentialsError
from elasticluster.model import ClusterRecord, Resource, Tags
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError
from elasticluster.providers.common.ownership import delete_owned, is_owned
from elasticluster.providers.common.tags import to_strings, to_tags
from elasticluster.providers.google.capacity import get_policy_name
from elasticluster.providers.google.catalog import get_region
from elasticluster.providers.google.client import Cloud, get_resource_path
from elasticluster.providers.google.instances import parse_tags_json


def may_have_policies(cluster: ClusterRecord) -> bool:
    """Return whether a cluster uses a policy, or may have used one for nodes that are gone."""
    emptied = {*cluster.kinds} - {node.kind for node in cluster.nodes}
    placed = any(spec.extra.get("close_together") for spec in cluster.specs)
    return bool(placed or emptied or cluster.elastic or cluster.adopted)


def ensure_policy(cloud: Cloud, tags: Tags, kind: str, zone: str) -> None:
    """Create the policy of a node kind, unless it exists."""
    name = get_policy_name(tags, kind)
    body = {
        "name": name,
        "description": json.dumps(to_strings(replace(tags, kind=kind, batch=""))),
        "groupPlacementPolicy": {"collocation": "COLLOCATED"},
    }
    action = Action.on("create placement policy", name)
    with contextlib.suppress(ExistsError):
        cloud.complete(action, "POST", f"regions/{get_region(zone)}/resourcePolicies", body)


def list_policies(cloud: Cloud, cluster: str | None) -> list[Resource]:
    """Return the policies of the cluster with this UUID, or of all clusters."""
    try:
        policies = cloud.list_all("list placement policies", "aggregated/resourcePolicies")
    except CredentialsError:  # only `close_together` needs this permission
        return []
    found = (
        Resource(
            type="placement policy",
            id=get_resource_path(policy),
            tags=to_tags(parse_tags_json(policy.get("description", ""))),
        )
        for policy in policies
    )
    return [policy for policy in found if is_owned(policy.tags.uuid, cluster)]


def delete_policies(cloud: Cloud, cluster: str) -> None:
    def delete(policy: Resource) -> None:
        cloud.remove(Action.on("remove placement policy", policy.id), policy.id)

    delete_owned(list_policies(cloud, cluster), cluster, delete)
