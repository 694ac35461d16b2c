"""The methods of :class:`Cluster` that run commands and copy files."""

from __future__ import annotations

from elasticluster.cluster._operations import ClusterOperations


class ClusterAccess(ClusterOperations):
    """Runs commands and jobs on a cluster, and copies files to and from it."""
