"""Record whom the UIDs and GIDs in a backup stand for, and translate them to those of this node."""

from __future__ import annotations

import grp
import itertools
import pwd
from collections.abc import Callable, Mapping
from typing import Any

from elasticluster._node.backup.repository import STATE
from elasticluster.playbooks.roles.common.files.guests import PEOPLE, load
from elasticluster.playbooks.roles.common.files.owners import PLACEHOLDER, PREFIX, find

MANIFEST = STATE / "accounts.json"
FIRST_SPARE_ID = 55000  # above the guests, and within the range that setup reserves
_DETAILS = ("id", "email", "login", "name")


def describe_accounts(login: str) -> dict[str, Any]:
    """Return the manifest that is part of each backup. Placeholders count, because they keep a name."""
    guests = load(PEOPLE) or {}
    users = {
        user.pw_name: {
            "uid": user.pw_uid,
            "gid": user.pw_gid,
            "home": f"/home/{user.pw_name}" if user.pw_gecos == PLACEHOLDER else user.pw_dir,
            "person": _identify(guests.get(user.pw_name, {})),
        }
        for user in pwd.getpwall()
    }
    return {"login": login, "users": users, "groups": {g.gr_name: g.gr_gid for g in grp.getgrall()}}


def _identify(guest: Mapping[str, Any]) -> dict[str, str]:
    return {key: str(guest[key]).lower() for key in _DETAILS if guest.get(key)}


def _is_same_guest(old: Mapping[str, str], new: Mapping[str, str]) -> bool:
    """The most specific detail that both have decides."""
    return next((old[key] == new[key] for key in _DETAILS if key in old and key in new), False)


def _find_successor(name: str, old: Mapping[str, Any], new: Mapping[str, Any]) -> str | None:
    """Return a user's account on this node. A guest's name may have gone to someone else."""
    if name == old["login"]:
        return str(new["login"])
    person = old["users"][name]["person"]
    matches = [other for other, user in new["users"].items() if _is_same_guest(person, user["person"])]
    if name in matches or len(matches) == 1:
        return name if name in matches else matches[0]
    if name in new["users"]:
        namesake = new["users"][name]["person"]
        if not namesake or (not person and namesake.get("login") == name):
            return name
    return f"{PREFIX}{name}" if f"{PREFIX}{name}" in new["users"] else None  # from an earlier restore


class _Numbers:
    """Translates either UIDs or GIDs.

    Attributes:
        unclaimed: the old IDs that were used and whose owners have no account here, with their new IDs.
    """

    def __init__(self, known: Mapping[int, int], old: set[int], lookup: Callable[[int], Any]) -> None:
        self.unclaimed: dict[int, int] = {}
        self._known, self._old, self._lookup = known, old, lookup
        self._spare = (n for n in itertools.count(FIRST_SPARE_ID) if n not in old and not find(lookup, n))

    def translate(self, number: int) -> int:
        if number in self._known:
            return self._known[number]
        if number not in self.unclaimed:
            holder = find(self._lookup, number)
            is_free = holder is None or holder[0] == f"{PREFIX}{number}"
            self.unclaimed[number] = number if is_free else next(self._spare)
        return self.unclaimed[number]


class Owners:
    """Gives each file to the same person as in the backup, and to nobody if they have no account here.

    Attributes:
        homes: the new place of each home directory that has another name here.
    """

    def __init__(self, old: Mapping[str, Any], new: Mapping[str, Any]) -> None:
        successors = {name: _find_successor(name, old, new) for name in old["users"]}
        pairs = [(old["users"][name], new["users"][other]) for name, other in successors.items() if other]
        gids = {gid: new["groups"][name] for name, gid in old["groups"].items() if name in new["groups"]}
        for name, user in old["users"].items():
            if old["groups"].get(name) == user["gid"]:  # a user's own group goes where the user goes
                gids.pop(user["gid"], None)
                if (other := successors[name]) and other in new["groups"]:
                    gids[user["gid"]] = new["groups"][other]
        self._names = {user["uid"]: name for name, user in old["users"].items()}
        uids = {before["uid"]: after["uid"] for before, after in pairs}
        self.users = _Numbers({**uids, 0: 0}, {*self._names}, pwd.getpwuid)
        self.groups = _Numbers({**gids, 0: 0}, {*old["groups"].values()}, grp.getgrgid)
        homes = {before["home"]: after["home"] for before, after in pairs}
        taken = {user["home"] for user in new["users"].values()}
        for name, user in old["users"].items():
            if not successors[name] and user["home"] in taken:
                homes[user["home"]] = f"/home/{PREFIX}{name}"
        self.homes = {
            before: after
            for before, after in homes.items()
            if before != after and before.rpartition("/")[0] == after.rpartition("/")[0] == "/home"
        }

    def list_unclaimed(self) -> list[str]:
        """Describe the users whose files were restored, but who have no account here."""
        unclaimed = sorted(self.users.unclaimed.items())
        return [f"{self._names.get(old, 'unknown')} (UID {new})" for old, new in unclaimed]
