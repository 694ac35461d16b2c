"""Record whom the UIDs and GIDs in a backup stand for, and translate them to those of this node."""

from __future__ import annotations

import grp
import itertools
import pwd
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from elasticluster._node.backup.repository import STATE, Repository, Snapshot
from elasticluster.playbooks.roles.common.files.classes import get_class, list_variants
from elasticluster.playbooks.roles.common.files.guests import DIRECTORY, PEOPLE, load
from elasticluster.playbooks.roles.common.files.matching import IDENTIFIERS, Matcher
from elasticluster.playbooks.roles.common.files.owners import (
    FIRST_GUEST_UID,
    FIRST_SPARE_ID,
    HOME,
    PLACEHOLDER,
    PREFIX,
    find,
)

MANIFEST = STATE / "accounts.json"


def describe_accounts(login: str) -> dict[str, Any]:
    """Return the manifest that is part of each backup. Placeholders count, because they keep a name."""
    guests = _identify_guests(load(PEOPLE) or {})
    users = {
        user.pw_name: {
            "uid": user.pw_uid,
            "gid": user.pw_gid,
            "home": str(HOME / user.pw_name) if user.pw_gecos == PLACEHOLDER else user.pw_dir,
            "person": guests.get(user.pw_uid, {}),
            "is_placeholder": user.pw_gecos == PLACEHOLDER,
        }
        for user in pwd.getpwall()
    }
    groups = grp.getgrall()
    return {
        "login": login,
        "users": users,
        "groups": {group.gr_name: group.gr_gid for group in groups},
        "members": {group.gr_name: group.gr_mem for group in groups if group.gr_mem},
        "guest_uids": sorted(guests),
    }


def read_accounts(repository: Repository, snapshot: Snapshot) -> dict[str, Any]:
    """Return a backup's manifest. Before 3.0.0, it lacked the classes, which the assignments then supply."""
    manifest: dict[str, Any] = repository.read_json(snapshot.id, snapshot.manifest)
    users, path = manifest["users"].values(), str(HOME.resolve() / DIRECTORY / PEOPLE)
    unknown = [user for user in users if user["person"] and "class" not in user["person"]]
    if unknown and repository.contains(snapshot.id, path):
        guests = _identify_guests(repository.read_json(snapshot.id, path))
        for user in users:
            user["person"] = guests.get(user["uid"], user["person"])
    return manifest


def _identify_guests(entries: Mapping[str, Any]) -> dict[int, dict[str, str]]:
    """Return the details of the guests by their UIDs."""
    keys = ("name", *IDENTIFIERS, "key")
    return {
        entry["uid"]: {**{key: entry[key] for key in keys if key in entry}, "class": get_class(entry)}
        for entry in entries.values()
    }


def _match_guests(old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, str]:
    """Compare the guests as setup would if this cluster had been started on the backup's ``/home``."""
    entries = {
        name: {**user["person"], "active": True, "cluster": "backup"}
        for name, user in old["users"].items()
        if user["person"]
    }
    people = [{**user["person"], "user": name} for name, user in new["users"].items() if user["person"]]
    known, _ = Matcher(entries, "restore").match(people)
    return {name: person["user"] for name, person in known.items()}


def _is_namesake_the_owner(before: Mapping[str, Any], after: Mapping[str, Any]) -> bool:
    """Return whether two accounts of the same name are one person's, although their details do not say so.

    An administrator chooses the users' names, but a guest's name is only derived from a roster.
    """
    if before["person"] and after["person"]:
        return False
    if before["person"]:  # unless the guest has been made a user, who keeps the UID
        return bool(before["uid"] == after["uid"])
    if after["person"]:  # unless the guest has been given the user's home directory
        return bool(before["uid"] == after["uid"] < FIRST_GUEST_UID)
    return True


def _find_successors(old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, str]:
    """Return the accounts on this node by those in the backup, for the people who have both."""
    successors = _match_guests(old, new)
    claimed = {*successors.values()}
    for name in (old["users"].keys() & new["users"].keys()) - successors.keys() - claimed:
        if _is_namesake_the_owner(old["users"][name], new["users"][name]):
            successors[name] = name
    if old["login"] in old["users"]:
        successors[old["login"]] = new["login"]
    return successors


def _choose_former_name(name: str, used: set[str], new: Mapping[str, Any]) -> str:
    """Return a name for the home of someone without an account. An earlier restore may have used it."""

    def is_free(candidate: str) -> bool:
        user = new["users"].get(candidate)
        is_reusable = not user or (user["is_placeholder"] and not user["person"])
        return is_reusable and candidate not in used

    return next(filter(is_free, list_variants(name if name.startswith(PREFIX) else f"{PREFIX}{name}")))


def _is_same_group(
    name: str, old: Mapping[str, Any], new: Mapping[str, Any], successors: Mapping[str, str]
) -> bool:
    """Each class has its own ``team1``. Other groups stay the same when people join or leave them."""
    classes = {user["person"].get("class") for user in old["users"].values()}
    members = (
        old["members"].get(name, ()) if "members" in old else successors
    )  # before 3.0.0, it may be anyone
    earlier = {successors.get(member) for member in members}
    guests = {member for member in members if old["users"].get(member, {}).get("person")}
    if "members" in old and guests and guests.isdisjoint(successors):  # its next members would be strangers
        return False
    if "members" in old:  # a replaced roster moves the previous guests out of a named class
        moved = (new["users"][successors[name]]["person"] for name in guests & successors.keys())
        if any(person and person["class"] not in classes for person in moved):
            classes = set()
    joined = (
        new["users"].get(member, {}) for member in new["members"].get(name, ()) if member not in earlier
    )
    return all(user["person"]["class"] in classes for user in joined if user.get("person"))


def _map_groups(
    old: Mapping[str, Any], new: Mapping[str, Any], successors: Mapping[str, str]
) -> dict[int, int]:
    """Return the new GIDs by the old ones. A user's own group goes where the user goes."""

    def is_own(name: str, accounts: Mapping[str, Any]) -> bool:
        return name in accounts["users"] and accounts["users"][name]["gid"] == accounts["groups"].get(name)

    gids = {}
    for name, gid in old["groups"].items():
        if is_own(name, old):
            if name in successors and successors[name] in new["groups"]:
                gids[gid] = new["groups"][successors[name]]
        elif name in new["groups"] and not is_own(name, new) and _is_same_group(name, old, new, successors):
            gids[gid] = new["groups"][name]
    return gids


class _Numbers:
    """Translates either UIDs or GIDs.

    Args:
        assigned: the IDs that belong to guests, who may have no account until they return.

    Attributes:
        unclaimed: the old IDs that were used and whose owners have no account here, with their new IDs.
    """

    def __init__(
        self, known: Mapping[int, int], old: set[int], lookup: Callable[[int], Any], assigned: set[int]
    ) -> None:
        self.unclaimed: dict[int, int] = {}
        self._known, self._lookup, self._assigned = known, lookup, assigned
        numbers = (n for n in itertools.count(FIRST_SPARE_ID) if n not in old and n not in assigned)
        self._spare = (number for number in numbers if not find(lookup, number))

    def translate(self, number: int) -> int:
        if number in self._known:
            return self._known[number]
        if number not in self.unclaimed:
            holder = find(self._lookup, number)
            is_free = number not in self._assigned and (holder is None or holder[0] == f"{PREFIX}{number}")
            self.unclaimed[number] = number if is_free else next(self._spare)
        return self.unclaimed[number]


class Owners:
    """Gives each file to the same person as in the backup, and to nobody if they have no account here.

    Attributes:
        homes: the new place of each home directory that has another name here.
    """

    def __init__(self, old: Mapping[str, Any], new: Mapping[str, Any]) -> None:
        successors = _find_successors(old, new)
        homes = {
            old["users"][name]["home"]: new["users"][other]["home"] for name, other in successors.items()
        }
        taken, used = {user["home"] for user in new["users"].values()}, {*old["users"]}
        for name, user in old["users"].items():
            # A guest's home always gets another name, because a later student could claim it by this one.
            if name not in successors and (user["person"] or user["home"] in taken):
                former = _choose_former_name(name, used - {name}, new)
                used.add(former)
                homes[user["home"]] = str(HOME / former)
                if former in new["users"]:
                    successors[name] = former
        uids = {old["users"][name]["uid"]: new["users"][other]["uid"] for name, other in successors.items()}
        gids, assigned = _map_groups(old, new, successors), {*new["guest_uids"]}
        self._names = {user["uid"]: name for name, user in old["users"].items()}
        self._group_names = {gid: name for name, gid in old["groups"].items() if name not in old["users"]}
        self.users = _Numbers({**uids, 0: 0}, {*self._names}, pwd.getpwuid, assigned)
        self.groups = _Numbers({**gids, 0: 0}, {*old["groups"].values()}, grp.getgrgid, assigned)
        self.homes = {
            before: after
            for before, after in homes.items()
            if before != after and Path(before).parent == Path(after).parent == HOME
        }

    def list_unclaimed(self) -> list[str]:
        """Describe the users and groups whose files were restored, but who have no account here."""
        users = sorted(self.users.unclaimed.items())
        groups = sorted(item for item in self.groups.unclaimed.items() if item[0] in self._group_names)
        return [
            *(f"{self._names.get(old, 'unknown')} (UID {new})" for old, new in users),
            *(f"the group {self._group_names[old]} (GID {new})" for old, new in groups),
        ]
