# ruff: noqa: INP001 - runs on nodes
"""Tell the hub each guest's address, and who may manage the students' servers. This needs no restart.

usage: people.py CLUSTER <REQUEST

The request lists the `users` who are not guests, and the configured `teachers` and `admins`.
A teacher who is a guest may be given by their address.
"""

from __future__ import annotations

import json
import os
import shutil
import sys
from collections import Counter
from collections.abc import Collection, Mapping
from pathlib import Path

from elasticluster.playbooks.nodelib import map_parallel, report, run
from elasticluster.playbooks.roles.common.files.guests import PEOPLE, list_accounts, load

PEOPLE_FILE = Path("/etc/jupyterhub/people.json")  # also in elasticluster_hub/people.py


def map_addresses(guests: Collection[str]) -> dict[str, str]:
    """Return the guests by their addresses in lower case, except for an address that several share."""
    people = load(PEOPLE) or {}  # NFS denies it to root if another node serves /home
    addresses = {user: people.get(user, {}).get("email", "").lower() for user in guests}
    counts = Counter(addresses.values())
    return {address: user for user, address in addresses.items() if address and counts[address] == 1}


def has_sudo(user: str) -> bool:
    """Ask sudo, which also knows the rules that were added by hand."""
    result = run("sudo", "--list", f"--other-user={user}", timeout=60)
    if "may run the following" in result.stdout:
        return True
    if not any(text in result.stdout + result.stderr for text in ("is not allowed", "unknown user")):
        sys.exit(f"Cannot tell whether {user} may use sudo: {result.error or result.stdout}")
    return False


def assign_groups(guests: set[str], teachers: set[str], admins: set[str]) -> dict[str, list[str]]:
    """Nobody with sudo may open a student's server, and no teacher may open theirs."""
    return {
        "admins": sorted(admins),
        "teachers": sorted(teachers - admins),
        "students": sorted(guests - teachers - admins),
    }


def save(content: Mapping[str, object], path: Path) -> bool:
    text = json.dumps(content, indent=1, sort_keys=True)
    if path.exists() and path.read_text() == text:
        return False
    new = path.with_suffix(".new")
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    new.replace(path)
    return True


def main(cluster: str) -> None:
    request = json.load(sys.stdin)
    guests = {*(list_accounts(cluster) or {"current": {}})["current"]}
    users = {*request["users"], *guests}
    addresses = map_addresses(guests)
    named = {addresses.get(name.lower(), name) for name in map(str, request["teachers"])}
    teachers, admins = users & named, users & {*request["admins"]}
    if teachers and shutil.which("sudo"):
        admins |= {user for user, is_admin in map_parallel(has_sudo, users - admins).items() if is_admin}
    warnings = [
        f"jupyterhub_teachers: JupyterHub has no user {name}; `handout` lists the names."
        for name in sorted(named - users)
    ] + [
        f"jupyterhub_teachers: {name} may use sudo, and therefore cannot open the students' servers. "
        "Use a second account without sudo."
        for name in sorted(teachers & admins)
    ]
    people = {"addresses": addresses, "groups": assign_groups(guests, teachers, admins)}
    report(changed=save(people, PEOPLE_FILE), elasticluster_summary={"warnings": warnings})


if __name__ == "__main__":
    main(*sys.argv[1:])
