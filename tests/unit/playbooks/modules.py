"""Runs the bundled Ansible modules against stub commands."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any


def run_module(module: Path, node: Path, **options: Any) -> Any:
    """Run a module with the `node` directory first on PATH, and return its result."""
    result = subprocess.run(
        [sys.executable, "-W", "ignore", module],
        cwd=node,
        env=os.environ | {"PATH": f"{node}:{os.environ['PATH']}"},
        input=json.dumps({"ANSIBLE_MODULE_ARGS": options}),
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.stdout, result.stderr
    return json.loads(result.stdout)
