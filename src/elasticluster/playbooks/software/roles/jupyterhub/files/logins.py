# ruff: noqa: INP001 - runs on nodes
"""End the sessions, tokens and password of each student who now logs in differently.

Run this once the hub has its new settings, so that nobody can log in the old way again.

usage: logins.py NEW_USER...
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.software.roles.jupyterhub.files.oidc import join_names, load_provider
from elasticluster.playbooks.software.roles.jupyterhub.files.passwords import list_users, reset_passwords
from elasticluster.playbooks.software.roles.jupyterhub.files.people import PEOPLE_FILE, save

IDENTITIES = Path("/etc/jupyterhub/identities.json")  # as of the last complete run


def map_identities() -> dict[str, list[str]]:
    """Return the issuer and the address of each student who logs in through the provider."""
    if not (provider := load_provider()):
        return {}
    people = json.loads(PEOPLE_FILE.read_text())
    return {
        name: [provider["issuer"], address]
        for address, name in people["addresses"].items()
        if name in people["groups"]["students"]
    }


def main(*new_users: str) -> None:
    before, now = json.loads(IDENTITIES.read_text()) if IDENTITIES.exists() else {}, map_identities()
    names = [name for name in list_users() if before.get(name) != now.get(name) and name not in new_users]
    if names:
        reset_passwords(names)
    notice = (
        "These users now log in differently, so their sessions, notebook servers, API tokens and passwords "
        f"have ended: {join_names(names)}. `handout` prints their new logins."
    )
    report(
        changed=before != now and save(now, IDENTITIES),
        elasticluster_summary={"notices": [notice] if names else []},
    )


if __name__ == "__main__":
    main(*sys.argv[1:])
