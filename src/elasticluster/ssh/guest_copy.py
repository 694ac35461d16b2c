"""One guest's part of ``cp --each-guest``. The node's end runs as that guest."""

from __future__ import annotations

import posixpath
import stat
from collections.abc import Callable, Container, Mapping
from pathlib import Path

from elasticluster._node.run.sources import Listing
from elasticluster._node.run.tree import Entry, hash_files
from elasticluster.model import Json
from elasticluster.ssh.copy import Copier
from elasticluster.ssh.transfer import Stream

_HISTORIES = (".git", ".ipynb_checkpoints")  # an assignment's earlier versions often have the solutions


def hash_source(base: str, entry: Entry) -> str:
    return hash_files([(f"{base}/{entry.path}", entry.size)])[0] if stat.S_ISREG(entry.mode) else ""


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

    def _is_ignored_by_default(self, path: Path) -> bool:
        return path.name in _HISTORIES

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

    Attributes:
        has_files: after the copy, whether there was any file to fetch.
        is_untouched: after the copy, whether all files were as the guest had received them.
        missing: after the copy, the sources that the guest lacks.
    """

    has_files = is_untouched = False
    missing: tuple[str, ...] = ()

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
        return super()._copy(pending, listing) if self.has_files else {}

    def _request(
        self, verb: str, args: Json, *, write: Stream | None = None, read: Stream | None = None
    ) -> Json:
        reply = super()._request(verb, args, write=write, read=read)
        self.is_untouched = reply.get("is_untouched", self.is_untouched)
        return reply


def _leads_to(link: Entry, paths: Container[str]) -> bool:
    """Return whether a link's target is one of `paths`, and still will be in the local copy."""
    target = posixpath.normpath(posixpath.join(posixpath.dirname(link.path), link.link))
    return link.link == posixpath.normpath(link.link) and target in paths
