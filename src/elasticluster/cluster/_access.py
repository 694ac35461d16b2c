"""Run commands and jobs on a cluster, and copy files to and from it."""

from __future__ import annotations

import codecs
import os
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, TypeAlias

from elasticluster._util.hints import use_options
from elasticluster.cluster._arguments import parse_command, parse_timeout
from elasticluster.cluster._copy import copy_files, list_paths
from elasticluster.cluster._handle import Handle
from elasticluster.cluster._node import Node
from elasticluster.cluster._progress import Progress
from elasticluster.engine.events import Listener
from elasticluster.exceptions import ElastiClusterError, ReadinessError
from elasticluster.model import NodeState
from elasticluster.ssh.execute import execute
from elasticluster.ssh.hostkeys import lacks_pinned_keys
from elasticluster.ssh.probe import presents_pinned_key

StrPath: TypeAlias = str | os.PathLike[str]

_NOTE_LENGTH = 2000  # characters of standard error that a traceback shows


@dataclass(frozen=True, slots=True, kw_only=True)
class JobResult:
    """The outcome of :meth:`Cluster.run`.

    Attributes:
        exit_code: that of the script, or of an array's first failed task; 255 if there is none.
        error: why the job did not run to completion, or empty.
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
    handle: Handle,
    command: str | Sequence[StrPath | float],
    *,
    input: str | bytes | None,  # noqa: A002 - as in subprocess.run
    timeout: float | None,
    check: bool,
    node: str | None,
) -> subprocess.CompletedProcess[str]:
    parsed = parse_command(command)
    seconds = None if timeout is None else parse_timeout("timeout", timeout)
    stdin = input.encode(errors="surrogateescape") if isinstance(input, str) else input or b""
    target = reach(handle, node).ssh_target()
    result = execute(target, handle.known_hosts_file, parsed, stdin=stdin, timeout=seconds)
    if check and result.returncode:
        error = subprocess.CalledProcessError(result.returncode, parsed, result.stdout, result.stderr)
        if result.stderr.strip():
            error.add_note(f"Standard error on {target.name}:\n{result.stderr.rstrip()[-_NOTE_LENGTH:]}")
        raise error
    return result


def upload(
    handle: Handle,
    source: StrPath | Sequence[StrPath],
    destination: StrPath,
    *,
    exclude: str | Sequence[str],
    node: str | None,
) -> None:
    sources = [*map(_expand_user, list_paths(source))]
    copy_files(
        handle.cluster, sources, destination, upload=True, exclude=exclude, node=reach(handle, node).name
    )


def download(
    handle: Handle,
    source: StrPath | Sequence[StrPath],
    destination: StrPath,
    *,
    exclude: str | Sequence[str],
    node: str | None,
) -> None:
    sources = list_paths(source)
    handle.block.note_download(node, sources, complete=False)
    host, target = reach(handle, node).name, _expand_user(destination)
    if copy_files(handle.cluster, sources, target, upload=False, exclude=exclude, node=host) is not False:
        handle.block.note_download(node, sources, complete=True)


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


def reach(handle: Handle, wanted: str | None) -> Node:
    """Return a node to log in to. The cloud is queried only if its stored address does not respond."""
    handle.reload(keep_edits=True)
    node = handle.cluster.get_ssh_to_node(wanted)
    stale = not node.preferred_ip or lacks_pinned_keys(handle.record, handle.known_hosts_file)
    if stale or not presents_pinned_key(node.ssh_target()):
        handle.cluster.update()
    if node.record.state is NodeState.PAUSED:
        raise ReadinessError(f"Cluster '{handle.name}' is paused.", hint="Call resume(setup=True) first.")
    if not node.preferred_ip:
        reason = f": {node.record.failure}" if node.record.failure else ""
        raise ReadinessError(f"Node {node.name} has no address{reason}.")
    return node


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
