# ruff: noqa: INP001 - runs on nodes
"""Keep the guests of successive classes apart.

Nothing but its class tells one ``guest01`` or Wei Li from the next. Each assignment therefore records the
name of its class, which is ``common_class`` if that is set, and is otherwise derived from the cluster's UUID.
"""

from __future__ import annotations

import itertools
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping
from pathlib import Path

from elasticluster.playbooks.roles.common.files.matching import (
    SKIPPED,
    Entry,
    Matcher,
    is_in_other_class,
    is_numbered,
)
from elasticluster.playbooks.roles.common.files.owners import PREFIX, File, join


def add_number(name: str, number: int) -> str:
    return f"{name}-{number}" if name[-1].isdigit() else f"{name}{number}"


def list_variants(name: str) -> Iterator[str]:
    yield name
    yield from (add_number(name, number) for number in itertools.count(2))


def derive_class(cluster: str) -> str:
    return f"class-{cluster[:8]}"


def get_class(entry: Entry) -> str:
    return str(entry.get("class") or derive_class(entry["cluster"]))


def choose_class(entries: dict[str, Entry], cluster: str, name: str, rows: list[Entry]) -> str:
    """Return the class that a roster's `rows` belong to, and fill in that of each entry.

    Without a `name`, a class lasts until its last guest is removed, its roster is replaced or its cluster is
    stopped. A new `name` begins a new class, unless the running one has none yet. If a roster is replaced
    under the same `name`, only the numbered guests stay in that class.
    """
    for entry in entries.values():
        entry["class"] = get_class(entry)
    known = {entry["class"] for entry in entries.values()}
    unused = next(label for label in list_variants(derive_class(cluster)) if label not in known)
    if name in known:
        if is_replaced(entries, cluster, name, rows):
            rename_class([entry for entry in entries.values() if not is_numbered(entry)], name, unused)
        return name
    current = (entry for entry in entries.values() if entry["active"] and entry["cluster"] == cluster)
    running = str(next((entry["class"] for entry in current), ""))
    if not running or is_replaced(entries, cluster, running, rows):
        return name or unused
    if name and running.startswith(derive_class(cluster)):
        rename_class([*entries.values()], running, name)
    return name or running


def is_replaced(entries: dict[str, Entry], cluster: str, label: str, rows: list[Entry]) -> bool:
    """Return whether most of a class has left, and most of the roster is new to it.

    An ordinary edit does at most one of these, unless it exchanges the only student.
    """
    members = {name: entry for name, entry in entries.items() if entry["class"] == label}
    latest = {name for name in members if members[name]["active"]} or {*members}
    matcher = Matcher(members, cluster)
    known, newcomers = matcher.match([{**row, "class": label} for row in rows])
    leavers = latest - known.keys() - matcher.held.keys()
    have_most_left = len(leavers) > max(1, len(latest) / 2)
    return have_most_left and len(newcomers) > max(1, count_people(rows) / 2)


def count_people(rows: list[Entry]) -> int:
    return sum(SKIPPED not in row for row in rows)


def rename_class(entries: list[Entry], old: str, new: str) -> None:
    move_memberships(entries, old, new)
    for entry in entries:
        if entry["class"] == old:
            entry["class"] = new


def move_memberships(entries: Iterable[Entry], old: str, new: str) -> None:
    """Pass a class's groups on to another class; see teams.py."""
    for groups in (entry.get("groups", {}) for entry in entries):
        groups.update({gid: new for gid, label in groups.items() if label == old})


def continue_class(entries: dict[str, Entry], known: Iterable[str], label: str, rows: list[Entry]) -> None:
    """If the `known` accounts of one class make up most of the roster, let them keep their groups."""
    for earlier, count in Counter(entries[name]["class"] for name in known).items():
        if count > count_people(rows) / 2:
            move_memberships(entries.values(), earlier, label)


class Handover:
    """Passes names such as ``guest01`` from an earlier cluster's guests to this one's, without their files.

    The earlier guests keep their UIDs, and their homes are renamed with their accounts. Accounts of this
    cluster are never renamed, because passwords, jobs and crontabs are stored under their names.

    Args:
        homes: everything in `home`, by name.
        taken: the names of other users and groups.

    Attributes:
        moved: the new name of each home directory that was moved, by its old name.
    """

    def __init__(
        self, entries: dict[str, Entry], home: Path, homes: Mapping[str, File], taken: Container[str]
    ) -> None:
        self._entries, self._home, self._taken = entries, home, taken
        self._owners = {name: file.uid for name, file in homes.items()}
        self.moved: dict[str, str] = {}

    def apply(self, cluster: str, known: dict[str, Entry], new: list[Entry]) -> dict[str, Entry]:
        """Rename the entries, and return the `known` people by their accounts' new names."""
        earlier = {name for name, entry in self._entries.items() if entry["cluster"] != cluster}
        numbered = (name for name in sorted(earlier & known.keys()) if is_numbered(self._entries[name]))
        returning = [name for name in numbered if name.startswith(PREFIX)]
        for person in (*new, *(known[name] for name in returning)):
            name = person["user"]
            if name in earlier and name not in known and self._is_reusable(name, person):
                self._rename(name, f"{PREFIX}{name}")
        known = {**known}
        for name in returning:
            person = known.pop(name)
            known[self._rename(name, person["user"])] = person
        return known

    def _is_reusable(self, name: str, person: Entry) -> bool:
        """An existing host still has the earlier cluster's accounts."""
        entry = self._entries.get(name, {})
        return is_numbered(entry) and is_in_other_class(person, entry) and name not in self._taken

    def _rename(self, name: str, wanted: str) -> str:
        entry = self._entries.pop(name)
        uid = entry["uid"]
        names = (new for new in list_variants(wanted) if new not in self._entries and new not in self._taken)
        new = next(new for new in names if self._owners.get(new, uid) == uid)  # an interrupted run moved it
        if self._owners.get(name) == uid and new not in self._owners:
            (self._home / name).rename(self._home / new)
            self._owners[new], self.moved[name] = self._owners.pop(name), new
        self._entries[new] = entry
        return new


def list_class_warnings(entries: Mapping[str, Entry], added: Mapping[str, Entry]) -> Iterator[str]:
    """Yield a warning if numbered guests have new accounts because the earlier ones were another class's."""

    def get_number(entry: Entry) -> str | None:
        return entry.get("login", entry.get("name")) if is_numbered(entry) else None

    wanted = {*map(get_number, added.values())} - {None}
    earlier = {name: entry for name, entry in entries.items() if get_number(entry) in wanted}
    if not earlier:
        return
    latest = max(earlier.values(), key=lambda entry: (entry["active"], entry["uid"]))["class"]
    names = sorted(name for name, entry in earlier.items() if entry["class"] == latest)
    yield (
        f"This is a new class, so these guests have new, empty homes: {join(sorted(added))}. The previous "
        f"class's homes are kept, with the names {join(names)}. If it is the same class, set "
        f"`global_var_common_class={latest}`, and run `setup`."
    )
