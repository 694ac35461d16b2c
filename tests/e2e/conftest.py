"""Fixtures for isolated test users, with a check for leaked resources."""

import json
import os
import subprocess
import sys
import uuid
from dataclasses import dataclass
from pathlib import Path

import docker
import pytest

from elasticluster.config.default import deploy_default
from elasticluster.repository import JsonRepository

LABEL = "elasticluster.uuid"
SPARING = """\
[setup/slurm]
global_var_slurm_accounting=no
global_var_slurm_mpi=no
"""


@dataclass
class User:
    """Runs the CLI with a private home directory."""

    home: Path

    def environment(self):
        return os.environ | {"HOME": str(self.home), "TMPDIR": str(self.home / "tmp")}

    def run(self, *args, stdin="", timeout=600):
        """Run a command to completion."""
        command = [sys.executable, "-m", "elasticluster", *args]
        return subprocess.run(
            command,
            env=self.environment(),
            input=stdin,
            capture_output=True,
            text=True,
            timeout=timeout,
            check=False,
        )

    def begin(self, *args, **popen):
        """Start a command in the background."""
        command = [sys.executable, "-m", "elasticluster", *args]
        return subprocess.Popen(command, env=self.environment(), text=True, **popen)

    def ok(self, *args, **options):
        """Run a command that must succeed and return its stdout."""
        result = self.run(*args, **options)
        assert result.returncode == 0, f"{args}: {result.returncode}\n{result.stdout}\n{result.stderr}"
        return result.stdout

    def ssh(self, command, cluster="slurm"):
        """Run a shell command on the frontend and return its stdout."""
        return self.ok("ssh", cluster, "--", command)

    def uuids(self):
        """Return the UUIDs of this user's stored clusters."""
        files = (self.home / ".elasticluster/storage").glob("*.json")
        return [json.loads(file.read_text())["cluster"]["uuid"] for file in files]

    def configure(self, text):
        """Replace the entire configuration."""
        self.spend()
        folder = self.home / ".elasticluster"
        folder.mkdir(exist_ok=True)
        (folder / "config").write_text(text)

    def spare(self):
        """Disable accounting and MPI, which take half the startup time and matter to few tests."""
        deploy_default(self.home / ".elasticluster/config")
        folder = self.home / ".elasticluster/config.d"
        folder.mkdir()
        (folder / "sparing.conf").write_text(SPARING)

    def spend(self):
        """Undo :meth:`spare`."""
        (self.home / ".elasticluster/config.d/sparing.conf").unlink(missing_ok=True)


@pytest.fixture(scope="session")
def engine():
    """Yield a Docker client."""
    client = docker.from_env()
    client.ping()
    yield client
    client.close()


@pytest.fixture(scope="module")
def gateway(engine):
    """Yield a host address that containers on any network can reach."""
    network = engine.networks.create(f"test-{uuid.uuid4().hex[:8]}", driver="bridge")
    network.reload()
    yield network.attrs["IPAM"]["Config"][0]["Gateway"]
    network.remove()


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


def _clean_up(engine, user):
    """Delete a user's remaining Docker resources; return their names and any leaked temporary files."""
    owner = JsonRepository(str(user.home / ".elasticluster/storage")).owner
    ours = {"label": f"elasticluster.owner={owner}"}
    left = [str(path) for path in (user.home / "tmp").iterdir() if not _is_probe(path)]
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
