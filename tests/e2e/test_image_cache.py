"""The automatic image cache on Docker. The tests are independent, but share the cached images."""

import hashlib
import io
import json
import re
import signal
import subprocess
import tarfile

import pytest
from tests.support.e2e.custom_playbook import nodes, wait_for
from tests.support.e2e.progress import read_task_name
from tests.support.e2e.slurm_template import configure

pytestmark = [pytest.mark.e2e, pytest.mark.full, pytest.mark.ordered]

INSTALLS = read_task_name("packages-apt", "apt")
CACHING = "Caching the software"
SETUP = """
global_var_slurm_mpi=no
frontend_var_common_packages=hello
"""
SECRET_FILES = re.compile(
    r"etc/ssh/ssh_host_.*|etc/(munge|elasticluster)/.*|var/lib/(munge|elasticluster)/.*|.*/authorized_keys"
    r"|(etc|var/lib/dbus)/machine-id|var/lib/systemd/(random-seed|credential\.secret)|home/.*"
)


def enable_cache(user, setup=SETUP):
    configure(user, "debian-13", setup=setup, cluster="compute_nodes=1")
    config = user.home / ".elasticluster/config"
    config.write_text(config.read_text().replace("provider=docker", "provider=docker\nimage_cache_gb=10"))


@pytest.fixture(scope="module")
def cached(new_user):
    """Return a user who has started two clusters at the same time, with an empty cache."""
    user = new_user("cached")
    enable_cache(user)
    try:
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        starts = [user.begin("start", "slurm", "--name", name, **pipes) for name in ("one", "two")]
        user.outputs = [start.communicate()[0] for start in starts]
        assert [start.returncode for start in starts] == [0, 0], "\n".join(user.outputs)
        yield user
    finally:
        for cluster in ("one", "two"):
            user.run("stop", "--yes", "--force", cluster)
        user.run("gc", "--images", "--yes")


def list_images(user):
    return [image for image in json.loads(user.ok("gc", "--images", "--dry-run", "--json")) if image["ours"]]


def get_images(engine, user, cluster):
    """Return the name of each node's image."""
    found = nodes(user, cluster=cluster).items()
    return {name: engine.containers.get(node["instance_id"]).attrs["Config"]["Image"] for name, node in found}


def list_added_files(engine, name):
    """Return the non-empty files in all the layers that an image adds to the node image."""
    image = engine.images.get(name)
    parent = engine.images.get(image.attrs["Parent"])
    assert parent.tags[0].startswith("elasticluster/node:")
    (added,) = image.attrs["RootFS"]["Layers"][len(parent.attrs["RootFS"]["Layers"]) :]
    with (
        subprocess.Popen(["docker", "save", name], stdout=subprocess.PIPE) as save,
        tarfile.open(fileobj=save.stdout, mode="r|") as archive,
    ):
        layers = (archive.extractfile(member).read() for member in archive if member.isfile())
        (layer,) = (data for data in layers if f"sha256:{hashlib.sha256(data).hexdigest()}" == added)
    with tarfile.open(fileobj=io.BytesIO(layer)) as files:
        return [member.name for member in files if member.isfile() and member.size]


def test_simultaneous_starts_build_each_image_once(cached, engine):
    assert sum(CACHING in output for output in cached.outputs) == 1
    assert [image["cached"] for image in list_images(cached)] == [True, True]
    assert get_images(engine, cached, "one") == get_images(engine, cached, "two")
    assert {*get_images(engine, cached, "one").values()} == {image["id"] for image in list_images(cached)}
    assert {cluster["name"] for cluster in json.loads(cached.ok("list", "--json"))} == {"one", "two"}


def test_cluster_started_from_cached_images_runs_a_job(cached):
    assert cached.ssh("srun hostname", "one").strip() == "compute001"


def test_clusters_share_no_keys(cached):
    command = (
        "sudo sha256sum /etc/machine-id /etc/munge/munge.key /etc/ssh/ssh_host_*_key .ssh/authorized_keys"
    )
    digests = [
        {
            line.split()[0]
            for node in ("frontend001", "compute001")
            for line in cached.ok("ssh", cluster, "-n", node, "--", command).splitlines()
        }
        for cluster in ("one", "two")
    ]
    assert [len(found) for found in digests] == [6, 6]  # two keys per node, and two per cluster
    assert digests[0].isdisjoint(digests[1])


@pytest.mark.parametrize("node", ["frontend001", "compute001"])
def test_cached_image_contains_neither_secrets_nor_packages_from_the_common_packages_variable(
    cached, engine, node
):
    files = list_added_files(engine, get_images(engine, cached, "one")[node])
    assert "usr/sbin/munged" in files
    assert [path for path in files if SECRET_FILES.fullmatch(path)] == []
    assert "usr/bin/hello" not in files


def test_common_packages_are_installed_on_the_nodes(cached):
    assert cached.ssh("hello", "one").strip() == "Hello, world!"


def test_apt_finds_packages_without_an_update(cached):
    cached.ok("ssh", "one", "-n", "compute001", "--", "sudo apt-get install --simulate bc")


def test_added_worker_installs_nothing(cached, engine):
    added = cached.run("resize", "-v", "--add", "1:compute", "two")
    assert added.returncode == 0, added.stderr
    assert INSTALLS not in added.stdout + added.stderr
    images = get_images(engine, cached, "two")
    assert images["compute002"] == images["compute001"]


def test_bake_command_neither_lists_nor_removes_cached_images(cached):
    assert cached.ok("bake", "slurm", "--list", "--json").strip() == "[]"
    cached.ok("bake", "slurm", "--remove")
    assert len(list_images(cached)) == 2


def test_gc_keeps_cached_images_in_use(cached):
    assert "a node uses it" in cached.ok("gc", "--images", "--yes")
    assert len(list_images(cached)) == 2


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL], ids=["Ctrl-C", "kill"])
def test_interrupted_image_build_leaves_no_resources_once_the_cluster_is_stopped(new_user, residue, number):
    user = new_user("interrupted")
    enable_cache(user)
    with user.begin("start", "slurm", stderr=subprocess.PIPE, stdout=subprocess.DEVNULL) as start:
        wait_for(lambda: "Preparing the nodes" in start.stderr.readline())
        uuids = user.uuids()
        start.send_signal(number)
        start.communicate()
    names = {cluster["name"] for cluster in json.loads(user.ok("list", "--json"))}
    user.ok("stop", "--yes", "slurm")
    assert json.loads(user.ok("list", "--json")) == []
    assert names == ({"slurm", "cache-slurm"} if number == signal.SIGKILL else {"slurm"})
    assert [residue(uuid) for uuid in uuids] == [[], []]
    assert list_images(user) == []
