"""The containers and addresses behind nodes."""

from __future__ import annotations

import contextlib
import uuid
from collections.abc import Iterator
from typing import Any

from docker import DockerClient


def container(engine: DockerClient, user: Any, node: str) -> Any:
    """Return a node's container, running or not. The user must have only one cluster."""
    labels = [f"elasticluster.uuid={user.uuids()[0]}", f"elasticluster.node={node}"]
    (found,) = engine.containers.list(all=True, filters={"label": labels})
    return found


@contextlib.contextmanager
def open_gateway(engine: DockerClient) -> Iterator[str]:
    """Yield a host address that containers on any network can reach."""
    network = engine.networks.create(f"test-{uuid.uuid4().hex[:8]}", driver="bridge")
    try:
        network.reload()
        yield network.attrs["IPAM"]["Config"][0]["Gateway"]
    finally:
        network.remove()


@contextlib.contextmanager
def addresses_taken(engine: DockerClient, user: Any, image: Any, count: int) -> Iterator[None]:
    """Occupy the lowest free addresses on a cluster's network, forcing nodes to get new ones."""
    (network,) = engine.networks.list(filters={"label": f"elasticluster.uuid={user.uuids()[0]}"})
    guests: list[Any] = []
    try:
        guests.extend(
            engine.containers.run(image, "600", entrypoint="sleep", network=network.name, detach=True)
            for _ in range(count)
        )
        yield
    finally:
        for guest in guests:
            guest.remove(force=True, v=True)
