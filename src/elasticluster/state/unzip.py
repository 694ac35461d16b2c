"""Read untrusted ZIP archives into memory.

Member names are never used as file system paths. Suspicious names, file types and sizes are still rejected,
because they indicate tampering.
"""

from __future__ import annotations

import io
import re
import stat
import zipfile
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TypeAlias

from elasticluster._util.files import file_errors
from elasticluster.exceptions import StateError
from elasticluster.naming import printable

MAX_BYTES = 64 << 20
"""Maximum uncompressed size. A 10,000-node cluster needs about a fifth of this."""

MAX_MEMBERS = 1000

_MAX_COMPRESSED_BYTES = 16 << 20
_DEVICE_RE = re.compile(r"(?:aux|con|nul|prn|com\d|lpt\d|conin\$|conout\$)", re.IGNORECASE)
_DRIVE_RE = re.compile(r"[A-Za-z]:")
_PICKLES = (".pickle", ".pkl")
_SUPPORTED_COMPRESSION = frozenset({zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED})
_ALLOWED_FILE_TYPES = frozenset({0, stat.S_IFREG, stat.S_IFDIR})
_ENCRYPTED = 0x2041  # flag bits for standard, strong and central directory encryption

_Predicate: TypeAlias = Callable[[zipfile.ZipInfo], bool]


@dataclass(frozen=True, slots=True)
class Member:
    """The contents and ZIP comment of an archived file."""

    data: bytes = field(repr=False)
    comment: str = ""


def archive_error(path: Path, problem: str) -> StateError:
    return StateError(
        f"Cannot import {path}: {problem}.",
        hint="Nothing was imported. Use an archive created by `elasticluster export`.",
    )


def read_members(path: Path) -> Mapping[str, Member]:
    """Return the files in a ZIP archive, keyed by name."""
    data = _read(path)
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            infos = archive.infolist()
            _check(path, infos)
            return {info.filename: _read_member(archive, info) for info in infos if not info.is_dir()}
    except StateError:
        raise
    except Exception as exc:  # a corrupt archive can raise any exception
        reason = printable(str(exc)) or type(exc).__name__
        raise archive_error(path, f"it is not a valid ZIP archive ({reason})") from exc


def _read(path: Path) -> bytes:
    with file_errors("read", path):
        status = path.stat()
        if not stat.S_ISREG(status.st_mode):
            raise archive_error(path, "it is not a regular file")
        if status.st_size > _MAX_COMPRESSED_BYTES:
            raise archive_error(
                path, f"its size is {status.st_size} bytes; the limit is {_MAX_COMPRESSED_BYTES}"
            )
        return path.read_bytes()


def _check(path: Path, infos: Sequence[zipfile.ZipInfo]) -> None:
    """Validate the archive's directory before decompressing anything."""
    if len(infos) > MAX_MEMBERS:
        raise archive_error(path, f"it contains {len(infos)} files; the limit is {MAX_MEMBERS}")
    for info in infos:
        for unsafe, problem in _UNSAFE:
            if unsafe(info):
                raise archive_error(path, f"the member '{printable(info.orig_filename)}' {problem}")
    names = Counter(info.filename.casefold().rstrip("/") for info in infos)
    for name, count in names.items():
        if count > 1:
            raise archive_error(path, f"the member '{printable(name)}' appears {count} times")
    size = sum(info.file_size for info in infos)
    if size > MAX_BYTES:
        raise archive_error(path, f"its uncompressed size is {size} bytes; the limit is {MAX_BYTES}")


def _read_member(archive: zipfile.ZipFile, info: zipfile.ZipInfo) -> Member:
    with archive.open(info) as file:
        # Decompress no more than the declared size; excess data causes a checksum error.
        return Member(file.read(info.file_size + 1), info.comment.decode("utf-8", "replace"))


def _path_parts(info: zipfile.ZipInfo) -> list[str]:
    return info.orig_filename.removesuffix("/").split("/")


_UNSAFE: Sequence[tuple[_Predicate, str]] = (
    (lambda info: not info.orig_filename.isprintable(), "has unprintable characters in its name"),
    (lambda info: not {"", ".", ".."}.isdisjoint(_path_parts(info)), "has a path outside the archive"),
    (
        lambda info: "\\" in info.orig_filename or bool(_DRIVE_RE.match(info.orig_filename)),
        "has a path outside the archive",
    ),
    (
        lambda info: any(_DEVICE_RE.fullmatch(part.split(".")[0].rstrip()) for part in _path_parts(info)),
        "has a reserved device name",
    ),
    (lambda info: stat.S_IFMT(info.external_attr >> 16) not in _ALLOWED_FILE_TYPES, "is a link or a device"),
    (lambda info: bool(info.flag_bits & _ENCRYPTED), "is encrypted"),
    (lambda info: info.compress_type not in _SUPPORTED_COMPRESSION, "uses an unsupported compression method"),
    (
        lambda info: info.filename.lower().endswith(_PICKLES),
        "is a pickle, which can execute code when loaded",
    ),
)
