# ruff: noqa: INP001 - runs on nodes
"""Give each guest an account name and a UID that never change, and report them.

The assignments are kept in ``/home``, so that they last as long as the files that they own, whichever
computer or cluster uses the volume next. Only the node that serves ``/home`` writes them.

usage: guests.py assign CLUSTER <REQUEST
       guests.py list CLUSTER
"""

from __future__ import annotations

import fcntl
import grp
import itertools
import json
import os
import pwd
import re
import sys
import unicodedata
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Dict  # noqa: UP035 - for an alias in Python 3.8
from urllib.parse import unquote

from elasticluster.playbooks.nodelib import report

Entry = Dict[str, Any]  # noqa: UP006

HOME = Path("/home")
DIRECTORY = ".elasticluster"
PEOPLE = "guests.json"  # private: it has names and e-mail addresses
ACCOUNTS = "accounts.json"  # public, because NFS denies root's privileges to the other nodes
FIRST_UID = 20001  # also in elasticluster_accounts
FIRST_REGULAR_UID, NOBODY = 1000, 65534
IDENTIFIERS = ("login", "email", "id")
# Accounts and groups that another node may have, or that a package may create later.
RESERVED = """
    adm admin almalinux apache audio backup bin caddy centos chrony cloud-user condor daemon dbus debian
    dialout disk dnsmasq docker ec2-user elasticluster ftp games ganglia gluster google-sudoers hadoop hdfs
    input irc kvm list lock lp lxd mail man mapred matlab messagebus munge mysql netdev news nobody nogroup
    ntp operator pbsdata polkitd postfix postgres prometheus proxy render rocky root rpc rpcuser sgeadmin
    shadow slurm spark src ssh sshd staff statd sudo sync sys syslog tape tss tty ubuntu users utmp uucp
    video voice wheel www-data yarn
"""


def load(name: str) -> Any:
    """Return the contents of one of the two files, or None if this node cannot see it."""
    path = HOME / DIRECTORY / name
    try:
        for directory in (HOME, path.parent):
            os.scandir(directory).close()  # makes an NFS client revalidate its cache
        return json.loads(path.read_text())
    except (FileNotFoundError, PermissionError):
        return None
    except ValueError:
        sys.exit(f"{path} is damaged: restore it, or delete it to match guests to home directories by name")


def save(name: str, value: Any, mode: int) -> bool:
    """Replace a file atomically, and return whether it changed."""
    path, text = HOME / DIRECTORY / name, json.dumps(value, indent=1, sort_keys=True)
    if path.exists() and path.read_text() == text:
        return False
    new = path.with_suffix(".new")
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "w") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    new.replace(path)
    return True


def list_accounts(cluster: str) -> dict[str, dict[str, int]] | None:
    """Return the UIDs of a cluster's current and former guests, or None if it has assigned none."""
    accounts = load(ACCOUNTS)
    return accounts["guests"] if accounts and accounts["cluster"] == cluster else None


def simplify(name: str) -> str:
    """Return a name without its accents, punctuation and order of words."""
    letters = (char for char in unicodedata.normalize("NFKD", name) if not unicodedata.combining(char))
    return " ".join(sorted(re.findall(r"\w+", "".join(letters).casefold())))


def agree(person: Entry, entry: Entry) -> bool:
    return all(person[key] == entry[key] for key in IDENTIFIERS if key in person and key in entry)


def share_identifier(person: Entry, entry: Entry) -> bool:
    return any(key in person and person[key] == entry.get(key) for key in IDENTIFIERS)


def list_tests(people: list[Entry], entries: dict[str, Entry]) -> Iterator[Callable[[Entry, str], bool]]:
    """Yield the ways to recognize a person's account, with the most reliable first."""

    def has_same(key: str) -> Callable[[Entry, str], bool]:
        return lambda person, name: key in person and person[key] == entries[name].get(key)

    yield has_same("login")
    # Someone who got a second account after a change of address can ask for the first, if nobody else has it.
    yield (
        lambda person, name: (
            person.get("login") == name
            and person["words"] == simplify(entries[name].get("name", ""))
            and any(share_identifier(person, entry) for entry in entries.values())
            and not any(share_identifier(other, entries[name]) for other in people)
        )
    )
    yield from map(has_same, ("email", "id"))
    yield (
        lambda person, name: (
            person.get("login") == name and (entries[name]["active"] or agree(person, entries[name]))
        )
    )
    yield (
        lambda person, name: (
            person.get("name", 0) == entries[name].get("name") and agree(person, entries[name])
        )
    )
    names = {name: simplify(entry.get("name", "")) for name, entry in entries.items() if entry["active"]}
    yield lambda person, name: person["words"] == names.get(name) and agree(person, entries[name])
    # A list of names can become a list of addresses, or the reverse, if both suggest the same account.
    yield (
        lambda person, name: (
            person["user"] == name
            and entries[name]["active"]
            and not ("name" in person and "name" in entries[name])
            and agree(person, entries[name])
        )
    )


def match(people: list[Entry], entries: dict[str, Entry]) -> tuple[dict[str, Entry], list[Entry]]:
    """Return the people who have an account by its name, and the others."""
    known: dict[str, Entry] = {}
    left = [{**person, "words": simplify(person.get("name", "")) or None} for person in people]
    for is_same in list_tests(people, entries):
        free = [name for name in entries if name not in known]
        found = [(person, [name for name in free if is_same(person, name)]) for person in left]
        for person, names in found:
            current = [name for name in names if entries[name]["active"]] or names
            if current[1:] or (current and current[0] in known):
                sys.exit(
                    f"common_guests: cannot tell who owns the account {' or '.join(current)}: add a column "
                    f"`Username` to the roster, and enter the account of {person.get('name', person['user'])}"
                )
            known.update(dict.fromkeys(current, person))
        left = [person for person, names in found if not names]
    return known, left


class Allocator:
    """Chooses names and UIDs that belong to nobody else. `others` are the users in ``common_users``."""

    def __init__(self, entries: dict[str, Entry], others: dict[str, Any], gids: list[int]) -> None:
        users, groups = pwd.getpwall(), grp.getgrall()
        self._local = {user.pw_name: user.pw_uid for user in users}
        self._owners = {path.name: path.lstat().st_uid for path in HOME.iterdir()}
        self._reserved = {*RESERVED.split(), *entries, *others}
        self._taken = {*self._local, *(group.gr_name for group in groups), *self._owners}
        self._uids = {entry["uid"] for entry in entries.values()}
        self._uids.update(int(uid) for uid in others.values() if uid is not None)
        used = {*self._uids, *self._local.values(), *self._owners.values(), *gids}
        used.update(group.gr_gid for group in groups)
        self._free = (uid for uid in itertools.count(FIRST_UID) if uid not in used)

    def allocate(self, name: str) -> int | None:
        """Reserve a name and return its UID, which is that of an unclaimed home directory if it has one."""
        uid = self._owners.get(name, 0)
        holder = next((user for user, number in self._local.items() if number == uid), None) if uid else None
        is_unclaimed = FIRST_REGULAR_UID <= uid != NOBODY and uid not in self._uids
        is_unclaimed &= (holder == name and uid >= FIRST_UID) or not (holder or name in self._local)
        if name in self._reserved or (name in self._taken and not is_unclaimed):
            return None
        uid = uid or next(self._free)
        self._reserved.add(name)
        self._uids.add(uid)
        return uid


def add(people: list[Entry], allocator: Allocator) -> Iterator[tuple[str, Entry]]:
    """Yield an account for each person. The result does not depend on the roster's order."""
    people = sorted(people, key=lambda person: ("login" not in person, json.dumps(person, sort_keys=True)))
    for number in itertools.count(1):
        waiting = []
        for person in people:
            separator = "-" if person["user"][-1].isdigit() else ""
            name = f"{person['user']}{separator}{number}" if number > 1 else person["user"]
            if uid := allocator.allocate(name):
                yield name, {**person, "uid": uid}
            else:
                waiting.append(person)
        if not (people := waiting):
            return


def check_others(entries: dict[str, Entry], others: dict[str, Any]) -> None:
    owners = {entry["uid"]: name for name, entry in entries.items()}
    for name, uid in others.items():
        if uid is not None and owners.get(int(uid), name) != name:
            sys.exit(f"common_users: UID {uid} of {name} belongs to the guest {owners[int(uid)]}; change it")
        if uid is not None and name in entries and entries[name]["uid"] != int(uid):
            sys.exit(
                f"common_users: {name} is a guest with UID {entries[name]['uid']}; use that UID or rename"
            )


def make_private(login: str) -> bool:
    """Hide the login user's files, such as solutions and collected work. Debian 12 shows them to everyone."""
    home = Path(pwd.getpwnam(login).pw_dir)
    mode = home.stat().st_mode if home.parent == HOME else 0
    if mode & 0o007:
        home.chmod(mode & 0o7770)
    return bool(mode & 0o007)


def assign(cluster: str, request: dict[str, Any]) -> dict[str, Any]:
    people = [{key: unquote(text) for key, text in person.items()} for person in request["guests"]]
    entries = load(PEOPLE) or {}
    check_others(entries, request["users"])
    known, new = match(people, entries)
    others = {**request["former_users"], **request["users"], request["login"]: None}
    others.update(dict.fromkeys(request["groups"]))
    gids = [int(group["gid"]) for group in request["groups"].values()]
    added = dict(add(new, Allocator(entries, others, gids)))
    leaving = {
        simplify(entry.get("name", "")): name
        for name, entry in entries.items()
        if entry["active"] and name not in known
    }
    for entry in entries.values():
        entry["active"] = False
    for name, person in {**known, **added}.items():
        details = {key: value for key, value in person.items() if key not in ("user", "words")}
        entries[name] = {**entries.get(name, {}), **details, "active": True, "cluster": cluster}
    ours = [(name, entry) for name, entry in entries.items() if entry["cluster"] == cluster]
    guests = {
        label: {name: entry["uid"] for name, entry in ours if entry["active"] == is_active}
        for label, is_active in (("current", True), ("former", False))
    }
    changed = save(PEOPLE, entries, 0o600) | save(ACCOUNTS, {"cluster": cluster, "guests": guests}, 0o644)
    notices = [
        f"The name {person['user']} is taken, so {person.get('name') or person.get('email', 'the guest')} "
        f"has the account {name}."
        for name, person in added.items()
        if name != person["user"]
    ]
    warnings = [
        f"{person['name']} has the new account {name}, because their details differ from those of {old}. "
        f"If this is the same person, enter {old} in a `Username` column, and run `setup` again."
        for name, person in added.items()
        if (old := leaving.get(person["words"]))
    ]
    changed |= make_private(request["login"])
    return {"changed": changed, "elasticluster_summary": {"notices": notices, "warnings": warnings}}


def main(verb: str, cluster: str) -> None:
    accounts = list_accounts(cluster)
    if verb == "list":
        if accounts is None:
            sys.exit(
                f"common_guests: {HOME / DIRECTORY / ACCOUNTS} lists no guests of this cluster; "
                "every node must share /home"
            )
        return report(changed=False, guests=accounts)
    request = json.load(sys.stdin)
    # A resize leaves the guests as they are, because it may come from a computer with an older roster.
    if not (request["is_setup"] if accounts else request["is_enabled"]):
        return report(changed=False)
    (HOME / DIRECTORY).mkdir(mode=0o755, exist_ok=True)
    with os.fdopen(os.open(HOME / DIRECTORY / "lock", os.O_WRONLY | os.O_CREAT, 0o600), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        return report(**assign(cluster, request))


if __name__ == "__main__":
    main(*sys.argv[1:])
