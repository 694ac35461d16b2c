"""Selection of the NFS server for ``/home``.

The choice is stored with the cluster, because the files are on the chosen node.
"""

from __future__ import annotations

from collections.abc import Iterator

from elasticluster.engine.ssh_targets import login_node
from elasticluster.model import ClusterRecord
from elasticluster.setup.settings import Settings

_VARIABLE = "common_home_server"
_GROUP = "nfs_server"
_CLASSES_WITH_CONTROLLER = ("batch", "data")


def find_home_server(settings: Settings, cluster: ClusterRecord) -> str:
    """Return the name of the node that exports ``/home``, or an empty string.

    ``common_home_server`` takes precedence over the server stored at the first setup. If neither is set,
    a server is chosen.
    """
    configured = {
        str(variables[_VARIABLE]) for variables in settings.kind_vars.values() if _VARIABLE in variables
    }
    if len(configured) == 1:
        return configured.pop()
    stored = cluster.home_server
    return stored if stored is not None else _choose_home_server(settings, cluster)


def _choose_home_server(settings: Settings, cluster: ClusterRecord) -> str:
    if server := _find_first_member(settings, cluster, _GROUP):
        return server
    name = find_controller(settings, cluster)
    if name or cluster.secrets:  # clusters set up before the choice was stored keep their layout
        return name
    login = login_node(cluster)
    return login.name if login else ""


def find_controller(settings: Settings, cluster: ClusterRecord) -> str:
    """Return the controller of the first batch or data system, or an empty string."""
    for system in settings.systems:
        if system.kind in _CLASSES_WITH_CONTROLLER:
            return _find_first_member(settings, cluster, system.answers)
    return ""


def _find_first_member(settings: Settings, cluster: ClusterRecord, group: str) -> str:
    kinds = [kind for kind in settings.groups if group in settings.expand_groups(kind)]
    return next((node.name for node in cluster.nodes if node.staying and node.kind in kinds), "")


def check_home_server(settings: Settings, cluster: ClusterRecord) -> Iterator[str]:
    server = cluster.home_server and find_home_server(settings, cluster)
    if server and cluster.nodes and not any(node.name == server and node.staying for node in cluster.nodes):
        yield f"node '{server}' serves /home and cannot be removed"
