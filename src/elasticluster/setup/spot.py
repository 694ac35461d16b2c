"""The inventory entry of the role that watches for Spot interruption notices."""

from __future__ import annotations

from elasticluster.model import ClusterRecord, Json
from elasticluster.setup.settings import Settings

ROLE = "elasticluster_spot"


def list_spot_systems(cluster: ClusterRecord, settings: Settings) -> list[dict[str, Json]]:
    """Return the role's entry for ``elasticluster.systems``. Clusters that do not need it run no task."""
    nodes = [node.name for node in cluster.nodes if node.market == "spot"]
    if not (nodes or any(f"{ROLE}_url" in variables for variables in settings.kind_vars.values())):
        return []
    groups = [group for system in settings.systems for group in system.runs_jobs]
    unused: dict[str, Json] = {"answers": "", "status": "", "unauthenticated_ports": []}
    spot = {"spot_nodes": nodes, "cloud": cluster.cloud.type}
    return [{"name": ROLE, "groups": groups, "verbs": ["main"], **unused, **spot}]
