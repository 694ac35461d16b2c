"""Runs the commands in an example's README."""

from __future__ import annotations

import getpass
import os
import re
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from tests.support.paths import ROOT


def blocks(example: str, language: str) -> list[str]:
    """Return the code blocks in an example's README."""
    readme = (ROOT / "examples" / example / "README.md").read_text(encoding="utf-8")
    return re.findall(rf"^```{language}\n(.*?)^```$", readme, flags=re.MULTILINE | re.DOTALL)


def commands(example: str) -> list[str]:
    """Return the shell commands in an example's README."""
    return [line for block in blocks(example, "sh") for line in block.splitlines()]


def typed(user: Any, command: str, timeout: float = 600) -> subprocess.CompletedProcess[str]:
    """Run a shell command from the root of the checkout."""
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    return subprocess.run(
        ["bash", "-c", command],
        cwd=ROOT,
        env=user.environment() | {"PATH": path, "USER": getpass.getuser()},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=timeout,
        check=False,
    )


def follow(user: Any, lines: Sequence[str]) -> list[str]:
    """Run commands that must succeed and return the stdout of each."""
    done = [(line, typed(user, line)) for line in lines]
    assert [(line, result.stderr) for line, result in done if result.returncode] == []
    return [result.stdout for _, result in done]
