# ruff: noqa: INP001 - runs on nodes
"""Report the callback address to register with the OpenID provider, and whatever keeps students out.

usage: oidc.py
       oidc.py ISSUER    fail if the hub is about to switch to this issuer, and it cannot be used
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from elasticluster.playbooks.nodelib import report
from elasticluster.playbooks.roles.common.files.guests import PEOPLE, load
from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub.discovery import (
    ProviderError,
    discover,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.people import PEOPLE_FILE

SETTINGS = Path("/etc/jupyterhub/settings.json")
MAX_NAMES = 10


def load_provider() -> dict[str, Any]:
    """Return the settings for OpenID Connect, which are empty if it is off."""
    return dict(json.loads(SETTINGS.read_text()).get("oidc", {})) if SETTINGS.exists() else {}


def find_provider_error() -> str:
    try:
        if provider := load_provider():
            discover(provider["issuer"])
    except ProviderError as error:
        return f"students cannot log in to JupyterHub: {error}"
    return ""


def check_new_issuer(issuer: str) -> None:
    """A switch ends the students' logins. The current issuer is not tested, so an outage is no failure."""
    if SETTINGS.exists() and issuer != load_provider().get("issuer"):
        try:
            discover(issuer)
        except ProviderError as error:
            sys.exit(
                f"The OpenID provider cannot be used: {error}. The students' logins have not changed. "
                "Check jupyterhub_oidc_issuer, and that this node can reach the provider."
            )


def map_students() -> dict[str, str]:
    """Return the provider's host for each student who logs in there, and "" for those who use a password."""
    if not (provider := load_provider()):
        return {}
    people, host = json.loads(PEOPLE_FILE.read_text()), urlsplit(provider["issuer"]).hostname
    return {
        name: host if name in people["addresses"].values() else "" for name in people["groups"]["students"]
    }


def join_names(names: list[str]) -> str:
    others = f" and {len(names) - MAX_NAMES} more" if names[MAX_NAMES:] else ""
    return ", ".join(names[:MAX_NAMES]) + others


def main() -> None:
    provider, warnings = load_provider(), []
    if error := find_provider_error():
        warnings.append(f"S{error[1:]}. Check jupyterhub_oidc_issuer.")
    if names := [name for name, host in map_students().items() if not host]:
        cause = (
            "the roster has no e-mail address of their own"
            if load(PEOPLE)
            else "only a hub on the node that serves /home can read their addresses"
        )
        warnings.append(
            f"These students need a password, because {cause}: {join_names(names)}. `handout` prints it."
        )
    notice = f"The callback address to register with {provider['issuer']} is {provider['callback']}"
    report(changed=False, elasticluster_summary={"notices": [notice], "warnings": warnings})


if __name__ == "__main__":
    if sys.argv[1:]:
        check_new_issuer(sys.argv[1])
    else:
        main()
