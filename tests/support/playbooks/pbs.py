"""Installs the PBS commands in a directory, in the same layout as on a node."""

from __future__ import annotations

import sys
from pathlib import Path

from elasticluster.setup.settings import PLAYBOOKS

PACKAGE = PLAYBOOKS / "roles/slurm/files/pbs"


def install_command(node: Path, name: str) -> list[str]:
    """Return the command line that runs the command."""
    if not (node / "bin").exists():
        (node / "bin").mkdir()
        (node / "lib").mkdir()
        (node / "lib/slurm-pbs").symlink_to(PACKAGE.parent)
    (node / "bin" / name).write_text((PACKAGE / "launcher").read_text())
    return [sys.executable, "-ISB", str(node / "bin" / name)]
