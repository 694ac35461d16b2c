"""Validation of the ``ROLE_archive`` and ``ROLE_checksum`` variables."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from pathlib import Path

from elasticluster.model import Json

_CHECKSUM_RE = re.compile("sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}", re.IGNORECASE)


def check_archive(archive: str) -> str:
    """Return an error message unless the archive is unset, a URL or an existing file."""
    if not archive or re.match("https?://", archive):
        return ""
    if not Path(archive).is_absolute():
        redacted = re.sub("://.*", "://…", archive)  # the URL may contain credentials
        return f"expected an http(s) URL or an absolute file path, not '{redacted}'"
    return "" if Path(archive).is_file() else f"file '{archive}' not found"


def check_checksum(checksum: str) -> str:
    """Return an error message if the checksum is set but malformed."""
    if not checksum or _CHECKSUM_RE.fullmatch(checksum):
        return ""
    return f"expected sha256: and 64 hexadecimal digits, or sha512: and 128, not '{checksum}'"


def verify_local_archive(role: str, variables: Mapping[str, Json]) -> str:
    """Return an error message if a local archive does not match its checksum."""
    archive, checksum = (str(variables.get(f"{role}_{name}", "")) for name in ("archive", "checksum"))
    if not (checksum and archive.startswith("/")) or check_archive(archive) or check_checksum(checksum):
        return ""
    algorithm, _, expected = checksum.partition(":")
    with Path(archive).open("rb") as file:
        actual = hashlib.file_digest(file, algorithm).hexdigest()
    if actual == expected.lower():
        return ""
    return f"{archive} does not match {role}_checksum: its checksum is {algorithm}:{actual}"


def missing_checksum(role: str, variables: Mapping[str, Json], pinned_version: str) -> str:
    """Return an error message if there is no checksum for the selected version.

    Args:
        role: role that installs the archive.
        variables: variables set by the user.
        pinned_version: version whose checksum the role bundles; empty if upstream publishes checksums.
    """
    version, archive = (str(variables.get(f"{role}_{name}", "")) for name in ("version", "archive"))
    is_unpinned = pinned_version and version not in ("", pinned_version) and not archive.startswith("/")
    if not is_unpinned or variables.get(f"{role}_checksum") or variables.get(f"{role}_packages"):
        return ""
    return f"{role}_version={version} requires {role}_checksum to verify the download"
