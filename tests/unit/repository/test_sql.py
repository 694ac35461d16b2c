"""SqlRepository, from Python and from the command line."""

import os
import signal
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

from elasticluster import SqlRepository
from elasticluster.cluster import Cluster
from elasticluster.conf import make_creator
from elasticluster.exceptions import ClusterNotFound, UsageError
from elasticluster.repository import MultiDiskRepository


@pytest.fixture
def clusters(tmp_path):
    return SqlRepository(f"sqlite:///{tmp_path}/clusters.db", str(tmp_path / "files"))


def store(where, name="slurm"):
    cluster = Cluster(name, repository=where)
    cluster.add_node("compute", "debian-13", "debian", "1cpu-1ram", "default")
    where.save_or_update(cluster)
    return cluster


def test_cluster_can_be_stored_loaded_and_deleted(clusters, tmp_path):
    made = store(clusters)
    store(clusters, "another")
    again = SqlRepository(f"sqlite:///{tmp_path}/clusters.db")
    assert again.get("slurm").record == made.record
    assert [cluster.name for cluster in again.get_all()] == ["another", "slurm"]
    again.delete(again.get("slurm"))
    with pytest.raises(ClusterNotFound):
        clusters.get("slurm")


def test_owner_id_is_the_same_only_for_repositories_that_share_a_database(clusters, tmp_path):
    assert SqlRepository(f"sqlite:///{tmp_path}/clusters.db").owner == clusters.owner
    assert SqlRepository(f"sqlite:///{tmp_path}/others.db").owner != clusters.owner


def test_host_keys_are_synced_to_other_clients(clusters, tmp_path):
    cluster = store(clusters)
    node = cluster.get_node_by_name("compute001")
    node.record = replace(node.record, host_keys=("ssh-ed25519 AAAA",), private_ip="10.0.0.7")
    clusters.save_or_update(cluster)
    elsewhere = SqlRepository(f"sqlite:///{tmp_path}/clusters.db", str(tmp_path / "elsewhere"))
    known = Path(elsewhere.get("slurm").known_hosts_file)
    assert known.parent == tmp_path / "elsewhere"
    assert "compute001" in known.read_text()
    assert "ssh-ed25519 AAAA" in known.read_text()


def test_host_key_and_address_changes_are_synced_to_other_clients(clusters, tmp_path):
    cluster = store(clusters)
    elsewhere = SqlRepository(f"sqlite:///{tmp_path}/clusters.db", str(tmp_path / "elsewhere"))
    node = cluster.get_node_by_name("compute001")
    for key, address in (("AAAA", "10.0.0.7"), ("BBBB", "10.0.0.7"), ("BBBB", "10.0.0.8")):
        node.record = replace(node.record, host_keys=(f"ssh-ed25519 {key}",), private_ip=address)
        clusters.save_or_update(cluster)
        known = Path(elsewhere.get("slurm").known_hosts_file)
        assert known.read_text() == f"compute001,{address} ssh-ed25519 {key}\n"


def test_known_hosts_is_not_rewritten_while_the_cluster_is_locked(clusters, tmp_path):
    cluster = store(clusters)
    node = cluster.get_node_by_name("compute001")
    node.record = replace(node.record, host_keys=("ssh-ed25519 AAAA",), private_ip="10.0.0.7")
    clusters.save_or_update(cluster)
    known = tmp_path / "files" / "slurm.known_hosts"
    known.write_text("compute001,10.0.0.7 ssh-ed25519 BBBB\n")  # pinned, and not stored yet
    reader, writer = os.pipe()
    child = os.fork()
    if not child:
        os.setsid()
        with clusters.store.lock("slurm"):
            os.write(writer, b"x")
            time.sleep(60)
    try:
        os.read(reader, 1)
        assert clusters.get("slurm").record == cluster.record
        assert "BBBB" in known.read_text()
    finally:
        os.kill(child, signal.SIGKILL)
        os.waitpid(child, 0)


def test_migrate_cluster_is_rejected_for_a_database(clusters, snapshot: Snapshot):
    with pytest.raises(UsageError) as caught:
        clusters.migrate_cluster(store(clusters))
    assert caught.value.message == snapshot(clusters.place)


@pytest.mark.parametrize("configured", [True, False])
def test_storage_path_can_be_a_database_url(tmp_path, configured):
    url = f"sqlite:///{tmp_path}/clusters.db"
    (tmp_path / "config").write_text(f"[storage]\nstorage_path={url}\n" if configured else "")
    creator = make_creator(str(tmp_path / "config"), None if configured else url)
    repository = creator.create_repository()
    assert isinstance(repository, SqlRepository)
    assert repository.place == url


def test_directory_storage_path_uses_a_disk_repository(tmp_path):
    (tmp_path / "config").write_text("")
    repository = make_creator(str(tmp_path / "config"), str(tmp_path)).create_repository()
    assert isinstance(repository, MultiDiskRepository)


def test_list_command_reads_from_a_database(clusters, tmp_path):
    store(clusters)
    done = command_line(tmp_path, "", "-s", f"sqlite:///{tmp_path}/clusters.db", "list")
    assert (done.returncode, done.stderr) == (0, "")
    assert "slurm\n-----\n" in done.stdout


def test_missing_sqlalchemy_produces_an_install_hint(tmp_path, snapshot: Snapshot):
    lacking = "sys.modules['sqlalchemy'] = None;"
    done = command_line(tmp_path, lacking, "-s", f"sqlite:///{tmp_path}/clusters.db", "list")
    assert done.returncode == 78
    assert done.stderr == snapshot("sqlalchemy", "install")


def command_line(home, before, *args):
    """Run the CLI in a subprocess, after executing the Python code in `before`."""
    (home / ".elasticluster").mkdir(exist_ok=True)
    (home / ".elasticluster/config").touch()
    program = f"import sys; {before} from elasticluster.main import main; main()"
    return subprocess.run(
        [sys.executable, "-c", program, *args],
        env=os.environ | {"HOME": str(home)},
        capture_output=True,
        text=True,
        check=False,
    )
