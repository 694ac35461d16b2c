"""Compare the hosts' users and groups.

Schedulers and network file systems identify accounts by number, so an ID with two owners lets one user act
as the other, whether or not ``/home`` is shared.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from elasticluster.model import Json
from elasticluster.naming import printable

REMEDY = (
    "Otherwise a job can run as another user. Give each account the same, unique ID on all hosts "
    "(`usermod --uid`, `groupmod --gid`, or common_users), or delete unused accounts."
)
_ID_NAMES = {"users": "UID", "groups": "GID"}
_MAX_LISTED = 5


def list_accounts(facts: Iterable[Json]) -> dict[str, set[str | int]]:
    """Return all names and IDs of the ``users`` and of the ``groups`` that these hosts reported."""
    accounts: dict[str, set[str | int]] = {table: set() for table in _ID_NAMES}
    for found in facts:
        for table, keys in accounts.items():
            keys.update(found[table], found[table].values())
    return accounts


def add_users(facts: Json, users: Mapping[str, int]) -> Json:
    """Return a host's facts as they will be once setup has created `users`, each with its own group."""
    groups = {name: uid for name, uid in users.items() if name not in facts["users"]}
    return {**facts, "users": users | facts["users"], "groups": groups | facts["groups"]}


def find_id_conflicts(facts: Mapping[str, Json]) -> Iterator[tuple[str, str]]:
    """Yield ``(host, problem)`` for each account that conflicts with one on an earlier host."""
    for table, label in _ID_NAMES.items():
        distinct: dict[str, Mapping[str, int]] = {}
        for host, found in facts.items():
            conflicts: dict[str, str] = {}
            for other, known in distinct.items():
                for text in compare(table, found[table], known):
                    conflicts.setdefault(text, other)
            yield from ((host, f"{text} on {other}") for text, other in [*conflicts.items()][:_MAX_LISTED])
            if len(conflicts) > _MAX_LISTED:
                yield host, f"has {len(conflicts) - _MAX_LISTED} more {label} conflicts"
            if found[table] not in distinct.values():
                distinct[host] = found[table]


def compare(table: str, accounts: Mapping[str, int], others: Mapping[str, int]) -> Iterator[str]:
    """Describe the conflicts between two sets of ``users`` or ``groups``."""
    label, noun, pronoun = _ID_NAMES[table], table.removesuffix("s"), "who" if table == "users" else "which"
    owners = {number: name for name, number in others.items()}
    for name, number in accounts.items():
        subject = f"has {label} {number} for {noun} {name}"
        if others.get(name, number) != number:
            yield printable(f"{subject}, {pronoun} has {label} {others[name]}")
        elif name not in others and number in owners and accounts.get(owners[number]) != number:
            yield printable(f"{subject}, but that {label} belongs to {owners[number]}")
