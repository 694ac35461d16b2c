# ruff: noqa: INP001 - runs on nodes
"""End the sessions, tokens and password of each student whose identity at the provider has changed.

Run this once the hub has its new settings, so that nobody can log in the old way again.

usage: logins.py NEW_USER...
"""

from __future__ import annotations

import json
import sys

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub.sign_ins import (
    IDENTITIES,
    drop_failures,
    edit,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.oidc import join_names, load_provider
from elasticluster.playbooks.software.roles.jupyterhub.files.passwords import list_users, reset_passwords
from elasticluster.playbooks.software.roles.jupyterhub.files.people import PEOPLE_FILE


def map_identities() -> dict[str, list[str]]:
    """Return the issuer and the address of each student who can log in through the provider."""
    if not (provider := load_provider()):
        return {}
    people = json.loads(PEOPLE_FILE.read_text())
    return {
        name: [provider["issuer"], address]
        for address, name in people["addresses"].items()
        if name in people["groups"]["students"]
    }


def main(*new_users: str) -> None:
    now = map_identities()
    with edit(IDENTITIES, 0o600) as identities:
        before = {**identities}
        existing = {*list_users()} - {*new_users}
        names = [name for name in sorted(before) if name in existing and before[name] != now.get(name)]
        if names:
            reset_passwords(names)
        identities.clear()
        # The hub adds the others when they first sign in. New users have never had a password.
        identities.update({name: now[name] for name in now if name in before or name in new_users})
    drop_failures(keep=existing)
    notice = (
        "These users now log in differently, so their sessions, notebook servers, API tokens and passwords "
        f"have ended: {join_names(names)}. `handout` prints their new logins."
    )
    report(
        changed=identities != before,
        elasticluster_summary={"notices": [notice] if names else []},
    )


if __name__ == "__main__":
    main(*sys.argv[1:])
