"""A private directory for each job, at the same path on all of its nodes."""

from __future__ import annotations

import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .command import JOB_WRAPPER, CommandError
from .slurm import query


def is_owned(path: Path) -> bool:
    try:
        return path.lstat().st_uid == os.getuid() and not path.is_symlink()
    except FileNotFoundError:
        return False


def delete_directory(path: Path) -> None:
    if is_owned(path):
        for command in (["chmod", "-R", "u+rwX"], ["rm", "-rf", "--one-file-system"]):
            subprocess.call([*command, str(path)], stderr=subprocess.DEVNULL)


def create_directory(path: Path) -> None:
    """Create a job's scratch directory, and delete any sibling directories left by the user's killed jobs."""
    others = [*filter(is_owned, path.parent.glob("pbs-job.[0-9]*." + "[0-9a-f]" * 8))]
    if others:  # listed before the query, so that a job that starts in between is safe
        with suppress(CommandError):
            active = query("squeue", "--noheader", "--all", "--format=%A", f"--user={os.getuid()}").split()
            for other in others:
                if other.name.split(".")[1] not in active:
                    delete_directory(other)
    path.mkdir(mode=0o700, parents=True, exist_ok=is_owned(path))
    (path / "tmp").mkdir(mode=0o700, exist_ok=True)


ACTIONS = {"--create-scratch": create_directory, "--delete-scratch": delete_directory}


@contextmanager
def provide_directory(job_id: str, node_count: int) -> Iterator[Path]:
    path = Path(tempfile.gettempdir(), f"pbs-job.{job_id}.{os.urandom(4).hex()}")

    def run_everywhere(action: str, stderr: int | None = None) -> None:
        ACTIONS[action](path)
        if node_count > 1:
            srun = ["srun", "--overlap", "--mpi=none", "--immediate=30", "--chdir=/", "--ntasks-per-node=1"]
            srun += [f"--nodes={node_count}", f"--ntasks={node_count}"]
            subprocess.call([*srun, JOB_WRAPPER, action, str(path)], stdin=subprocess.DEVNULL, stderr=stderr)

    try:
        run_everywhere("--create-scratch")
        yield path
    finally:
        run_everywhere("--delete-scratch", subprocess.DEVNULL)  # Slurm rejects new steps of a killed job
