"""Run the bundled batch systems' ``files/holds.py`` on their controllers."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from pathlib import Path

from elasticluster._util.remote import RemoteCommand, build_script_argv
from elasticluster._util.replies import Line, decode_reply
from elasticluster.engine.interfaces.holds import HeldJob, HoldAction, HoldCause
from elasticluster.engine.interfaces.systems import Ask
from elasticluster.model import ClusterRecord
from elasticluster.setup.inventory import group_members
from elasticluster.setup.settings import Settings

HOLDS_SCRIPT = Path("files", "holds.py")


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportedHold:
    id: Line
    cause: HoldCause


@dataclass(frozen=True, slots=True, kw_only=True)
class _Reply:
    jobs: tuple[ReportedHold, ...]


def convert_holds(system: str, holds: Iterable[ReportedHold]) -> tuple[HeldJob, ...]:
    ordered = sorted(holds, key=lambda hold: (len(hold.id), hold.id))
    return tuple(HeldJob(system=system, id=hold.id, cause=hold.cause) for hold in ordered)


def control_holds(
    settings: Settings, cluster: ClusterRecord, ask: Ask, action: HoldAction, jobs: Collection[HeldJob]
) -> list[HeldJob]:
    members = group_members([node for node in cluster.nodes if node.staying], settings)
    found: list[HeldJob] = []
    for system in settings.systems:
        script = system.folder / HOLDS_SCRIPT
        for node in members[system.answers] if system.is_bundled and script.is_file() else ():
            ids = "\n".join(job.id for job in jobs if job.system == system.name)
            command = RemoteCommand(build_script_argv(script, [action]), root=True, stdin=ids.encode())
            reply = decode_reply(_Reply, ask(node, command), node=node, request=str(script))
            found += convert_holds(system.name, reply.jobs)
    return found
