"""One guest's part of ``cp --each-guest``. The node's end runs as that guest."""

from __future__ import annotations

import itertools
import json
import os
import posixpath
import stat
from collections.abc import Callable, Collection, Container, Iterator, Mapping
from pathlib import Path

from elasticluster._node.files import copier
from elasticluster._node.files.sources import Listing
from elasticluster._node.files.tree import Entry, hash_files, resolve
from elasticluster._node.files.versions import identify, list_names
from elasticluster._node.files.work import HISTORY, classify_name
from elasticluster.model import Json
from elasticluster.ssh.copy import Copier
from elasticluster.ssh.transfer import Stream

_RECORDS = ".elasticluster-collected"  # beside the guests' directories, where no guest's file can replace it


def hash_source(base: str, entry: Entry) -> str:
    path = resolve(f"{base}/{entry.path}")
    try:
        return identify(path, Path(entry.path).suffix) if stat.S_ISREG(entry.mode) else ""
    except OSError:  # sending it reports the cause
        return ""


def is_collected(path: str) -> bool:
    """Return whether a path holds a guest's collected work, or the records of a collection."""
    parent, name = os.path.split(path)
    return name == _RECORDS or os.path.exists(os.path.join(parent, _RECORDS, f"{name}.json"))  # noqa: PTH110, PTH118


class GuestUpload(Copier):
    """Gives a guest the files that they lack, and replaces only those that they have not changed.

    Attributes:
        get_digest: hashes a source. The uploads for a class can share a cached one.
        has_news: after the copy, whether the guest got anything.
        kept: after the copy, the paths where the guest's own version kept out a new one.
        excluded: after the copy, the paths that were left out of the sources.
    """

    get_digest: Callable[[str, Entry], str] = staticmethod(hash_source)
    has_news = False
    kept: frozenset[str] = frozenset()
    excluded: tuple[str, ...] = ()

    def _is_ignored_by_default(self, path: str) -> bool:
        """An assignment's earlier versions often have the solutions, and so does collected work."""
        name = path.rpartition("/")[2]
        return classify_name(name) == HISTORY or name == ".ipynb_checkpoints" or is_collected(path)

    def _list(self, *, missing_ok: bool) -> Listing:
        listing = super()._list(missing_ok=missing_ok)
        self.excluded = tuple(listing.omissions.excluded)
        return listing

    def _copy_entries(self, bases: Mapping[Entry, str]) -> dict[str, str]:
        self._digests = [self.get_digest(base, entry) for entry, base in bases.items()]
        return super()._copy_entries(bases)

    def _request(
        self, verb: str, args: Json, *, write: Stream | None = None, read: Stream | None = None
    ) -> Json:
        if verb == "prepare":
            args = {**args, "digests": self._digests}
        reply = super()._request(verb, args, write=write, read=read)
        self.has_news |= reply.get("has_news", False)
        self.kept |= {*reply.get("kept", ())}
        return reply


class GuestDownload(Copier):
    """Fetches a guest's files. A missing source is no error, and no copied link leads out of the copy.

    Nothing in the destination is replaced, because it may be marked, or be the version that was on time.
    A record of the digests that the files arrived with tells the teacher's changes from the guest's.

    Attributes:
        has_files: after the copy, whether there was any file to fetch.
        is_untouched: after the copy, whether all files were as the guest had received them.
        missing: after the copy, the sources that the guest lacks.
        numbered: after the copy, the numbered paths that new versions got, within the destination.
    """

    has_files = is_untouched = False
    missing: tuple[str, ...] = ()
    numbered: tuple[str, ...] = ()
    _listing: Listing

    def _list(self, *, missing_ok: bool) -> Listing:
        listing = super()._list(missing_ok=True)
        paths = {entry.path for entry in listing.entries}
        entries = {
            entry: base
            for entry, base in listing.entries.items()
            if not entry.link or _leads_to(entry, paths)
        }
        omissions = listing.omissions
        unsearched = [path for path in omissions.inaccessible if path not in omissions.broken_links]
        self.has_files |= any(stat.S_ISREG(entry.mode) for entry in entries)
        self.missing = tuple(listing.missing)
        return listing._replace(entries=entries, omissions=omissions._replace(inaccessible=unsearched))

    def _copy(self, pending: Mapping[Entry, str], listing: Listing) -> dict[str, str]:
        """Copy nothing if the guest has no files, because an empty directory would look like a submission."""
        self._listing = listing
        return super()._copy(pending, listing) if self.has_files else {}

    def _copy_entries(self, bases: Mapping[Entry, str]) -> dict[str, str]:
        record = Path(self._destination).parent / _RECORDS / f"{self._user}.json"
        collected = _read_record(record)
        places = _Places(Path(self._destination), self._listing.entries, collected)
        digests = self._hash_remote({entry: base for entry, base in bases.items() if places.has_rival(entry)})
        chosen = {entry: places.choose(entry, digests.get(entry, "")) for entry in bases}
        new = {entry: path for entry, path in chosen.items() if not os.path.lexists(f"{places.root}/{path}")}
        entries = [entry._replace(path=path) for entry, path in new.items()]
        targets, _ = copier.prepare(self._destination, entries, single=False)
        skipped = self._send({entry: bases[entry] for entry in new}, targets)
        arrived = {path: digests.get(entry, "") for entry, path in chosen.items() if entry not in new}
        for entry, path in new.items():
            if stat.S_ISREG(entry.mode) and entry.path not in skipped:
                (arrived[path],) = hash_files([(f"{places.root}/{path}", entry.size)])
        updated = collected | {path: digest for path, digest in arrived.items() if digest}
        if updated != collected:
            record.parent.mkdir(exist_ok=True)
            record.write_text(json.dumps(updated, indent=1))
        self.numbered += tuple(
            path
            for entry, path in new.items()
            if posixpath.basename(path) != posixpath.basename(entry.path) and entry.path not in skipped
        )
        return skipped

    def _hash_remote(self, bases: Mapping[Entry, str]) -> dict[Entry, str]:
        files = [(f"{base}/{entry.path}", entry.size) for entry, base in bases.items()]
        digests = self._request("hash", {"files": files})["digests"] if files else []
        if len(digests) != len(files):
            raise self._reject("hash", f"expected {len(files)} digests")
        return dict(zip(bases, digests, strict=True))

    def _request(
        self, verb: str, args: Json, *, write: Stream | None = None, read: Stream | None = None
    ) -> Json:
        reply = super()._request(verb, args, write=write, read=read)
        self.is_untouched = reply.get("is_untouched", self.is_untouched)
        return reply


def _read_record(path: Path) -> dict[str, str]:
    """Return the digest that each collected file arrived with. Without them, a marked file arrives again."""
    try:
        return dict(json.loads(path.read_bytes()))
    except (FileNotFoundError, ValueError, TypeError):
        return {}


class _Places:
    """Finds a path in `root` for each of a guest's entries: where it was collected before, or a free name."""

    def __init__(self, root: Path, entries: Collection[Entry], collected: Mapping[str, str]) -> None:
        self.root, self._collected = root, collected
        self._is_new = not os.path.lexists(root)  # then every name is free
        self._directories = {Path(): Path()}
        self._taken = {copier.fold_path(entry.path) for entry in entries}
        for entry in entries:
            if stat.S_ISDIR(entry.mode):
                self._directories[Path(entry.path)] = Path(self.choose(entry))

    def has_rival(self, entry: Entry) -> bool:
        """Return whether only a file's digest can tell if it has been collected before."""
        if self._is_new:
            return False
        existing = itertools.takewhile(lambda name: os.path.lexists(self.root / name), self._list(entry))
        return stat.S_ISREG(entry.mode) and any(
            str(name) in self._collected or (self.root / name).lstat().st_size == entry.size
            for name in existing
        )

    def choose(self, entry: Entry, digest: str = "") -> str:
        if self._is_new:
            return entry.path
        return next(str(name) for name in self._list(entry) if self._fits(name, entry, digest))

    def _fits(self, name: Path, entry: Entry, digest: str) -> bool:
        path = self.root / name
        was_collected = self._collected.get(str(name)) == digest
        return was_collected or not os.path.lexists(path) or _is_copy(path, entry, digest)

    def _list(self, entry: Entry) -> Iterator[Path]:
        """Yield the possible paths, without the numbered ones that the guest's other files need."""
        wanted = Path(entry.path)
        for name in list_names(wanted):
            if name == wanted or copier.fold_path(str(name)) not in self._taken:
                yield self._directories[wanted.parent] / name.name


def _is_copy(path: Path, entry: Entry, digest: str) -> bool:
    info = path.lstat()
    if stat.S_IFMT(info.st_mode) != stat.S_IFMT(entry.mode):
        return False
    if entry.link:
        return os.readlink(path) == entry.link  # noqa: PTH115 - a Path would normalize the target
    if stat.S_ISDIR(entry.mode):
        return True
    return info.st_size == entry.size and bool(digest) and hash_files([(path, entry.size)]) == [digest]


def _leads_to(link: Entry, paths: Container[str]) -> bool:
    """Return whether a link's target is one of `paths`, and still will be in the local copy."""
    target = posixpath.normpath(posixpath.join(posixpath.dirname(link.path), link.link))
    return link.link == posixpath.normpath(link.link) and target in paths
