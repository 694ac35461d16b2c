# ruff: noqa: INP001 - runs on nodes
"""Tell the hub each guest's address, and who may manage the students' servers. This needs no restart.

usage: people.py CLUSTER <REQUEST

The request lists the `users` who are not guests, and the configured `teachers` and `admins`.
A teacher who is a guest may be given by their address. `visits` lets the teachers open the students' servers.
`name`, `template` and `kind` describe the cluster and the hub's node, for the commands in the advice.
"""

from __future__ import annotations

import itertools
import json
import pwd
import shlex
import shutil
import sys
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

from elasticluster.playbooks.nodelib import map_parallel, report, run, update_file
from elasticluster.playbooks.roles.common.files.guests import PEOPLE, list_accounts, load

PEOPLE_FILE = Path("/etc/jupyterhub/people.json")  # also in elasticluster_hub/people.py
ADVICE_FILE = Path("/etc/jupyterhub/teacher-advice.txt")  # also in elasticluster_hub/sudoers.py
FIRST_UID = 2000


def map_addresses(guests: Collection[str]) -> dict[str, str]:
    """Return the guests by their addresses in lower case, except for an address that several share."""
    people = load(PEOPLE) or {}  # NFS denies it to root if another node serves /home
    addresses = {user: people.get(user, {}).get("email", "").lower() for user in guests}
    counts = Counter(addresses.values())
    return {address: user for user, address in addresses.items() if address and counts[address] == 1}


def has_sudo(user: str) -> bool:
    """Ask sudo, which also knows the rules that were added by hand."""
    result = run("env", "LC_ALL=C", "sudo", "--list", f"--other-user={user}", timeout=60)
    if "may run the following" in result.stdout:
        return True
    if not any(text in result.stdout + result.stderr for text in ("is not allowed", "unknown user")):
        sys.exit(f"Cannot tell whether {user} may use sudo: {result.error or result.stdout}")
    return False


def assign_groups(
    guests: set[str], teachers: set[str], admins: set[str], *, visits: bool
) -> dict[str, list[str]]:
    """A guest's page can act as its visitor, so nobody with sudo may share the hub with guests."""
    return {
        "refused": sorted(admins) if guests else [],
        "teachers": sorted(teachers - admins),
        "visitors": sorted(teachers - admins) if visits else [],
        "students": sorted(guests - teachers - admins),
    }


def list_creation_commands(request: Mapping[str, Any]) -> list[str]:
    """Return the commands that create a teacher's account with an unused name and UID."""
    accounts, cluster = pwd.getpwall(), request["name"]
    names, uids = {user.pw_name for user in accounts}, {user.pw_uid for user in accounts}
    candidates = (f"teacher{number if number > 1 else ''}" for number in itertools.count(1))
    name = next(name for name in candidates if name not in names)
    uid = next(uid for uid in itertools.count(FIRST_UID) if uid not in uids)
    user = f"common_users+={name}: {uid}"
    teacher = f"{request['kind']}.jupyterhub_teachers+={name}"
    return [
        shlex.join(["elasticluster", "config", "set", request["template"], user, teacher]),
        shlex.join(["elasticluster", "setup", cluster]),
        shlex.join(["elasticluster", "handout", cluster, name]),
    ]


def build_advice(request: Mapping[str, Any], teachers: Sequence[str]) -> list[str]:
    """Return the paragraphs that tell a refused user how to get a teacher's account."""
    creation = " && ".join(list_creation_commands(request))
    if not teachers:
        return ["Log in with a teacher's account instead. To create one, run:", creation]
    return [
        "Log in with a teacher's account instead. To print its password, run:",
        shlex.join(["elasticluster", "handout", request["name"], teachers[0]]),
        "To create another one, run:",
        creation,
    ]


def announce_refusals(refused: Collection[str], advice: Sequence[str]) -> list[str]:
    """Return a notice if a hub that has been running no longer admits some users."""
    if not PEOPLE_FILE.exists():
        return []
    before = json.loads(PEOPLE_FILE.read_text())["groups"].get("refused", [])
    names = ", ".join(name for name in refused if name not in before)
    notice = f"JupyterHub has guests, so it no longer admits users with sudo: {names}. {' '.join(advice[:2])}"
    return [notice] if names else []


def save(content: Mapping[str, object], path: Path) -> bool:
    return update_file(path, json.dumps(content, indent=1, sort_keys=True), 0o600)


def main(cluster: str) -> None:
    request = json.load(sys.stdin)
    guests = {*(list_accounts(cluster) or {"current": {}})["current"]}
    users = {*request["users"], *guests}
    addresses = map_addresses(guests)
    named = {addresses.get(name.lower(), name) for name in map(str, request["teachers"])}
    teachers, admins = users & named, users & {*request["admins"]}
    if (guests or teachers) and shutil.which("sudo"):
        admins |= {user for user, is_admin in map_parallel(has_sudo, users - admins).items() if is_admin}
    warnings = [
        f"jupyterhub_teachers: JupyterHub has no user {name}; `handout` lists the names."
        for name in sorted(named - users)
    ] + [
        f"jupyterhub_teachers: {name} may use sudo, and therefore cannot be a teacher. "
        "Use a second account without sudo."
        for name in sorted(teachers & admins)
    ]
    groups = assign_groups(guests, teachers, admins, visits=request["visits"])
    advice = build_advice(request, groups["teachers"])
    summary = {"warnings": warnings, "notices": announce_refusals(groups["refused"], advice)}
    changes = [
        update_file(ADVICE_FILE, "\n\n".join(advice), 0o600),
        save({"addresses": addresses, "groups": groups}, PEOPLE_FILE),
    ]
    report(changed=any(changes), elasticluster_summary=summary)


if __name__ == "__main__":
    main(*sys.argv[1:])
