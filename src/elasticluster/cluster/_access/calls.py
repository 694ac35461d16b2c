"""Run commands and jobs on a cluster, and copy files to and from it."""

from __future__ import annotations

import codecs
import os
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, TypeAlias

from elasticluster._util.hints import use_options
from elasticluster.cluster._access.copy import copy_files, list_paths
from elasticluster.cluster._access.guest_copy import GuestCopy, download_from_guests, upload_to_guests
from elasticluster.cluster._access.reach import use_node
from elasticluster.cluster._cleanup.losses import find_linked_results
from elasticluster.cluster._core.arguments import parse_command, parse_timeout
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._core.progress import Progress
from elasticluster.engine.events import Listener, Warned
from elasticluster.engine.interfaces.systems import HOME
from elasticluster.engine.storage.scratch import is_below
from elasticluster.exceptions import ElastiClusterError, UsageError
from elasticluster.model import SshTarget
from elasticluster.naming import printable
from elasticluster.ssh.execute import Request, execute

StrPath: TypeAlias = str | os.PathLike[str]

_NOTE_LENGTH = 2000  # characters of standard error that a traceback shows


@dataclass(frozen=True, slots=True, kw_only=True)
class JobResult:
    """The outcome of :meth:`Cluster.run`.

    Attributes:
        exit_code: that of the script, or of an array's first failed task. It is 255 if there is none, or if
            the script has succeeded but a follow-on job has not.
        error: why the work was not completed, or empty.
        directory: where the results are. It is created only if there are any.
        warnings: one message for each follow-on job that failed, cannot start, or ran outside the working
            directory, and for each node whose uploads a bucket refuses. The end of a ``with`` block then
            keeps the cluster.
        stdout: the job's standard output.
        stderr: its standard error.
    """

    exit_code: int
    error: str
    directory: Path
    warnings: tuple[str, ...]
    stdout: str = field(repr=False)
    stderr: str = field(repr=False)


def run_command(
    handle: Handle, request: Request, *, check: bool, node: str | None
) -> subprocess.CompletedProcess[Any]:
    name, result = use_node(
        handle, node, lambda target: (target.name, execute(handle.runner, target, request))
    )
    if check and result.returncode:
        error = subprocess.CalledProcessError(result.returncode, result.args, result.stdout, result.stderr)
        end = (result.stderr or "").rstrip()[-_NOTE_LENGTH:]
        if end:
            data = end.encode(errors="replace") if isinstance(end, str) else end
            error.add_note(f"Standard error on {name}:\n{data.decode(errors='replace')}")
        raise error
    return result


def build_request(
    command: str | Sequence[StrPath | float],
    data: str | bytes | None,
    timeout: float | None,
    cwd: StrPath | None,
    **output: Any,
) -> Request:
    """Validate the arguments of :meth:`Cluster.exec`, so that no error comes after the command has run."""
    directory: object = os.fspath(cwd) if isinstance(cwd, os.PathLike) else "" if cwd is None else cwd
    if not isinstance(directory, str) or "\0" in directory:
        raise UsageError(f"Invalid `cwd` {cwd!r}; expected a path on the node.")
    try:
        stdin = (
            data.encode(errors="surrogateescape") if isinstance(data, str) else bytes(memoryview(data or b""))
        )
    except (TypeError, UnicodeError) as error:
        raise UsageError(f"Invalid `input`; expected a string or bytes: {error}.") from error
    try:
        codecs.lookup_error(output["errors"])
    except (LookupError, TypeError) as error:
        raise UsageError(
            f"Invalid `errors` {output['errors']!r}; expected a name such as 'strict'."
        ) from error
    seconds = None if timeout is None else parse_timeout("timeout", timeout)
    return Request(command=parse_command(command), stdin=stdin, timeout=seconds, cwd=directory, **output)


def upload(
    handle: Handle,
    source: StrPath | Sequence[StrPath],
    destination: StrPath,
    *,
    exclude: str | Sequence[str],
    node: str | None,
    sudo: bool = False,
) -> None:
    sources = _expand_sources(source)
    copy = partial(copy_files, handle, sources, destination, upload=True, exclude=exclude, sudo=sudo)
    copied = use_node(handle, node, lambda host: copy(host=host))
    handle.block.note_saved(copied.entries, uploaded=True)


def download(
    handle: Handle,
    source: StrPath | Sequence[StrPath],
    destination: StrPath,
    *,
    exclude: str | Sequence[str],
    node: str | None,
    sudo: bool = False,
) -> None:
    sources = list_paths(source)
    given = sources if _is_list(source) else source  # an iterator can be read only once
    handle.block.note_download(node, sources, complete=False)
    copy = partial(
        copy_files, handle, given, _expand_user(destination), upload=False, exclude=exclude, sudo=sudo
    )

    def fetch(host: SshTarget) -> bool:
        copied = copy(host=host)
        handle.block.note_saved(copied.entries)
        if copied.dangling:
            _check_other_nodes(handle, host.name, copied.dangling)
        return copied.is_exact

    if use_node(handle, node, fetch):
        handle.block.note_download(node, sources, complete=True)


def hand_out(
    handle: Handle, source: StrPath | Sequence[StrPath], destination: StrPath, exclude: str | Sequence[str]
) -> GuestCopy:
    sources = _expand_sources(source)
    copy = partial(upload_to_guests, handle, sources, destination, exclude=exclude)
    return use_node(handle, None, lambda host: copy(host=host))


def collect(
    handle: Handle, source: StrPath | Sequence[StrPath], destination: StrPath, exclude: str | Sequence[str]
) -> GuestCopy:
    sources = list_paths(source)
    labels = [f"/home/*/{path}" for path in sources]  # the login user's files of that name are others
    handle.block.note_download(None, labels, complete=False)
    copy = partial(download_from_guests, handle, sources, _expand_user(destination), exclude=exclude)
    result = use_node(handle, None, lambda host: copy(host=host))
    if result.is_exact:
        handle.block.note_download(None, labels, complete=True)
    return result


def _check_other_nodes(handle: Handle, sender: str, targets: Sequence[str]) -> None:
    """Count a download's broken links as failed downloads from the nodes that hold their targets."""
    missing = {target: "" for target in targets if not is_below(target, HOME)}
    for name, unsaved in find_linked_results(handle, missing, sender=sender).items():
        handle.block.note_download(name, unsaved.paths, complete=False)
        text = (
            f"The download has links to files that {'are' if unsaved.confirmed else 'may be'} on {name}. "
            f"To get them, call download({[*unsaved.paths]!r}, 'DIRECTORY/', node={name!r})."
        )
        handle.listener(Warned(printable(text)))


def _expand_sources(source: StrPath | Sequence[StrPath]) -> StrPath | Sequence[StrPath]:
    sources = [*map(_expand_user, list_paths(source))]
    return sources if _is_list(source) else sources[0]


def _is_list(source: StrPath | Sequence[StrPath]) -> bool:
    return not isinstance(source, str | os.PathLike)


def run_job(handle: Handle, script: str | Path, args: Sequence[StrPath | float], **options: Any) -> JobResult:
    """Run a job to its end. `options` are those of :meth:`Run.create`."""
    handle.reload(keep_edits=True)  # otherwise, Run would start a new cluster
    create = resolve_name("elasticluster.cluster:Run").create  # its module imports this one
    run = create(handle.cluster, script, args, **options)
    stdout, stderr = _Capture(handle.listener), _Capture(handle.listener)
    with use_options(handle.block.options or ()), run:
        try:
            result = run.wait(stdout.write, stderr.write)
        except KeyboardInterrupt as interrupt:
            try:
                run.cancel()
            except ElastiClusterError as error:
                interrupt.add_note(str(error))
            raise
    return JobResult(
        exit_code=result.exit_code,
        error=result.error,
        directory=result.directory,
        warnings=result.warnings,
        stdout=stdout.text,
        stderr=stderr.text,
    )


class _Capture:
    """Collects one of a job's output streams, and shows it if progress is being shown."""

    def __init__(self, listener: Listener) -> None:
        self._listener = listener
        self._data = bytearray()
        self._decoder = codecs.getincrementaldecoder("utf-8")("replace")

    def write(self, data: bytes) -> None:
        self._data += data
        if isinstance(self._listener, Progress):
            self._listener.write(self._decoder.decode(data))

    @property
    def text(self) -> str:
        return self._data.decode(errors="replace")


def _expand_user(path: StrPath) -> str:
    return os.path.expanduser(path)  # noqa: PTH111 - Path would drop a trailing slash
