"""Upload a run's input and fetch its results. Both resume after an interruption, and neither needs rsync."""

from __future__ import annotations

import filecmp
import os
import shutil
import stat
from collections.abc import Sequence
from pathlib import Path
from typing import IO

from elasticluster._util.files import sync_directory
from elasticluster.cluster._run.inputs import list_upload, read_script
from elasticluster.cluster._run.remote import Remote
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.engine.progress.meter import Meter, format_files
from elasticluster.exceptions import ClusterError
from elasticluster.model import RunRecord
from elasticluster.naming import format_names, printable
from elasticluster.playbooks.run import agent
from elasticluster.playbooks.run.tree import Entry, copy_bytes, is_special, receive_chunks
from elasticluster.playbooks.run.workdir import digest


def upload_input(remote: Remote, run: RunRecord, tell: Listener) -> None:
    present = {*map(Entry._make, remote.request("prepare", {})["entries"])}
    entries = [entry for entry in list_upload(run, tell) if entry not in present]

    def write(stream: IO[bytes]) -> None:
        with Meter(sum(entry.size for entry in entries), tell) as meter:
            for entry in entries:
                if entry.size:
                    with Path(run.upload, entry.path).open("rb") as file:
                        copy_bytes(file, meter.watch(stream), entry.size, entry.path)

    if entries:
        tell(Notice(f"Uploading {_format_size(entries)} from {run.upload} …"))
        try:
            remote.request("receive", {"entries": entries}, write=write)
        except (OSError, EOFError) as error:
            raise ClusterError(f"Cannot upload {run.upload}: {error}") from error
    launcher = Path(agent.__file__).with_name("launcher.py").read_text(encoding="utf-8")
    job = {"path": _choose_script_path(run), "script": read_script(run.script), "args": run.args}
    for prefix in remote.request("install", {**job, "launcher": launcher})["ignored"]:
        problem = f"This cluster's scheduler ignores the {prefix} lines in {run.script}"
        tell(Warned(f"{problem}, so it runs as one task with default resources. Rewrite or remove them."))


def _choose_script_path(run: RunRecord) -> str:
    """Put the script among the uploaded files, unless it would replace another one."""
    script = Path(run.script)
    if run.upload and script.is_relative_to(run.upload):
        return f"work/{script.relative_to(run.upload)}"
    taken = run.upload and os.path.lexists(Path(run.upload, script.name))
    return f"{'script' if taken else 'work'}/{script.name}"


def fetch_results(remote: Remote, run: RunRecord, tell: Listener) -> str:
    """Download the new and changed files, sync them to disk and return the digest of their listing."""
    listing = remote.request("list_changes", {})
    changes = [*map(Entry._make, listing["entries"])]
    entries = [entry for entry in changes if not is_special(entry)]
    if special := [printable(entry.path) for entry in changes if is_special(entry)]:
        tell(Warned(f"Sockets, named pipes and devices are not fetched: {format_names(special)}"))
    if entries:
        _fetch_entries(remote, run, entries, tell)
    else:
        tell(Notice("The job created no files in its working directory."))
    if links := [printable(entry.path) for entry in entries if _is_external_link(entry)]:
        tell(Warned(f"These results are links to files that were not fetched: {format_names(links)}"))
    return str(listing["digest"])


def _is_external_link(entry: Entry) -> bool:
    target = Path(os.path.normpath(Path(entry.path).parent / entry.link))
    return target.is_absolute() or ".." in target.parts


def _fetch_entries(remote: Remote, run: RunRecord, entries: Sequence[Entry], tell: Listener) -> None:
    for entry in entries:
        if {"", ".", ".."} & {*entry.path.split("/")}:
            raise ClusterError(f"{remote.master} listed an invalid path: {entry.path!r}")
    tell(Notice(f"Fetching {_format_size(entries)} into {run.results} …"))
    root = Path(run.results)
    staging = root / f".{run.name}.partial"
    # Flat names cannot collide on a case-insensitive file system, and change when the remote file does.
    staged = {entry: staging / digest(entry) for entry in entries}
    try:
        staging.mkdir(parents=True, exist_ok=True)
        _download(remote, {entry: path for entry, path in staged.items() if stat.S_ISREG(entry.mode)}, tell)
        directories = {Path(): root}
        for entry, source in staged.items():
            _move_result(entry, source, directories, tell)
        shutil.rmtree(staging)
        for directory in directories.values():
            sync_directory(directory)
    except OSError as error:
        raise ClusterError(
            f"Cannot save the results in {root}: {error}",
            hint="Fix that, or add `--results DIRECTORY` to the command below.",
        ) from error


def _download(remote: Remote, staged: dict[Entry, Path], tell: Listener) -> None:
    offsets = {entry: path.stat().st_size if path.exists() else 0 for entry, path in staged.items()}

    def read(stream: IO[bytes]) -> None:
        with Meter(sum(entry.size - offset for entry, offset in offsets.items()), tell) as meter:
            for entry, offset in offsets.items():
                with staged[entry].open("ab") as file:
                    receive_chunks(stream, meter.watch(file), entry.size - offset)
                    file.flush()
                    os.fsync(file.fileno())

    remote.request(
        "send", {"ranges": [(entry.path, start, entry.size) for entry, start in offsets.items()]}, read=read
    )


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


def _format_size(entries: Sequence[Entry]) -> str:
    count = sum(not stat.S_ISDIR(entry.mode) for entry in entries)
    return format_files(count, sum(entry.size for entry in entries))
