# ruff: noqa: INP001 - runs on nodes
"""Keep the files of one class's groups from the next class, whose ``team1`` has the same name and GID.

Each guest's assignment lists the ``groups`` whose files they could read: by GID, the class in which they
joined. Before a guest joins a group that another class has used, its files get an unused GID, and its
directory gets another name.
"""

from __future__ import annotations

import contextlib
import itertools
import os
import sys
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import Any

from elasticluster.playbooks.roles.common.files.classes import list_variants
from elasticluster.playbooks.roles.common.files.matching import Entry
from elasticluster.playbooks.roles.common.files.owners import (
    FIRST_SPARE_ID,
    PREFIX,
    Survey,
    has_group,
    is_regular,
    list_mounts,
)


def assume_memberships(entries: Collection[Entry], survey: Survey) -> None:
    """If groups are not recorded, as before 3.0.0, the latest class may have used any with a directory."""
    gids = [file.gid for file in survey.homes.values() if file.uid == 0 and is_regular(file.gid)]
    latest = {entry["class"] for entry in entries if entry["active"]}
    for entry in entries:
        is_latest = entry["class"] in latest or not latest
        entry.setdefault("groups", {str(gid): entry["class"] for gid in gids if is_latest})


def change_gids(top: Path, gids: Mapping[int, int], skipped: set[Path]) -> None:
    """Replace the GIDs in a directory tree, without following links, or touching the `skipped` paths."""
    mounts = list_mounts()
    for parent, directories, files, descriptor in os.fwalk(top):
        directories[:] = [name for name in directories if Path(parent, name) not in mounts]
        for name in (".", *directories, *files):
            with contextlib.suppress(OSError):  # it has vanished, or `Teams` will find it unchanged
                gid = os.stat(name, dir_fd=descriptor, follow_symlinks=False).st_gid
                if gid in gids and Path(parent, name) not in skipped:
                    os.chown(name, -1, gids[gid], dir_fd=descriptor, follow_symlinks=False)


class Teams:
    """The configured groups, and the guests who are or were in them.

    Args:
        entries: the assignments, in which the current guests are active.
        groups: ``{gid, members}`` by group name.
    """

    def __init__(self, entries: Mapping[str, Entry], groups: Mapping[str, Any], home: Path) -> None:
        self._entries, self._groups, self._home = entries, groups, home
        self._gids = {name: int(group["gid"]) for name, group in groups.items()}

    def apply(self, volumes: list[Path], mounts: list[str]) -> list[str]:
        """Set the earlier classes' files aside, record the memberships, and return warnings."""
        reused = [name for name in self._groups if self._is_reused(name)]
        warnings = [*self._set_aside(reused, volumes, mounts)] if reused else []
        for name, entry in itertools.product(reused, self._entries.values()):
            entry["groups"].pop(str(self._gids[name]), None)
        for name, gid in self._gids.items():
            for member in self._list_guests(name):
                member["groups"].setdefault(str(gid), member["class"])
        return warnings

    def _list_guests(self, group: str) -> list[Entry]:
        members = (self._entries.get(name) for name in self._groups[group].get("members") or ())
        return [member for member in members if member and member["active"]]

    def _is_reused(self, group: str) -> bool:
        """Return whether a guest is about to join a group that another class has used."""
        gid = str(self._gids[group])
        classes = {entry["groups"][gid] for entry in self._entries.values() if gid in entry["groups"]}
        newcomers = (member for member in self._list_guests(group) if gid not in member["groups"])
        return any(classes - {member["class"]} for member in newcomers)

    def _set_aside(self, groups: list[str], volumes: list[Path], mounts: list[str]) -> Iterator[str]:
        mount_points = [*map(str, volumes), *mounts]
        survey = Survey(self._home, mount_points)
        used = {*survey.uids, *survey.gids, *self._gids.values()}
        spare = (gid for gid in itertools.count(FIRST_SPARE_ID) if gid not in used and not has_group(gid))
        new_gids = {self._gids[name]: next(spare) for name in groups}
        directories = {name: survey.homes[name] for name in groups if name in survey.homes}
        directories = {name: file for name, file in directories.items() if file.gid == self._gids[name]}
        # Each directory's GID changes with its name, so that an interrupted setup can be repeated.
        for top in {self._home, *volumes}:
            change_gids(top.resolve(), new_gids, {file.path.resolve() for file in directories.values()})
        for name in groups:
            gid, former = self._gids[name], self._choose_former_name(name)
            if name in directories:
                os.lchown(directories[name].path.rename(self._home / former), -1, new_gids[gid])
            if gid in survey.gids:
                place = f", and its directory is now {self._home / former}" if name in directories else ""
                yield (
                    f"Guests of a new class have joined the group {name}, so the previous class's files now "
                    f"have the GID {new_gids[gid]}{place}. To let people read them, add "
                    f"`{former}: {{gid: {new_gids[gid]}, members: [USER]}}` to common_groups."
                )
        self._check_withdrawn(groups, Survey(self._home, mount_points))

    def _choose_former_name(self, group: str) -> str:
        names = (name for name in list_variants(f"{PREFIX}{group}") if name not in self._entries)
        return next(name for name in names if not os.path.lexists(self._home / name))

    def _check_withdrawn(self, groups: list[str], survey: Survey) -> None:
        """Exit if a file still has a group's GID. Root may not change those on a file server."""
        for name in groups:
            if file := survey.gids.get(self._gids[name]):
                sys.exit(
                    f"common_groups: GID {self._gids[name]} of {name} still owns files of an earlier class, "
                    f"such as {file.path}; choose another GID, or change the group of those files"
                )
