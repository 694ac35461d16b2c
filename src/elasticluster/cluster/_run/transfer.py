"""Upload a run's input and fetch its results. Both resume after an interruption, and neither needs rsync."""

from __future__ import annotations

import filecmp
import os
import shlex
import shutil
import stat
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from elasticluster._util.files import sync_directory
from elasticluster.cluster._run.inputs import get_uploads, list_upload, read_script
from elasticluster.cluster._run.remote import Remote
from elasticluster.cluster._run.replies import Rest
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.engine.progress.meter import Meter, format_files
from elasticluster.exceptions import ClusterError
from elasticluster.model import RunRecord
from elasticluster.naming import format_names, printable
from elasticluster.playbooks.run import agent
from elasticluster.playbooks.run.selection import Rule
from elasticluster.playbooks.run.tree import (
    Entry,
    SkippedError,
    hash_files,
    is_special,
    receive_chunks,
    send_files,
)
from elasticluster.playbooks.run.workdir import digest
from elasticluster.ssh.exclusions import compile_patterns, format_failures, report_changes, report_paths

_PASSES = 2  # the second transfers what changed during the first
_INCOMPLETE = "incomplete"  # matches no listing's digest, so the working directory is kept


@dataclass(frozen=True, slots=True)
class Fetched:
    """The digest of the fetched files' listing, and what ``--fetch`` has left behind if it was given."""

    digest: str
    rest: Rest | None = None

    def list_doubts(self, ending: str) -> list[str]:
        """Return the reasons to keep the other files. `ending` is empty if the run has succeeded."""
        if not self.rest:
            return []
        doubts = [
            f"`--fetch {shlex.quote(pattern)}` selects no result." for pattern in self.rest["unmatched"]
        ]
        if ending and self.rest["count"]:
            doubts.append(f"The run {ending}, so you may need the files that `--fetch` does not match.")
        return doubts


def describe_fetch(run: RunRecord) -> dict[str, list[Rule]]:
    """Return the argument that restricts a request to the wanted results."""
    return {"fetch": compile_patterns(run.fetch, "--fetch")} if run.fetch else {}


def upload_input(remote: Remote, run: RunRecord, tell: Listener) -> None:
    present = remote.request("prepare", {})["entries"]
    listing = list_upload(run, tell)
    done, seen = _find_uploaded(remote, listing, present), []
    for _ in range(_PASSES):
        wanted = {(entry.path, stat.S_ISDIR(entry.mode)) for entry in listing}
        stale = [entry.path for entry in present if (entry.path, stat.S_ISDIR(entry.mode)) not in wanted]
        pending = {entry: base for entry, base in listing.items() if entry not in done}
        if not (pending or stale):
            break
        skipped = _upload(remote, pending, stale, tell)
        seen += skipped
        done = {entry for entry in listing if entry.path not in skipped}
        present, listing = [*listing], list_upload(run)
    remaining = {entry.path for entry in listing}
    changing = [entry.path for entry in listing if entry not in done]
    report_changes([path for path in dict.fromkeys(seen) if path not in remaining], changing, tell)
    launcher = Path(agent.__file__).with_name("launcher.py").read_text(encoding="utf-8")
    job = {"path": _choose_script_path(run, listing), "script": read_script(run.script), "args": run.args}
    for prefix in remote.request("install", {**job, "launcher": launcher})["ignored"]:
        problem = f"This cluster's scheduler ignores the {prefix} lines in {run.script}"
        tell(Warned(f"{problem}, so it runs as one task with default resources. Rewrite or remove them."))


def _find_uploaded(remote: Remote, listing: Mapping[Entry, str], present: Sequence[Entry]) -> set[Entry]:
    """Return the files that an interrupted upload has delivered."""
    files = {entry: Path(listing[entry], entry.path) for entry in present if entry in listing and entry.size}
    return _compare(remote, {entry: (path, entry.size) for entry, path in files.items()})


def _compare(remote: Remote, files: Mapping[Entry, tuple[Path, int]]) -> set[Entry]:
    """Return the remote files whose first `size` bytes equal those of the local ``(path, size)``."""
    if not files:
        return set()
    reply = remote.request("hash", {"files": [(entry.path, size) for entry, (_, size) in files.items()]})
    digests = zip(files, hash_files(files.values()), reply["digests"], strict=False)  # a missing one differs
    return {entry for entry, ours, theirs in digests if ours and ours == theirs}


def _upload(remote: Remote, entries: Mapping[Entry, str], stale: Sequence[str], tell: Listener) -> list[str]:
    """Send the entries, and return the paths of those that vanished or shrank."""
    sources = {f"{base}/{entry.path}": entry for entry, base in entries.items()}
    skipped: dict[str, str] = {}

    def write(stream: IO[bytes]) -> None:
        with Meter(sum(entry.size for entry in entries), tell) as meter:
            ranges = ((path, 0, entry.size) for path, entry in sources.items())
            skipped.update(send_files(ranges, meter.watch(stream)))

    if entries:
        directories = format_names(dict.fromkeys(entries.values()))
        tell(Notice(f"Uploading {_format_size(entries)} from {directories} …"))
    remote.request("receive", {"entries": [*entries], **({"stale": stale} if stale else {})}, write=write)
    if failures := {path: reason for path, reason in skipped.items() if reason}:
        raise ClusterError(f"Cannot upload {format_failures(failures)}")
    return [sources[path].path for path in skipped]


def _choose_script_path(run: RunRecord, listing: Mapping[Entry, str]) -> str:
    """Put the script among the uploaded files, unless it would replace another one."""
    script = Path(run.script)
    home = next((base for base in get_uploads(run) if script.is_relative_to(base)), str(script.parent))
    path = str(script.relative_to(home))
    taken = any(entry.path == path and base != home for entry, base in listing.items())
    return f"script/{script.name}" if taken else f"work/{path}"


def fetch_results(remote: Remote, run: RunRecord, tell: Listener) -> Fetched:
    """Download the new and changed files that are wanted, and sync them to disk."""
    staging = Path(run.results, f".{run.name}.partial")
    skipped: dict[str, str] = {}
    seen: list[str] = []
    try:
        for _ in range(_PASSES):
            listing = remote.request("list_changes", describe_fetch(run))
            changes = listing["entries"]
            # Flat names cannot collide on a case-insensitive file system.
            staged = {entry: staging / digest(entry) for entry in changes if not is_special(entry)}
            if staged:
                staging.mkdir(parents=True, exist_ok=True)
            skipped = _download(remote, run, staged, tell) if staged else {}
            seen += skipped
            if all(skipped.values()):  # nothing vanished, so nothing was renamed
                break
        _save_results(run, {entry: staged[entry] for entry in staged if entry.path not in skipped}, tell)
        if seen or staged:
            shutil.rmtree(staging)
    except OSError as error:
        raise ClusterError(
            f"Cannot save the results in {run.results}: {error}",
            hint="Fix that, or add `--results DIRECTORY` to the command below.",
        ) from error
    _report_results(changes, listing.get("rest"), tell)
    remaining = {entry.path for entry in changes}
    changing = [path for path, reason in skipped.items() if not reason]
    report_changes([path for path in dict.fromkeys(seen) if path not in remaining], changing, tell)
    _report_unreadable(run, skipped, listing["unreadable"], tell)
    return Fetched(_INCOMPLETE if skipped else listing["digest"], listing.get("rest"))


def _report_results(changes: Sequence[Entry], rest: Rest | None, tell: Listener) -> None:
    special = [entry.path for entry in changes if is_special(entry)]
    report_paths(Warned, "Sockets, named pipes and devices are not fetched", special, tell)
    if rest and rest["count"]:
        left = format_files(rest["count"], rest["size"])
        report_paths(Notice, f"Left behind {left} that `--fetch` does not match", rest["paths"], tell)
    elif len(special) == len(changes):
        tell(Notice("The job created no files in its working directory."))
    links = [entry.path for entry in changes if _is_external_link(entry)]
    report_paths(Warned, "These results are links to files that were not fetched", links, tell)


def _report_unreadable(
    run: RunRecord, skipped: Mapping[str, str], linked: Mapping[str, str], tell: Listener
) -> None:
    """Fail if the cleanup would delete unreadable results. `linked` ones are outside its directory."""
    failures = {path: reason for path, reason in skipped.items() if reason}
    if failures or (linked and run.owns_cluster and not run.keep):
        raise ClusterError(
            f"The results are incomplete. Cannot read {format_failures({**failures, **linked})}",
            hint="The other files were fetched. Make these readable on the cluster, or delete them.",
        )
    report_paths(Warned, "These files cannot be read, so they were not fetched", linked, tell)


def _is_external_link(entry: Entry) -> bool:
    target = Path(os.path.normpath(Path(entry.path).parent / entry.link))
    return target.is_absolute() or ".." in target.parts


def _download(remote: Remote, run: RunRecord, staged: Mapping[Entry, Path], tell: Listener) -> dict[str, str]:
    """Download the files to their staging paths, and return why any were skipped."""
    for entry in staged:
        if {"", ".", ".."} & {*entry.path.split("/")}:
            raise ClusterError(f"{remote.master} listed an invalid path: {entry.path!r}")
    tell(Notice(f"Fetching {_format_size(staged)} into {run.results} …"))
    files = {entry: path for entry, path in staged.items() if stat.S_ISREG(entry.mode)}
    held = {
        entry: (path, min(path.stat().st_size, entry.size)) for entry, path in files.items() if path.exists()
    }
    offsets = dict.fromkeys(files, 0) | {entry: held[entry][1] for entry in _compare(remote, held)}
    skipped = {}

    def read(stream: IO[bytes]) -> None:
        with Meter(sum(entry.size - offset for entry, offset in offsets.items()), tell) as meter:
            for entry, offset in offsets.items():
                with files[entry].open("ab") as file:
                    file.truncate(offset)
                    try:
                        receive_chunks(stream, meter.watch(file), entry.size - offset)
                    except SkippedError as error:
                        skipped[entry.path] = str(error)
                    file.flush()
                    os.fsync(file.fileno())

    remote.request(
        "send", {"ranges": [(entry.path, start, entry.size) for entry, start in offsets.items()]}, read=read
    )
    return skipped


def _save_results(run: RunRecord, staged: Mapping[Entry, Path], tell: Listener) -> None:
    directories = {Path(): Path(run.results)}
    for entry, source in staged.items():
        _move_result(entry, source, directories, tell)
    for directory in directories.values() if staged else ():
        sync_directory(directory)


def _move_result(entry: Entry, source: Path, directories: dict[Path, Path], tell: Listener) -> None:
    """Move a result into place. `directories` maps remote to local directories, which are never links."""
    path, is_directory = Path(entry.path), stat.S_ISDIR(entry.mode)
    if path.parent not in directories:
        _move_result(Entry(str(path.parent), stat.S_IFDIR, 0, 0, ""), source, directories, tell)
    wanted = target = directories[path.parent] / path.name
    number = 0
    while os.path.lexists(target) and not _is_same(entry, source, target):
        number += 1
        target = wanted.with_name(f"{wanted.stem}.{number}{wanted.suffix}")
    if number:
        tell(Warned(printable(f"{wanted} already exists, so the result is saved as {target.name}")))
    if is_directory:
        target.mkdir(exist_ok=True)
        directories[path] = target
    elif os.path.lexists(target):
        return
    elif entry.link:
        target.symlink_to(entry.link)
    else:
        source.chmod(entry.mode & 0o755 | 0o600)
        os.utime(source, ns=(entry.mtime, entry.mtime))
        shutil.move(source, target)


def _is_same(entry: Entry, source: Path, target: Path) -> bool:
    if entry.link or target.is_symlink():
        return bool(entry.link) and target.is_symlink() and target.readlink() == Path(entry.link)
    return target.is_dir() if stat.S_ISDIR(entry.mode) else filecmp.cmp(source, target, shallow=False)


def _format_size(entries: Collection[Entry]) -> str:
    count = sum(not stat.S_ISDIR(entry.mode) for entry in entries)
    return format_files(count, sum(entry.size for entry in entries))
