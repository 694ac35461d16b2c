"""What decides a cluster's fate at the end of a ``with`` block."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from dataclasses import dataclass, field

from elasticluster._util.hints import use_options


@dataclass(slots=True, kw_only=True)
class Block:
    """What one Cluster object knows about its cluster's origin and use. None of it is stored.

    Attributes:
        created: whether this object created the cluster.
        reused: whether :func:`elasticluster.start` found that the cluster already existed.
        resumed: whether it also found it paused.
        failed_downloads: the remote paths whose last download failed, by node name and path.
        missed_results: whether a run warned about follow-on jobs, whose results it may not have fetched.
        options: the ``-c`` and ``-s`` options with which commands find the cluster; None if unknown.
        depth: the number of ``with`` blocks in progress.
    """

    created: bool = False
    reused: bool = False
    resumed: bool = False
    failed_downloads: set[tuple[str, str]] = field(default_factory=set)
    missed_results: bool = False
    options: tuple[str, ...] | None = None
    depth: int = 0

    def enter(self, *, is_new: bool) -> None:
        self.created |= is_new
        self.depth += 1

    def hints(self) -> contextlib.AbstractContextManager[None]:
        """Give the commands that messages suggest the :attr:`options`, if those are known."""
        return contextlib.nullcontext() if self.options is None else use_options(self.options)

    def note_download(self, node: str | None, paths: Iterable[str], *, complete: bool) -> None:
        downloads = {(node or "", path) for path in paths}
        if complete:
            self.failed_downloads -= downloads
        else:
            self.failed_downloads |= downloads
