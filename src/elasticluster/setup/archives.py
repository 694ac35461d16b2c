"""The variables ``ROLE_archive`` and ``ROLE_checksum``, by which users name the archive of a release."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from pathlib import Path

from elasticluster.model import Json

_CHECKSUM_RE = re.compile("sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}", re.IGNORECASE)


def archive_problem(archive: str) -> str:
    """Return why an archive cannot be had; empty if it can, or that is unknown yet."""
    if not archive or re.match("https?://", archive):
        return ""
    if not Path(archive).is_absolute():
        shown = re.sub("://.*", "://…", archive)  # it may hold credentials
        return f"expected an http(s) URL, or the absolute path of a file, not '{shown}'"
    return "" if Path(archive).is_file() else f"there is no file '{archive}'"


def checksum_problem(checksum: str) -> str:
    """Return why a text is no checksum; empty if it is one, or there is none."""
    if not checksum or _CHECKSUM_RE.fullmatch(checksum):
        return ""
    return f"expected sha256: and 64 hexadecimal digits, or sha512: and 128, not '{checksum}'"


def mismatch(role: str, variables: Mapping[str, Json]) -> str:
    """Return why a file on this computer is not the archive that it should be; empty if it is, or may be."""
    archive, checksum = (str(variables.get(f"{role}_{name}", "")) for name in ("archive", "checksum"))
    if not (checksum and archive.startswith("/")) or archive_problem(archive) or checksum_problem(checksum):
        return ""
    kind, _, wanted = checksum.partition(":")
    with Path(archive).open("rb") as file:
        found = hashlib.file_digest(file, kind).hexdigest()
    if found == wanted.lower():
        return ""
    return f"{archive} is not the archive that {role}_checksum stands for: its checksum is {kind}:{found}"


def missing_checksum(role: str, variables: Mapping[str, Json], known: str) -> str:
    """Return why the archive of a release could not be checked; empty if it can.

    Args:
        role: name of the role that installs it.
        variables: those that are set.
        known: the only release whose checksum the role has, where its makers publish none; else empty.
    """
    version, archive = (str(variables.get(f"{role}_{name}", "")) for name in ("version", "archive"))
    is_other = known and version not in ("", known) and not archive.startswith("/")
    if not is_other or variables.get(f"{role}_checksum") or variables.get(f"{role}_packages"):
        return ""
    return f"{role}_version={version} needs {role}_checksum, the checksum of its archive"
