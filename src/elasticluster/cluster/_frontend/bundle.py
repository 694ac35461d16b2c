"""A set of files to upload, identified by a digest of their names and contents."""

from __future__ import annotations

import hashlib
import io
import os
import stat
import tarfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from importlib import metadata
from pathlib import Path
from typing import IO

from elasticluster._node.autoscaler.installer import LOCK_FILE
from elasticluster._util.files import file_errors
from elasticluster._util.walk import list_files
from elasticluster.providers.bundled import EXTRAS

LOCKS = Path(__file__).with_name("locks")
"""The hashed lock file for each cloud's extra, which ``scripts/lock`` writes."""

_PACKAGE = Path(__file__).parents[2]


@dataclass(frozen=True)
class Bundle:
    """Local files or literal contents, by their relative path on the frontend."""

    files: Mapping[str, Path | bytes]

    @cached_property
    def digest(self) -> str:
        total = hashlib.sha256()
        for entry, content in self._read():
            total.update(os.fsencode(f"{entry.name}\0{entry.mode}\0"))
            total.update(hashlib.file_digest(content, "sha256").digest())
        return total.hexdigest()[:16]

    def pack(self, output: IO[bytes]) -> None:
        """Write a compressed tar archive of regular files."""
        with tarfile.open(fileobj=output, mode="w:gz", compresslevel=1) as archive:
            for entry, content in self._read():
                archive.addfile(entry, content)

    def _read(self) -> Iterator[tuple[tarfile.TarInfo, io.BufferedReader | io.BytesIO]]:
        for name, source in sorted(self.files.items()):
            entry = tarfile.TarInfo(name)
            if isinstance(source, bytes):
                entry.size = len(source)
                yield entry, io.BytesIO(source)
                continue
            with file_errors("read", source), source.open("rb") as file:
                status = source.stat()
                entry.size, entry.mode = status.st_size, 0o755 if status.st_mode & stat.S_IXUSR else 0o644
                yield entry, file


def bundle_software(cloud: str) -> Bundle:
    """Return the running installation, laid out as in ``site-packages``, and the lock file for a cloud.

    Installing by name could yield another version, and would not work for a Git or editable installation.
    """
    files: dict[str, Path | bytes] = {
        path.relative_to(_PACKAGE.parent).as_posix(): path for path in list_files(_PACKAGE)
    }
    distribution = metadata.distribution("elasticluster")
    for name in ("METADATA", "entry_points.txt"):
        content = distribution.read_text(name) or ""
        files[f"elasticluster-{distribution.version}.dist-info/{name}"] = content.encode()
    return Bundle({**files, LOCK_FILE: LOCKS / f"{EXTRAS[cloud][1]}.txt"})
