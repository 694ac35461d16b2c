"""The program that prepares scratch space, on loop devices. Striping is tested on a virtual machine."""

from __future__ import annotations

import importlib.util
import os
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from elasticluster.providers.ec2_boto import BotoCloudProvider
from elasticluster.providers.google import GoogleCloudProvider
from elasticluster.setup.systems import ROLES

pytestmark = pytest.mark.integration


SIZE = 64 * 2**20
Attach = Callable[..., str]


def run(*command: str | Path, stdin: str = "") -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True, input=stdin).stdout.strip()


@pytest.fixture
def scratch(tmp_path: Path) -> Any:
    """Return the program, with its files and its view of the disks' models in a temporary directory."""
    spec = importlib.util.spec_from_file_location("scratch", ROLES / "elasticluster_storage/files/scratch.py")
    assert spec
    assert spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    names = ("SETTINGS", "JOB_DIRECTORY", "CLEANED", "BLOCK", "LABELS")
    vars(module).update({name: tmp_path / name for name in names}, DEVICE_WAIT=0, settle=lambda: None)
    return module


@pytest.fixture
def attach(scratch: Any, tmp_path: Path) -> Iterator[Attach]:
    devices: list[str] = []

    def attach(model: str = "Ephemeral") -> str:
        file = tmp_path / f"disk{len(devices)}"
        file.touch()
        os.truncate(file, SIZE)
        devices.append(run("losetup", "--find", "--show", file))
        details = scratch.BLOCK / Path(devices[-1]).name / "device"
        details.mkdir(parents=True)
        (details / "model").write_text(f"{model:40}\n")
        return devices[-1]

    yield attach
    for device in devices:
        subprocess.run(["umount", "--all-targets", device], check=False, capture_output=True)
        run("losetup", "--detach", device)


def write_at(offset: int) -> Callable[[str], object]:
    def write(device: str) -> None:
        with Path(device).open("r+b") as disk:
            disk.seek(offset)
            disk.write(b"raw data")

    return write


@pytest.mark.parametrize(
    ("provider", "local", "volumes"),
    [
        (BotoCloudProvider, ["Amazon EC2 NVMe Instance Storage"], ["Amazon Elastic Block Store"]),
        (
            GoogleCloudProvider,
            ["EphemeralDisk", "nvme_card", "nvme_card12"],
            ["PersistentDisk", "nvme_card-pd"],
        ),
    ],
)
def test_volumes_are_never_used_as_scratch_disks(
    scratch: Any, attach: Attach, provider: Any, local: list[str], volumes: list[str]
) -> None:
    devices = {model: attach(model) for model in (*volumes, *local)}
    assert {*scratch.list_disks(provider.local_disks.models)} == {devices[model] for model in local}


@pytest.mark.parametrize(
    ("fill", "reason"),
    [
        (lambda device: run("mkfs.ext4", "-q", device), "holds ext4"),
        (lambda device: run("mkswap", device), "holds swap"),
        (write_at(0), "holds data"),
        (write_at(SIZE - 8), "holds data"),
    ],
    ids=["file system", "swap", "raw data", "raw data at the end"],
)
def test_disk_with_contents_is_reported_and_left_alone(
    scratch: Any, attach: Attach, fill: Callable[[str], object], reason: str
) -> None:
    device = attach()
    assert scratch.describe_contents(device) == ""
    fill(device)
    before = Path(device).read_bytes()
    with pytest.raises(scratch.ScratchError, match=f"{device} is left alone: it {reason}"):
        scratch.prepare_array(["Ephemeral"])
    assert Path(device).read_bytes() == before


@pytest.mark.parametrize("contents", [os.urandom, lambda size: b"\xff" * size], ids=["noise", "ones"])
def test_new_disk_need_not_read_as_zeros(
    scratch: Any, attach: Attach, contents: Callable[[int], bytes]
) -> None:
    device = attach()
    Path(device).write_bytes(contents(SIZE))
    assert scratch.describe_contents(device) == ""
    with Path(device).open("r+b") as disk:
        disk.write(b"a line of raw data\n" * 50)
    assert "holds data" in scratch.describe_contents(device)


def test_blank_disk_that_is_in_use_is_left_alone(scratch: Any, attach: Attach) -> None:
    device = attach()
    with os.fdopen(os.open(device, os.O_RDONLY | os.O_EXCL), "rb"):
        assert "busy" in scratch.describe_contents(device)


class TestFileSystemOfTheCloud:
    @pytest.fixture
    def settings(self, scratch: Any, attach: Attach, tmp_path: Path) -> dict[str, Any]:
        """Return settings for a disk that cloud-init has mounted at ``mnt``."""
        device = attach()
        run("mkfs.ext4", "-q", "-L", "ephemeral0", device)
        scratch.LABELS.mkdir()
        (scratch.LABELS / "ephemeral0").symlink_to(device)
        (tmp_path / "mnt").mkdir()
        run("mount", device, tmp_path / "mnt")
        (tmp_path / "mnt/file").write_text("kept")
        disks = {"models": [], "label": "ephemeral0"}
        return {"scratch": str(tmp_path / "scratch"), "local_disks": disks, "needs_acl": False}

    def test_scratch_is_mounted_once_and_keeps_its_files(
        self, scratch: Any, settings: dict[str, Any], capsys: pytest.CaptureFixture[str]
    ) -> None:
        path = Path(settings["scratch"])
        scratch.apply(settings)
        assert "changed" in capsys.readouterr().out
        (path / ".jobs/running").mkdir()
        scratch.apply(settings)
        assert capsys.readouterr().out == ""
        assert ((path / "file").read_text(), oct(path.stat().st_mode)[-4:]) == ("kept", "1777")
        assert Path(scratch.JOB_DIRECTORY.read_text().strip(), "running").is_dir()

    def test_job_directory_on_scratch_is_accessible_only_to_its_owner_if_acls_are_enabled(
        self, scratch: Any, settings: dict[str, Any]
    ) -> None:
        scratch.apply({**settings, "needs_acl": True})
        directory = Path(settings["scratch"], ".jobs/1")
        directory.mkdir(0o755)
        assert directory.stat().st_mode & 0o777 == 0o700

    def test_scratch_mount_does_not_hide_existing_files(self, scratch: Any, settings: dict[str, Any]) -> None:
        Path(settings["scratch"], "results").mkdir(parents=True)
        with pytest.raises(scratch.ScratchError, match="would hide its files"):
            scratch.apply(settings)
        assert not scratch.SETTINGS.exists()


def test_reconfiguring_scratch_space_is_postponed_while_jobs_are_running(
    scratch: Any, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    name = f"job{os.getpid()}"
    settings = {"local_disks": {"models": [], "label": ""}, "needs_acl": False, "job_process": name}
    old, new = ({**settings, "scratch": str(tmp_path / path)} for path in ("old", "new"))
    scratch.apply(old)
    (tmp_path / name).symlink_to("/bin/sh")
    with subprocess.Popen([tmp_path / name], stdin=subprocess.PIPE):
        for edited in (old, new, {**settings, "scratch": ""}):
            scratch.apply(edited)
        assert capsys.readouterr().out.count("deferred ") == 2
        assert scratch.JOB_DIRECTORY.read_text() == f"{tmp_path}/old/.jobs\n"
    scratch.apply(new)
    assert scratch.JOB_DIRECTORY.read_text() == f"{tmp_path}/new/.jobs\n"
