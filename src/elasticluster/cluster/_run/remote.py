"""Send requests to ``playbooks/run/agent.py`` over SSH, retrying when the connection is lost."""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import IO, Any, TypeAlias, TypeVar

from elasticluster._util.openssh import ENVIRONMENT, UNATTENDED, connection_options, destination
from elasticluster._util.remote import build_script_argv, encode_command
from elasticluster._util.replies import ReplyError, decode_reply, flatten
from elasticluster._util.subprocesses import child
from elasticluster.cluster._cluster import Cluster
from elasticluster.cluster._run.replies import REPLIES
from elasticluster.engine.events import Warned
from elasticluster.engine.wait import SystemClock
from elasticluster.exceptions import (
    CloudProviderError,
    ClusterError,
    ConfigurationError,
    ReadinessError,
    StateError,
)
from elasticluster.model import Json, NodeState
from elasticluster.playbooks.limits.monitor import ACTIVE_FLAG
from elasticluster.playbooks.run import agent

__all__ = ["OUTAGE_TIMEOUT", "DisconnectedError", "Remote", "flatten"]

T = TypeVar("T")
_Transfer: TypeAlias = Callable[[IO[bytes]], None]

OUTAGE_TIMEOUT = 900
"""Seconds to wait for an unreachable master or scheduler."""

_RETRY_DELAY = 5  # seconds
_MAX_INVALID = 3  # replies in a row
_MAX_REPLY = 2**30  # bytes; a listing needs about 100 for each file
_SETTINGS = {**UNATTENDED, "ServerAliveInterval": "15", "LogLevel": "ERROR"}


class DisconnectedError(ReadinessError):
    """The master is unreachable, so the request may or may not have taken effect."""


class Remote:
    """The client of one run's agent."""

    def __init__(self, cluster: Cluster, name: str) -> None:
        find = getattr(cluster.setup_provider, "find_job_script", None)
        found = find(cluster.record) if find else None
        if not found:
            raise ConfigurationError(
                f"Template '{cluster.template}' has no batch system that `run` supports.",
                hint="Use Slurm, Grid Engine, HTCondor, or a custom role that has files/job.py.",
            )
        self.master: str = found[0]
        self.clock = SystemClock()
        self.cluster = cluster
        self._header = {"name": name, "scheduler": build_script_argv(found[1], isolated=False)}

    def require_shared_home(self) -> None:
        """Raise ConfigurationError if a worker could not see the run's directory."""
        record, variables = self.cluster.record, getattr(self.cluster.setup_provider, "environment", {})
        kinds = {*(node.kind for node in record.nodes), *record.elastic}
        unshared = any(variables.get(kind, {}).get("common_shared_home") == "none" for kind in kinds)
        if unshared and (len(record.nodes) > 1 or record.elastic):
            raise ConfigurationError(
                f"`run` needs a shared /home, but template '{record.template}' sets common_shared_home=none.",
                hint="Remove that setting, or change it to `volume` if the nodes already share /home.\n"
                "Otherwise, log in and submit the job directly.",
            )

    def call(self, verb: str, **args: Json) -> Json:
        return self.retry(lambda: self.request(verb, args))

    def retry(self, action: Callable[[], T]) -> T:
        """Repeat `action` while the master is unreachable, unless it has been paused or destroyed."""
        deadline, invalid = None, 0
        while True:
            started = self.clock.now()
            try:
                return action()
            except ReplyError:
                if (invalid := invalid + 1) == _MAX_INVALID:
                    raise
            except DisconnectedError as error:
                self._require_running()
                if deadline is None or self.clock.now() - started > OUTAGE_TIMEOUT:  # a long transfer
                    deadline = self.clock.now() + OUTAGE_TIMEOUT
                    self.cluster.listener(Warned(f"{error.message} (retrying for {OUTAGE_TIMEOUT} s)"))
                elif self.clock.now() > deadline:
                    raise
            self.clock.sleep(_RETRY_DELAY)

    def request(
        self, verb: str, args: Json, *, write: _Transfer | None = None, read: _Transfer | None = None
    ) -> Json:
        """Send one request and return the reply. `write` and `read` transfer the data that follows each."""
        reply, command = None, self._build_command()
        if verb != "follow":  # a long transfer must prevent an idle pause, but polling must not
            command.append(ACTIVE_FLAG)
        with tempfile.TemporaryFile() as errors:
            pipes: dict[str, Any] = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": errors}
            process: Any
            with child(command, env={**os.environ, **ENVIRONMENT}, **pipes) as process:
                with contextlib.suppress(BrokenPipeError), process.stdin:  # the exit status explains it
                    process.stdin.write(
                        json.dumps({**self._header, "verb": verb, "args": args}).encode() + b"\n"
                    )
                    if write:
                        write(process.stdin)
                with contextlib.suppress(EOFError):
                    reply = _read_reply(process.stdout, read)
                process.stdout.read()
                status = process.wait()
            if status == 0 and reply is not None:
                return self.decode(verb, reply)
            errors.seek(0)
            reason = flatten(errors.read().decode(errors="replace"))[-1000:] or f"exit status {status}"
        if status not in (0, 1, 126, 127):  # SSH failed, or a signal ended either side
            raise DisconnectedError(f"Lost the connection to {self.master}: {reason}")
        raise ClusterError(f"{self.master}: {reason}")

    def decode(self, verb: str, line: bytes) -> Json:
        request = f"the `{verb}` request of `run`"
        return decode_reply(REPLIES[verb], line, node=self.master, request=request, limit=_MAX_REPLY)

    def _build_command(self) -> list[str]:
        node = self.cluster.get_node_by_name(self.master)
        if not node.preferred_ip:
            raise DisconnectedError(f"Node {self.master} has no address")
        target = node.ssh_target()
        options = connection_options(target, self.cluster.known_hosts_file, _SETTINGS)
        return ["ssh", *options, destination(target), encode_command(build_script_argv(Path(agent.__file__)))]

    def _require_running(self) -> None:
        cluster = self.cluster
        cluster.reload()
        try:
            cluster.update()
        except (CloudProviderError, StateError):  # offline, or locked by another command
            return
        node = cluster.get_node_by_name(self.master).record
        if node.state is NodeState.PAUSED:
            raise DisconnectedError(f"Cluster `{cluster.name}` was paused, by a command or a spending limit.")
        if node.failure and not node.address:
            raise DisconnectedError(f"Node {node.name} is down: {node.failure}")


def _read_reply(stream: IO[bytes], read: _Transfer | None) -> bytes:
    for line in stream:  # the login shell may print first
        if line.startswith(agent.REPLY) and line.endswith(b"\n"):
            if read:
                read(stream)
            return line.removeprefix(agent.REPLY)
    raise EOFError
