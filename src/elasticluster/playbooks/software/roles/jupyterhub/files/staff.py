# ruff: noqa: INP001 - runs on nodes
"""Find the hub's users whose passwords give access to other people's work."""

from __future__ import annotations

import json
import shutil
from collections.abc import Collection

from elasticluster.playbooks.nodelib import map_parallel
from elasticluster.playbooks.software.roles.jupyterhub.files.people import PEOPLE_FILE, has_sudo


def load_groups() -> dict[str, list[str]]:
    return dict(json.loads(PEOPLE_FILE.read_text())["groups"]) if PEOPLE_FILE.exists() else {}


def list_staff(users: Collection[str]) -> list[str]:
    """Return the teachers, and the users who may use sudo."""
    groups = load_groups()
    students = {*groups.pop("students", ())}
    staff = {user for members in groups.values() for user in members}
    if shutil.which("sudo"):
        rights = map_parallel(has_sudo, {*users} - students - staff)
        staff.update(user for user, is_admin in rights.items() if is_admin)
    return sorted(staff.intersection(users))
