"""The owner ID with which a repository tags cloud resources: ``USER@HOST/HASH``.

The hash covers the machine ID and the storage location, so that ``gc`` in a copy of the storage directory
cannot delete the original's clusters. A file in the directory pins the ID, because names change.

Without a machine ID, which 2.0 never had on macOS, only the host name tells computers apart. Such an
*unbound* ID is therefore valid only on a host of that name, or after it has been adopted.
"""

from __future__ import annotations

import functools
import getpass
import hashlib
import logging
import os
import socket
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from elasticluster._util import host
from elasticluster._util.files import write_private
from elasticluster._util.hints import CommandLine
from elasticluster.exceptions import StateError, UsageError
from elasticluster.naming import printable

_PREFIX = ".owner-"

_log = logging.getLogger("elasticluster")


class Ownership:
    """The owner IDs of one storage location on this computer.

    Args:
        directory: where to pin the ID, if anywhere.
    """

    def __init__(self, place: str, directory: Path | None) -> None:
        self._place, self._directory = place, directory
        self._machine_id, self._host_name = host.read_machine_id(), socket.gethostname()
        self._hash, self._unbound_hash = self._digest(self._machine_id), self._digest("")
        self._own_hash = self._digest(self._machine_id or self._host_name)

    def find(self, list_stored: Callable[[], Iterable[str]]) -> str:
        """Return the current ID, and warn if an unbound one may belong to this computer too.

        Args:
            list_stored: yields the stored clusters' owners.
        """
        pinned, unbound = self._read(self._own_hash), self._read(self._unbound_hash)
        if not (pinned or unbound) and host.is_macos():  # the first releases pinned nothing
            found = [owner for owner in list_stored() if owner.endswith(f"/{self._unbound_hash}")]
            unbound = max(found, key=self._is_named_after_host, default="")
        owner = pinned or self._inherit(unbound) or f"{_get_user()}@{self._host_name}/{self._hash}"
        if unbound not in ("", owner):
            _warn_once(self._suggest_adoption(unbound))
        return owner

    def pin(self, owner: str) -> None:
        """Store the first ID that belongs to this computer and location."""
        if (path := self._locate(self._hash)) and owner.endswith(f"/{self._hash}"):
            with suppress(OSError, StateError):  # a full disk must not prevent `stop`; adoption still works
                if not path.exists():
                    write_private(path, f"{owner}\n".encode())

    def adopt(self, owner: str, *, dry_run: bool = False) -> None:
        if not (path := self._locate(self._own_hash)):
            raise UsageError(f"The repository in {self._place} has no directory in which to store an owner.")
        if not self._is_valid(owner):
            raise UsageError(
                f"'{printable(owner)}' is not a former owner of {self._place} on this computer. "
                "An owner cannot move to another computer or storage directory.",
                hint=f"To take over a single cluster or volume instead: {CommandLine('adopt', 'NAME')}, "
                f"or {CommandLine('volumes', '--adopt', 'NAME')}",
            )
        if not dry_run:
            write_private(path, f"{owner}\n".encode())

    def _inherit(self, unbound: str) -> str:
        """Return an unbound ID if it is this computer's, and bind it, so that a later copy cannot have it."""
        if not self._is_named_after_host(unbound):
            return ""
        if self._machine_id and self._directory:
            hashes = {path.name.removeprefix(_PREFIX) for path in self._directory.glob(f"{_PREFIX}*")}
            ours = {self._own_hash, self._unbound_hash, self._digest(self._host_name)}
            if unbound in map(self._read, hashes - ours):
                return ""
            with suppress(StateError):
                self.adopt(unbound)
        return unbound

    def _suggest_adoption(self, unbound: str) -> str:
        text = (
            f"This storage was used as {printable(unbound)}, which may be another computer, so that owner's "
            "volumes, images and orphaned clusters do not count as yours.\n"
            f"If it is this computer, adopt them: {CommandLine('adopt', '--owner', unbound)}"
        )
        if not (path := self._locate(self._unbound_hash)):
            return text
        remedy = f"delete {path}" if path.exists() else "this warning ends when you start a new cluster."
        return f"{text}\nOtherwise, {remedy}"

    def _is_named_after_host(self, owner: str) -> bool:
        return owner.endswith(f"@{self._host_name}/{self._unbound_hash}")

    def _is_valid(self, owner: str) -> bool:
        return owner.isprintable() and owner.endswith((f"/{self._hash}", f"/{self._unbound_hash}"))

    def _read(self, digest: str) -> str:
        with suppress(OSError, UnicodeDecodeError):
            if (path := self._locate(digest)) and self._is_valid(owner := path.read_text("utf-8").strip()):
                return owner
        return ""

    def _locate(self, digest: str) -> Path | None:
        return self._directory / f"{_PREFIX}{digest}" if self._directory else None

    def _digest(self, computer: str) -> str:
        return hashlib.sha256(f"{computer}{self._place}".encode(errors="surrogateescape")).hexdigest()[:8]


@functools.cache
def _warn_once(text: str) -> None:
    _log.warning("%s", text)


def _get_user() -> str:
    try:
        return getpass.getuser()
    except (KeyError, OSError):  # no entry in the user database, as in some containers
        return str(os.getuid())
