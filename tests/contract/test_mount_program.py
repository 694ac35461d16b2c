"""The program that mounts file systems on nodes, in a mount namespace with an /etc and a /home of its own."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from tests.support.playbooks.programs import install

from elasticluster._util.remote import bundle_script
from elasticluster.setup.settings import PLAYBOOKS

pytestmark = pytest.mark.integration


PROGRAM = PLAYBOOKS / "roles/common/files/mount.sh"
UUID = "1f0c2a4e-8a1b-4c3d-9e5f-0123456789ab"
INSIDE = """
set -e
mount --bind "$1/etc" /etc
mount --bind "$1/home" /home
export PATH="$1/bin:$PATH"
sh "$2" "UUID=$3" /home ext4 defaults
cat /home/me/.ssh/authorized_keys /home/me/file
cat /etc/fstab
"""

Mount = Callable[[], subprocess.CompletedProcess[str]]


@pytest.fixture
def mount(tmp_path: Path) -> Iterator[Mount]:
    """Return what mounts a volume at /home, where a user of the image has a home with a key."""
    disk = tmp_path / "disk"
    with disk.open("wb") as file:
        file.truncate(50_000_000)
    subprocess.run(["mkfs.ext4", "-q", "-U", UUID, str(disk)], check=True)
    made = subprocess.run(
        ["losetup", "--find", "--show", str(disk)], check=True, capture_output=True, text=True
    )
    for name in ("etc", "home/me/.ssh", "bin"):
        (tmp_path / name).mkdir(parents=True)
    for name in ("passwd", "group"):
        (tmp_path / "etc" / name).write_text(Path("/etc", name).read_text())
    (tmp_path / "etc/fstab").touch()
    (tmp_path / "home/me/file").write_text("of the image\n")
    stubs = {"systemctl": "", "mountpoint": "findmnt -no SOURCE /home | grep -q ^/dev/loop"}  # not ours
    for name, text in stubs.items():
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / "bin" / name).chmod(0o755)

    def run() -> subprocess.CompletedProcess[str]:
        command = ["unshare", "--mount", "sh", "-c", INSIDE, "inside", str(tmp_path), str(PROGRAM), UUID]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    yield run
    subprocess.run(["losetup", "--detach", made.stdout.strip()], check=True)


def test_reused_home_volume_keeps_its_files_and_gets_the_new_cluster_key(
    mount: Mount, tmp_path: Path
) -> None:
    keys = tmp_path / "home/me/.ssh/authorized_keys"
    keys.write_text("ssh-ed25519 FIRST elasticluster slurm\nssh-ed25519 MINE me@laptop\n")
    first = mount()
    assert first.returncode == 0, first.stderr
    line = f"UUID={UUID} /home ext4 defaults 0 0"
    assert first.stdout.splitlines() == ["changed", *keys.read_text().splitlines(), "of the image", line]
    keys.write_text("ssh-ed25519 SECOND elasticluster slurm\n")
    (tmp_path / "home/me/file").write_text("of another image\n")
    second = mount()
    assert second.returncode == 0, second.stderr
    assert second.stdout.splitlines()[1:4] == [
        "ssh-ed25519 SECOND elasticluster slurm",
        "ssh-ed25519 MINE me@laptop",
        "of the image",
    ]


def test_home_volume_owned_by_a_different_uid_is_rejected(mount: Mount, tmp_path: Path) -> None:
    assert mount().returncode == 1  # there is no key yet to be shown
    subprocess.run(["chown", "-R", "4242", str(tmp_path / "home/me")], check=True)
    (tmp_path / "etc/fstab").write_text("")
    refused = mount()
    assert refused.returncode == 1
    assert refused.stderr.startswith("me ")
    assert (tmp_path / "etc/fstab").read_text() == ""  # or the next boot would mount it


@pytest.mark.usefixtures("mount")
def test_added_volume_with_a_guests_uid_is_mounted_only_after_the_steps_in_the_error(tmp_path: Path) -> None:
    with (tmp_path / "etc/passwd").open("a") as file:
        print("bob:x:20001:20001::/home/bob:/bin/sh", file=file)
    (tmp_path / "home/.elasticluster").mkdir()
    bob = {"name": "Bob", "uid": 20001, "active": True, "cluster": "second"}
    (tmp_path / "home/.elasticluster/guests.json").write_text(json.dumps({"bob": bob}))
    (tmp_path / "guests.py").write_text(bundle_script(PROGRAM.with_name("guests.py")))
    script = f"""
        mount --bind etc /etc; mount --bind home /home; mount -t tmpfs tmpfs /run; mkdir data
        mount UUID={UUID} data; touch data/essay; chown 20001:20001 data/essay; umount data
        mount -t tmpfs tmpfs /root; sudo() {{ "$@"; }}
        if /usr/bin/python3 guests.py admit second <request 2>error; then echo accepted; fi
        find data /run -maxdepth 1 -name essay -o -name 'elasticluster*'
        eval "$(sed 's/.*`setup`: //; s/ ([^)]*)//g; s/; then/;/g; s/=UID000 ACCOUNT/=20001000 root/' error)"
        /usr/bin/python3 guests.py admit second <request >&2
        stat -c %u:%g data/essay
    """
    request = {"volumes": {str(tmp_path / "data"): UUID}, "users": {}, "login": "me"}
    (tmp_path / "request").write_text(json.dumps(request))
    command = ["unshare", "--mount", "sh", "-ec", script]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.stdout == "0:20001000\n", done.stderr
    assert "UID 20001 was an unknown owner, and is now bob" in (tmp_path / "error").read_text()


@pytest.mark.parametrize("comment", ["", " slurm-1f0c2a4e"], ids=["openstack", "ec2"])
def test_old_cluster_key_is_removed_even_if_the_cloud_changed_its_comment(mount, tmp_path, comment):
    keys = tmp_path / "home/me/.ssh/authorized_keys"
    keys.write_text(f"ssh-ed25519 FIRST{comment}\n")
    assert "FIRST" in mount().stdout
    keys.write_text(f"ssh-ed25519 SECOND{comment}\n")
    output = mount().stdout
    assert "SECOND" in output
    assert "FIRST" not in output


def test_mount_point_of_another_file_system_is_rejected(mount, tmp_path):
    (tmp_path / "bin/mountpoint").unlink()  # the real one sees the bind mount
    result = mount()
    assert result.returncode == 1
    assert UUID in result.stderr
    assert (tmp_path / "etc/fstab").read_text() == ""


def test_unlabeled_volume_is_relabeled_under_selinux(mount: Mount, tmp_path: Path) -> None:
    (tmp_path / "home/me/.ssh/authorized_keys").touch()
    install(tmp_path / "bin", "selinuxenabled", "")
    install(tmp_path / "bin", "stat", "echo system_u:object_r:unlabeled_t:s0")
    install(tmp_path / "bin", "restorecon", 'echo restorecon "$@"')
    assert "restorecon -R /home" in mount().stdout
