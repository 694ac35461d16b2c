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
from pathlib import Path
from typing import IO, Any, TypeAlias

from elasticluster._util.openssh import ENVIRONMENT, connection_options, destination
from elasticluster._util.remote import build_script_argv, encode_command
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.engine.progress.meter import Meter, format_files
from elasticluster.exceptions import ClusterError, ReadinessError, UnsupportedError, UsageError
from elasticluster.model import SshTarget
from elasticluster.naming import printable
from elasticluster.playbooks.limits.monitor import ACTIVE_FLAG
from elasticluster.playbooks.run import copier
from elasticluster.playbooks.run.copier import Missing
from elasticluster.playbooks.run.selection import Omissions, Selection
from elasticluster.playbooks.run.tree import Entry
from elasticluster.ssh.exclusions import IgnoreFiles, compile_patterns, report_omissions

_Listing: TypeAlias = Sequence[tuple[str, Entry]]
_Transfer: TypeAlias = Callable[[IO[bytes]], None]

_SETTINGS = {"ConnectTimeout": "10", "ServerAliveInterval": "15"}
_SSH_FAILED, _NOT_FOUND, _RSYNC_INCOMPLETE = 255, 127, 23
_GRACE_SECONDS = 5  # for rsync to save a partial file
_RESUME = "Once that is fixed, repeat the copy to resume it."
_PARTIAL_DIRECTORY = ".elasticluster-partial"
# Without --perms, a replaced file keeps its permissions.
_RSYNC_OPTIONS = (
    "--copy-links --executability --times --ignore-times --protect-args --no-human-readable --info=progress2 "
    f"--partial-dir={_PARTIAL_DIRECTORY}"
)


class Copier:
    """Copies files between the local host and one node. Relative paths on the node start in its home."""

    def __init__(self, target: SshTarget, known_hosts: str, listener: Listener) -> None:
        self._target, self._listener = target, listener
        self._ssh = ["ssh", *connection_options(target, known_hosts, _SETTINGS)]
        self._has_rsync = False

    def upload(self, sources: Sequence[str], target: str, exclude: Sequence[str] = ()) -> None:
        selection = Selection(compile_patterns(exclude), IgnoreFiles())
        for source in sources:
            if not os.path.lexists(source):
                raise UsageError(f"Cannot copy {source}: No such file or directory.")
        with self._translate_errors():
            try:
                listing = copier.list_sources(sources, selection)
            except OSError:
                self._has_rsync = copier.has_rsync()
                raise
            report_omissions(selection.omissions, self._listener)
            args = {"destination": _strip_home(target), "single": copier.is_single_file(sources)}
            reply = self._request("prepare", {**args, "entries": [entry for _, entry in listing]})
            self._report_replaced_links(reply["links"])
            self._transfer(listing, [*map(Missing._make, reply["missing"])], upload=True)

    def download(self, sources: Sequence[str], target: str, exclude: Sequence[str] = ()) -> None:
        args = {"sources": [*map(_strip_home, sources)], "rules": compile_patterns(exclude)}
        with self._translate_errors():
            reply = self._request("list", args)
            listing = [(base, Entry(*entry)) for base, entry in reply["listing"]]
            entries = [entry for _, entry in listing]
            self._validate(entries)
            report_omissions(Omissions(*reply["omissions"]), self._listener)
            links = copier.find_links_in_the_way(target, entries)
            missing = copier.prepare(target, entries, single=reply["single"])
            self._report_replaced_links(links)
            self._transfer(listing, missing, upload=False)

    def _report_replaced_links(self, links: Mapping[str, str]) -> None:
        for path, target in links.items():
            text = (
                f"Replaced the link {path} with a directory; its target, {target}, is unchanged. "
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

    def _transfer(self, listing: _Listing, missing: Sequence[Missing], *, upload: bool) -> None:
        if not missing:
            has_files = any(stat.S_ISREG(entry.mode) for _, entry in listing)
            self._listener(
                Notice("All files are up to date." if has_files else "There are no files to copy.")
            )
            return
        listing = [listing[file.position] for file in missing]
        total = sum(entry.size for _, entry in listing) - sum(file.offset for file in missing)
        verb = "Uploading" if upload else "Downloading"
        self._listener(Notice(f"{verb} {format_files(len(missing), total)} …"))
        with Meter(total, self._listener) as meter:
            if paths := self._choose_rsync_paths(listing, missing, upload=upload):
                self._run_rsync(paths, listing, meter)
                return
            pairs = [*zip(listing, missing, strict=True)]
            ranges = [(f"{base}/{entry.path}", file.offset, entry.size) for (base, entry), file in pairs]
            files = [(file.target, file.offset, entry) for (_, entry), file in pairs]
            if upload:
                self._request(
                    "receive", {"files": files}, write=lambda s: copier.send(ranges, meter.watch(s))
                )
            else:
                self._request(
                    "send", {"ranges": ranges}, read=lambda s: copier.receive(files, meter.watch(s))
                )

    def _choose_rsync_paths(
        self, listing: _Listing, missing: Sequence[Missing], *, upload: bool
    ) -> list[str]:
        """Return rsync's final arguments, or an empty list if it cannot do this transfer."""
        if not self._has_rsync or any(file.offset for file in missing):
            return []
        (base, entry), target = listing[0], missing[0].target
        if len(missing) == 1:  # it may be renamed
            options, source = [], str(Path("/", base, entry.path))
        else:
            options, source = ["--files-from=-", "--from0", "--no-implied-dirs"], "/"
            target = target.removesuffix(entry.path)
        if re.search(r"[*?[\\]", target if upload else source):  # rsync would expand it
            return []
        host = f"[{self._target.host}]" if ":" in self._target.host else self._target.host
        node = f"{self._target.user}@{host}:"
        return [*options, "--", *((source, node + target) if upload else (node + source, target))]

    def _run_rsync(self, paths: Sequence[str], listing: _Listing, meter: Meter) -> None:
        shell = " ".join("'" + word.replace("'", "''") + "'" for word in self._ssh)  # rsync's own quoting
        command = ["rsync", *_RSYNC_OPTIONS.split(), "--rsh", shell, *paths]
        with tempfile.TemporaryFile() as names, tempfile.TemporaryFile() as errors:
            names.writelines(os.fsencode(f"{base}/./{entry.path}\0") for base, entry in listing)
            names.seek(0)
            with _start(command, names, errors) as process:
                while output := process.stdout.read1():
                    if counts := re.findall(rb"\r *(\d+) +\d+%", output):
                        meter.update(int(counts[-1]))
                if status := process.wait():
                    raise _create_error(f"The copy failed: {_read_errors(errors)}", status, _RESUME)

    def _request(
        self, verb: str, args: object, *, write: _Transfer | None = None, read: _Transfer | None = None
    ) -> Any:
        """Send one request and return the reply. `write` and `read` transfer the data that follows each."""
        script = ["/bin/sh", "-c", 'exec "$@" "$(umask)"', "sh", *build_script_argv(Path(copier.__file__))]
        command = [*self._ssh, destination(self._target), encode_command(script), ACTIVE_FLAG]
        with tempfile.TemporaryFile() as errors, _start(command, subprocess.PIPE, errors) as process:
            with contextlib.suppress(BrokenPipeError), process.stdin:  # the exit status explains it
                process.stdin.write(json.dumps([verb, args]).encode() + b"\n")
                if write:
                    write(process.stdin)
            reply = None
            for line in process.stdout:  # the login shell may print first
                if line.startswith(copier.REPLY) and line.endswith(b"\n"):
                    with contextlib.suppress(EOFError):
                        if read:
                            read(process.stdout)
                        reply = json.loads(line.removeprefix(copier.REPLY))
                    break
            process.stdout.read()
            status, reason = process.wait(), _read_errors(errors)
        if reply and reply.get("rsync"):
            self._has_rsync = copier.has_rsync()
        if status or reply is None:
            raise self._explain(status, reason or f"exit status {status}", begun=bool(write or read))
        return reply

    def _explain(self, status: int, reason: str, *, begun: bool) -> Exception:
        node = self._target.name
        if status == _SSH_FAILED and begun:
            return _create_error(f"Lost the connection to {node}: {reason}", status, _RESUME)
        if status == _SSH_FAILED:
            return ReadinessError(f"Cannot connect to {node}: {reason}")
        hint = "Copying needs Python 3 on the node, which `setup` installs." if status == _NOT_FOUND else ""
        return _create_error(f"The copy failed on {node}: {reason}", self._get_exit_code(), hint)

    def _get_exit_code(self) -> int:
        return _RSYNC_INCOMPLETE if self._has_rsync else 1

    @contextlib.contextmanager
    def _translate_errors(self) -> Iterator[None]:
        try:
            yield
        except OSError as error:
            reason = printable(copier.describe_error(error))
            raise _create_error(f"The copy failed: {reason}", self._get_exit_code()) from error


def _create_error(message: str, exit_code: int, hint: str = "") -> ClusterError:
    error = ClusterError(message, hint=hint)
    error.exit_code = exit_code if exit_code > 0 else 1
    return error


def _strip_home(path: str) -> str:
    return re.sub(r"^~(/+|$)", "", path) or "."


def _read_errors(file: IO[bytes]) -> str:
    file.seek(0)
    return "\n".join(map(printable, file.read().decode(errors="replace").strip().splitlines()[-10:]))


@contextlib.contextmanager
def _start(command: Sequence[str], stdin: IO[bytes] | int, stderr: IO[bytes]) -> Iterator[Any]:
    """Start a process in our own process group, so that OpenSSH can prompt for a passphrase."""
    environment = {**os.environ, **ENVIRONMENT}
    try:
        process = subprocess.Popen(
            command, stdin=stdin, stdout=subprocess.PIPE, stderr=stderr, env=environment
        )
    except FileNotFoundError as error:
        raise UnsupportedError(
            f"Cannot start the copy: {error}.", hint="Install the OpenSSH client."
        ) from error
    with process:
        try:
            yield process
        finally:
            process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(_GRACE_SECONDS)
