"""Find the files in a drop-in directory that were meant to be read, but are not.

The directory may also hold rosters, playbooks and keys, so a file counts only if it has one of our sections.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from elasticluster.config.problems import Position, Problem
from elasticluster.config.reader import Document, Entry, read_files
from elasticluster.exceptions import ConfigurationError

_HEADER_RE = re.compile(
    rb"^(\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[ \t]*\[((cloud|login|setup|cluster)/|(DEFAULT|storage)\])",
    re.MULTILINE,
)
_SET_ASIDE_RE = re.compile(
    r"^[.#]|~$|\.conf[._-]\d[\d._-]*$|\.(md|rst|template|swp|tmp|rej|rpmnew|rpmsave|dpkg-\w+|ucf-\w+)$"
    r"|(^|[._-])(bak|backups?|old|orig|save|disabled|off|examples?|samples?)([._-]?\d[\d._-]*)?$",
    re.IGNORECASE,
)
"""Hidden files, backups, documents, and files and directories that were renamed to turn them off."""
_MAX_BYTES = 65_536  # read from each file


def find_skipped_files(document: Document) -> Iterator[Problem]:
    """Yield a warning for each file with a wrong extension, or in a subdirectory."""
    for directory in map(Path, document.directories):
        for path in sorted([*_list_entries(directory, "*"), *_list_entries(directory, "*/*.conf")]):
            is_set_aside = any(map(_SET_ASIDE_RE.search, path.relative_to(directory).parts))
            if str(path) not in document.paths and not is_set_aside and _has_sections(path):
                name = re.sub(r"(\.conf)?(\.\w+)?$", "", path.name, count=1, flags=re.IGNORECASE)
                yield Problem(
                    Position(str(path)),
                    f"this file is not read, because only {directory.name}/*.conf is; "
                    f"to use it, rename it to {_choose_name(directory, name)}",
                )


def read_skipped_entries(warnings: Iterable[Problem]) -> Iterator[tuple[Problem, Entry]]:
    """Yield each entry of the skipped files, with the warning about its file."""
    for warning in warnings:
        with contextlib.suppress(ConfigurationError):
            sections = read_files([Path(warning.at.path)]).sections.values()
            yield from ((warning, entry) for section in sections for entry in section.entries.values())


def _list_entries(directory: Path, pattern: str) -> list[Path]:
    with contextlib.suppress(OSError, ValueError):
        return [*directory.glob(pattern)]
    return []


def _has_sections(path: Path) -> bool:
    with contextlib.suppress(OSError):
        if path.is_file():  # opening a pipe would block
            with path.open("rb") as stream:
                return bool(_HEADER_RE.search(stream.read(_MAX_BYTES).replace(b"\0", b"")))  # also UTF-16
    return False


def _choose_name(directory: Path, name: str) -> Path:
    """Return a path for a drop-in file that does not replace another one."""
    path, number = directory / f"{name}.conf", 1
    while path.exists():
        number += 1
        path = directory / f"{name}-{number}.conf"
    return path
