"""Decide from their facts whether hosts can join a cluster. No function here contacts a host."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from ipaddress import IPv4Interface, IPv4Network

from elasticluster.engine.footprint import Footprint
from elasticluster.model import Json
from elasticluster.naming import printable

_NO_SHARED_HOME = "set global_var_common_shared_home=none (or =volume if the hosts already share /home)"


def describe_claim(claim: Json) -> str:
    tags = claim["tags"]
    return printable(f"is already claimed as {tags['node']} by cluster '{tags['name']}' of {tags['owner']}")


def find_unsuitable(facts: Json) -> Iterator[str]:
    """Yield the reasons why an unclaimed host cannot become a node of any cluster."""
    if not facts["systemd"]:
        yield "does not run systemd"
    for scheduler in facts["schedulers"]:
        yield f"already runs {scheduler}; stop and disable it, or use another host"


def find_conflicts(facts: Json, footprint: Footprint) -> Iterator[str]:
    """Yield the ways in which setup would hide a host's files or change its accounts."""
    for point, conflict in facts["path_conflicts"].items():
        remedy = f"move the files, or {_NO_SHARED_HOME}" if point == "/home" else "move the files"
        yield f"{printable(conflict)}; {remedy}"
    for conflict in _compare_users(facts["users"], footprint.users):
        yield f"{conflict} in common_users; use the same UIDs"


def find_uid_conflicts(
    facts: Mapping[str, Json], logins: Mapping[str, str], shares_home: Mapping[str, bool]
) -> Iterator[tuple[str, str]]:
    """Yield ``(host, problem)`` for each host whose UIDs conflict with those of an earlier one.

    Jobs need the same UID for the login user everywhere. A shared ``/home`` needs that for all users.
    """
    seen: list[tuple[str, Mapping[str, int]]] = []
    for host, found in facts.items():
        users = {
            name: uid for name, uid in found["users"].items() if shares_home[host] or name == logins[host]
        }
        conflicts = (f"{text} on {other}" for other, known in seen for text in _compare_users(users, known))
        if conflict := next(conflicts, ""):
            yield host, f"{conflict}; use the same UIDs on all hosts"
        elif all(users != known for _, known in seen):
            seen.append((host, users))


def find_login_conflicts(logins: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Given the hosts that share ``/home``, yield those whose login user differs from the first one's."""
    first = next(iter(logins), "")
    for host, user in logins.items():
        if user != logins[first]:
            conflict = f"has the login user {user}, but shares /home with {first}, which has {logins[first]}"
            yield host, f"{conflict}; use the same image_user, or {_NO_SHARED_HOME}"


def _compare_users(users: Mapping[str, int], others: Mapping[str, int]) -> Iterator[str]:
    names = {uid: name for name, uid in others.items()}
    for name, uid in users.items():
        if others.get(name, uid) != uid:
            yield printable(f"has UID {uid} for user {name}, who has UID {others[name]}")
        elif name not in others and uid in names:
            yield printable(f"has UID {uid} for user {name}, but that UID belongs to {names[uid]}")


def find_aliases(facts: Mapping[str, Json]) -> Iterator[tuple[str, str]]:
    first: dict[str, str] = {}
    for host, found in facts.items():
        if (other := first.setdefault(found["identity"], host)) != host:
            yield host, f"is listed twice: it is the same host as {other}"


def choose_addresses(
    addresses: Mapping[str, Mapping[str, str]], connected: Mapping[str, str], network: str
) -> dict[str, str]:
    """Choose each host's address for cluster traffic, omitting the hosts that have none.

    Addresses that several hosts have, as behind NAT or on a container bridge, are skipped. Of the rest,
    private addresses are preferred, then subnets with the most hosts, then the address used for SSH.

    Args:
        addresses: each host's addresses with their prefix lengths.
        connected: each host's name or address for SSH.
        network: if set, only its addresses are considered.
    """
    allowed = IPv4Network(network or "0.0.0.0/0", strict=False)
    interfaces = {host: [*map(IPv4Interface, found)] for host, found in addresses.items()}
    owners = Counter(item.ip for found in interfaces.values() for item in found)
    subnets = Counter(subnet for found in interfaces.values() for subnet in {item.network for item in found})
    chosen = {}
    for host, found in interfaces.items():
        ranks = {
            str(item): (item.is_private, subnets[item.network], str(item.ip) == connected[host])
            for item in found
            if owners[item.ip] == 1 and item.ip in allowed
        }
        if ranks:
            chosen[host] = max(ranks, key=ranks.__getitem__)
    return chosen
