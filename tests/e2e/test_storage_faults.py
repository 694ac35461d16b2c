"""The storage directory is full, read-only or owned by another user."""

import os
import shutil
import subprocess

import pytest
from tests.support.e2e.custom_playbook import UNTIL_ALLOWED, ids, nodes, wait_for, write

pytestmark = [pytest.mark.e2e, pytest.mark.full]

AS_ROOT = [] if os.geteuid() == 0 else ["sudo", "-n"]


class Disk:
    """A small tmpfs that can be filled up or made read-only."""

    def __init__(self, path):
        self._path = path
        path.mkdir(mode=0o700, parents=True)
        self._mount("size=256k,mode=0700", "-t", "tmpfs", "tmpfs")

    def _mount(self, options, *more):
        owner = f"uid={os.getuid()},gid={os.getgid()}"
        subprocess.run([*AS_ROOT, "mount", "-o", f"{options},{owner}", *more, str(self._path)], check=True)

    def fill(self):
        left = shutil.disk_usage(self._path).free
        with (self._path / "ballast").open("wb", buffering=0) as file:
            file.write(bytes(left))
        assert shutil.disk_usage(self._path).free == 0

    def free(self):
        (self._path / "ballast").unlink()

    def read_only(self, yes):
        self._mount("remount,ro" if yes else "remount,rw")

    def close(self):
        subprocess.run([*AS_ROOT, "umount", str(self._path)], check=True)


@pytest.fixture
def user(new_user):
    made = new_user()
    write(made)
    yield made
    made.run("stop", "--yes", "--force", "slurm")


@pytest.fixture
def disk(user):
    made = Disk(user.home / ".elasticluster/storage")
    yield made
    made.read_only(yes=False)
    (user.home / ".elasticluster/storage/ballast").unlink(missing_ok=True)
    user.run("stop", "--yes", "--force", "slurm")
    made.close()


def refused(user, reason, *words):
    """Check that a command fails with a state error that names the directory; return its stderr."""
    result = user.run(*words)
    assert result.returncode == os.EX_DATAERR, f"{words}: {result.returncode} {result.stderr}"
    assert "Traceback" not in result.stderr
    assert "unexpected" not in result.stderr.lower()
    assert str(user.home / ".elasticluster/storage") in result.stderr
    assert reason in result.stderr
    return result.stderr


def test_full_disk_before_start_is_reported_and_nothing_is_created(user, disk, engine):
    disk.fill()
    message = refused(user, "No space left on device", "start", "slurm")
    assert "space" in message.partition("No space left on device")[2]  # the hint
    assert engine.containers.list(all=True, filters={"label": owner(user)}) == []
    assert user.ok("list") == "No clusters found.\n"
    disk.free()
    user.ok("start", "slurm")


def owner(user):
    from elasticluster.repository import JsonRepository

    return f"elasticluster.owner={JsonRepository(str(user.home / '.elasticluster/storage')).owner}"


def test_disk_filling_up_during_start_loses_no_instances(user, disk, engine):
    starting = user.begin("start", "slurm", stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    wait_for(lambda: engine.containers.list(filters={"label": owner(user)}))
    disk.fill()
    output, errors = starting.communicate(timeout=200)
    assert starting.returncode == os.EX_DATAERR, output + errors
    assert "No space left on device" in errors
    assert "Traceback" not in errors
    assert "  name:           slurm\n" in user.ok("list")
    assert sorted(nodes(user)) == ["compute001", "frontend001"]
    (uuid,) = user.uuids()
    made = {one.id[:12] for one in engine.containers.list(all=True, filters={"label": owner(user)})}
    disk.free()
    user.ok("start", "slurm")
    assert user.uuids() == [uuid]
    assert made <= set(ids(user).values())


def test_full_disk_during_setup_is_reported_and_stop_still_works(user, disk, engine, residue):
    write(user, UNTIL_ALLOWED)
    user.ok("start", "slurm", "--no-setup")
    configuring = user.begin("setup", "slurm", stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    both = engine.containers.list(filters={"label": owner(user)})
    for container in both:
        wait_for(lambda node=container: "told" in str(node.top()["Processes"]))
    disk.fill()
    for container in both:
        container.exec_run("touch /var/tmp/told")
    output, errors = configuring.communicate(timeout=100)
    assert configuring.returncode == os.EX_DATAERR, output + errors
    assert "No space left on device" in errors
    refused(user, "No space left on device", "setup", "slurm")
    (uuid,) = user.uuids()
    assert user.ok("ssh", "slurm", "--", "hostname").strip() == "frontend001"
    user.ok("stop", "--yes", "slurm")
    assert user.uuids() == []
    assert residue(uuid) == []
    assert user.ok("list") == "No clusters found.\n"


def test_read_only_storage_allows_only_listing_and_login(user, disk):
    user.ok("start", "slurm")
    before = ids(user)
    disk.read_only(yes=True)
    for words in (
        ["start", "slurm"],
        ["setup", "slurm"],
        ["stop", "--yes", "slurm"],
        ["start", "slurm", "-n", "b"],
    ):
        message = refused(user, "Read-only file system", *words)
        assert "`--storage`" in message.splitlines()[-1]
    assert ids(user) == before
    assert user.ok("ssh", "slurm", "--", "hostname").strip() == "frontend001"
    disk.read_only(yes=False)
    user.ok("start", "slurm")
    assert ids(user) == before
    user.ok("stop", "--yes", "slurm")


def test_storage_owned_by_another_user_is_rejected(user):
    user.ok("start", "slurm")
    storage = user.home / ".elasticluster/storage"
    paths = [storage, *storage.iterdir()]
    try:
        subprocess.run([*AS_ROOT, "chown", "nobody", *map(str, paths)], check=True)
        for words in (["list-nodes", "slurm"], ["start", "slurm"], ["stop", "--yes", "slurm"]):
            message = refused(user, "user nobody", *words)
            assert "chown" in message
    finally:
        subprocess.run([*AS_ROOT, "chown", str(os.getuid()), *map(str, paths)], check=True)
    user.ok("stop", "--yes", "slurm")


def test_storage_copied_from_another_host_works(user, new_user, residue):
    user.ok("start", "slurm")
    (uuid,) = user.uuids()
    third, other = new_user("third"), new_user("other")
    shutil.copytree(user.home / ".elasticluster", other.home / ".elasticluster", dirs_exist_ok=True)
    write(third)
    listed = third.ok("gc", "--dry-run", "--json")
    assert uuid in listed
    third.run("gc", "--yes")
    assert len(residue(uuid)) == 4
    assert uuid not in other.ok("gc", "--yes")
    assert len(residue(uuid)) == 4
    assert other.ok("ssh", "slurm", "--", "hostname").strip() == "frontend001"
    other.ok("list-nodes", "--update", "slurm")
    other.ok("setup", "slurm")
    other.ok("stop", "--yes", "slurm")
    assert residue(uuid) == []
    user.ok("stop", "--yes", "slurm")
    assert user.uuids() == []
