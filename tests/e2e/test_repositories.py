"""Clusters stored by one process can be used by another, with each on-disk repository."""

import json
import re
import shutil
import subprocess
import sys
import textwrap

import pytest
import yaml
from tests.support.e2e.custom_playbook import nodes, write

from elasticluster import DockerProvider, JsonRepository

pytestmark = [pytest.mark.e2e, pytest.mark.full]

MAKE = """
    import sys
    import elasticluster
    kind, folder = sys.argv[1:]
    repository = getattr(elasticluster, kind)(folder)
    cluster = elasticluster.Cluster(
        "my-cluster", cloud_provider=elasticluster.DockerProvider(), repository=repository
    )
    cluster.add_node("compute", "debian-13", "debian", "1cpu-0.5ram", "default")
    cluster.start()
    print(cluster.uuid)
"""

USE = """
    import sys
    import elasticluster
    kind, folder = sys.argv[1:]
    cluster = getattr(elasticluster, kind)(folder).get("my-cluster")
    node = cluster.get_node_by_name("compute001")
    assert node.is_alive()
    with node.connect() as ssh:
        print(ssh.exec_command("hostname")[1].read().decode().strip())
    cluster.stop()
    assert getattr(elasticluster, kind)(folder).get_all() == []
"""


def python(user, code, *args):
    """Run Python code in a subprocess and return its stdout."""
    done = subprocess.run(
        [sys.executable, "-c", textwrap.dedent(code), *args],
        env=user.environment(),
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


@pytest.mark.parametrize(
    ("kind", "file"),
    [
        ("PickleRepository", "my-cluster.pickle"),
        ("YamlRepository", "my-cluster.yaml"),
        ("MultiDiskRepository", "my-cluster.yaml"),
    ],
)
def test_cluster_created_by_one_process_is_usable_by_another(user, residue, kind, file):
    folder = user.home / ".elasticluster/storage"
    uuid = python(user, MAKE, kind, str(folder))
    assert (folder / file).exists()
    assert len(residue(uuid)) > 0
    assert python(user, USE, kind, str(folder)) == "compute001"
    assert residue(uuid) == []
    assert list(folder.glob("[!.]*")) == []


def test_cli_uses_and_migrates_cluster_stored_by_python_api(user, residue):
    folder = user.home / ".elasticluster/storage"
    uuid = python(user, MAKE, "ClusterRepository", str(folder))
    assert user.ok("ssh", "my-cluster", "--", "hostname") == "compute001\n"
    user.ok("migrate", "--to", "yaml")
    assert yaml.safe_load((folder / "my-cluster.yaml").read_text())["cluster"]["uuid"] == uuid
    assert user.ok("ssh", "my-cluster", "--", "hostname") == "compute001\n"
    user.ok("stop", "--yes", "my-cluster")
    assert residue(uuid) == []
    assert list(folder.glob("[!.]*")) == []


def test_login_works_with_legacy_node_record(user, residue):
    """A real node, described as the original would have: address with port, host key under a hashed name."""
    user.ok("list-templates")
    folder = user.home / ".elasticluster/storage"
    uuid = python(user, MAKE, "JsonRepository", str(folder))
    record = JsonRepository(str(folder)).get("my-cluster").record
    (node,) = record.nodes
    keys = folder.parent / "keys"
    keys.mkdir()
    for half in ("my-cluster.key", "my-cluster.key.pub"):
        (folder / half).rename(keys / half)
    for left in folder.glob("[!.]*"):
        left.unlink()
    place = f"{node.public_ip}:{node.ssh_port}"
    nodes = [{"name": node.name, "instance_id": node.instance_id, "ips": [place], "image_user": "debian"}]
    stored = {
        "name": "my-cluster",
        "template": "slurm",
        "user_key_private": str(keys / "my-cluster.key"),
        "user_key_public": str(keys / "my-cluster.key.pub"),
        "nodes": {"frontend": nodes},
    }
    (folder / "my-cluster.yaml").write_text(yaml.safe_dump(stored))
    hosts = folder / "my-cluster.known_hosts"
    hosts.write_text(f"[{node.public_ip}]:{node.ssh_port} {node.host_keys[0]}\n")
    subprocess.run(["ssh-keygen", "-q", "-H", "-f", hosts], check=True)
    (folder / "my-cluster.known_hosts.old").unlink()
    assert "|1|" in hosts.read_text()
    try:
        assert user.ok("ssh", "my-cluster", "--", "hostname") == "compute001\n"
        there = residue(uuid)
        stopped = user.run("stop", "--yes", "my-cluster")  # by its label the node is of another cluster
        assert (stopped.returncode, residue(uuid)) == (1, there)
        assert f"'{node.instance_id}'" in stopped.stderr
    finally:
        provider = DockerProvider()
        provider.stop_instances([node.instance_id])
        provider.release(uuid)
    assert residue(uuid) == []
    user.ok("stop", "--yes", "my-cluster")  # what is gone counts as stopped
    assert list(folder.glob("[!.]*")) == []


def test_stop_command_keeps_an_unrelated_container_even_if_a_legacy_record_lists_its_id(user, engine):
    user.ok("list-templates")
    folder = user.home / ".elasticluster/storage"
    folder.mkdir(exist_ok=True)
    machine = engine.containers.create(engine.images.list("elasticluster/node")[0].id, command=["true"])
    try:
        node = {"name": "frontend001", "instance_id": machine.id, "ips": ["192.0.2.1"], "kind": "frontend"}
        stored = {"name": "older", "template": "slurm", "nodes": {"frontend": [node]}}
        (folder / "older.yaml").write_text(json.dumps(stored))
        stopped = user.run("stop", "--yes", "older")
        assert stopped.returncode == 1
        assert f"'{machine.id}'" in stopped.stderr
        assert "older" in user.ok("list")
        forced = user.run("stop", "--yes", "--force", "older")
        assert forced.returncode == 1
        assert f"'{machine.id}'" in forced.stderr
        assert list(folder.glob("[!.]*")) == []
        machine.reload()
    finally:
        for left in engine.containers.list(all=True, filters={"id": machine.id}):
            left.remove(force=True)


# -- handed over ---------------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def owner(new_user):
    """Yield a user whose cluster has a custom key pair and is exported with and without keys."""
    user = new_user("owner")
    key = user.home / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    write(user)
    config = user.home / ".elasticluster/config"
    login = f"[login/local]\nuser_key_private={key}\nuser_key_public={key}.pub\n"
    config.write_text(config.read_text().replace("[login/local]\n", login))
    user.ok("start", "slurm")
    user.ok("export", "slurm", "-o", str(user.home / "bare"))
    user.ok("export", "slurm", "--save-keys", "--yes", "-o", str(user.home / "full"))
    yield user
    user.run("stop", "--yes", "--force", "slurm")


@pytest.fixture
def receiver(new_user):
    """Return a user with an empty configuration."""
    user = new_user("receiver")
    user.configure("")
    return user


def test_import_without_keys_uses_key_at_original_path(owner, receiver):
    done = receiver.run("import", "--yes", str(owner.home / "bare.zip"))
    assert done.returncode == 0, done.stderr
    assert not re.search(r"WARNING: .*\bkey\b", done.stderr)  # the key's path is valid here, too
    assert list(nodes(receiver)) == ["frontend001", "compute001"]
    assert receiver.ssh("hostname") == "frontend001\n"


def test_import_without_keys_accepts_key_option(owner, receiver):
    key = receiver.home / "handed over"
    for end in ("", ".pub"):
        shutil.copy(owner.home / f"key{end}", f"{key}{end}")
    receiver.ok("import", "--yes", str(owner.home / "bare.zip"), "--key", str(key))
    (owner.home / "key").rename(owner.home / "away")
    try:
        assert receiver.ssh("hostname") == "frontend001\n"
    finally:
        (owner.home / "away").rename(owner.home / "key")


def test_import_with_keys_allows_login_resize_and_stop(owner, receiver, residue):
    (uuid,) = owner.uuids()
    (owner.home / "key").rename(owner.home / "away")
    try:
        receiver.ok("import", "--yes", str(owner.home / "full.zip"), "--rename", "mine")
        assert receiver.uuids() == [uuid]
        assert receiver.ssh("echo hello > greeting; hostname", cluster="mine") == "frontend001\n"
        receiver.ok("setup", "mine")
        receiver.ok("resize", "-a", "1:compute", "mine")
        assert receiver.ok("ssh", "mine", "-n", "compute002", "--", "cat greeting") == "hello\n"
        receiver.ok("stop", "--yes", "mine")
        assert residue(uuid) == []
    finally:
        (owner.home / "away").rename(owner.home / "key")
    owner.ok("stop", "--yes", "slurm")  # only the record is left to delete
    assert not list((owner.home / ".elasticluster/storage").glob("slurm.*"))
