# ruff: noqa: INP001 - Ansible plugin
"""The filter that turns a role's script into a standalone program."""

from __future__ import annotations

import runpy
from collections.abc import Callable
from pathlib import Path

ROLES = Path(__file__).resolve().parents[2]


def bundle_program(role: str) -> str:
    """Return a role's ``files/holds.py`` together with the modules that it imports."""
    remote = runpy.run_path(str(ROLES.parents[1] / "_util/remote.py"))
    return str(remote["compress_script"](ROLES / role / "files/holds.py"))


class FilterModule:
    """Ansible filter plugin entry point."""

    def filters(self) -> dict[str, Callable[[str], str]]:
        """Return the filters by name."""
        return {"elasticluster_holds_bundle": bundle_program}
