"""A cluster in the workers of a process pool, against a real OpenSSH server."""

import multiprocessing
import subprocess
from dataclasses import replace
from operator import methodcaller

import pytest

import elasticluster
from elasticluster import Cluster, JsonRepository
from elasticluster.exceptions import NodeNotFound
from elasticluster.model import NodeState
from elasticluster.ssh.hostkeys import write_known_hosts

pytestmark = [pytest.mark.requires("linux"), pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")]


@pytest.fixture
def cluster(server, tmp_path):
    cluster = Cluster("demo", user_key_private=str(server.key), repository=JsonRepository(str(tmp_path)))
    node = cluster.add_node("frontend", "image", server.user, "flavor", "default")
    address = {"public_ip": "127.0.0.1", "ssh_port": server.port, "host_keys": (server.host_key,)}
    node.record = replace(node.record, state=NodeState.READY, **address)
    cluster.repository.save_or_update(cluster)
    write_known_hosts(cluster.record, cluster.known_hosts_file)
    (tmp_path / "config").touch()
    return elasticluster.load("demo", config=tmp_path / "config", storage=tmp_path)


@pytest.mark.parametrize("method", ["fork", "spawn"])
def test_cluster_and_its_nodes_work_in_a_process_pool(cluster, method):
    connection = cluster.exec("echo $SSH_CONNECTION").stdout
    with multiprocessing.get_context(method).Pool(1) as pool:

        def call(function, *arguments):
            return pool.map_async(function, arguments, chunksize=1).get(120)

        results = call(cluster.exec, *["echo $SSH_CONNECTION"] * 3)
        assert len({result.stdout for result in results} - {connection}) == 1  # one login of its own
        assert call(methodcaller("connection_ip"), *cluster.get_all_nodes()) == ["127.0.0.1"]
        with pytest.raises(subprocess.CalledProcessError) as failure:
            call(cluster.exec, "echo broken >&2; exit 3")
        assert (failure.value.returncode, failure.value.stderr) == (3, "broken\n")
        with pytest.raises(NodeNotFound, match="Available nodes: frontend001"):
            call(cluster.get_node_by_name, "compute007")
    assert cluster.exec("echo $SSH_CONNECTION").stdout == connection
