"""Fixtures for a cluster with one frontend and two compute nodes on an in-memory cloud."""

import os
from dataclasses import dataclass, field, replace
from pathlib import Path

import pytest
from tests.support.fakes import FakeClock, FakeCloud, FakeNetwork, FakeSetup
from tests.support.fork_server import run_cli

from elasticluster.cluster import Cluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine.configure import StartOptions
from elasticluster.engine.operation import Context
from elasticluster.engine.resize import ShrinkOptions, add_nodes, remove_nodes
from elasticluster.engine.start import setup_cluster, start_cluster
from elasticluster.engine.stop import pause_cluster_nodes, stop_cluster
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeRecord, NodeSpec
from elasticluster.naming import new_uuid
from elasticluster.repository import JsonRepository
from elasticluster.state.memory import MemoryStore

FRONTEND = NodeSpec(kind="frontend", image_id="debian-13", image_user="debian", flavor="1cpu-1ram")
COMPUTE = replace(FRONTEND, kind="compute")
REF = ComponentRef(type="fake")


def _new_cluster(name="slurm", compute=2, **fields):
    """Return a cluster that was never started."""
    nodes = [NodeRecord(name="frontend001", spec=FRONTEND)]
    nodes += [NodeRecord(name=f"compute{n:03d}", spec=COMPUTE) for n in range(1, compute + 1)]
    return ClusterRecord(
        uuid=new_uuid(),
        name=name,
        template="slurm",
        cloud=REF,
        setup=REF,
        kinds=("frontend", "compute"),
        nodes=tuple(nodes),
        **fields,
    )


@dataclass
class World:
    """In-memory fakes for all of the engine's dependencies."""

    cloud: FakeCloud
    network: FakeNetwork = field(default_factory=FakeNetwork)
    setup: FakeSetup = field(default_factory=FakeSetup)
    store: MemoryStore = field(default_factory=MemoryStore)
    events: list = field(default_factory=list)

    @property
    def tools(self):
        return Context(
            provider=self.cloud,
            prober=self.network,
            load_setup=lambda: self.setup,
            store=self.store,
            clock=self.cloud.clock,
            tell=self.events.append,
        )

    def start(self, cluster, **options):
        return start_cluster(cluster, self.tools, StartOptions(**options))

    def configure(self, cluster):
        return setup_cluster(cluster, self.tools, StartOptions())

    def stop(self, cluster, **options):
        return stop_cluster(cluster, self.tools, **options)

    def grow(self, cluster, names, **options):
        return add_nodes(cluster, self.tools, names, StartOptions(**options))

    def shrink(self, cluster, names, **options):
        return remove_nodes(cluster, self.tools, names, ShrinkOptions(**options))

    def pause(self, cluster):
        return pause_cluster_nodes(cluster, self.tools, [node.name for node in cluster.nodes])

    def known_hosts(self, name="slurm"):
        return self.network.known_hosts[self.store.known_hosts_path(name)]

    def told(self, kind):
        return [event for event in self.events if isinstance(event, kind)]


@pytest.fixture
def world():
    return World(FakeCloud(clock=FakeClock()))


@pytest.fixture
def new_cluster():
    return _new_cluster


@pytest.fixture
def cluster():
    return _new_cluster()


# -- command line ----------------------------------------------------------------------------------------


@pytest.fixture
def home(tmp_path):
    """Return the test user's home directory."""
    return tmp_path / "home"


@pytest.fixture
def run(home, source_tree):
    """Return a function that runs the CLI with Docker unreachable."""
    home.mkdir()

    def run(*args, stdin=""):
        environment = os.environ | {"HOME": str(home), "DOCKER_HOST": "unix:///nonexistent/docker.sock"}
        return run_cli(args, env=environment, stdin=stdin)

    return run


@pytest.fixture
def stored(home):
    """Return a function that stores a cluster which has never been started."""

    def store(name="slurm", template="slurm"):
        repository = JsonRepository(str(home / ".elasticluster/storage"))
        cluster = Cluster(name, repository=repository, template=template)
        local = ComponentRef(type="docker", section="local")
        cluster.describe(cloud=local, setup=ComponentRef(type="ansible", args={"groups": {}}), login=Login())
        cluster.add_node("frontend", "debian-13", "debian", "1cpu-1ram", "default")
        cluster.add_nodes("compute", 2, "debian-13", "debian", "1cpu-1ram", "default")
        repository.save_or_update(cluster)
        return cluster

    return store


@pytest.fixture
def third_party(run, home, stored, monkeypatch):
    """Return a function that stores a cluster whose providers are defined by the source code `module`.

    If `state` is given, every node gets that state and an instance ID.
    """

    def store(module, *parts, state=None):
        (home / "third_party.py").write_text(module)
        monkeypatch.setenv("PYTHONPATH", f"{home}{os.pathsep}{os.environ['PYTHONPATH']}")
        cluster = stored()
        cluster.key_pair()
        refs = {part: ComponentRef(type=f"third_party:{part.title()}") for part in parts}
        Handle.of(cluster).settings = replace(cluster.record, **refs)
        for node in cluster.get_all_nodes() if state else ():
            node.record = replace(node.record, instance_id=f"m-{node.name}", state=state)
        cluster.repository.save_or_update(cluster)

    return store


@pytest.fixture
def source_tree(monkeypatch):
    """Make the package importable in child processes even if it is not installed."""
    source = Path(__file__).parents[2] / "src"
    path = os.pathsep.join(filter(None, [str(source), os.environ.get("PYTHONPATH")]))
    monkeypatch.setenv("PYTHONPATH", path)
