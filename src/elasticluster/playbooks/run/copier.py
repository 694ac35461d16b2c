# ruff: noqa: INP001 - runs on nodes
"""Both ends of ``elasticluster cp``. Python 3.8, standard library only.

The sender lists the sources. The receiver creates their directories and links, and returns the files that it
lacks. Their contents then travel through rsync, or from `send` to `receive`.

As a script, this serves one request on a node. The request and the reply are one line of JSON each, and
either may be followed by file contents.
"""

from __future__ import annotations

import errno
import glob
import hashlib
import json
import os
import re
import shutil
import stat
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import IO, Any, NamedTuple

from elasticluster.playbooks.run.selection import Rule, Selection, require_readable
from elasticluster.playbooks.run.tree import CHUNK, Entry, receive_chunks

REPLY = b"elasticluster-reply "
_PARTIAL = ".elasticluster-partial-"
_NANOSECONDS = 10**9


class Missing(NamedTuple):
    """A file that the receiver lacks: its position in the listing, its path there, and the bytes it has."""

    position: int
    target: str
    offset: int


def has_rsync() -> bool:
    if not shutil.which("rsync"):
        return False
    version = subprocess.run(["rsync", "--version"], capture_output=True, check=False).stdout
    return bool(re.match(rb"rsync +version v?(3\.[1-9]|[4-9])", version))


def list_sources(sources: Sequence[str], selection: Selection) -> list[tuple[str, Entry]]:
    """Return each entry to copy, with the directory that its path is relative to."""
    listing: dict[str, tuple[str, Entry]] = {}
    for source in sources:
        for base, entry in _list_source(source, selection, is_alone=len(sources) == 1):
            other_base, other = listing.setdefault(entry.path, (base, entry))
            if other_base != base and not (stat.S_ISDIR(entry.mode) and stat.S_ISDIR(other.mode)):
                problem = f"It would replace {Path(other_base, entry.path)} in the destination"
                raise OSError(errno.EEXIST, problem, str(Path(base, entry.path)))
    return [*listing.values()]


def _list_source(source: str, selection: Selection, *, is_alone: bool) -> list[tuple[str, Entry]]:
    path = Path(source).absolute()
    name = "" if source.rpartition("/")[2] in ("", ".", "..") else path.name
    if name and not (is_alone and path.is_dir()) and selection.excludes(Path(name), path):
        return []
    info = os.stat(source)  # noqa: PTH116 - Path drops a trailing slash
    if stat.S_ISREG(info.st_mode):
        require_readable(path)
        entries = [Entry(name, info.st_mode, info.st_size, info.st_mtime_ns, "")]
    elif stat.S_ISDIR(info.st_mode):
        entries = [Entry(name, info.st_mode, 0, 0, "")] if name else []
        for entry in selection.scan(path, "" if is_alone else name):
            entries += [entry._replace(path=str(Path(name, entry.path)))]
    else:
        raise OSError(errno.EINVAL, "Not a regular file or directory", source)
    return [(str((path.parent if name else path).resolve()), entry) for entry in entries]


def is_single_file(sources: Sequence[str]) -> bool:
    return len(sources) == 1 and Path(sources[0]).is_file()


def find_links_in_the_way(destination: str, entries: Sequence[Entry]) -> dict[str, str]:
    """Return the links that `prepare` replaces with directories, and their targets."""
    paths = (Path(destination, entry.path) for entry in entries if stat.S_ISDIR(entry.mode))
    links: dict[Path, str] = {}
    for path in paths:  # parents come first
        if path.is_symlink() and not any(parent in links for parent in path.parents):
            links[path] = os.readlink(path)  # noqa: PTH115 - Python 3.8
    return {str(path): target for path, target in links.items()}


def prepare(destination: str, entries: Sequence[Entry], *, single: bool) -> list[Missing]:
    """Create the directories and links. For a `single` file, `destination` may be its new name."""
    root = Path(destination).absolute()
    names_directory = destination.endswith(("/", "/.")) or root.is_dir()
    if single and len(entries) == 1 and stat.S_ISREG(entries[0].mode) and not names_directory:
        root, entries = root.parent, [entries[0]._replace(path=root.name)]
    elif single and not entries:  # it was excluded
        return []
    if os.path.lexists(root) and not root.is_dir():
        raise OSError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), str(root))
    root.mkdir(parents=True, exist_ok=True)
    root = root.resolve()
    _create_tree(root, entries)
    missing = []
    for position, entry in enumerate(entries):
        target = root / entry.path
        if stat.S_ISREG(entry.mode) and not _is_current(target, entry):
            partial = _get_partial_path(target, entry)
            offset = partial.lstat().st_size if partial.exists() else 0
            missing.append(Missing(position, str(target), min(offset, entry.size)))
    _delete_outdated_parts([_get_partial_path(Path(file.target), entries[file.position]) for file in missing])
    return missing


def _create_tree(root: Path, entries: Sequence[Entry]) -> None:
    directories = [entry for entry in entries if stat.S_ISDIR(entry.mode)]
    for entry in directories:
        if (root / entry.path).is_symlink():  # an earlier copy may have left it, pointing anywhere
            (root / entry.path).unlink()
        (root / entry.path).mkdir(entry.mode & 0o777 | 0o700, exist_ok=True)
    for entry in entries:
        if entry.link:
            _create_link(root / entry.path, entry.link)


def _create_link(path: Path, link: str) -> None:
    if path.is_symlink() or path.is_file():
        path.unlink()
    if path.exists():
        raise OSError(errno.EISDIR, "A link cannot replace this directory", str(path))
    path.symlink_to(link)


def _is_current(target: Path, entry: Entry) -> bool:
    if not os.path.lexists(target):
        return False
    info = target.lstat()
    if target.is_dir():  # also a link, which rsync would write through
        raise OSError(errno.EISDIR, "A file cannot replace this directory", str(target))
    # Some file systems, and older versions of rsync, keep only whole seconds.
    same_time = info.st_mtime_ns in (entry.mtime, entry.mtime - entry.mtime % _NANOSECONDS)
    same_kind = stat.S_ISREG(info.st_mode) and not (info.st_mode ^ entry.mode) & stat.S_IXUSR
    return same_kind and same_time and info.st_size == entry.size


def _get_partial_path(target: Path, entry: Entry) -> Path:
    """Return where a file is written until it is complete. The name changes when the source does."""
    name = hashlib.sha256(os.fsencode(target.name)).hexdigest()[:16]
    return target.with_name(f"{_PARTIAL}{name}.{entry.size:x}_{entry.mtime:x}")


def _delete_outdated_parts(current: Sequence[Path]) -> None:
    by_stem = {path.with_suffix(""): path for path in current}
    for directory in {path.parent for path in current}:
        for path in directory.glob(f"{_PARTIAL}*"):
            if by_stem.get(path.with_suffix(""), path) != path:
                path.unlink()


def send(ranges: Sequence[Any], stream: IO[bytes]) -> None:
    """Write each ``(path, start, end)`` in the format of `receive_chunks`."""
    for path, start, end in ranges:
        with Path(path).open("rb") as file:
            file.seek(start)
            for offset in range(start, end, CHUNK):
                size = min(CHUNK, end - offset)
                if len(data := file.read(size)) < size:
                    raise OSError(errno.EIO, "The file shrank during the copy", path)
                stream.write(b"\0" + data)


def receive(files: Sequence[Any], stream: IO[bytes]) -> None:
    """Read each ``(target, offset, entry)``. A file replaces its target only when it is complete."""
    for name, offset, fields in files:
        target, entry = Path(name), Entry(*fields)
        partial = _get_partial_path(target, entry)
        try:
            flags = os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW
            with os.fdopen(os.open(partial, flags, entry.mode & 0o777 | 0o600), "wb") as file:
                file.seek(offset)  # an interrupted receiver may still be writing the same bytes
                receive_chunks(stream, file, entry.size - offset)
            if target.is_file() and not target.is_symlink():  # a private file stays private
                mode = target.stat().st_mode & 0o666
                partial.chmod(mode | (mode & 0o444) >> 2 if entry.mode & 0o111 else mode)
            os.utime(partial, ns=(entry.mtime, entry.mtime))
            partial.replace(target)
        except OSError as error:
            raise OSError(error.errno, error.strerror, name) from error


def describe_error(error: OSError) -> str:
    return f"{error.filename}: {error.strerror}" if error.filename else str(error)


def _expand(source: str) -> list[str]:
    return [source] if os.path.lexists(source) else sorted(glob.glob(source)) or [source]  # noqa: PTH207


def _reply(**fields: Any) -> None:
    sys.stdout.buffer.write(REPLY + json.dumps(fields).encode() + b"\n")


def _serve(verb: str, args: Any) -> None:
    if verb == "list":
        selection = Selection([Rule(*rule) for rule in args["rules"]])
        sources = [path for source in args["sources"] for path in _expand(source)]
        listing = list_sources(sources, selection)
        _reply(
            listing=listing, omissions=selection.omissions, single=is_single_file(sources), rsync=has_rsync()
        )
    elif verb == "prepare":
        entries = [Entry(*entry) for entry in args["entries"]]
        links = find_links_in_the_way(args["destination"], entries)
        missing = prepare(args["destination"], entries, single=args["single"])
        _reply(missing=missing, links=links, rsync=has_rsync())
    elif verb == "send":
        _reply()
        send(args["ranges"], sys.stdout.buffer)
    else:
        receive(args["files"], sys.stdin.buffer)
        _reply()


if __name__ == "__main__":
    os.umask(int(sys.argv[1], 8))
    try:
        os.chdir(Path.home())
        _serve(*json.loads(sys.stdin.buffer.readline()))
    except EOFError:
        sys.exit("The data ended early")
    except OSError as failure:
        _reply(rsync=has_rsync())
        sys.exit(describe_error(failure))
