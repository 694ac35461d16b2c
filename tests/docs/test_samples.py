"""Run small programs that use the Python API in the style of version 1.x.

The cloud is a local EC2 server with the resources that the samples name. Its instances are containers.
"""

from __future__ import annotations

import doctest
import os
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from tests.clouds.ec2.listing import everything
from tests.clouds.ec2.server import Ec2Server
from tests.clouds.fixtures import ec2_with_machines
from tests.support.paths import SUPPORT

from elasticluster import helpers
from elasticluster.cluster import NodeNamingPolicy

pytestmark = pytest.mark.integration


ROOT = Path(__file__).parents[2]
SAMPLES = SUPPORT / "docs/samples"

REGION, ACCESS_KEY, SECRET_KEY, GROUP = "lab-east", "lab-id", "lab-secret", "lab-open"

WITH_CONTAINER_VARIABLES = """
import functools
variables = {'common_shared_home': 'volume', 'slurm_accounting': False, 'slurm_mpi': False,
             'slurm_cpus': 1, 'slurm_memory_mb': 500}
elasticluster.AnsibleSetupProvider = functools.partial(
    elasticluster.AnsibleSetupProvider, environment_vars={'frontend': variables, 'compute': variables})
"""
"""Containers cannot serve NFS, and neither they nor OpenStack's EC2 API report the flavor's size.
Accounting and MPI are disabled to save time."""

WITH_OWN_PLAYBOOK = """
import functools
elasticluster.AnsibleSetupProvider = functools.partial(
    elasticluster.AnsibleSetupProvider, playbook_path='mine.yml')
"""
NOTHING = "- hosts: all\n  gather_facts: false\n  tasks: []\n"
RUN_A_JOB = """
client = cluster.get_frontend_node().connect()
_, output, _ = client.exec_command('srun --nodes 2 hostname')
print('ran on', *sorted(output.read().decode().split()))
client.close()
"""
ADD_A_NODE = """
cluster.add_node('frontend', *node_settings)
cluster.start()
print('stored in', cluster.storage_file)
"""
STOP = """
print('stopping', *[node.name for node in cluster.get_all_nodes()])
cluster.stop()
"""


@dataclass
class Programmer:
    """Runs samples in an isolated home directory."""

    home: Path
    url: str = ""

    def sample(self, name: str) -> str:
        """Return a sample that points at the local server."""
        return (SAMPLES / f"{name}.py").read_text(encoding="ascii").replace("ENDPOINT", self.url)

    def run(self, *pieces: str) -> str:
        """Run pieces as one program, in a new process; return what it printed."""
        program = "".join(f"\n{piece}\n" for piece in pieces)
        done = subprocess.run(
            [sys.executable, "-c", program],
            env=os.environ | {"HOME": str(self.home), "PYTHONPATH": str(ROOT)},
            cwd=self.home,
            capture_output=True,
            text=True,
            timeout=600,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout


@pytest.fixture(scope="module")
def server() -> Iterator[Ec2Server]:
    """Run a cloud that has what the samples name."""
    keys = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
    with ec2_with_machines("ec-test-samples", region=REGION, **keys) as made:
        client = made.client()
        group = client.create_security_group(GroupName=GROUP, Description="of the user")["GroupId"]
        client.authorize_security_group_ingress(
            GroupId=group, IpProtocol="tcp", FromPort=1, ToPort=65535, CidrIp="0.0.0.0/0"
        )
        client.close()
        yield made


@pytest.fixture
def programmer(tmp_path: Path, server: Ec2Server) -> Iterator[Programmer]:
    """Yield a sample runner, then fail on any leftover resource except the named key pair."""
    (tmp_path / "keys").mkdir()
    key = tmp_path / "keys" / "lab"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
    (tmp_path / "mine.yml").write_text(NOTHING, encoding="ascii")
    yield Programmer(tmp_path, server.url)
    left = everything(server)
    client = server.client()
    if "instances" in left:
        client.terminate_instances(InstanceIds=left["instances"])
    client.delete_key_pair(KeyName="lab-key")
    client.close()
    assert left.pop("keys", ["lab-key"]) == ["lab-key"]
    assert left == {"groups": [GROUP]}


@pytest.mark.e2e
def test_sample_starts_a_slurm_cluster(programmer: Programmer) -> None:
    """It runs a job on both workers; nodes that run already are alive and stay."""
    output = programmer.run(
        "import elasticluster",
        WITH_CONTAINER_VARIABLES,
        programmer.sample("start"),
        RUN_A_JOB,
        programmer.sample("start_each_node"),
        RUN_A_JOB,
        STOP,
    )
    assert output == (
        "ran on compute001 compute002\n"
        "ran on compute001 compute002\n"
        "stopping frontend001 compute001 compute002\n"
    )


@pytest.mark.e2e
def test_cluster_starts_after_its_nodes_were_started_individually(programmer: Programmer) -> None:
    described, start, rest = programmer.sample("start_legacy_groups").partition("cluster.start()")
    output = programmer.run(
        "import elasticluster",
        WITH_OWN_PLAYBOOK,
        described,
        programmer.sample("start_each_node"),
        "print(*[node.connection_ip() == node.ips[0] for node in members])",
        f"{start}{rest}",
        STOP,
    )
    assert output == "True True True\nstopping frontend001 compute001 compute002\n"


@pytest.mark.e2e
def test_stored_cluster_is_loaded_and_stopped_by_another_process(programmer: Programmer) -> None:
    """The sample cluster has no nodes yet; one is added, so that there is something to stop."""
    described = programmer.sample("start").partition("cluster = ")[0]
    output = programmer.run(described, programmer.sample("store_pickle"), ADD_A_NODE)
    assert output == f"stored in {programmer.home / 'storage' / 'genomics.pickle'}\n"
    output = programmer.run(
        "import elasticluster", programmer.sample("load_pickle"), "print(*clusters)", STOP
    )
    assert output == "<Cluster genomics: 1 frontend>\nstopping frontend001\n"
    assert list((programmer.home / "storage").glob("genomics*")) == []


@pytest.mark.e2e
def test_cluster_without_nodes_can_be_stored_and_loaded(programmer: Programmer) -> None:
    described = programmer.sample("start_legacy_groups").partition("cluster = ")[0]
    programmer.run(described, programmer.sample("store_default"))
    output = programmer.run(
        "import elasticluster", programmer.sample("load_default"), "print(*clusters)", STOP
    )
    assert output == "<Cluster genomics: no nodes>\nstopping\n"


def test_log_level_can_be_set(tmp_path: Path) -> None:
    programmer = Programmer(tmp_path)
    output = programmer.run(
        programmer.sample("log_level"), "print(logger.name, logger.getEffectiveLevel() == logging.INFO)"
    )
    assert output == "elasticluster True\n"


def test_node_naming_sample_passes_as_a_doctest() -> None:
    file, names = SAMPLES / "node_names.txt", {"NodeNamingPolicy": NodeNamingPolicy}
    result = doctest.testfile(str(file), module_relative=False, globs=names)
    assert (result.attempted, result.failed) == (10, 0)


def test_helpers_doctests_pass() -> None:
    result = doctest.testmod(helpers)
    assert result.attempted > 0
    assert result.failed == 0
