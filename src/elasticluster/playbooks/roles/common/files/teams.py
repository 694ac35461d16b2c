# ruff: noqa: INP001 - runs on nodes
"""Keep the files of one class's groups from the next class, whose ``team1`` has the same name and GID.

Each guest's assignment lists the ``groups`` whose files they could read: by GID, the class in which they
joined. Before a guest joins a group that another class has used, or whose guests are all locked, its files
get an unused GID, and its directory gets another name.
"""

from __future__ import annotations

import contextlib
import itertools
import os
import stat
import sys
from collections.abc import Collection, Container, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from elasticluster.playbooks.roles.common.files.classes import get_class, list_variants
from elasticluster.playbooks.roles.common.files.matching import Entry
from elasticluster.playbooks.roles.common.files.owners import (
    FIRST_SPARE_ID,
    PREFIX,
    File,
    Survey,
    has_group,
    is_regular,
    list_mounts,
)

DIRECTORY_FLAGS = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW


def assume_memberships(entries: Collection[Entry], survey: Survey) -> None:
    """If groups are not recorded, as before 3.0.0, the latest class may have used any with a directory."""
    gids = [file.gid for file in survey.homes.values() if file.uid == 0 and is_regular(file.gid)]
    latest = {get_class(entry) for entry in entries if entry["active"]}
    for entry in entries:
        is_latest = get_class(entry) in latest or not latest
        entry.setdefault("groups", {str(gid): get_class(entry) for gid in gids if is_latest})


def walk_deeply(top: Path, mounts: Container[str]) -> Iterator[tuple[int, str, str, int]]:
    """Yield the directory's descriptor, name, path and GID of each file, without following links.

    Users can nest directories beyond the limits on recursion, descriptors and the length of a path. This
    therefore keeps only one directory open, and returns through ``..``.
    """
    descriptor, path = os.open(top, DIRECTORY_FLAGS), str(top)

    def enter(name: str) -> None:
        nonlocal descriptor
        previous, descriptor = descriptor, os.open(name, DIRECTORY_FLAGS, dir_fd=descriptor)
        os.close(previous)

    try:
        levels = [(os.fstat(descriptor), os.listdir(descriptor))]  # noqa: PTH208 - a descriptor
        yield descriptor, ".", path, levels[0][0].st_gid
        while levels[0][1] or len(levels) > 1:
            if not levels[-1][1]:
                levels.pop()
                enter("..")
                if not os.path.samestat(os.fstat(descriptor), levels[-1][0]):
                    sys.exit(f"common_groups: {path} was moved while setup searched it; run `setup` again")
                path = path.rpartition("/")[0]
                continue
            name = levels[-1][1].pop()
            if (child := f"{path}/{name}") not in mounts:
                with contextlib.suppress(OSError):  # it has vanished
                    status = os.stat(name, dir_fd=descriptor, follow_symlinks=False)
                    yield descriptor, name, child, status.st_gid
                    if stat.S_ISDIR(status.st_mode):
                        enter(name)
                        path = child
                        levels.append((os.fstat(descriptor), []))
                        levels[-1][1].extend(os.listdir(descriptor))  # noqa: PTH208
    finally:
        os.close(descriptor)


def change_gids(top: Path, gids: Mapping[int, int], skipped: set[str]) -> None:
    """Replace the GIDs in a directory tree, except those of the `skipped` paths and on other mounts."""
    for descriptor, name, path, gid in walk_deeply(top, {*map(str, list_mounts())}):
        if gid in gids and path not in skipped:
            with contextlib.suppress(OSError):  # it has vanished, or `Teams` will find it unchanged
                os.chown(name, -1, gids[gid], dir_fd=descriptor, follow_symlinks=False)


def find_ancestor(path: str, directories: Iterable[str]) -> str:
    """Return the deepest of the `directories` that is or contains a path, or an empty string."""
    return max((top for top in directories if f"{path}/".startswith(f"{top}/")), key=len, default="")


class Teams:
    """The configured groups, and the guests who are or were in them.

    Args:
        entries: the assignments, in which the current guests are active.
        groups: ``{gid, members}`` by group name.
        mount_points: those of the `volumes` and of the file servers.
    """

    def __init__(
        self,
        entries: Mapping[str, Entry],
        groups: Mapping[str, Any],
        home: Path,
        volumes: list[Path],
        mount_points: list[str],
    ) -> None:
        self._entries, self._groups, self._home, self._mount_points = entries, groups, home, mount_points
        self._tops = {top.resolve() for top in (home, *volumes)}
        self._gids = {name: int(group["gid"]) for name, group in groups.items()}
        self._reused = {self._gids[name]: name for name in groups if self._is_reused(name)}

    def check(self, survey: Survey) -> None:
        """Exit if `apply` could not change a file's GID, as on a file server or a read-only volume."""
        tops, mounts = {*map(str, self._tops)}, {*map(str, list_mounts())}
        roots = {root: os.path.realpath(root) for root in (str(self._home), *self._mount_points)}
        for file in (file for file in survey.files if file.gid in self._reused):
            path = str(file.path)
            if root := find_ancestor(path, roots):  # the survey follows no links below these
                path = roots[root] + path[len(root) :]
            is_writable = os.access(path, os.W_OK, follow_symlinks=False) or not os.path.lexists(path)
            if not (find_ancestor(path, tops | mounts) in tops and is_writable):
                self._reject(file)

    def apply(self) -> list[str]:
        """Set the earlier guests' files aside, record the memberships, and return warnings."""
        warnings = [*self._set_aside()] if self._reused else []
        for gid, entry in itertools.product(self._reused, self._entries.values()):
            entry["groups"].pop(str(gid), None)
        for name, gid in self._gids.items():
            for member in self._list_guests(name):
                member["groups"].setdefault(str(gid), member["class"])
        return warnings

    def _list_guests(self, group: str) -> list[Entry]:
        members = (self._entries.get(name) for name in self._groups[group].get("members") or ())
        return [member for member in members if member and member["active"]]

    def _is_reused(self, group: str) -> bool:
        """Return whether a guest is about to join a group that another class, or only leavers, have used."""
        gid = str(self._gids[group])
        earlier = [entry for entry in self._entries.values() if gid in entry["groups"]]
        classes = {entry["groups"][gid] for entry in earlier}
        is_abandoned = bool(earlier) and not any(entry["active"] for entry in earlier)
        newcomers = (member for member in self._list_guests(group) if gid not in member["groups"])
        return any(is_abandoned or classes - {member["class"]} for member in newcomers)

    def _set_aside(self) -> Iterator[str]:
        survey = Survey(self._home, self._mount_points)
        used = {*survey.uids, *survey.gids, *self._gids.values()}
        spare = (gid for gid in itertools.count(FIRST_SPARE_ID) if gid not in used and not has_group(gid))
        new_gids = {gid: next(spare) for gid in self._reused}
        directories = {name: survey.homes[name] for name in self._reused.values() if name in survey.homes}
        directories = {name: file for name, file in directories.items() if file.gid == self._gids[name]}
        # Each directory's GID changes with its name, so that an interrupted setup can be repeated.
        for top in self._tops:
            change_gids(top, new_gids, {str(file.path.resolve()) for file in directories.values()})
        for file in Survey(self._home, self._mount_points).files:
            if file.gid in new_gids and file not in directories.values():
                self._reject(file, f"; its other files now have the GID {new_gids[file.gid]}")
        for gid, name in self._reused.items():
            former = self._choose_former_name(name)
            if name in directories:
                os.lchown(directories[name].path.rename(self._home / former), -1, new_gids[gid])
            if gid in survey.gids:
                place = f", and its directory is now {self._home / former}" if name in directories else ""
                yield (
                    f"The group {name} has passed to other guests, so the previous guests' files now "
                    f"have the GID {new_gids[gid]}{place}. To let people read them, add "
                    f"`{former}: {{gid: {new_gids[gid]}, members: [USER]}}` to common_groups."
                )

    def _choose_former_name(self, group: str) -> str:
        names = (name for name in list_variants(f"{PREFIX}{group}") if name not in self._entries)
        return next(name for name in names if not os.path.lexists(self._home / name))

    def _reject(self, file: File, changes: str = "") -> None:
        sys.exit(
            f"common_groups: GID {file.gid} of {self._reused[file.gid]} still owns files of earlier guests, "
            f"such as {file.path}; choose another name and GID, or change the group of those files{changes}"
        )
