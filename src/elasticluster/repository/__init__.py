"""Cluster repositories.

A repository saves and loads :class:`~elasticluster.cluster.Cluster` objects. The command line uses
:class:`MultiDiskRepository`, which reads all formats and writes the configured one, or :class:`SqlRepository`
if a database is configured. The Python API defaults to :class:`MemRepository`.
"""

from elasticluster.repository._repository import (
    AbstractClusterRepository,
    ClusterRepository,
    DiskRepository,
    JsonRepository,
    MemRepository,
    MultiDiskRepository,
    PickleRepository,
    YamlRepository,
)
from elasticluster.repository._sql import SqlRepository

__all__ = [
    "AbstractClusterRepository",
    "ClusterRepository",
    "DiskRepository",
    "JsonRepository",
    "MemRepository",
    "MultiDiskRepository",
    "PickleRepository",
    "SqlRepository",
    "YamlRepository",
]
