"""Copy files to and from a node. File contents go through rsync if both ends have it."""

from __future__ import annotations

import contextlib
import json
import os
import re
import stat
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import IO, Any, NamedTuple, NotRequired, TypeAlias, TypedDict, TypeVar

from elasticluster._util.openssh import ENVIRONMENT
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import Line, decode_reply, reject_reply
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.engine.progress.meter import Meter, format_files
from elasticluster.exceptions import ClusterError, UsageError
from elasticluster.model import SshTarget
from elasticluster.naming import printable
from elasticluster.playbooks.run import copier
from elasticluster.playbooks.run.copier import Target
from elasticluster.playbooks.run.selection import Omissions, Rule, Selection
from elasticluster.playbooks.run.sources import Listing, list_sources
from elasticluster.playbooks.run.spelling import Expander, SpellingError
from elasticluster.playbooks.run.tree import Entry, hash_files, send_files
from elasticluster.ssh.entries import CheckedEntry
from elasticluster.ssh.errors import RemoteError
from elasticluster.ssh.exclusions import (
    IgnoreFiles,
    compile_patterns,
    format_failures,
    report_changes,
    report_omissions,
)
from elasticluster.ssh.runner import Runner, Session

T = TypeVar("T")
_Transfer: TypeAlias = Callable[[IO[bytes]], object]

_SILENCE = 900  # seconds; listing a large tree or opening a file in a bucket can take minutes
_SLOWEST_HASHING = 10**6  # bytes per second
_MAX_REPLY = 2**30  # bytes; a listing takes about 200 for each file
_SSH_FAILED, _NOT_FOUND, _RSYNC_INCOMPLETE, _RSYNC_VANISHED = 255, 127, 23, 24
_PASSES = 2  # the second copies what changed during the first
_SLOW_COMPARISON = 10**8  # bytes
_GRACE_SECONDS = 5  # for rsync to save a partial file
_REQUEST = "the copy's `{}` request"
_RESUME = "Once that is fixed, repeat the copy to resume it."
_ESCAPE = "To use a special character in a name, put a backslash before it."
_PARTIAL_DIRECTORY = ".elasticluster-partial"
# Without --perms, a replaced file keeps its permissions.
_RSYNC_OPTIONS = (
    "--copy-links --executability --times --ignore-times --protect-args --no-human-readable --info=progress2 "
    f"--partial-dir={_PARTIAL_DIRECTORY} --timeout={_SILENCE}"
)


class _File(NamedTuple):
    """A file to copy. Its entry's path is relative to `base`."""

    base: str
    entry: Entry
    target: Target

    @property
    def source(self) -> str:
        return str(Path("/", self.base, self.entry.path))


class _Reply(TypedDict):
    """The fields that any reply may have. A request that fails has no others."""

    rsync: NotRequired[bool]
    rejected: NotRequired[Line]


class _Listed(TypedDict):
    listing: list[tuple[str, CheckedEntry]]
    omissions: Omissions
    single: bool


class _Prepared(TypedDict):
    targets: list[Target]
    links: dict[str, str]


class _Hashed(TypedDict):
    digests: list[str]


class _Received(TypedDict):
    skipped: dict[str, Line]


class Copier:
    """Copies files to one node, or from it. Relative paths on the node start in its home."""

    def __init__(self, runner: Runner, target: SshTarget, listener: Listener, *, upload: bool) -> None:
        self._runner, self._target, self._listener, self._upload = runner, target, listener, upload
        self._has_rsync = self._rsync_skipped_files = self._has_transferred = False

    def copy(self, sources: Sequence[str], target: str, exclude: Sequence[str] = ()) -> bool:
        """Copy the sources. Return False, after a warning, if the copy may lack something that exists."""
        with self._translate_errors():
            if self._upload:
                check_local_sources(sources)
                list_entries = partial(self._list_local, sources, compile_patterns(exclude), IgnoreFiles())
            else:
                list_entries = partial(self._list_remote, sources, compile_patterns(exclude))
                target = Expander(os.environ).expand_destination(target)
            return self._copy_until_settled(list_entries, target)

    def _copy_until_settled(self, list_entries: Callable[..., Listing], target: str) -> bool:
        """Copy, and list the sources again to find out whether they changed meanwhile."""
        first = listing = list_entries(missing_ok=False)
        report_omissions(first.omissions, self._listener)
        pending, skipped = first.entries, dict.fromkeys(first.omissions.vanished, "")
        done: set[Entry] = set()
        for _ in range(_PASSES):
            skips = self._copy_entries(_add_aliases(pending, listing), target, single=first.single)
            done.update(entry for entry in pending if entry.path not in skips)
            skipped.update(skips)
            if self._has_transferred or skipped:
                listing = list_entries(missing_ok=not skipped)  # a source may have moved with uncopied files
            if not (pending := {entry: base for entry, base in listing.entries.items() if entry not in done}):
                break
        return self._report(listing, {entry.path: base for entry, base in pending.items()}, skipped)

    def _report(self, listing: Listing, pending: Mapping[str, str], skipped: Mapping[str, str]) -> bool:
        """Report how the copy differs from the last listing, whose `pending` paths it lacks."""
        omissions = listing.omissions
        changing = [*(path for path in pending if not skipped.get(path)), *omissions.vanished]
        remaining = {*(entry.path for entry in listing.entries), *changing}
        vanished = [path for path, reason in skipped.items() if not (reason or path in remaining)]
        report_changes(vanished, changing, self._listener)
        failed = {f"{base}/{path}": skipped[path] for path, base in pending.items() if skipped.get(path)}
        unsearched = dict.fromkeys(omissions.inaccessible, "files behind it may be missing")
        if failures := {**omissions.unreadable, **unsearched, **failed}:
            raise _create_error(
                f"The copy is incomplete. Cannot read {format_failures(failures)}",
                self._get_exit_code(),
                "The other files were copied. Fix or exclude these, and repeat the copy.",
            )
        if not (self._has_transferred or changing):
            has_files = any(stat.S_ISREG(entry.mode) for entry in listing.entries)
            text = "All files are up to date." if has_files else "There are no files to copy."
            self._listener(Notice(text))
        return not changing

    def _list_local(
        self, sources: Sequence[str], rules: Sequence[Rule], ignore_files: IgnoreFiles, *, missing_ok: bool
    ) -> Listing:
        try:
            return list_sources(
                sources, Selection(rules, ignore_files), Expander(os.environ), missing_ok=missing_ok
            )
        except OSError:
            self._has_rsync = copier.has_rsync()
            raise

    def _list_remote(self, sources: Sequence[str], rules: Sequence[Rule], *, missing_ok: bool) -> Listing:
        args = {"sources": [*map(_strip_home, sources)], "rules": rules, "missing_ok": missing_ok}
        reply = self._request(_Listed, "list", args)
        entries = {entry: base for base, entry in reply["listing"]}
        self._validate([*entries])
        return Listing(entries, reply["omissions"], reply["single"])

    def _copy_entries(self, bases: Mapping[Entry, str], target: str, *, single: bool) -> dict[str, str]:
        """Copy the entries that the receiver lacks. Return the skipped ones, as `copier.receive` does."""
        entries = [*bases]
        if self._upload:
            args = {"destination": _strip_home(target), "entries": entries, "single": single}
            reply = self._request(_Prepared, "prepare", args)
            targets, links = reply["targets"], reply["links"]
            for position, offset in ((file.position, file.offset) for file in targets):
                if not (0 <= position < len(entries) and 0 <= offset <= entries[position].size):
                    raise self._reject("prepare", "a position or an offset is out of range")
        else:
            targets, links = copier.prepare(target, entries, single=single)
        self._report_replaced_links(links, {file.path for file in targets})
        files = [_File(bases[entries[file.position]], entries[file.position], file) for file in targets]
        if not (missing := self._find_missing(files)):
            return {}
        self._has_transferred = True
        total = sum(file.entry.size - file.target.offset for file in missing)
        verb = "Uploading" if self._upload else "Downloading"
        self._listener(Notice(f"{verb} {format_files(len(missing), total)} …"))
        with Meter(total, self._listener) as meter:
            if not (paths := self._choose_rsync_paths(missing)):
                return self._stream(missing, meter)
            if self._run_rsync(paths, missing, meter):
                return {}
        self._rsync_skipped_files = True  # only its messages say which, and why
        return self._copy_entries({file.entry: file.base for file in missing}, target, single=single)

    def _find_missing(self, files: Sequence[_File]) -> list[_File]:
        """Return the files to transfer. Bytes that the receiver holds count only if their digest matches."""
        held, different = [file for file in files if file.target.offset], set()
        if held:
            if (total := sum(file.target.offset for file in held)) > _SLOW_COMPARISON:
                self._listener(Notice(f"Comparing {format_files(len(held), total)} …"))
            sources = [(file.source, file.target.offset) for file in held]
            targets = [(file.target.held, file.target.offset) for file in held]
            local, remote = (sources, targets) if self._upload else (targets, sources)
            ours: list[str] = []
            reply = self._request(
                _Hashed,
                "hash",
                {"files": remote},
                write=lambda _: ours.extend(hash_files(local)),
                silence=_SILENCE + total // _SLOWEST_HASHING,
            )
            if len(reply["digests"]) != len(held):
                raise self._reject("hash", f"expected {len(held)} digests")
            digests = zip(held, ours, reply["digests"], strict=True)
            different = {file for file, digest, other in digests if not digest or digest != other}
        return [
            file._replace(target=file.target._replace(offset=0)) if file in different else file
            for file in files
            if file in different or file.target.held != file.target.path
        ]

    def _report_replaced_links(self, links: Mapping[str, str], files: set[str]) -> None:
        for path, target in links.items():
            kind = "file" if path in files else "directory"
            text = (
                f"Replaced the link {path} with a {kind}; its target, {target}, is unchanged. "
                "To copy through a link, name it as the destination."
            )
            self._listener(Warned(printable(text)))

    def _validate(self, entries: Sequence[Entry]) -> None:
        """Reject a listing that could write outside the destination."""
        directories = {""}
        for entry in entries:
            parent, _, name = entry.path.rpartition("/")
            misleads_rsync = entry.link and name.casefold() == _PARTIAL_DIRECTORY  # 3.2 writes through it
            if parent not in directories or name in ("", ".", "..") or entry.path[0] == "/" or misleads_rsync:
                raise ClusterError(f"{self._target.name} listed an invalid path: {entry.path!r}")
            if stat.S_ISDIR(entry.mode):
                directories.add(entry.path)

    def _stream(self, files: Sequence[_File], meter: Meter) -> dict[str, str]:
        ranges = [(file.source, file.target.offset, file.entry.size) for file in files]
        pairs = [(file.target, file.entry) for file in files]
        if self._upload:
            reply = self._request(
                _Received, "receive", {"files": pairs}, write=lambda s: send_files(ranges, meter.watch(s))
            )
            return reply["skipped"]
        skipped: dict[str, str] = {}
        self._request(
            _Reply,
            "send",
            {"ranges": ranges},
            read=lambda s: skipped.update(copier.receive(pairs, meter.watch(s))),
        )
        return skipped

    def _choose_rsync_paths(self, files: Sequence[_File]) -> list[str]:
        """Return rsync's final arguments, or an empty list if it cannot do this transfer."""
        resumes = any(target.held not in ("", target.path) for _, _, target in files)
        changes_mode = any(target.mode != entry.mode & 0o777 for _, entry, target in files)
        if resumes or changes_mode or not self._has_rsync or self._rsync_skipped_files:
            return []
        upload, target = self._upload, files[0].target.path
        if len(files) == 1:  # it may be renamed
            options, source = [], files[0].source
        else:
            options, source = ["--files-from=-", "--from0", "--no-implied-dirs"], "/"
            target = target.removesuffix(files[0].entry.path)
        if re.search(r"[*?[\\]", target if upload else source):  # rsync would expand it
            return []
        host = f"[{self._target.host}]" if ":" in self._target.host else self._target.host
        node = f"{self._target.user}@{host}:"
        return [*options, "--", *((source, node + target) if upload else (node + source, target))]

    def _run_rsync(self, paths: Sequence[str], files: Sequence[_File], meter: Meter) -> bool:
        """Return whether rsync copied every file."""
        with (
            self._runner.connect(self._target) as master,
            tempfile.TemporaryFile() as names,
            tempfile.TemporaryFile() as errors,
        ):
            words = ("'" + word.replace("'", "''") + "'" for word in master.build_client_argv())
            command = ["rsync", *_RSYNC_OPTIONS.split(), "--rsh", " ".join(words), *paths]  # its own quoting
            names.writelines(os.fsencode(f"{base}/./{entry.path}\0") for base, entry, _ in files)
            names.seek(0)
            with _start(command, names, errors) as process:
                while output := process.stdout.read1():
                    if counts := re.findall(rb"\r *(\d+) +\d+%", output):
                        meter.update(int(counts[-1]))
                if (status := process.wait()) not in (0, _RSYNC_INCOMPLETE, _RSYNC_VANISHED):
                    errors.seek(0)
                    reason = _format_errors(errors.read().decode(errors="replace"))
                    raise _create_error(f"The copy failed: {reason}", status, _RESUME)
        return not status

    def _request(
        self,
        kind: type[T],
        verb: str,
        args: object,
        *,
        write: _Transfer | None = None,
        read: _Transfer | None = None,
        silence: float = _SILENCE,
    ) -> T:
        """Send one request and return the reply. `write` and `read` transfer the data that follows each."""
        node, request = self._target.name, _REQUEST.format(verb)
        script = ["/bin/sh", "-c", 'exec "$@" "$(umask)"', "sh", *build_script_argv(Path(copier.__file__))]
        command = RemoteCommand(script, active=True)
        with self._runner.open(self._target, command, silence=silence, limit=None) as session:
            try:
                line = _converse(session, json.dumps([verb, args]).encode(), write, read)
                status = session.wait()
            except RemoteError as error:
                message = f"The copy was interrupted on {node}: {error.reason}"
                raise _create_error(message, _SSH_FAILED, _RESUME) from error
            reason = _format_errors(session.stderr) or f"exit status {status}"
        common = decode_reply(_Reply, line or b"{}", node=node, request=request, limit=_MAX_REPLY)
        if common.get("rsync"):
            self._has_rsync = copier.has_rsync()
        if status or not line:
            hint = "Copying needs Python 3 on the node, which `setup` installs." * (status == _NOT_FOUND)
            raise _create_error(f"The copy failed on {node}: {reason}", self._get_exit_code(), hint)
        if rejected := common.get("rejected"):
            hint = f"Of the node's variables, only ${', $'.join(copier.VARIABLES)} are expanded. {_ESCAPE}"
            raise UsageError(rejected, hint=hint if "$" in rejected else _ESCAPE)
        return decode_reply(kind, line, node=node, request=request, limit=_MAX_REPLY)

    def _reject(self, verb: str, problem: str) -> Exception:
        return reject_reply(problem, node=self._target.name, request=_REQUEST.format(verb))

    def _get_exit_code(self) -> int:
        return _RSYNC_INCOMPLETE if self._has_rsync else 1

    @contextlib.contextmanager
    def _translate_errors(self) -> Iterator[None]:
        try:
            with reject_bad_spelling():
                yield
        except OSError as error:
            reason = printable(copier.describe_error(error))
            raise _create_error(f"The copy failed: {reason}", self._get_exit_code()) from error


def _add_aliases(pending: Mapping[Entry, str], listing: Listing) -> Mapping[Entry, str]:
    """Add the copied entries that a pending one might replace, so that the receiver can reject it."""
    if len(pending) == len(listing.entries):
        return pending
    paths = {copier.fold_path(entry.path) for entry in pending}
    return {entry: base for entry, base in listing.entries.items() if copier.fold_path(entry.path) in paths}


def check_local_sources(sources: Sequence[str]) -> None:
    """Raise UsageError unless every source exists or has a match."""
    with reject_bad_spelling():
        for source in sources:
            for path, is_match in Expander(os.environ).expand(source):
                if not (is_match or os.path.lexists(path)):
                    raise UsageError(printable(f"Cannot copy {path}: No such file or directory."))


@contextlib.contextmanager
def reject_bad_spelling() -> Iterator[None]:
    try:
        yield
    except SpellingError as error:
        raise UsageError(printable(str(error)), hint=_ESCAPE) from error


def _create_error(message: str, exit_code: int, hint: str = "") -> ClusterError:
    error = ClusterError(message, hint=hint)
    error.exit_code = exit_code if exit_code > 0 else 1
    return error


def _strip_home(path: str) -> str:
    """Make a path relative to the node's home, even if that contains a directory named ``~`` or ``$HOME``."""
    return re.sub(r"^(~|\$HOME|\$\{HOME\})(/+|\Z)", "./", path) or "."


def _converse(session: Session, request: bytes, write: _Transfer | None, read: _Transfer | None) -> bytes:
    """Return the reply, or nothing if it or its data is incomplete. The exit status then explains why."""
    with contextlib.suppress(BrokenPipeError), session.stdin:
        session.stdin.write(request + b"\n")
        if write:
            session.stdin.flush()  # the node works meanwhile
            write(session.stdin)
    room = _MAX_REPLY
    while line := session.stdout.readline(room):  # the login shell may print first
        if line.startswith(copier.REPLY) and line.endswith(b"\n"):
            with contextlib.suppress(EOFError):
                if read:
                    read(session.stdout)
                return line.removeprefix(copier.REPLY)
            break
        room -= len(line)
    return b""


def _format_errors(text: str) -> str:
    return "\n".join(map(printable, text.strip().splitlines()[-10:]))


@contextlib.contextmanager
def _start(command: Sequence[str], stdin: IO[bytes], stderr: IO[bytes]) -> Iterator[Any]:
    """Start a process in our own process group, so that Ctrl-C reaches it."""
    environment = {**os.environ, **ENVIRONMENT}
    process = subprocess.Popen(command, stdin=stdin, stdout=subprocess.PIPE, stderr=stderr, env=environment)
    with process:
        try:
            yield process
        finally:
            process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(_GRACE_SECONDS)
