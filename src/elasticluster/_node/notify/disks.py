"""Find the local file systems that are filling up. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

MOUNTS = Path("/proc/self/mounts")
TYPES = ("btrfs", "ext2", "ext3", "ext4", "xfs", "zfs")  # network file systems can hang
SKIPPED_RE = re.compile(r"/(boot|dev|proc|run|snap|sys)(/|$)")


class Disk(NamedTuple):
    """A file system. `used` is the larger of the shares of its space and of its inodes that are in use."""

    mount: str
    used: float
    description: str


def measure(mount: str, info: os.statvfs_result) -> Disk:
    taken = info.f_blocks - info.f_bfree
    space = taken / (taken + info.f_bavail or 1)  # as in `df`, without the space that is reserved for root
    inodes = 1 - info.f_favail / info.f_files if info.f_files else 0
    if inodes > space:
        return Disk(mount, inodes, f"has used {inodes:.0%} of its inodes, so it has too many files")
    return Disk(
        mount, space, f"is {space:.0%} full, with {info.f_bavail * info.f_frsize / 2**30:.1f} GiB free"
    )


def list_disks() -> Iterator[Disk]:
    """Yield each writable file system once, under its first mount point."""
    seen: set[int] = set()
    for line in os.fsdecode(MOUNTS.read_bytes()).split("\n")[:-1]:  # only some whitespace is escaped
        _, path, kind, options, *_ = line.split(" ")
        mount = path.replace(r"\040", " ")
        if (
            (kind in TYPES or (kind, mount) == ("overlay", "/"))
            and "rw" in options.split(",")
            and not SKIPPED_RE.match(mount)
        ):
            with contextlib.suppress(OSError):  # it has just been unmounted
                info = os.statvfs(mount)
                if Path(mount).is_dir() and info.f_fsid not in seen:
                    seen.update(filter(None, [info.f_fsid]))
                    yield measure(mount, info)
