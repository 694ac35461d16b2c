"""Helpers for tests that depend on a command's progress output."""

from __future__ import annotations

import subprocess
from importlib.resources import files

import yaml


def read_task_name(task_file: str, module: str) -> str:
    """Return the name of the first task that uses a module in one of the `common` role's task files."""
    path = files("elasticluster") / f"playbooks/roles/common/tasks/{task_file}.yml"
    task = next(
        task for task in yaml.safe_load(path.read_text()) if {module, f"ansible.builtin.{module}"} & {*task}
    )
    return str(task["name"])


def wait_for_drain(removal: subprocess.Popen[str], node: str) -> None:
    """Read a removal's output until it reports that it is waiting for the jobs on `node`."""
    assert removal.stdout
    output = ""
    for line in removal.stdout:
        output += line
        if "Waiting for" in line and node in line:
            return
    raise AssertionError(f"the command did not wait for {node}:\n{output}")
