# ruff: noqa: INP001 - runs on nodes
"""Keep the numbered guests of successive classes apart.

Nothing but its class tells one ``guest01`` from the next. Each assignment therefore records the name of its
class, which is ``common_class`` if that is set, and is otherwise derived from the cluster's UUID.
"""

from __future__ import annotations

import itertools
from collections.abc import Container, Iterator, Mapping
from pathlib import Path

from elasticluster.playbooks.roles.common.files.matching import Entry, is_in_other_class, is_numbered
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


def choose_class(entries: dict[str, Entry], cluster: str, name: str) -> str:
    """Return the class that a cluster's guests belong to, and fill in that of each entry.

    Without a `name`, a class lasts until its last guest is removed or its cluster is stopped. A new `name`
    begins a new class, unless the running one has none yet.
    """
    for entry in entries.values():
        entry["class"] = get_class(entry)
    known = {entry["class"] for entry in entries.values()}
    current = (entry for entry in entries.values() if entry["active"] and entry["cluster"] == cluster)
    running = str(next((entry["class"] for entry in current), ""))
    if not name:
        return running or next(label for label in list_variants(derive_class(cluster)) if label not in known)
    if name not in known and running.startswith(derive_class(cluster)):
        for entry in entries.values():
            if entry["class"] == running:
                entry["class"] = name
    return name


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
