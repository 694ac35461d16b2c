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
    CLIENT_REJECTED,
    NO_CLAIM,
    UNVERIFIED,
    ProviderError,
    discover,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.elasticluster_hub.sign_ins import (
    list_switched,
    read_failures,
)
from elasticluster.playbooks.software.roles.jupyterhub.files.people import PEOPLE_FILE

SETTINGS = Path("/etc/jupyterhub/settings.json")
MAX_NAMES = 10
_IF_SAFE = "If your identity team confirms that nobody can choose their own address"
REMEDIES = {
    CLIENT_REJECTED: (
        "the OpenID provider rejected the hub at the last sign-in: check jupyterhub_oidc_client_id and "
        "jupyterhub_oidc_client_secret, which may have expired"
    ),
    NO_CLAIM: (
        "{names} could not sign in, because the OpenID provider did not say whether it has verified their "
        f"address. {_IF_SAFE}, set jupyterhub_oidc_trust_email=yes"
    ),
    UNVERIFIED: (
        "{names} could not sign in, because the OpenID provider has not verified their address. "
        f'{_IF_SAFE}, ask them to send email_verified=true (in Keycloak, "Trust Email"), or set '
        "jupyterhub_oidc_allow_unverified=yes"
    ),
}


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
    """A new issuer ends the old one's logins. The current one is not tested, so an outage is no failure."""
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


def describe_failures() -> list[str]:
    """Return what the teacher has to change for the sign-ins that have failed."""
    failures = read_failures(load_provider())
    names = {cause: sorted(name for name in failures if failures[name] == cause) for cause in REMEDIES}
    return [text.format(names=join_names(names[cause])) for cause, text in REMEDIES.items() if names[cause]]


def main() -> None:
    provider, students = load_provider(), map_students()
    warnings = [f"JupyterHub: {failure}." for failure in describe_failures()]
    if error := find_provider_error():
        warnings.append(f"S{error[1:]}. Check jupyterhub_oidc_issuer.")
    if names := [name for name, host in students.items() if not host]:
        cause = (
            "the roster has no e-mail address of their own"
            if load(PEOPLE)
            else "only a hub on the node that serves /home can read their addresses"
        )
        warnings.append(
            f"These students need a password, because {cause}: {join_names(names)}. `handout` prints it."
        )
    notices = [f"The callback address to register with {provider['issuer']} is {provider['callback']}"]
    if waiting := sorted({name for name, host in students.items() if host} - list_switched()):
        notices.append(
            f"These students keep their passwords until they use the provider: {join_names(waiting)}."
        )
    report(changed=False, elasticluster_summary={"notices": notices, "warnings": warnings})


if __name__ == "__main__":
    if sys.argv[1:]:
        check_new_issuer(sys.argv[1])
    else:
        main()
