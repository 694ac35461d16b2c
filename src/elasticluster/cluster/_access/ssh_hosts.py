"""The SSH connection settings of all of a cluster's nodes."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from elasticluster.cluster._core.handle import Owner
from elasticluster.engine.ssh_targets import build_ssh_targets
from elasticluster.model import SshTarget


def list_ssh_targets(cluster: Owner) -> list[SshTarget]:
    """Return a target for each node that has an address, with key paths that work from any directory."""
    nodes = [node for node in cluster.record.nodes if node.address]
    targets = build_ssh_targets(cluster.record, nodes, cluster.key_pair()) if nodes else []
    return [*map(_with_absolute_paths, targets)]


def _with_absolute_paths(target: SshTarget) -> SshTarget:
    key_path = str(Path(target.key_path).absolute()) if target.key_path else ""
    return replace(target, key_path=key_path, via=target.via and _with_absolute_paths(target.via))
