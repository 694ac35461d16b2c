"""The methods of :class:`Cluster` that run commands and jobs, copy files and end a ``with`` block."""

from __future__ import annotations

import codecs
import contextlib
import os
import subprocess
import warnings
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from pkgutil import resolve_name
from typing import Self, TypeAlias

from elasticluster._util.hints import use_options
from elasticluster.cluster._arguments import parse_command, parse_timeout
from elasticluster.cluster._block import Block, ClusterKeptWarning, leave, suggest_next_steps
from elasticluster.cluster._copy import copy_files, list_paths
from elasticluster.cluster._node import Node
from elasticluster.cluster._operations import ClusterOperations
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


class ClusterAccess(ClusterOperations):
    """Runs commands and jobs on a cluster, and copies files to and from it."""

    @cached_property
    def _block(self) -> Block:
        return Block()

    def __enter__(self) -> Self:
        """Destroy the cluster at the end of the block, if this object created it.

        If it has unfinished jobs or a download failed, it is paused instead, with a
        :class:`ClusterKeptWarning`.
        """
        self._block.created |= self._load() is None
        self._block.depth += 1
        return self

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        block = self._block
        block.depth -= 1
        if block.depth:
            return
        try:
            warning = leave(self, block)
        except BaseException as failure:
            warning = f"Cluster '{self.name}' may still be running.\n{suggest_next_steps(self.record, block)}"
            if error is None or not isinstance(failure, Exception):
                failure.add_note(warning)
                raise
            warning = f"{failure}\n{warning}"  # do not mask the block's own exception
        if warning:
            warnings.warn(warning, ClusterKeptWarning, stacklevel=2)

    def exec(
        self,
        command: str | Sequence[StrPath | float],
        *,
        input: str | bytes | None = None,  # noqa: A002 - as in subprocess.run
        timeout: float | None = None,
        check: bool = True,
        node: str | None = None,
    ) -> subprocess.CompletedProcess[str]:
        """Run a command in the login user's home directory, and return its exit code and output as text.

        Args:
            command: a string for the login shell, or a list of a program and its arguments, which no shell
                interprets.
            input: the command's standard input; empty by default.
            timeout: seconds after which the command is terminated, as it is on ``KeyboardInterrupt``.
            check: raise an error if the exit code is not 0. As with ``ssh``, a lost connection gives 255.
            node: a node's name or kind; the frontend by default.

        Raises:
            subprocess.CalledProcessError: the command failed, and `check` is set.
            subprocess.TimeoutExpired: the command did not finish in time.
            ReadinessError: the node is paused or unreachable.
        """
        parsed = parse_command(command)
        seconds = None if timeout is None else parse_timeout("timeout", timeout)
        stdin = input.encode(errors="surrogateescape") if isinstance(input, str) else input or b""
        target = self._reach(node).ssh_target()
        result = execute(target, self.known_hosts_file, parsed, stdin=stdin, timeout=seconds)
        if check and result.returncode:
            error = subprocess.CalledProcessError(result.returncode, parsed, result.stdout, result.stderr)
            if result.stderr.strip():
                error.add_note(f"Standard error on {target.name}:\n{result.stderr.rstrip()[-_NOTE_LENGTH:]}")
            raise error
        return result

    def upload(
        self,
        source: StrPath | Sequence[StrPath],
        destination: StrPath = "",
        *,
        exclude: str | Sequence[str] = (),
        node: str | None = None,
    ) -> None:
        """Copy files and directories to the cluster, replacing files of the same name.

        Args:
            source: a local path or shell pattern, or a list of them. A string that ends in ``/`` selects a
                directory's contents.
            destination: a directory or a file's new name, relative to the home directory. For a pattern, it
                is always a directory.
            exclude: patterns in ``.gitignore`` syntax for the files to skip.
            node: a node's name or kind; the frontend by default.

        Raises:
            ElastiClusterError: the copy failed. Repeating it resumes it.
        """
        sources = [*map(_expand_user, list_paths(source))]
        copy_files(self, sources, destination, upload=True, exclude=exclude, node=self._reach(node).name)

    def download(
        self,
        source: StrPath | Sequence[StrPath],
        destination: StrPath = ".",
        *,
        exclude: str | Sequence[str] = (),
        node: str | None = None,
    ) -> None:
        """Copy files and directories from the cluster; the reverse of :meth:`upload`.

        After a failure, or a warning that the copy may be incomplete, the end of a ``with`` block does not
        destroy the cluster, unless the same source has been downloaded since.
        """
        sources = list_paths(source)
        pending = {(node or "", path) for path in sources}
        self._block.failed_downloads |= pending
        host, target = self._reach(node).name, _expand_user(destination)
        if copy_files(self, sources, target, upload=False, exclude=exclude, node=host) is not False:
            self._block.failed_downloads -= pending

    def run(
        self,
        script: str | Path,
        args: Sequence[StrPath | float] = (),
        *,
        upload: StrPath | Sequence[StrPath] | None = None,
        exclude: str | Sequence[str] = (),
        results: str | Path | None = None,
        keep: bool = False,
    ) -> JobResult:
        """Run a job script, wait for it and fetch its results. A job that fails raises no error.

        ``KeyboardInterrupt`` cancels the job and fetches its files. Use :class:`Run` to stream the output, or
        to submit a job without waiting.

        Args:
            script: local path of the job script.
            args: the script's arguments.
            upload: one or more directories whose contents are copied to the job's working directory.
            exclude: patterns in ``.gitignore`` syntax for the files that are not uploaded.
            results: directory for the files that the job creates or changes; ``results/NAME`` by default.
            keep: keep the job's working directory.

        Raises:
            ElastiClusterError: the job could not be uploaded or followed, or its results not fetched.
        """
        self._refresh()  # otherwise, Run would start a new cluster
        create = resolve_name("elasticluster.cluster:Run").create  # its module imports this one
        run = create(self, script, args, upload=upload, exclude=exclude, results=results, keep=keep)
        stdout, stderr = _Capture(self.listener), _Capture(self.listener)
        with use_options(self._block.options or ()), run:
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

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Also give the operation's hints the options with which commands find this cluster."""
        options = self._block.options
        with contextlib.nullcontext() if options is None else use_options(options), super()._locked():
            yield

    def _refresh(self) -> None:
        """Pick up the changes of other commands; raise ClusterNotFound if the cluster does not exist."""
        if self._stored is None or self._is_unedited(self.uuid):
            self.reload()

    def _reach(self, wanted: str | None) -> Node:
        """Return a node to log in to. The cloud is queried only if its stored address does not respond."""
        self._refresh()
        node = self.get_ssh_to_node(wanted)
        stale = not node.preferred_ip or lacks_pinned_keys(self.record, self.known_hosts_file)
        if stale or not presents_pinned_key(node.ssh_target()):
            self.update()
        if node.record.state is NodeState.PAUSED:
            raise ReadinessError(f"Cluster '{self.name}' is paused.", hint="Call resume(setup=True) first.")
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
