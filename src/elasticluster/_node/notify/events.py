"""Find the disks and the job mail to report. Python 3.8, standard library only."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from elasticluster._node.notify.disks import Disk
from elasticluster._node.notify.sender import build_payload

SPOOL = Path("/var/spool/elasticluster-mail")
"""Where a scheduler leaves one file for each mail, named ``*.mail``, with a line that describes the event."""

FILLING, RECOVERED = 0.9, 0.85  # the gap keeps a disk that hovers at the limit from sending many messages
MAX_LISTED = 5  # mails per message


class DiskWatcher:
    """Reports each disk once while it is filling. `path` lists the reported ones, across reboots."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._reported = {*path.read_text().splitlines()} if path.exists() else set()

    def find_event(self, cluster: str, node: str, disks: Iterable[Disk]) -> dict[str, Any] | None:
        filling = [d for d in disks if d.used >= (RECOVERED if d.mount in self._reported else FILLING)]
        new = [f"{disk.mount} {disk.description}" for disk in filling if disk.mount not in self._reported]
        if (mounts := {disk.mount for disk in filling}) != self._reported:
            self._reported = mounts
            with contextlib.suppress(OSError):  # this disk may be the full one
                self._path.write_text("\n".join(mounts))
        message = f"On {node} of cluster {cluster}, {'; '.join(new)}."
        return build_payload(cluster, "disk_filling", message) if new else None


def collect_mail(cluster: str, spool: Path = SPOOL) -> dict[str, Any] | None:
    """Empty the spool into one message, so that an array's tasks cannot flood the receiver."""
    lines = []
    for path in sorted(spool.glob("*.mail")):
        with contextlib.suppress(OSError):
            try:  # the directory belongs to the scheduler's account
                with os.fdopen(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
                    lines.append(file.read(180).decode(errors="replace").strip())
            finally:
                path.unlink()
    if rest := lines[MAX_LISTED:]:
        lines[MAX_LISTED:] = [f"and {len(rest)} more"]
    return build_payload(cluster, "job_mail", f"Cluster {cluster}: {'; '.join(lines)}") if lines else None
