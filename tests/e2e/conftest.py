"""Fixtures for isolated test users, with a check for leaked resources."""

import time

import docker
import pytest
from tests.support.e2e.nodes import open_gateway
from tests.support.e2e.user import User

from elasticluster.repository import JsonRepository

LABEL = "elasticluster.uuid"


@pytest.fixture(scope="session")
def engine():
    """Yield a Docker client."""
    client = docker.from_env()
    client.ping()
    yield client
    client.close()


@pytest.fixture(scope="module")
def gateway(engine):
    with open_gateway(engine) as address:
        yield address


@pytest.fixture(scope="session")
def new_user(engine, tmp_path_factory):
    """Yield a user factory. Teardown deletes any leaked resources and then fails."""
    users = []

    def make(name="user"):
        home = tmp_path_factory.mktemp(name)
        (home / "tmp").mkdir()
        users.append(User(home))
        users[-1].spare()
        return users[-1]

    yield make
    left = [leftover for user in users for leftover in _clean_up(engine, user)]
    assert left == []


@pytest.fixture(scope="module")
def user(new_user):
    """Return a new user whose default template omits accounting and MPI."""
    return new_user()


@pytest.fixture
def residue(engine):
    """Return a function that lists a cluster's containers, networks and volumes, given its UUID."""
    return lambda uuid: _residue(engine, uuid)


def _residue(engine, uuid):
    wanted = {"label": f"{LABEL}={uuid}"}
    containers = [container.name for container in engine.containers.list(all=True, filters=wanted)]
    networks = [network.name for network in engine.networks.list(filters=wanted)]
    return containers + networks + [volume.name for volume in engine.volumes.list(filters=wanted)]


def _is_probe(path):
    """Return whether this is `tempfile`'s writability probe, which a killed process can leave behind."""
    return path.is_file() and len(path.name) == 8 and path.read_bytes() in (b"", b"blat")


def _list_temporary_files(user):
    """Wait briefly, because the socket directory of `ssh` is deleted only after the command has exited."""
    deadline = time.monotonic() + 10
    while True:
        left = [str(path) for path in (user.home / "tmp").iterdir() if not _is_probe(path)]
        if not left or time.monotonic() > deadline:
            return left
        time.sleep(0.2)


def _clean_up(engine, user):
    """Delete a user's remaining Docker resources; return their names and any leaked temporary files."""
    owner = JsonRepository(str(user.home / ".elasticluster/storage")).owner
    ours = {"label": f"elasticluster.owner={owner}"}
    left = _list_temporary_files(user)
    for container in engine.containers.list(all=True, filters=ours):
        left.append(container.name)
        container.remove(force=True, v=True)
    for network in engine.networks.list(filters=ours):
        left.append(network.name)
        network.remove()
    for volume in engine.volumes.list(filters=ours):
        left.append(volume.name)
        volume.remove()
    for image in engine.images.list(filters={"label": f"elasticluster.prepared.owner={owner}"}):
        left.append(image.id)
        engine.images.remove(image.id, force=True)
    return left
