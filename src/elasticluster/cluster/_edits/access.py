"""The part of an edit that revokes access, which applies even if the edit fails."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from elasticluster.model import Bucket, Json, NodeStorage
from elasticluster.playbooks.roles.common.files.guests import name_accounts
from elasticluster.playbooks.roles.common.files.matching import SKIPPED, Matcher
from elasticluster.setup.formats import is_template
from elasticluster.setup.guests import GUESTS
from elasticluster.setup.variables import convert_value

ACCOUNT_VARIABLES = ("common_users", "common_admins", "common_user_keys", "common_groups", GUESTS)
"""The variables that refer to each other's names, and on which all nodes must agree."""


def _keep_listed(old: Json, new: Json) -> Json:
    if isinstance(old, Mapping):
        return {name: value for name, value in old.items() if name in new}
    return [item for item in old if item in new]


def _list_keys(keys: Json) -> list[str]:
    lines = (
        line.strip() for text in ([keys] if isinstance(keys, str) else keys) for line in text.split("\n")
    )
    return [*filter(None, lines)]


def _keep_keys(old: Json, new: Json) -> Json:
    kept = _keep_listed(old, new)
    for user, keys in kept.items():
        remaining = _keep_listed(_list_keys(keys), _list_keys(new[user]))
        kept[user] = keys if remaining == _list_keys(keys) else remaining
    return kept


def _keep_members(old: Json, new: Json) -> Json:
    kept = _keep_listed(old, new)
    for name, group in kept.items():
        if members := group.get("members"):
            kept[name] = {**group, "members": _keep_listed(members, new[name].get("members") or ())}
    return kept


def _keep_guests(old: Json, new: Json) -> Json:
    """Keep the guests whose accounts setup would keep, and the skipped rows that are still listed."""
    people = [{**guest, "row": row} for row, guest in enumerate(old) if SKIPPED not in guest]
    entries = {name: {**entry, "active": True, "cluster": ""} for name, entry in name_accounts(people)}
    matcher = Matcher(entries, cluster="")
    known, _ = matcher.match(new)
    rows = {entries[name]["row"] for name in (*known, *matcher.held)}
    return [guest for row, guest in enumerate(old) if row in rows or guest in new]


def _keep_mounts(old: Json, new: Json) -> Json:
    """Return the old fstab entries whose source or mount point is still listed, as for buckets.

    An entry that the edit makes read-only is returned in its new form.
    """
    entries, kept = [line.split() for line in new], []
    for line in old:
        source, mount, *_ = line.split()
        successors = [item for item in entries if source in item[:1] or mount in item[1:2]]
        same = [item for item in successors if item[:2] == [source, mount]]
        read_only = [" ".join(item) for item in same if "ro" in "".join(item[3:4]).split(",")]
        kept += (read_only or [line]) if successors else []
    return kept


def _keep_if_on(old: Json, new: Json) -> Json:
    return old and new


_RULES: Mapping[str, Callable[[Json, Json], Json]] = {
    "common_users": _keep_listed,
    "common_admins": _keep_listed,
    "common_trusted_networks": _keep_listed,
    "common_user_keys": _keep_keys,
    "common_groups": _keep_members,
    GUESTS: _keep_guests,
    "common_mounts": _keep_mounts,
    "common_ssh_password_auth": _keep_if_on,
    "ssh_password_auth": _keep_if_on,
}

ACCESS_VARIABLES = tuple(_RULES)


def revoke_variables(working: Mapping[str, Json], edited: Mapping[str, Json]) -> dict[str, Json]:
    """Return a node kind's `working` variables without the access that the `edited` ones no longer grant."""
    variables = {**working}
    for name in _RULES.keys() & working.keys():
        if name not in edited:
            del variables[name]
        elif edited[name] != working[name]:
            variables[name] = _revoke(name, working[name], edited[name])
    return variables


def _revoke(name: str, working: Json, edited: Json) -> Json:
    """Return a variable's `working` value without the access that the `edited` one removes.

    Jinja expressions cannot be compared, so an edit that involves one applies in full, except to mounts.
    """
    if is_template(working) or is_template(edited):
        return working if name == "common_mounts" else edited  # a mistyped mount would break every new node
    try:
        old, new = (convert_value(name, value) or () for value in (working, edited))
        kept = _RULES[name](old, new) if old else old
    except (ValueError, TypeError, AttributeError):  # a custom playbook uses the name differently
        return edited
    if kept == new:
        return edited
    return working if kept == old else json.dumps(kept, ensure_ascii=False)


def revoke_buckets(working: NodeStorage, edited: NodeStorage) -> NodeStorage:
    """Return the `working` storage without the buckets, write access and key that the edit removes."""
    buckets = tuple(filter(None, (_revoke_bucket(bucket, edited.buckets) for bucket in working.buckets)))
    return replace(working, buckets=buckets, key=working.key if edited.key else None)


def _revoke_bucket(bucket: Bucket, edited: Sequence[Bucket]) -> Bucket | None:
    """Return a bucket with the access that the edit leaves it, or None if the edit removes it.

    Changing only its name or only its mount point does not remove it. That may be a typo, and jobs would
    still need the bucket.
    """
    same = [item for item in edited if (item.service, item.path) == (bucket.service, bucket.path)]
    successors = [item for item in edited if item.mount == bucket.mount] or same
    if not successors:
        return None
    is_read_only = bucket.access == "rw" and all(item.access != "rw" for item in successors)
    return replace(bucket, access="ro") if is_read_only else bucket
