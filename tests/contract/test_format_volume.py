"""The program that formats volumes, on loop devices: it never touches what is not empty."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Callable, Iterator
from importlib.resources import files
from pathlib import Path

import pytest

pytestmark = pytest.mark.integration


SCRIPT = files("elasticluster.engine.volumes").joinpath("format-volume.sh").read_text(encoding="utf-8")
UUID = "1f0c2a4e-8a1b-4c3d-9e5f-0123456789ab"
SIZE = 1_100_000_000

Filled = Callable[[str], None]


def run(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


@pytest.fixture
def device(tmp_path: Path) -> Iterator[str]:
    file = tmp_path / "disk"
    with file.open("wb") as disk:
        disk.truncate(SIZE)
    found = run("losetup", "--find", "--show", str(file)).strip()
    yield found
    run("losetup", "--detach", found)


def format_volume(device: str, step: str = "format", gigabytes: int = 1) -> subprocess.CompletedProcess[str]:
    words = ["sh", "-c", SCRIPT, "format-volume", UUID, str(gigabytes), step, "/dev/no-such-disk", device]
    return subprocess.run(words, capture_output=True, text=True, check=False)


def uuid_of(device: str) -> str:
    return subprocess.run(
        ["blkid", "-p", "-o", "value", "-s", "UUID", device], capture_output=True, text=True, check=False
    ).stdout.strip()


def test_empty_disk_is_formatted_once(device: str) -> None:
    assert format_volume(device).returncode == 0
    assert uuid_of(device) == UUID
    before = run("dumpe2fs", "-h", device)
    assert format_volume(device).returncode == 0
    assert run("dumpe2fs", "-h", device) == before


def write_at(device: str, place: int, data: bytes = b"results of a year") -> None:
    with Path(device).open("r+b") as disk:
        disk.seek(place)
        disk.write(data)


def ends_of(file: Path) -> bytes:
    """Return the first and the last millions of bytes, and how much there is between them."""
    run("sync")
    with file.open("rb") as disk:
        first = disk.read(8_000_000)
        disk.seek(-1_000_000, 2)
        return first + disk.read() + str(file.stat().st_blocks).encode()


CONTENTS: dict[str, Filled] = {
    "ext4": lambda device: run("mkfs.ext4", "-q", device) and None,
    "swap": lambda device: run("mkswap", device) and None,
    "partitions": lambda device: write_at(device, 510, b"\x55\xaa"),
    "LUKS": lambda device: write_at(device, 0, b"LUKS\xba\xbe\x00\x01"),
    "LVM": lambda device: write_at(device, 512, b"LABELONE" + bytes(16) + b"LVM2 001"),
    "data without a signature": lambda device: write_at(device, 5_000_000),
    "data at the end": lambda device: write_at(device, SIZE - 500_000),
}


@pytest.mark.parametrize("content", CONTENTS)
def test_nonempty_disk_is_left_alone(device: str, content: str, tmp_path: Path) -> None:
    CONTENTS[content](device)
    before = ends_of(tmp_path / "disk")
    done = format_volume(device, "check-zeros")
    assert done.returncode == 1
    assert device in done.stderr
    assert ends_of(tmp_path / "disk") == before


def test_interrupted_format_is_redone(device: str) -> None:
    write_at(device, 5_000_000)
    assert format_volume(device).returncode == 0
    assert uuid_of(device) == UUID


def test_existing_file_system_is_not_mistaken_for_interrupted_format(device: str) -> None:
    run("mkfs.ext4", "-q", device)
    assert format_volume(device, "check-signatures").returncode == 1
    assert format_volume(device).returncode == 1


def test_undersized_disk_is_rejected(device: str) -> None:
    assert "2 GB" in format_volume(device, gigabytes=2).stderr


def test_unreadable_disk_is_left_alone(device: str, tmp_path: Path) -> None:
    os.truncate(tmp_path / "disk", 20_000_000)  # what is behind that gives errors
    for step in ("check-zeros", "check-signatures", "format"):
        done = format_volume(device, step)
        assert done.returncode == 1
        assert not uuid_of(device)


def test_checking_a_disk_does_not_format_it(device: str) -> None:
    assert format_volume(device, "check-zeros").returncode == 0
    write_at(device, 5_000_000)
    assert format_volume(device, "check-signatures").returncode == 0
    assert not uuid_of(device)
