"""Send requests to ``_node/autoscaler/installer.py`` over SSH. Replies are untrusted data."""

from __future__ import annotations

import json
import tempfile
from pathlib import Path
from typing import Annotated, NotRequired, TypedDict

from elasticluster._node.autoscaler import installer
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import Line, decode_reply, flatten
from elasticluster.cluster._frontend.bundle import Bundle
from elasticluster.exceptions import ReadinessError
from elasticluster.model import Json, SshTarget
from elasticluster.ssh.errors import RemoteError
from elasticluster.ssh.runner import Runner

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
    error: NotRequired[Annotated[Line, lambda text: text[-_MAX_REASON:]]]
    denied: NotRequired[bool]


_REPLIES: dict[str, type] = {"prepare": _Prepared, "verify": _Verified}


def send(target: SshTarget, verb: str, args: Json, bundle: Bundle | None = None) -> dict[str, Json]:
    """Run one of the installer's verbs as root, and return its reply.

    Raises:
        ReadinessError: the connection or the verb failed, or the reply is invalid.
    """
    command = RemoteCommand(build_script_argv(Path(installer.__file__)), root=True)
    with tempfile.TemporaryFile() as data, Runner() as runner:
        count = {"count": len(bundle.files)} if bundle else {}
        data.write(json.dumps({"verb": verb, "args": {**args, **count}}).encode() + b"\n")
        if bundle:
            bundle.pack(data)
        data.seek(0)
        try:
            status, output, errors = runner.run(
                target, command, timeout=_TIMEOUT, stdin=data, limit=_MAX_REPLY
            )
        except RemoteError as error:
            raise ReadinessError(error.reason) from error
    if status:
        raise ReadinessError(flatten(errors)[-_MAX_REASON:] or f"exit status {status}")
    return decode(verb, output, target.name)


def decode(verb: str, output: str, node: str) -> dict[str, Json]:
    request = f"the installer's `{verb}` request"
    return decode_reply(_REPLIES.get(verb, _Done), output, node=node, request=request)
