#!/usr/bin/python3 -I
# ruff: noqa: EXE001, T201 - installed on nodes; Python 3.8, standard library only
"""Stripe and mount the instance's local disks.

``scratch apply`` reads new settings from standard input, and saves them once they work. ``scratch mount``
uses the saved settings, at each boot. Both print ``changed`` and ``warning TEXT`` lines.

A disk is written to only if it reports one of the cloud's ephemeral models, and is either blank or a member
of the array that this program created.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import re
import struct
import subprocess
import sys
import time
import zlib
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

SETTINGS = Path("/etc/elasticluster/storage/scratch.json")
JOB_DIRECTORY = Path("/etc/elasticluster/storage/job-directory")  # read by the schedulers' roles and hooks
LOCK = Path("/run/elasticluster-scratch.lock")
CLEANED = Path("/run/elasticluster-scratch.cleaned")
BLOCK = Path("/sys/block")
LABELS = Path("/dev/disk/by-label")
ARRAY = "/dev/md/elasticluster-scratch"
ARRAY_HOST, ARRAY_NAME = "elasticluster", "scratch"
DEVICE_WAIT = 30  # seconds
CHECKED_BYTES = 16 * 2**20  # at each end of a disk
BLOCK_BYTES = 4096
NO_SIGNATURE = 2  # exit status of blkid
# The kernel's encoding of u::rwx,g::-,o::-, because images lack setfacl.
OWNER_ONLY_ACL = struct.pack("<I" + "HHi" * 3, 2, 0x01, 0o7, -1, 0x04, 0, -1, 0x20, 0, -1)


class ScratchError(Exception):
    """Scratch space cannot be provided."""


def run(*command: str, allow: int = 0) -> str:
    done = subprocess.run(command, input="", capture_output=True, errors="replace", check=False)
    if done.returncode not in (0, allow):
        raise ScratchError(f"{' '.join(command)} failed: {' '.join(done.stderr.split())}")
    return done.stdout


def settle() -> None:
    """Wait for udev, which creates device links and assembles arrays."""
    run("udevadm", "settle", allow=1)


def read_signature(device: str) -> dict[str, str]:
    """Return what blkid finds on a device, such as ``TYPE``, ``LABEL`` and ``PTTYPE``."""
    text = run("blkid", "--probe", "--output=export", device, allow=NO_SIGNATURE)
    return {name: value for name, value in re.findall(r"(?m)^(\w+)=(.*)", text) if name != "DEVNAME"}


def list_disks(models: list[str]) -> list[str]:
    found = {path.parents[1].name: path.read_text().strip() for path in BLOCK.glob("*/device/model")}
    matching = (name for name, model in found.items() if any(fnmatchcase(model, item) for item in models))
    return sorted(f"/dev/{name}" for name in matching if Path("/dev", name).is_block_device())


def is_member(device: str) -> bool:
    try:
        signature = read_signature(device)
    except ScratchError:  # for example, conflicting signatures
        return False
    return (signature.get("TYPE"), signature.get("LABEL")) == (
        "linux_raid_member",
        f"{ARRAY_HOST}:{ARRAY_NAME}",
    )


def is_unwritten(data: bytes) -> bool:
    """Return whether data looks like a new disk's: all zeros, all ones or, if it is encrypted, all noise."""
    if not data.strip(b"\0") or not data.strip(b"\xff"):
        return True
    blocks = (data[start : start + BLOCK_BYTES] for start in range(0, len(data), BLOCK_BYTES))
    return all(len(zlib.compress(block, 1)) >= len(block) for block in blocks)


def describe_contents(device: str) -> str:
    """Return why a disk must not be formatted, or an empty string if it is blank and unused."""
    try:
        signature = read_signature(device)
        if signature:
            return f"it holds {signature.get('TYPE') or signature.get('PTTYPE') or 'data'}"
        # O_EXCL fails if the disk or a partition is mounted, swapped to, or part of another device.
        with os.fdopen(os.open(device, os.O_RDONLY | os.O_EXCL), "rb") as disk:
            head = disk.read(CHECKED_BYTES)
            disk.seek(-len(head), os.SEEK_END)
            return "" if is_unwritten(head + disk.read()) else "it holds data without a file system"
    except OSError as error:
        return f"it cannot be opened: {error.strerror}"
    except ScratchError as error:
        return str(error)


def find_array(members: list[str]) -> str:
    """Return the kernel's array for these members, which udev may have assembled under any name."""
    holders = (path.name for member in members for path in (BLOCK / Path(member).name).glob("holders/md*"))
    return next((f"/dev/{name}" for name in holders), "")


def assemble(members: list[str], blank: list[str]) -> str:
    """Start the array, or return an empty string if some of its disks have been erased."""
    expected = int(re.findall(r"MD_DEVICES=(\d+)", run("mdadm", "--examine", "--export", members[0]))[0])
    array = find_array(members)
    if array and (BLOCK / Path(array).name / "md/array_state").read_text().strip() != "inactive":
        return array
    if len(members) + len(blank) < expected:  # the others may still appear, with the files intact
        raise ScratchError(
            f"only {len(members)} of the {expected} disks of the scratch space are usable; reboot the node, "
            "or replace it"
        )
    if array:
        run("mdadm", "--stop", array)
    if len(members) < expected:
        print("warning some local disks were erased, so the scratch space was recreated without its files")
        return ""
    run("mdadm", "--assemble", ARRAY, *members)
    return find_array(members)


def create(disks: list[str]) -> str:
    """Create the array. Even a single disk gets one, whose name marks the disk as ours before mkfs runs."""
    options = [
        "--level=0",
        f"--raid-devices={len(disks)}",
        f"--homehost={ARRAY_HOST}",
        f"--name={ARRAY_NAME}",
    ]
    run("mdadm", "--create", ARRAY, "--run", "--force", "--metadata=1.2", *options, *disks)
    array = find_array(disks)
    run("wipefs", "--all", array)  # the remains of the file system on a partly erased array
    return array


def prepare_array(models: list[str]) -> str:
    """Return the device of the scratch file system, creating it if necessary."""
    deadline = time.monotonic() + DEVICE_WAIT
    while not list_disks(models) and time.monotonic() < deadline:
        time.sleep(1)
    disks = list_disks(models)
    members = [disk for disk in disks if is_member(disk)]
    contents = {disk: describe_contents(disk) for disk in disks if disk not in members}
    blank = [disk for disk, reason in contents.items() if not reason]
    foreign = [f"{disk} is left alone: {reason}" for disk, reason in contents.items() if reason]
    if not members and not blank:
        advice = "; to give up a disk's contents, run `blkdiscard --force` on it" if foreign else ""
        raise ScratchError(f"found no blank local disk{''.join(f'; {text}' for text in foreign)}{advice}")
    for text in foreign:
        print("warning local disk", text)
    array = (assemble(members, blank) if members else "") or create(sorted(members + blank))
    if not read_signature(array):
        run("mkfs.ext4", "-q", "-m", "0", "-E", "nodiscard,lazy_journal_init=1", array)
    return array


def find_labeled(label: str) -> str:
    """Return the device of a file system that the cloud created."""
    device = (LABELS / label).resolve()
    if not device.is_block_device():
        raise ScratchError(f"found no ephemeral disk with the label {label}")
    kind = read_signature(str(device)).get("TYPE", "")
    if not kind.startswith(("ext", "xfs", "btrfs")):
        raise ScratchError(
            f"the ephemeral disk {device} has a {kind} file system, which cannot keep jobs' files private; "
            f"format it in image_userdata, with `mkfs.ext4 -L {label}`"
        )
    return str(device)


def mount(device: str, path: Path) -> bool:
    """Mount a device unless it is already there, and return whether anything changed."""
    if path.is_mount() and path.stat().st_dev == Path(device).stat().st_rdev:
        return False
    if path.is_mount() or (path.exists() and any(path.iterdir())):
        raise ScratchError(
            f"{path} is already in use, and mounting would hide its files; choose another path"
        )
    path.mkdir(parents=True, exist_ok=True)
    run("mount", "-o", "noatime,nodev,nosuid", device, str(path))
    return True


def prepare_directories(path: Path) -> Path:
    """Open the scratch space to all users, and return the parent of the jobs' temporary directories."""
    jobs = path / ".jobs"
    path.mkdir(parents=True, exist_ok=True)
    if not CLEANED.exists():  # no job has survived the boot
        run("rm", "-rf", "--one-file-system", str(jobs))
        CLEANED.touch()
    if not os.path.lexists(jobs):
        jobs.mkdir()
        jobs.chmod(0o1777)
    path.chmod(0o1777)
    return jobs


def restrict_new_directories(jobs: Path) -> None:
    """Make the jobs' directories private, for a scheduler that would let everyone read them."""
    try:
        os.setxattr(jobs, "system.posix_acl_default", OWNER_ONLY_ACL)
    except OSError as error:
        print(f"warning other users can read the jobs' files in {jobs}: cannot set an ACL: {error.strerror}")


def provide(settings: dict[str, Any]) -> Path:
    path, disks = Path(settings["scratch"]), settings["local_disks"]
    if disks["models"] or disks["label"]:
        settle()
        if mount(find_labeled(disks["label"]) if disks["label"] else prepare_array(disks["models"]), path):
            print("changed")
    jobs = prepare_directories(path)
    if settings["needs_acl"]:
        restrict_new_directories(jobs)
    return jobs


def save(path: Path, text: str) -> None:
    """Replace a file, or delete it if `text` is empty."""
    if (path.read_text() if path.exists() else "") == text:
        return
    print("changed")
    if text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.with_suffix(".new").write_text(text)
        path.with_suffix(".new").replace(path)
    else:
        path.unlink()


def is_running(name: str) -> bool:
    for path in Path("/proc").glob("[0-9]*/comm"):
        with contextlib.suppress(OSError):
            if path.read_bytes().strip() == name.encode():
                return True
    return False


def apply(settings: dict[str, Any]) -> None:
    """Apply new settings. A former mount point stays until the next boot, because jobs may be using it.

    While a process named ``job_process`` runs, the path stays, because a change would restart that job.
    """
    current = json.loads(SETTINGS.read_text())["scratch"] if SETTINGS.exists() else ""
    if settings["scratch"] != current and settings.get("job_process") and is_running(settings["job_process"]):
        print("deferred Changing `scratch` would restart jobs. Rerun `setup` when they end.")
        return
    save(JOB_DIRECTORY, f"{provide(settings)}\n" if settings["scratch"] else "")
    save(SETTINGS, json.dumps(settings, sort_keys=True) if settings["scratch"] else "")


def main(command: str) -> None:
    os.umask(0o022)
    with LOCK.open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        try:
            if command == "apply":
                apply(json.load(sys.stdin))
            else:
                provide(json.loads(SETTINGS.read_text()))
        except (ScratchError, OSError) as error:
            sys.exit(f"scratch: {error}")


if __name__ == "__main__":
    main(sys.argv[1])
