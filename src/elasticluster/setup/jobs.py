"""Find the role that submits jobs for ``run``. ``docs/roles.md`` describes the interface."""

from __future__ import annotations

from pathlib import Path

from elasticluster.model import ClusterRecord
from elasticluster.setup.inventory import group_members
from elasticluster.setup.settings import Settings

JOB_SCRIPT = Path("files", "job.py")


def find_job_script(settings: Settings, cluster: ClusterRecord) -> tuple[str, Path] | None:
    """Return the master and the job script of the first system that has both."""
    members = group_members([node for node in cluster.nodes if node.staying], settings)
    for system in settings.systems:
        if (system.folder / JOB_SCRIPT).is_file() and members[system.answers]:
            return members[system.answers][0], system.folder / JOB_SCRIPT
    return None


def list_directives(settings: Settings, job_script: Path) -> tuple[str, ...]:
    """Return the directives that the role of a job script declares."""
    return next((item.directives for item in settings.systems if item.folder / JOB_SCRIPT == job_script), ())
