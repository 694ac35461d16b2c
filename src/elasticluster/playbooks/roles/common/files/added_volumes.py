# ruff: noqa: INP001 - runs on nodes
"""Find the files on a volume whose owners' IDs went to other people while the cluster lacked that volume.

The volume's copy of the assignments says who its guests were. It may be outdated, so no file is changed.
"""

from __future__ import annotations

import contextlib
import os
from collections import Counter
from collections.abc import Container, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from elasticluster.playbooks.roles.common.files.classes import get_class
from elasticluster.playbooks.roles.common.files.matching import Entry, Matcher, describe
from elasticluster.playbooks.roles.common.files.owners import list_groups, list_mounts
from elasticluster.playbooks.roles.common.files.teams import walk_deeply


class Conflict(NamedTuple):
    ids: str  # separated by spaces, each as ``chown`` takes it
    description: str


def list_ids(top: Path) -> tuple[set[int], set[int]]:
    """Return the UIDs and the GIDs in a directory tree. Unlike `Survey`, this examines every file."""
    uids, gids = set(), set()
    for descriptor, name, _, gid in walk_deeply(top, {*map(str, list_mounts())}):
        gids.add(gid)
        with contextlib.suppress(OSError):  # it has vanished
            uids.add(os.stat(name, dir_fd=descriptor, follow_symlinks=False).st_uid)
    return uids, gids


class AddedVolume:
    """Compares the guests in a volume's assignments, which are `stored`, with this cluster's `entries`.

    Args:
        users: the UIDs of the node's accounts, by name.
        automatic: the accounts whose UIDs nobody chose. They own files only if `stored` says so.
    """

    def __init__(
        self,
        stored: Mapping[str, Entry],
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
        self._holders = {uid: name for uid, name in holders.items() if uid not in own}
        self._gids = {*self._find_reused_gids()}

    def _has_kept_uid(self, name: str) -> bool:
        old = self._stored[name]
        holder = next((entry for entry in self._entries.values() if entry["uid"] == old["uid"]), None)
        if not holder:  # the guest may have been made a user
            return bool(self._users.get(name) == old["uid"])
        return bool(holder["cluster"] == old["cluster"] or self._known.get(name, {}).get("uid") == old["uid"])

    def _find_reused_gids(self) -> Iterator[int]:
        """Yield the groups that another class used on the volume, and that a stranger to it has joined."""
        returning = {person["user"] for person in self._known.values()}
        counts = Counter(get_class(self._stored[name]) for name in self._known if self._known[name]["active"])
        active = sum(entry["active"] for entry in self._entries.values())
        continued = {label for label, count in counts.items() if count > active / 2}
        used = {item for entry in self._stored.values() for item in entry.get("groups", {}).items()}
        for name in self._entries.keys() - returning:
            for gid, label in self._entries[name].get("groups", {}).items():
                if any(number == gid and other not in (label, *continued) for number, other in used):
                    yield int(gid)

    def list_conflicts(self, top: Path) -> list[Conflict]:
        """Return each ID of the files below `top` that would give them to someone else."""
        if not (self._holders or self._gids):
            return []
        uids, gids = list_ids(top)
        owners = {entry["uid"]: describe(entry) for entry in self._stored.values()}
        groups = {gid: name for name, gid in list_groups().items()}
        return [
            *(  # an account's own group has the same number
                Conflict(
                    f"{uid} :{uid}", f"UID {uid} was {owners.get(uid, 'an unknown owner')}, and is now {name}"
                )
                for uid, name in sorted(self._holders.items())
                if uid in uids or uid in gids
            ),
            *(
                Conflict(
                    f":{gid}",
                    f"GID {gid} was a group of another class, and is now {groups.get(gid, 'a group')}",
                )
                for gid in sorted(self._gids & gids)
            ),
        ]
