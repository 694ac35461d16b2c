# ruff: noqa: INP001 - Ansible plugin
"""Filter that turns one of the role's scripts into a self-contained program."""

import runpy
from pathlib import Path
from typing import Any

ROLE = Path(__file__).parents[1]


def build_program(name: str) -> Any:
    return runpy.run_path(str(ROLE.parents[3] / "_util/remote.py"))["bundle_script"](ROLE / "files" / name)


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Any]:
        return {"jupyterhub_program": build_program}
