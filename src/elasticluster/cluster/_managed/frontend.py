"""Send requests to ``playbooks/autoscaler/installer.py`` over SSH. Replies are untrusted data."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from pathlib import Path
from typing import NotRequired, TypedDict

from elasticluster._util.openssh import ENVIRONMENT, UNATTENDED, connection_options, destination
from elasticluster._util.remote import build_script_argv, encode_command, extract_output
from elasticluster._util.replies import Line, decode_reply
from elasticluster._util.subprocesses import child
from elasticluster.cluster._managed.bundle import Bundle
from elasticluster.exceptions import ReadinessError
from elasticluster.model import Json, SshTarget
from elasticluster.naming import printable
from elasticluster.playbooks.autoscaler import installer

_SETTINGS = {**UNATTENDED, "ServerAliveInterval": "15", "LogLevel": "ERROR"}
_TIMEOUT = 3600  # seconds; an upload over a slow line can take long
_MAX_REPLY = 2**20  # bytes
_MAX_REASON = 1000  # characters


class _Done(TypedDict):
    pass


class _Prepared(TypedDict):
    public_key: str
    has_software: bool
    has_inputs: bool


class _Verified(TypedDict):
    error: NotRequired[Line]
    denied: NotRequired[bool]


_REPLIES: dict[str, type] = {"prepare": _Prepared, "verify": _Verified}


def send(
    target: SshTarget, known_hosts: str, verb: str, args: Json, bundle: Bundle | None = None
) -> dict[str, Json]:
    """Run one of the installer's verbs as root, and return its reply.

    Raises:
        ReadinessError: the connection or the verb failed, or the reply is invalid.
    """
    command = encode_command(build_script_argv(Path(installer.__file__)), root=True)
    ssh = ["ssh", *connection_options(target, known_hosts, _SETTINGS), destination(target), command]
    with tempfile.TemporaryFile() as data, tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        count = {"count": len(bundle.files)} if bundle else {}
        data.write(json.dumps({"verb": verb, "args": {**args, **count}}).encode() + b"\n")
        if bundle:
            bundle.pack(data)
        data.seek(0)
        try:
            with child(ssh, stdin=data, stdout=out, stderr=err, env={**os.environ, **ENVIRONMENT}) as process:
                status = process.wait(_TIMEOUT)
        except subprocess.TimeoutExpired:
            raise ReadinessError(f"it did not finish within {_TIMEOUT} s") from None
        out.seek(0)
        err.seek(0)
        output, errors = (file.read(_MAX_REPLY).decode(errors="replace") for file in (out, err))
    if status:
        raise ReadinessError(flatten(errors) or f"exit status {status}")
    return decode(verb, extract_output(output), target.name)


def decode(verb: str, output: str, node: str) -> dict[str, Json]:
    request = f"the installer's `{verb}` request"
    return decode_reply(_REPLIES.get(verb, _Done), output, node=node, request=request)


def flatten(text: object) -> str:
    """Turn a node's message into one printable line."""
    return printable("; ".join(filter(None, map(str.strip, str(text).splitlines()))))[-_MAX_REASON:]
