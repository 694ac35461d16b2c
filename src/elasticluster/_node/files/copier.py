"""The receiver of ``elasticluster cp``, and the node's end of it. Python 3.8, standard library only.

The sender lists the sources. The receiver creates their directories and links, and returns what it already
has of each file. Both hash those bytes. The missing contents then travel through rsync, or to `receive`.

As a script, this serves one request on a node. The request and the reply are one line of JSON each, and
either may be followed by file contents. If the request names a user, the script is started as root, and
becomes that user before it touches a file.
"""

from __future__ import annotations

import contextlib
import errno
import functools
import hashlib
import json
import os
import pwd
import re
import shutil
import stat
import subprocess
import sys
import tempfile
import unicodedata
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import IO, Any, NamedTuple

from elasticluster._node.files.received import Receipts
from elasticluster._node.files.selection import Rule, Selection
from elasticluster._node.files.sources import list_sources
from elasticluster._node.files.spelling import Expander, SpellingError
from elasticluster._node.files.tree import (
    Entry,
    SkippedError,
    hash_files,
    is_within,
    receive_chunks,
    send_files,
)

REPLY = b"elasticluster-reply "
VARIABLES = ("HOME", "USER", "LOGNAME")
"""The variables that a node expands. The login shell's startup files, which set the others, are not read."""

ROOT = "root"

_CLASS_FILES = Path("/home/class-files")  # created by roles/common/files/class_files.py
_PARTIAL = ".elasticluster-partial-"
_NANOSECONDS = 10**9
_SHARED = stat.S_ISGID | stat.S_IWGRP


class RenameError(Exception):
    """The destination is not a directory, and may not be the new name of the only file."""


class Target(NamedTuple):
    """Where the receiver puts a file.

    Attributes:
        position: that of the file's entry.
        mode: for creating it.
        held: `path` or a partial copy, if that may hold the first `offset` bytes.
    """

    position: int
    path: str
    mode: int
    held: str = ""
    offset: int = 0


def has_rsync() -> bool:
    if not shutil.which("rsync"):
        return False
    version = subprocess.run(["rsync", "--version"], capture_output=True, check=False).stdout
    return bool(re.match(rb"rsync +version v?(3\.[1-9]|[4-9])", version))


def prepare(
    destination: str,
    entries: Sequence[Entry],
    *,
    single: bool,
    may_rename: bool = True,
    select: Callable[[Path, Sequence[Entry]], dict[int, Entry]] = lambda _, entries: dict(enumerate(entries)),
) -> tuple[list[Target], dict[str, str]]:
    """Create the directories and links. For a `single` file, `destination` may be its new name.

    `select` takes the destination and the entries, and returns those to copy, by position.

    Returns:
        the files' targets, and the links that files or directories replace, with their targets.
    """
    root = Path(destination).absolute()
    names_directory = destination.rpartition("/")[2] in ("", ".", "..") or root.is_dir()
    if single and len(entries) == 1 and stat.S_ISREG(entries[0].mode) and not names_directory:
        if not may_rename:
            raise RenameError
        _reject_unless_replaceable(root)
        root = root.resolve() if root.is_file() else root  # write through a link
        root, entries = root.parent, [entries[0]._replace(path=root.name)]
    elif single and not entries:  # it was excluded
        return [], {}
    if os.path.lexists(root) and not root.is_dir():
        raise OSError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), str(root))
    root.mkdir(parents=True, exist_ok=True)
    root = root.resolve()
    _reject_aliases(root, entries)
    selected = select(root, entries)
    links = _create_tree(root, [*selected.values()])
    files = {index: entry for index, entry in selected.items() if stat.S_ISREG(entry.mode)}
    targets = [_find_target(index, root / entry.path, entry) for index, entry in files.items()]
    _delete_outdated_parts([_get_partial_path(root / entry.path, entry) for entry in files.values()])
    return targets, links


def _reject_unless_replaceable(path: Path) -> None:
    if path.is_dir():  # also a link, which rsync would write through
        raise OSError(errno.EISDIR, "A file cannot replace this directory", str(path))
    if path.exists() and not path.is_file():
        raise OSError(errno.EINVAL, "A file cannot replace this device, socket or named pipe", str(path))


def fold_path(path: str) -> str:
    """Return the same key for all paths that some file system treats as one, and for a few more."""
    folded = unicodedata.normalize("NFD", unicodedata.normalize("NFD", path).upper().casefold())
    return "/".join(name.rstrip(". ") for name in folded.split("/"))  # Windows drops these


def _reject_aliases(root: Path, entries: Sequence[Entry]) -> None:
    """Reject two names that the destination's file system treats as one, as on macOS."""
    groups: dict[str, list[Entry]] = {}
    for entry in entries:
        groups.setdefault(fold_path(entry.path), []).append(entry)
    for group in groups.values():
        if len(group) > 1 and not all(stat.S_ISDIR(entry.mode) for entry in group):
            _probe_aliases(root, group)


def _probe_aliases(directory: Path, group: Sequence[Entry]) -> None:
    """Try the names in their deepest existing directory, which may be on another file system."""
    for name in Path(os.path.commonpath([entry.path for entry in group])).parts:
        if (directory / name).is_symlink() or not (directory / name).is_dir():
            break
        directory /= name
    with tempfile.TemporaryDirectory(prefix=_PARTIAL, dir=directory) as probe:
        for index, entry in enumerate(group):
            path = Path(probe, entry.path)
            if not path.exists():
                (path / str(index)).mkdir(parents=True)
                continue
            other = group[int(next(path.iterdir()).name)]
            if not (stat.S_ISDIR(entry.mode) and stat.S_ISDIR(other.mode)):
                problem = f"It would replace {other.path}, because the destination treats both names as one"
                raise OSError(errno.EEXIST, f"{problem}. Rename or exclude one of them.", entry.path)


def _create_tree(root: Path, entries: Sequence[Entry]) -> dict[str, str]:
    links = {}
    for entry in entries:
        path = root / entry.path
        if not entry.link and path.is_symlink():
            links[str(path)] = os.readlink(path)  # noqa: PTH115 - Python 3.8
        if stat.S_ISDIR(entry.mode):
            if str(path) in links:  # an earlier copy may have left it, pointing anywhere
                path.unlink()
            path.mkdir(_choose_mode(path, entry) | 0o700, exist_ok=True)
    for entry in entries:
        if entry.link:
            _create_link(root / entry.path, entry.link)
    return links


def _choose_mode(path: Path, entry: Entry) -> int:
    """Return the mode to create `path` with, which the umask or a default ACL then restricts.

    In a group's shared directory, a file that the group can read also becomes group-writable, and a private
    file stays private. In the class's directory, everything is readable by all users.
    """
    if is_within(path, _CLASS_FILES):
        return 0o755 if entry.mode & stat.S_IXUSR else 0o644
    is_shared = entry.mode & stat.S_IRGRP and path.parent.stat().st_mode & _SHARED == _SHARED
    return entry.mode & 0o777 | (stat.S_IWGRP if is_shared and entry.mode & stat.S_IWUSR else 0)


def _create_link(path: Path, link: str) -> None:
    if path.is_symlink() or path.is_file():
        path.unlink()
    if path.exists():
        raise OSError(errno.EISDIR, "A link cannot replace this directory", str(path))
    path.symlink_to(link)


def _find_target(position: int, path: Path, entry: Entry) -> Target:
    _reject_unless_replaceable(path)
    is_new = path.is_symlink() or not path.exists()
    target = Target(position, str(path), _choose_mode(path, entry) if is_new else entry.mode & 0o777)
    partial = _get_partial_path(path, entry)
    if partial.exists():
        return target._replace(held=str(partial), offset=min(partial.lstat().st_size, entry.size))
    if not is_new and _looks_current(path.stat(), entry):
        return target._replace(held=str(path), offset=entry.size)
    return target


def _looks_current(info: os.stat_result, entry: Entry) -> bool:
    # Some file systems, and older versions of rsync, keep only whole seconds.
    same_time = info.st_mtime_ns in (entry.mtime, entry.mtime - entry.mtime % _NANOSECONDS)
    return same_time and info.st_size == entry.size and not (info.st_mode ^ entry.mode) & stat.S_IXUSR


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


def receive(
    files: Sequence[tuple[Target, Entry]], stream: IO[bytes], receipts: Receipts | None = None
) -> dict[str, str]:
    """Read the files, and return why the sender skipped any, by their entries' paths."""
    skipped = {}
    for target, entry in files:
        partial = _get_partial_path(Path(target.path), entry)
        try:
            try:
                _receive_file(partial, target, entry, stream)
            except SkippedError as error:
                skipped[entry.path] = str(error)
                partial.unlink()
            else:
                if receipts:
                    receipts.replace(Path(target.path), partial)
                else:
                    partial.replace(target.path)
        except OSError as error:
            if receipts:  # a hidden file must not use up the rest of a guest's quota
                with contextlib.suppress(OSError):
                    partial.unlink()
            raise OSError(error.errno, error.strerror, target.path) from error
    return skipped


def _receive_file(partial: Path, target: Target, entry: Entry, stream: IO[bytes]) -> None:
    """Write to `partial`, which is to replace the target only when it is complete."""
    path = Path(target.path)
    if not target.offset:  # it may hold other contents
        partial.unlink(missing_ok=True)
    flags = os.O_WRONLY | os.O_NOFOLLOW | (0 if target.offset else os.O_CREAT)
    with os.fdopen(os.open(partial, flags, target.mode | 0o600), "wb") as file:
        file.seek(target.offset)  # an interrupted receiver may still be writing the same bytes
        receive_chunks(stream, file, entry.size - target.offset)
        file.truncate()
    if path.is_file() and not path.is_symlink():  # a private file stays private
        old = path.stat()
        if os.geteuid() == 0:  # its owner must not lose access
            with contextlib.suppress(PermissionError):  # over NFS
                os.chown(partial, old.st_uid, old.st_gid, follow_symlinks=False)
        mode = old.st_mode & 0o666
        partial.chmod(mode | (mode & 0o444) >> 2 if entry.mode & 0o111 else mode)
    os.utime(partial, ns=(entry.mtime, entry.mtime))


def describe_error(error: OSError) -> str:
    return f"{error.filename}: {error.strerror}" if error.filename else str(error)


def _reply(**fields: Any) -> None:
    sys.stdout.buffer.write(REPLY + json.dumps(fields).encode() + b"\n")


def _switch_user(user: str, login: str) -> None:
    """Give up root's privileges for those of `user`. Root keeps the login user's home and variables."""
    try:
        account = pwd.getpwnam(login if user == ROOT else user)
    except KeyError:
        sys.exit("The account does not exist; run `setup` to create it")
    os.environ.update(HOME=account.pw_dir, USER=account.pw_name, LOGNAME=account.pw_name)
    if user != ROOT:
        os.initgroups(user, account.pw_gid)
        os.setgid(account.pw_gid)
        os.setuid(account.pw_uid)


def _list(args: Any, expander: Expander, user: str, receipts: Receipts | None) -> None:
    # Whoever made a link does not choose what else is copied, nor what root reads.
    reach = {"": [Path("/")], ROOT: []}.get(user, [Path.cwd()])
    selection = Selection([Rule(*rule) for rule in args["rules"]], reach=reach)
    found = list_sources(args["sources"], selection, expander, missing_ok=args["missing_ok"])
    listing = [(base, entry) for entry, base in found.entries.items()]
    _reply(
        listing=listing,
        omissions=found.omissions,
        single=found.single,
        missing=found.missing,
        is_untouched=bool(receipts and receipts.are_untouched(listing)),
        rsync=has_rsync(),
    )


def _prepare(args: Any, expander: Expander, receipts: Receipts | None) -> None:
    destination = expander.expand_destination(args["destination"])
    entries = [*map(Entry._make, args["entries"])]
    run = functools.partial(
        prepare, destination, entries, single=args["single"], may_rename=args["may_rename"]
    )
    if receipts:
        targets, links = run(select=functools.partial(receipts.select, digests=args["digests"]))
        receipts.save()
        _reply(targets=targets, links=links, kept=receipts.kept, has_news=receipts.has_news)
    else:
        targets, links = run()
        _reply(targets=targets, links=links, rsync=has_rsync())


def _receive(args: Any, receipts: Receipts | None) -> None:
    files = [(Target(*target), Entry(*entry)) for target, entry in args["files"]]
    try:
        skipped = receive(files, sys.stdin.buffer, receipts)
    finally:
        if receipts:
            receipts.save()
    _reply(skipped=skipped, kept=receipts.kept if receipts else [])


def _serve(verb: str, args: Any, user: str = "", login: str = "") -> None:
    if user:
        _switch_user(user, login)
    os.chdir(Path.home())
    expander = Expander({name: os.environ.get(name, "") for name in VARIABLES})
    receipts = None if user in ("", ROOT) else Receipts(Path.home())
    if verb == "list":
        _list(args, expander, user, receipts)
    elif verb == "prepare":
        _prepare(args, expander, receipts)
    elif verb == "hash":
        _reply(digests=hash_files(args["files"]))
    elif verb == "send":
        _reply()
        send_files(args["ranges"], sys.stdout.buffer)
    else:
        _receive(args, receipts)


if __name__ == "__main__":
    os.umask(int(sys.argv[1], 8))
    try:
        _serve(*json.loads(sys.stdin.buffer.readline()))
    except EOFError:
        sys.exit("The data ended early")
    except SpellingError as problem:
        _reply(rejected=str(problem))
    except RenameError:
        _reply(would_rename=True)
    except OSError as failure:
        _reply(rsync=has_rsync())
        sys.exit(describe_error(failure))
