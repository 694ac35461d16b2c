"""Build an environment on the scheduler's master, or find the one that is already there."""

from __future__ import annotations

import contextlib
import importlib.metadata
import json
import shutil
import tempfile
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from packaging.utils import canonicalize_name

from elasticluster._node import NODE_PROGRAMS
from elasticluster._node.environments.dialogue import PREFIX
from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import Line, decode_reply, flatten, reject_reply
from elasticluster.cluster._core.arguments import StrPath
from elasticluster.cluster._core.handle import Handle, Owner
from elasticluster.cluster._environments.files import read_source
from elasticluster.cluster._environments.installed import OWN_NAME, Interpreter, describe_modules
from elasticluster.cluster._environments.model import (
    RUNNING_PYTHON,
    Source,
    UnavailableError,
    Upload,
    compute_key,
)
from elasticluster.cluster._environments.uploads import write_archive
from elasticluster.engine.events import Listener, Notice, Warned
from elasticluster.exceptions import ClusterError, ConfigurationError
from elasticluster.model import Json
from elasticluster.naming import format_names
from elasticluster.ssh.runner import MAX_REPLY, Session

PROGRAM = NODE_PROGRAMS / "environments/main.py"

_SILENCE = 120  # seconds; the node reports every few
_REQUEST = "the request for a Python environment"
_LARGE_UPLOAD = 5 * 10**6  # bytes
_MAX_REASONS = 5  # in the warning


@dataclass(frozen=True, slots=True, kw_only=True)
class Environment:
    """A Python environment in the login user's home directory.

    Attributes:
        python: the interpreter's path.
        variables: what a process needs in its environment, besides :attr:`bin` at the start of ``PATH``.
        left_out: why each missing package could not be installed.
    """

    python: str
    variables: Mapping[str, str]
    left_out: Mapping[str, str]

    @property
    def bin(self) -> str:
        return self.python.rpartition("/")[0]

    def explain(self, module: str) -> str:
        """Return why a module cannot be imported there, or an empty string if that is unknown."""
        top = module.partition(".")[0]
        if top == OWN_NAME:
            return "ElastiCluster is not installed on the nodes. Import it only in the main program."
        for name in map(canonicalize_name, [top, *importlib.metadata.packages_distributions().get(top, ())]):
            if name in self.left_out:
                return f"Package {name} could not be installed on the cluster: {self.left_out[name]}"
        return ""


@dataclass
class Built:
    directory: str
    modules: list[str]
    left_out: dict[str, Line]


@dataclass
class Message:
    """What the node sends. An empty message shows that it is still working."""

    notice: Line = ""
    need: str = ""
    machine: Line = ""
    need_scheduler: bool = False
    error: Line = ""
    hint: Line = ""
    result: Built | None = None


def build_environment(
    cluster: Owner, source: StrPath | None = None, *, required: Collection[str] = (), holder: str = ""
) -> Environment:
    """Provide an environment on a running cluster. If it is already there, this takes one round trip.

    Args:
        source: a ``uv.lock`` or a requirements file. By default, the running interpreter's packages.
        required: packages that the running program needs there in order to send it work. They and their
            dependencies get the local versions, as does Python, and the program's own modules are included.
        holder: a path on the node, absolute or in the home directory, that keeps it while it exists.

    Raises:
        ConfigurationError: `source` is invalid.
        ClusterError: the build has failed.
    """
    handle = Handle.of(cluster)
    found = handle.load_setup().find_job_script(handle.record)
    node = cluster.get_node_by_name(found[0]) if found else cluster.get_ssh_to_node()
    variables = getattr(cluster.setup_provider, "environment", {}).get(node.kind, {})
    settings = {
        "proxy": variables.get("common_proxy_url", ""),
        "python_mirror": variables.get("common_python_mirror", ""),
        "conda_mirror": variables.get("conda_mirror", ""),
    }
    described, names = describe_environment(source, required, has_mirror=bool(settings["python_mirror"]))
    request = encode_request(described, names, settings)
    request |= {"holder": holder, "setup": compute_key("setup", sorted(variables.items()))}
    command = RemoteCommand(build_script_argv(PROGRAM), active=True)
    with handle.runner.open(node.ssh_target(), command, silence=_SILENCE, limit=MAX_REPLY) as session:
        built = converse(session, node.name, request, described, cluster.listener, found and found[1])
    left_out = described.left_out | built.left_out
    if left_out:
        cluster.listener(Warned(_describe_left_out(left_out)))
    return Environment(
        python=f"{built.directory}/bin/python",
        variables={"VIRTUAL_ENV": built.directory}
        | ({"PYTHONPATH": ":".join(built.modules)} if built.modules else {}),
        left_out=left_out,
    )


def describe_environment(
    path: StrPath | None, required: Collection[str] = (), *, has_mirror: bool = False
) -> tuple[Source, list[str]]:
    """Return the environment's description, and the packages that must not be left out."""
    try:
        source = Source()
        if path is not None:
            source = read_source(Path(path).expanduser().absolute(), RUNNING_PYTHON if required else "")
            source.packages = [package for package in source.packages if package.name != OWN_NAME]
            if not required:
                return source, []
        interpreter = Interpreter(has_mirror=has_mirror)
        names = interpreter.list_dependencies(required)
        source.packages = [package for package in source.packages if package.name not in names]
        source.modules = describe_modules(interpreter)
        interpreter.describe(source, None if path is None else names)
    except OSError as error:
        raise ConfigurationError(f"Cannot read {error.filename}: {error.strerror}") from error
    return source, names


def encode_request(source: Source, required: list[str], settings: Mapping[str, str]) -> dict[str, Json]:
    packages = [
        {
            "name": package.name,
            "requirement": package.requirement,
            "index": package.index,
            "wheel_only": package.wheel_only,
            "project": package.project.key if package.project else "",
            "copy": package.copy.key if package.copy else "",
        }
        for package in source.packages
    ]
    spec = {
        "python": source.python,
        "packages": packages,
        "elsewhere": [OWN_NAME, *source.left_out, *(name for name in source.modules if "/" not in name)],
        "required": required,
        "resolve": source.resolve,
        "options": source.options,
        "constraints": source.constraints,
    }
    key = compute_key("environment", spec, settings["python_mirror"])
    modules = [upload.key for upload in source.modules.values()]
    return {"key": key, "spec": spec, "modules": modules, "settings": settings}


def converse(
    session: Session, node: str, request: Json, source: Source, tell: Listener, job_script: Path | None
) -> Built:
    """Send the request, and then the uploads that the node asks for, until it has the result."""
    uploads = {upload.key: (name, upload) for name, upload in source.list_uploads()}
    with contextlib.suppress(BrokenPipeError):  # the exit status explains it
        _write(session.stdin, request)
        for line in session.stdout:
            if not line.startswith(PREFIX):  # the login shell may print first
                continue
            message = decode_reply(Message, line.removeprefix(PREFIX), node=node, request=_REQUEST)
            if message.result:
                return message.result
            if message.error:
                raise ClusterError(
                    f"Cannot build the Python environment on {node}: {message.error}", hint=message.hint
                )
            if message.notice:
                tell(Notice(message.notice))
            if message.need_scheduler:
                _write(session.stdin, job_script and build_script_argv(job_script))
            if message.need in uploads and message.machine.isidentifier():
                name, upload = uploads[message.need]
                _send(session.stdin, upload, message.machine, name, tell)
            elif message.need:
                raise reject_reply("it asks for an unknown upload", node=node, request=_REQUEST)
    status = session.wait()
    reason = flatten(session.stderr)[-1000:] or f"exit status {status}"
    raise ClusterError(f"Cannot build the Python environment on {node}: {reason}")


def _write(stream: IO[bytes], value: Json) -> None:
    stream.write(json.dumps(value).encode() + b"\n")
    stream.flush()


def _send(stream: IO[bytes], upload: Upload, machine: str, name: str, tell: Listener) -> None:
    with tempfile.TemporaryFile() as file:
        error = ""
        try:
            write_archive(upload, machine, file)
        except (UnavailableError, OSError) as problem:
            error = str(problem)
        if file.tell() >= _LARGE_UPLOAD:
            tell(Notice(f"Uploading {file.tell() // 10**6} MB of {flatten(name)}."))
        _write(stream, {"size": file.tell(), "error": error})
        file.seek(0)
        shutil.copyfileobj(file, stream)
        stream.flush()


def _describe_left_out(left_out: Mapping[str, str]) -> str:
    names = sorted(left_out)
    lines = [f"  {flatten(name)}: {left_out[name]}" for name in names[:_MAX_REASONS]]
    if others := names[_MAX_REASONS:]:
        lines.append(f"  and {flatten(format_names(others))}")
    return "\n".join(["These packages could not be installed on the cluster, and were left out:", *lines])
