"""Public command classes."""

from elasticluster.cli import AbstractCommand
from elasticluster.cli.archives import ExportCluster, ImportCluster
from elasticluster.cli.gc3pie import GC3PieConfig
from elasticluster.cli.list_clusters import ListClusters
from elasticluster.cli.lists import ListNodes, ListTemplates
from elasticluster.cli.orphans import Adopt, Gc
from elasticluster.cli.remote import SftpFrontend, SshFrontend
from elasticluster.cli.resize import RemoveNode, Resize
from elasticluster.cli.resume import Resume
from elasticluster.cli.start import SetupCluster, Start
from elasticluster.cli.stop import Pause, Stop

ResizeCluster = Resize
"""Legacy alias of :class:`Resize`."""

__all__ = [
    "AbstractCommand",
    "Adopt",
    "ExportCluster",
    "GC3PieConfig",
    "Gc",
    "ImportCluster",
    "ListClusters",
    "ListNodes",
    "ListTemplates",
    "Pause",
    "RemoveNode",
    "Resize",
    "ResizeCluster",
    "Resume",
    "SetupCluster",
    "SftpFrontend",
    "SshFrontend",
    "Start",
    "Stop",
]
