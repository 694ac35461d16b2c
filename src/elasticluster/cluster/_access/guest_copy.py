"""Hand out files to each guest, and collect files from each guest."""

from __future__ import annotations

import collections
import contextlib
import functools
import os
import shlex
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING, Annotated, NotRequired, TypeAlias, TypedDict, TypeVar

from elasticluster._util.hints import CommandLine
from elasticluster._util.remote import RemoteCommand, isolate
from elasticluster._util.replies import decode_reply
from elasticluster.cluster._access.accounts import has_unapplied_edit
from elasticluster.cluster._access.copy import check_paths, require_exact
from elasticluster.cluster._core.handle import Handle
from elasticluster.engine.events import Event, Listener, Notice, Warned
from elasticluster.exceptions import ClusterError, UsageError
from elasticluster.model import SshTarget
from elasticluster.naming import printable

if TYPE_CHECKING:
    from elasticluster.ssh.copy import Copier
    from elasticluster.ssh.copy_connection import Connection

_Path: TypeAlias = str | os.PathLike[str]
_CopierT = TypeVar("_CopierT", bound="Copier")

_ACCOUNTS = "/home/.elasticluster/accounts.json"  # written by roles/common/files/guests.py
_TIMEOUT = 60  # seconds
_PARALLEL_COPIES = 4
_PROGRESS_INTERVAL = 5  # seconds


@dataclass(frozen=True, slots=True, kw_only=True)
class GuestCopy:
    """The outcome of a copy to or from each guest. Guests are given by their account names.

    Attributes:
        copied: those who got something new, or whose files were collected.
        skipped: those who got nothing new, or had nothing to collect.
        kept: after an upload, the paths where a guest's own version kept out the new one, by guest.
        untouched: after a download, those whose files are all as they were handed out.
        missing: after a download, the sources that a guest in `copied` lacks, by guest.
        numbered: after a download, where the files went that differ from your copies, by guest.
        is_exact: always true, because a copy fails if files keep changing.
    """

    copied: tuple[str, ...]
    skipped: tuple[str, ...]
    kept: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    untouched: tuple[str, ...] = ()
    missing: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    numbered: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    is_exact: bool = True


def _check_account(name: str) -> str:
    if not name[:1].isalnum() or "/" in name or printable(name) != name or name == "root":
        raise ValueError("expected a guest's account name")
    return name


class _Guests(TypedDict):
    current: dict[Annotated[str, _check_account], int]


class _Accounts(TypedDict):
    cluster: NotRequired[str]
    guests: NotRequired[_Guests]


def upload_to_guests(
    handle: Handle,
    sources: _Path | Sequence[_Path],
    destination: _Path,
    *,
    host: SshTarget,
    exclude: str | Sequence[str] = (),
) -> GuestCopy:
    """Copy files into each guest's home, except over the guest's own work, and report who got what.

    Raises:
        UsageError: a path is invalid, or the cluster has no guests.
        ClusterError: the copy failed for some guests. The others got their files.
    """
    from elasticluster.cluster._access.guest_files import GuestUpload, hash_source, is_collected
    from elasticluster.cluster._access.secrets import find_secrets
    from elasticluster.ssh.copy import check_local_sources, report_secrets
    from elasticluster.ssh.exclusions import report_paths

    paths, target = check_paths(sources, destination, upload=True)
    check_local_sources(paths)
    _check_trailing_slashes(paths, target)
    if collected := next((path for path in paths if is_collected(str(Path(path).absolute()))), None):
        raise UsageError(
            printable(f"'{collected}' holds work that you have collected, which every guest would get."),
            hint="Name only the assignment's files. To share this work, copy it to another directory first.",
        )
    name = PurePosixPath(target).name
    if name and "." not in name and name != PurePosixPath(paths[0]).name:
        target = f"{target.rstrip('/')}/"  # a guest who lacks the directory must not get a file of that name
    get_digest, secrets = functools.cache(hash_source), find_secrets(handle)

    def create(guest: str, connection: Connection, listener: Listener) -> GuestUpload:
        copier = GuestUpload(connection, listener, upload=True, user=guest)
        copier.get_digest, copier.secrets = get_digest, secrets
        return copier

    batch = _Batch(handle, host, "Copying to")
    done = batch.run(create, lambda _, copier: copier.copy(paths, target, exclude))
    result = GuestCopy(
        copied=tuple(guest for guest in done if done[guest].has_news),
        skipped=tuple(guest for guest in done if not done[guest].has_news),
        kept={guest: tuple(sorted(done[guest].kept)) for guest in done if done[guest].kept},
    )
    excluded = sorted({path for copier in done.values() for path in copier.excluded})
    report_paths(Notice, "Excluded", excluded, handle.listener)
    left_out = {path: kind for copier in done.values() for path, kind in copier.left_out.items()}
    report_secrets(left_out, handle.listener)
    batch.report(Notice, "Received files", result.copied)
    batch.report(Notice, "Got nothing new", result.skipped)
    for path, guests in _invert(result.kept).items():
        batch.report(Warned, f"Kept their own {path}, and did not get yours", guests)
    batch.raise_failures()
    return result


def _check_trailing_slashes(sources: Sequence[str], target: str) -> None:
    """Shells add the slash when they complete a name, and no command takes scattered files back."""
    if str(PurePosixPath(target)) not in (".", "~", "$HOME", "${HOME}"):
        return
    for source in sources:
        if source.endswith("/") and (path := source.rstrip("/")).rpartition("/")[2] not in ("", ".", ".."):
            raise UsageError(
                printable(
                    f"'{source}' ends with a slash, which would scatter its files in each guest's home."
                ),
                hint=printable(
                    f"To hand out the directory, write {shlex.quote(path)}. "
                    f"For only its contents, write {shlex.quote(f'{path}/.')}"
                ),
            )


def download_from_guests(
    handle: Handle,
    sources: _Path | Sequence[_Path],
    destination: _Path,
    *,
    host: SshTarget,
    exclude: str | Sequence[str] = (),
) -> GuestCopy:
    """Copy each guest's files into ``destination/GUEST``, replacing nothing, and report who has none.

    Raises:
        UsageError: a path is invalid, or the cluster has no guests.
        ClusterError: no guest has such files, or the copy failed for some. The others' files were copied.
    """
    from elasticluster.cluster._access.guest_files import GuestDownload

    paths, target = check_paths(sources, destination, upload=False)
    batch = _Batch(handle, host, "Copying from")
    done = batch.run(
        lambda guest, connection, listener: GuestDownload(connection, listener, upload=False, user=guest),
        lambda guest, copier: copier.copy(paths, f"{target}/{guest}/", exclude),
    )
    copied = {guest: copier for guest, copier in done.items() if copier.has_files}
    result = GuestCopy(
        copied=tuple(copied),
        skipped=tuple(guest for guest in done if guest not in copied),
        untouched=tuple(guest for guest in copied if copied[guest].is_untouched),
        missing={guest: copied[guest].missing for guest in copied if copied[guest].missing},
        numbered={guest: copied[guest].numbered for guest in copied if copied[guest].numbered},
    )
    batch.report(Notice, "Collected", result.copied)
    for path, guests in _invert(result.numbered).items():
        if not any(name.startswith(".") for name in PurePosixPath(path).parent.parts):  # as for checkpoints
            batch.report(Warned, f"Saved as {path}, because your copy differs", guests)
    batch.report(Warned, "Changed nothing that was handed out", result.untouched)
    for path, guests in _invert(result.missing).items():
        batch.report(Warned, f"Had no {path}", guests)
    batch.report(Warned, "Had nothing to collect", result.skipped)
    batch.raise_failures()
    if not copied:
        raise ClusterError(
            printable(f"No guest has any files in {', '.join(path or '~' for path in paths)}."),
            hint="Check the path, which starts in each guest's home directory.",
        )
    return result


def _list_guests(handle: Handle, host: SshTarget) -> list[str]:
    """Return the accounts of the current guests. Only the nodes know them."""
    command = RemoteCommand(
        isolate(["sh", "-c", 'if [ -e "$0" ]; then cat "$0"; else echo {}; fi', _ACCOUNTS])
    )
    text = handle.runner.output(host, command, _TIMEOUT)
    accounts = decode_reply(_Accounts, text, node=host.name, request="the request for the guests")
    is_ours = accounts.get("cluster") == handle.record.uuid and "guests" in accounts
    setup = CommandLine("setup", handle.name)
    if not (is_ours and accounts["guests"]["current"]):
        raise UsageError(
            f"Cluster '{handle.name}' has no guests on {host.name}.",
            hint=f"Set `common_guests` to a roster or a count, and run: {setup}",
        )
    if has_unapplied_edit(handle, "common_guests"):
        handle.listener(Warned(f"Changes to the guests are not applied yet. To apply them: {setup}"))
    return sorted(accounts["guests"]["current"])


class _Batch:
    """Runs one copy for each guest. A guest's failure does not stop the others' copies."""

    def __init__(self, handle: Handle, host: SshTarget, action: str) -> None:
        guests = _list_guests(handle, host)
        self._runner, self._host = handle.runner, host
        self._is_exact = True
        self._listener, self._guests, self._action = handle.listener, guests, action
        self._warnings: dict[str, list[str]] = {guest: [] for guest in guests}
        self._failures: dict[str, list[str]] = {}

    def run(
        self, create: Callable[[str, Connection, Listener], _CopierT], copy: Callable[[str, _CopierT], bool]
    ) -> dict[str, _CopierT]:
        """Return the copiers that succeeded, by guest. Each thread has one process on the node."""
        from elasticluster.ssh.copy_connection import Connection

        count, waiting = len(self._guests), collections.deque(self._guests)
        copiers: dict[str, _CopierT] = {}

        def work(connection: Connection) -> None:
            with contextlib.closing(connection):
                while guest := _take(waiting):
                    copier = create(guest, connection, functools.partial(self._note, guest))
                    try:
                        if not copy(guest, copier):
                            self._is_exact = False
                        copiers[guest] = copier
                    except ClusterError as error:
                        self._failures[guest] = [error.message]

        self._listener(Notice(f"{self._action} {count:,} guest{'s' * (count != 1)} …"))
        connections = [Connection(self._runner, self._host) for _ in range(min(_PARALLEL_COPIES, count))]
        pool = ThreadPoolExecutor(len(connections))
        try:
            running = {pool.submit(work, connection) for connection in connections}
            while running:
                ended, running = wait(running, _PROGRESS_INTERVAL, FIRST_EXCEPTION)
                for future in ended:
                    future.result()
                if running:
                    self._listener(
                        Notice(f"Finished {len(copiers) + len(self._failures):,} of {count:,} guests …")
                    )
        finally:
            waiting.clear()
            for connection in connections:
                connection.cancel()
            pool.shutdown(wait=False)
        for text, guests in _invert(self._warnings).items():
            self._listener(Warned(text if len(guests) == count else f"{', '.join(guests)}: {text}"))
        return dict(sorted(copiers.items()))

    def report(self, event: type[Notice | Warned], text: str, guests: Sequence[str]) -> None:
        """Name all of `guests`, however many there are."""
        if guests:
            line = f"{text} ({len(guests)} of {len(self._guests)}): {', '.join(guests)}"
            self._listener(event(printable(line)))

    def raise_failures(self) -> None:
        if failures := dict(sorted(self._failures.items())):
            lines = (f"{', '.join(guests)}: {text}" for text, guests in _invert(failures).items())
            heading = f"The copy failed for {len(self._failures)} of {len(self._guests)} guests."
            raise ClusterError("\n".join([heading, *lines]), hint="Once that is fixed, repeat the copy.")
        require_exact(is_exact=self._is_exact)

    def _note(self, guest: str, event: Event) -> None:
        if isinstance(event, Warned):
            self._warnings[guest].append(event.text)


def _take(guests: collections.deque[str]) -> str:
    try:
        return guests.popleft()
    except IndexError:  # checking first would race with the other threads
        return ""


def _invert(by_guest: Mapping[str, Iterable[str]]) -> dict[str, list[str]]:
    guests: dict[str, list[str]] = {}
    for guest, texts in by_guest.items():
        for text in dict.fromkeys(texts):
            guests.setdefault(text, []).append(guest)
    return guests
