# ruff: noqa: INP001 - Ansible plugin
"""Filters that turn the scripts of other roles into self-contained commands."""

import runpy
from pathlib import Path
from typing import Any

REMOTE = Path(__file__).parents[4] / "_util/remote.py"
# Every user can see the dashboard, so it lists only the jobs that the scheduler shows to anyone.
AS_NOBODY = ("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")


def build_command(script: str) -> Any:
    remote = runpy.run_path(str(REMOTE))
    if Path(__file__).parents[2] in Path(script).parents:
        return remote["build_script_argv"](Path(script))
    return remote["isolate"](remote["build_script_argv"](Path(script), isolated=False))  # may use pip --user


def map_listings(systems: list[dict[str, Any]], node: str, user: str) -> dict[str, list[str]]:
    """Return the command that lists the jobs of each system. Root runs it on `node`.

    The login user, `user`, reaches a controller on another node through SSH.
    """
    remote, commands = runpy.run_path(str(REMOTE)), {}
    marks = [f"-oSetEnv={name}={value}" for name, value in remote["AUTOMATIC_SESSION"].items()]
    ssh = ["runuser", f"--user={user}", "--", "ssh", "-n", "-oBatchMode=yes", *marks]
    for system in systems:
        script = Path(system.get("status") or "").parent / "listing.py"
        if not (system.get("status") and system["answers"] and script.is_file()):
            continue
        command = [*AS_NOBODY, *build_command(str(script))]
        if system["answers"] != node:
            command = [*ssh, system["answers"], remote["encode_command"](command, root=True)]
        commands[system["name"]] = command
    return commands


class FilterModule:
    """Ansible's entry point."""

    def filters(self) -> dict[str, Any]:
        return {"prometheus_command": build_command, "prometheus_listings": map_listings}
