"""Find the scripts with which roles print their services' logs."""

from __future__ import annotations

from collections.abc import Iterator

from elasticluster._util.remote import build_script_argv
from elasticluster.engine.ports import LogCommand
from elasticluster.model import ClusterRecord, NodeRecord
from elasticluster.setup.inventory import group_members
from elasticluster.setup.settings import Settings


def list_log_commands(settings: Settings, cluster: ClusterRecord, node: NodeRecord) -> Iterator[LogCommand]:
    """Yield ``files/logs.sh`` of each of the node's systems, for the node and for the system's controller."""
    members = group_members([other for other in cluster.nodes if other.staying], settings)
    for system in settings.catalog.find_systems(settings.expand_groups(node.kind)):
        script = system.folder / "files/logs.sh"
        if script.is_file():
            argv = tuple(build_script_argv(script))
            for name in dict.fromkeys([node.name, *members[system.answers][:1]]):
                yield LogCommand(name, f"Logs of {system.name}", argv)
