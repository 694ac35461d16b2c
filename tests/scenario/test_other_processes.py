"""What a cluster's copy in a pickle or a forked process shares with the original."""

import multiprocessing
import pickle
import threading
from pathlib import Path
from unittest.mock import Mock

import pytest
from tests.simulation.world import create_world

import elasticluster
from elasticluster import Cluster, ClusterKeptWarning, MemRepository, SqlRepository
from elasticluster.cluster._access import transfers
from elasticluster.cluster._access.copy import Copied
from elasticluster.cluster._core.handle import Handle
from elasticluster.exceptions import ClusterError
from elasticluster.state import files

pytestmark = pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")


@pytest.fixture
def world(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with create_world("fake", tmp_path) as world:
        world.ok("list")  # writes the configuration
        yield world


def copy(value):
    return pickle.loads(pickle.dumps(value))  # noqa: S301


def succeeds_in_fork(function):
    child = multiprocessing.get_context("fork").Process(target=function)
    child.start()
    child.join(30)
    child.kill()
    return child.exitcode == 0


def test_pickled_cluster_can_be_queried_and_resized(world):
    cluster = elasticluster.start("a", nodes={"compute": 1})
    cluster.listener = lambda _event: None
    other, status = copy((cluster, cluster.status()))
    assert (other.record, other.status().healthy, status.healthy) == (cluster.record, True, True)
    assert other.cloud_provider is not cluster.cloud_provider
    other.resize(compute=2)
    cluster.reload()
    assert len(cluster.nodes["compute"]) == 2


def test_with_block_of_a_copy_does_not_destroy_the_cluster(world):
    with copy(elasticluster.start("a")):
        pass
    assert world.records()["a"].ready


@pytest.mark.parametrize("where", ["pickle", "fork"])
@pytest.mark.parametrize("repeated", [False, True])
def test_failed_download_in_another_process_keeps_the_cluster_unless_repeated(world, where, repeated):
    copy_files = Mock(side_effect=ClusterError("no space left"), return_value=Copied())
    world._patch.setattr(transfers, "copy_files", copy_files)

    def download(cluster):
        with pytest.raises(ClusterError):
            cluster.download("results")

    def program():
        with elasticluster.start("a") as cluster:
            if where == "fork":
                assert succeeds_in_fork(lambda: download(cluster))
            else:
                download(copy(cluster))
            if repeated:
                copy_files.side_effect = None
                cluster.download("results")
        assert not [*Path(cluster.repository.storage_path).glob("*.results")]

    if repeated:
        program()
        assert not world.records()
    else:
        with pytest.warns(ClusterKeptWarning, match="download of results failed"):
            program()
        assert world.records()["a"].paused


@pytest.mark.parametrize("make", [MemRepository, lambda: SqlRepository("sqlite:///clusters.db", "keys")])
def test_copy_has_the_same_record_and_key_in_any_repository(tmp_path, monkeypatch, make):
    monkeypatch.chdir(tmp_path)
    cluster = Cluster("c", repository=make())
    cluster.add_node("compute", "image", "user", "flavor", "default")
    cluster.repository.save_or_update(cluster)
    other, node = copy((cluster, cluster.nodes["compute"][0]))
    other.reload()
    assert (other.record, other.key_pair()) == (cluster.record, cluster.key_pair())
    assert other.knows(node)


def test_forked_process_inherits_neither_thread_locks_nor_the_cloud_connection(world):
    cluster = elasticluster.start("a")
    provider, locked, done = cluster.cloud_provider, threading.Event(), threading.Event()

    def hold():
        with Handle.of(cluster).lock(), files._key_lock:
            locked.set()
            done.wait()

    def use():
        cluster.reload()
        cluster.key_pair()
        assert cluster.cloud_provider is not provider

    thread = threading.Thread(target=hold)
    thread.start()
    try:
        assert locked.wait(60)
        assert succeeds_in_fork(use)
    finally:
        done.set()
        thread.join()
