"""A cluster to export, and simulated hosts to move it between."""

from __future__ import annotations

from pathlib import Path

from elasticluster.conf import Creator, make_creator
from elasticluster.model import ClusterRecord, ComponentRef, NodeRecord, NodeSpec, NodeState
from elasticluster.setup.authority import generate_key, get_public_key
from elasticluster.state.store import DiskStore

SPEC = NodeSpec(kind="compute", image_id="debian-13", image_user="debian", flavor="1cpu-1ram")
NODE = NodeRecord(
    name="compute001",
    spec=SPEC,
    state=NodeState.READY,
    instance_id="i-1",
    public_ip="192.0.2.1",
    host_keys=("ssh-ed25519 AAAA",),
)
CLUSTER = ClusterRecord(
    uuid="11111111-2222-4333-8444-555555555555",
    name="slurm",
    template="slurm",
    owner="me@there/12345678",
    cloud=ComponentRef(type="docker", section="local", args={"docker_host": "unix:///x"}),
    setup=ComponentRef(type="ansible", args={"groups": {"compute": ["slurm_worker"]}}),
    kinds=("compute",),
    nodes=(NODE,),
    ready=True,
    secrets={"munge_key": "s3cret", "ssh_ca_key": "hidden"},
)
CONFIG = "[cloud/other]\nprovider=docker\n"


class Place:
    """A simulated host with its own configuration and storage directory."""

    def __init__(self, path: Path) -> None:
        path.mkdir()
        self.path = path
        self.storage = path / "storage"
        (path / "config").write_text(CONFIG)

    @property
    def creator(self) -> Creator:
        return make_creator(str(self.path / "config"), str(self.storage))

    @property
    def store(self) -> DiskStore:
        return DiskStore(self.storage)

    def files(self) -> list[str]:
        """Return the file names in storage, excluding lock files."""
        found = self.storage.iterdir() if self.storage.exists() else ()
        return sorted(path.name for path in found if path.suffix != ".lock")

    def write_key(self, name: str) -> Path:
        """Write a key pair and return the path of its private half."""
        key = generate_key()
        path = self.path / name
        path.write_text(key)
        path.chmod(0o600)
        path.with_name(f"{name}.pub").write_text(f"{get_public_key(key)} me\n")
        return path
