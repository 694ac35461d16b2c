"""Stub commands that shadow the real ones on PATH."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path


def install(node: Path, name: str, script: str) -> None:
    (node / name).write_text(f"#!/bin/sh\n{script}\n")
    (node / name).chmod(0o755)


def on(node: Path, *command: str, home: str = "") -> subprocess.CompletedProcess[str]:
    if not home:
        home = str(node / "home")
        Path(home).mkdir(exist_ok=True)
    environment = os.environ | {"PATH": f"{node}:{os.environ['PATH']}", "HOME": home}
    return subprocess.run(command, cwd=node, env=environment, capture_output=True, text=True, check=False)


def told(node: Path) -> list[str]:
    """Return the calls that the stubs recorded."""
    return (node / "done").read_text().splitlines() if (node / "done").exists() else []
