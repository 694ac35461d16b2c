"""The file in which a managed autoscaler tells commands what it is doing."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Self, TypeAlias

from elasticluster._util.replies import ReplyError, decode_reply
from elasticluster.cluster._core.handle import Handle
from elasticluster.naming import check_cluster_name, printable

_Lines: TypeAlias = Annotated[str, lambda text: "\n".join(map(printable, text.splitlines()))]


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundReport:
    """What a managed autoscaler is doing.

    Attributes:
        started: the number of rounds that this process has begun.
        finished: the number that have ended. The remaining fields describe the last of them.
        summary: its decisions or why it made none, one per line.
        error: why it failed, or empty.
        exit_code: that of the error.
        failures: how many rounds in a row have failed. A locked cluster does not count.
    """

    pid: int
    started: int
    finished: int
    summary: _Lines
    error: _Lines
    exit_code: int
    failures: int

    @classmethod
    def initial(cls, pid: int = 0) -> Self:
        """Return the report before the first round. The fields have no defaults, so a file must have all."""
        return cls(pid=pid, started=0, finished=0, summary="", error="", exit_code=0, failures=0)

    @classmethod
    def parse(cls, text: str) -> Self | None:
        """Return the report in a file's text, or None if it is invalid. The text may come from a node."""
        try:
            return decode_reply(cls, text, node="the autoscaler", request="the query for its report")
        except ReplyError:
            return None


def name_report(uuid: str) -> str:
    """Return the name of the report's file in the storage directory."""
    return f"{check_cluster_name(uuid)}.autoscaler"


def locate_report(handle: Handle) -> Path:
    return Path(handle.known_hosts_file).with_name(name_report(handle.uuid))
