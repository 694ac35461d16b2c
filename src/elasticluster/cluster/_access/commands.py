"""Run a command on a node."""

from __future__ import annotations

import codecs
import os
import subprocess
from collections.abc import Sequence
from typing import Any

from elasticluster.cluster._access.reach import use_node
from elasticluster.cluster._core.arguments import StrPath, parse_command, parse_timeout
from elasticluster.cluster._core.handle import Handle
from elasticluster.exceptions import UsageError
from elasticluster.ssh.execute import Request, execute

_NOTE_LENGTH = 2000  # characters of standard error that a traceback shows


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
