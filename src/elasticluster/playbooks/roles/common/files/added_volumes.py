# ruff: noqa: INP001 - runs on nodes
"""Keep the files on a volume from people who got their owners' IDs while the cluster lacked that volume.

Such files get unused IDs, as in a restore. The volume's copy of the assignments says who its guests were.
"""

from __future__ import annotations

import itertools
import shlex
import sys
from collections.abc import Collection, Container, Iterator, Mapping
from pathlib import Path

from elasticluster.playbooks.roles.common.files.classes import get_class, list_variants
from elasticluster.playbooks.roles.common.files.matching import Entry, Matcher, describe
from elasticluster.playbooks.roles.common.files.owners import (
    FIRST_SPARE_ID,
    PREFIX,
    join,
    list_groups,
    list_mounts,
)
from elasticluster.playbooks.roles.common.files.teams import change_ids, walk_deeply


def list_ids(top: Path) -> tuple[dict[int, str], dict[int, str]]:
    """Return a relative path for each UID and each GID. Unlike `Survey`, this examines every file."""
    uids: dict[int, str] = {}
    gids: dict[int, str] = {}
    for _, _, path, status in walk_deeply(top, {*map(str, list_mounts())}):
        uids.setdefault(status.st_uid, path[len(str(top)) :])
        gids.setdefault(status.st_gid, path[len(str(top)) :])
    return uids, gids


class AddedVolume:
    """Compares the guests in a volume's assignments, which are `stored`, with this cluster's `entries`.

    Args:
        users: the UIDs of the node's accounts, by name.
        automatic: the accounts whose UIDs nobody chose. They own files only if `stored` says so.
    """

    def __init__(
        self,
        stored: dict[str, Entry],
        entries: Mapping[str, Entry],
        users: Mapping[str, int],
        automatic: Container[str] = (),
    ) -> None:
        self._stored, self._entries, self._users = stored, entries, users
        earlier = {name: {**entry, "class": get_class(entry)} for name, entry in stored.items()}
        people = [{**entry, "class": get_class(entry), "user": name} for name, entry in entries.items()]
        self._known, _ = Matcher(earlier, "volume").match(people)
        own = {entry["uid"] for name, entry in stored.items() if self._has_kept_uid(name)}
        holders = {uid: name for name, uid in users.items() if name in automatic}
        taken = {uid: name for name, uid in users.items()}
        taken.update({entry["uid"]: name for name, entry in entries.items()})
        holders.update(
            {entry["uid"]: taken[entry["uid"]] for entry in stored.values() if entry["uid"] in taken}
        )
        groups = list_groups()
        self._uids = holders.keys() - own
        self._gids = {*(groups.get(holders[uid], uid) for uid in self._uids), *self._find_reused_gids()}

    def _has_kept_uid(self, name: str) -> bool:
        old = self._stored[name]
        holder = next((entry for entry in self._entries.values() if entry["uid"] == old["uid"]), None)
        if not holder:  # the guest may have been made a user
            return bool(self._users.get(name) == old["uid"])
        return bool(holder["cluster"] == old["cluster"] or self._known.get(name, {}).get("uid") == old["uid"])

    def _find_reused_gids(self) -> Iterator[int]:
        """Yield the groups that another class used on the volume, and that a stranger to it has joined."""
        returning = {person["user"] for person in self._known.values()}
        used = {item for entry in self._stored.values() for item in entry.get("groups", {}).items()}
        for name in self._entries.keys() - returning:
            for gid, label in self._entries[name].get("groups", {}).items():
                if any(number == gid and other != label for number, other in used):
                    yield int(gid)

    def set_aside(self, top: Path, mount_point: Path, used: Collection[int]) -> list[str]:
        """Change the IDs of the files below `top` and in the stored assignments, and return any warning."""
        if not (self._uids or self._gids):
            return []
        uids, gids = list_ids(top)
        entries = (*self._entries.values(), *self._stored.values())
        taken = {*used, *uids, *gids, *self._users.values(), *list_groups().values()}
        taken.update(entry["uid"] for entry in entries)
        spare = (number for number in itertools.count(FIRST_SPARE_ID) if number not in taken)
        new_uids = {uid: next(spare) for uid in sorted(self._uids & uids.keys())}
        new_gids = {gid: new_uids.get(gid) or next(spare) for gid in sorted(self._gids & gids.keys())}
        if not (new_uids or new_gids):
            return []
        change_ids(top, new_uids, new_gids)
        for new, found in zip((new_uids, new_gids), list_ids(top)):  # noqa: B905 - Python 3.8
            for number in new.keys() & found.keys():
                sys.exit(
                    f"volumes: cannot change the owner of {mount_point}{found[number]}, whose ID {number} "
                    "is now someone else's. If the file is immutable, mount the volume below /root, run "
                    "`sudo chattr -ia` on the file, and run `setup` again"
                )
        names = {entry["uid"]: describe(entry) for entry in self._stored.values()}
        changes = [f"{names.get(uid, f'UID {uid}')} (now {new})" for uid, new in new_uids.items()]
        changes += [f"GID {gid} (now {new})" for gid, new in new_gids.items() if gid not in new_uids]
        self._renumber_stored(new_uids, new_gids)
        place = shlex.quote(str(mount_point))
        warning = (
            f"This cluster's accounts have the IDs of earlier owners of files in {mount_point}, so those "
            f"files now have unused IDs: {join(changes)}. To give someone their files, run "
            f"`sudo chown -hR --from=ID ACCOUNT: {place}`, or for a group, "
            f"`sudo chown -hR --from=:ID :GROUP {place}`."
        )
        return [warning]

    def _renumber_stored(self, uids: Mapping[int, int], gids: Container[int]) -> None:
        """Keep the earlier guests, so that they own their files if they join the class."""
        for name, entry in [*self._stored.items()]:
            for gid in [gid for gid in entry.get("groups", ()) if int(gid) in gids]:
                del entry["groups"][gid]
            if entry["uid"] in uids:
                del self._stored[name]
                if name not in self._known:  # otherwise, they would have two accounts
                    entry.update(uid=uids[entry["uid"]], active=False)
                    entry.pop("key", None)  # the /home of their own class may still have it
                    taken = {*self._stored, *self._entries, *self._users}
                    names = itertools.chain([name], list_variants(f"{PREFIX}{name}"))
                    self._stored[next(new for new in names if new not in taken)] = entry
