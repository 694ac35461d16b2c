# ruff: noqa: INP001 - runs on nodes
"""Keep one password file per user, readable only by that user. Only `list` and `reset` print passwords.

usage: passwords.py update CLUSTER MEMORY_MB USER...
       passwords.py list
       passwords.py reset USER_OR_ADDRESS...
"""

from __future__ import annotations

import contextlib
import os
import pwd
import secrets
import shutil
import socket
import sys
from collections.abc import Collection
from pathlib import Path

from elasticluster.playbooks.nodelib import map_parallel, replace_file, report, run
from elasticluster.playbooks.roles.common.files.guests import PEOPLE, list_accounts, load
from elasticluster.playbooks.roles.common.files.owners import join
from elasticluster.playbooks.software.roles.jupyterhub.files.https import describe_https
from elasticluster.playbooks.software.roles.jupyterhub.files.oidc import map_students
from elasticluster.playbooks.software.roles.jupyterhub.files.people import map_addresses
from elasticluster.playbooks.software.roles.jupyterhub.files.staff import list_staff, load_groups

PASSWORDS = Path("/etc/jupyterhub/passwords")
REVOKED = Path("/etc/jupyterhub/revoked")  # the hub ends the sessions of the users named here
HASH_PREFIX = "scrypt:"  # marks a password that its user has chosen
LETTERS = "abcdefghjkmnpqrstuvwxyz"  # easy to read from paper, and text to any spreadsheet


def estimate_memory(guests: int) -> int:
    """Return the megabytes for the hub, a scheduler, and a notebook server and an idle kernel per guest."""
    return 1500 + 200 * guests


def write_password(user: str) -> None:
    password = "-".join("".join(secrets.choice(LETTERS) for _ in range(4)) for _ in range(4))
    replace_file(PASSWORDS / user, f"{password}\n", 0o400, owner=(pwd.getpwnam(user).pw_uid, 0))


def log_out(user: str) -> None:
    """End a user's sessions, and stop their notebook server, which would go on serving open ones."""
    REVOKED.mkdir(mode=0o700, exist_ok=True)
    (REVOKED / user).touch()
    with contextlib.suppress(KeyError):  # the account was deleted
        run("systemctl", "stop", f"jupyter-{pwd.getpwnam(user).pw_uid}.service", timeout=120)
        if shutil.which("scancel"):  # the name is also in elasticluster_hub/jobs.py
            run("scancel", f"--name=jupyterhub-{socket.gethostname().partition('.')[0]}", f"--user={user}")


def reset_passwords(users: Collection[str]) -> None:
    for user in users:
        write_password(user)
    map_parallel(log_out, users, limit=10)
    run("sync", "--file-system", str(PASSWORDS), timeout=120)


def list_users() -> list[str]:
    return sorted(path.name for path in PASSWORDS.glob("[!.]*") if path.stat().st_size)


def update(cluster: str, memory_mb: str, *named: str) -> None:
    accounts = {user.pw_name for user in pwd.getpwall()}
    guests = (list_accounts(cluster) or {"current": {}})["current"].keys() & accounts
    PASSWORDS.mkdir(parents=True, exist_ok=True)
    wanted, present = {*named, *guests}, {*list_users()}
    for user in present - wanted:
        log_out(user)
        (PASSWORDS / user).unlink()
    for user in wanted - present:
        write_password(user)
    for user in wanted & present & accounts:  # after a change of UID, the old one must not keep the password
        os.chown(PASSWORDS / user, pwd.getpwnam(user).pw_uid, 0)
    if wanted != present:
        run("sync", "--file-system", str(PASSWORDS), timeout=120)  # a handout must survive a power failure
    available = int(memory_mb) or os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 20
    needed = estimate_memory(len(guests))
    warning = (
        f"{len(guests)} guests need at least {needed / 1024:.1f} GB of memory to work at once, "
        f"but {{nodes}} has {available / 1024:.1f} GB."
    )
    warnings = [warning] if guests and needed > available else []
    added = sorted(wanted - present)
    notices = [f"These users have new passwords, which `handout` prints: {join(added)}."]
    report(
        changed=wanted != present,
        added=added,
        elasticluster_summary={"warnings": warnings, "notices": notices if added and present else []},
    )


def read_printable_password(user: str) -> str:
    text = (PASSWORDS / user).read_text(errors="replace").strip()
    return "" if text.startswith(HASH_PREFIX) else text


def print_passwords() -> None:
    people = load(PEOPLE) or {}  # NFS denies it to root if another node serves /home
    providers = map_students()
    users = [
        {
            "user": user,
            "password": "" if providers.get(user) else read_printable_password(user),
            "provider": providers.get(user, ""),
            **{key: people.get(user, {}).get(key, "") for key in ("name", "email")},
        }
        for user in list_users()
    ]
    names = list_users()
    report(
        users=users,
        addresses=map_addresses(names),
        staff=list_staff(names),
        refused=load_groups().get("refused", []),
        https=describe_https(),
    )


def main(verb: str, *args: str) -> None:
    if verb == "update":
        return update(*args)
    addresses = map_addresses(list_users())
    users = {addresses.get(name.lower(), name) for name in args}
    if verb == "reset" and users <= {*list_users()}:  # otherwise, the caller reports the unknown names
        reset_passwords(users)
    return print_passwords()


if __name__ == "__main__":
    main(*sys.argv[1:])
