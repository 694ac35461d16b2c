"""Looks up the container behind a node."""

from __future__ import annotations

from typing import Any

from docker import DockerClient


def container(engine: DockerClient, user: Any, node: str) -> Any:
    """Return a node's container, running or not. The user must have only one cluster."""
    labels = [f"elasticluster.uuid={user.uuids()[0]}", f"elasticluster.node={node}"]
    (found,) = engine.containers.list(all=True, filters={"label": labels})
    return found
