"""The fields that records have gained since version 5, with their values for an earlier record.

Adding them upgrades a record. Removing them gives the record that a frontend of an earlier release can store.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from copy import deepcopy
from typing import TypeAlias

from elasticluster.model import Json

_Additions: TypeAlias = Iterator[tuple[dict[str, Json], dict[str, Json]]]
"""Each object of a record that has gained fields, with those fields."""


def _find(owner: Json, key: str) -> list[dict[str, Json]]:
    value = owner.get(key)
    return [item for item in (value if isinstance(value, list) else [value]) if isinstance(item, dict)]


def _list_version_6(cluster: dict[str, Json]) -> _Additions:
    """List the nodes' unsaved data, a run's further uploads, and the assumed part of the totals."""

    def assume(total: dict[str, Json], key: str) -> Json:
        return total.get(key) if total.get("upper_bound") else 0  # it is not known which part was assumed

    yield from ((node, {"pending_uploads": "", "unsaved_paths": []}) for node in _find(cluster, "nodes"))
    yield from ((run, {"extra_uploads": []}) for run in _find(cluster, "runs"))
    yield from ((limits, {"default_idle": False}) for limits in _find(cluster, "limits"))
    for ledger in _find(cluster, "ledger"):
        yield ledger, {"assumed": assume(ledger, "spent"), "uncharged": 0}
        for uptime in _find(ledger, "uptime"):
            yield uptime, {"assumed": assume(uptime, "seconds"), "settled": 0}


def _list_version_7(cluster: dict[str, Json]) -> _Additions:
    yield cluster, {"notify_url": None}


def _list_version_8(cluster: dict[str, Json]) -> _Additions:
    yield cluster, {"overrides": {}}
    yield from ((run, {"fetch": [], "allow_failed_jobs": False}) for run in _find(cluster, "runs"))


def _list_version_9(cluster: dict[str, Json]) -> _Additions:
    """Yield the fields that version 9 added.

    A cluster that is not ready still has working settings, unless its last setup failed on some node.
    """
    nodes = [*_find(cluster, "nodes")]
    failures = [node["failure"] for node in nodes if isinstance(node.get("failure"), dict)]
    has_failed = any(failure.get("layer") in ("setup", "check") for failure in failures)
    is_set_up = any(node.get("state") in ("configured", "ready", "paused") for node in nodes)
    has_worked = cluster.get("ready") is True or (
        is_set_up and bool(cluster.get("secrets")) and not has_failed
    )
    yield cluster, {"has_worked": has_worked, "waiting_edit": None, "fallback": None}
    yield cluster, {"kept_runs": [], "backup": None}
    for name, backup in (("waiting_edit", cluster.get("backup")), ("fallback", None)):
        for edit in _find(cluster, name):
            yield from ((settings, {"backup": backup}) for settings in _find(edit, "settings"))
    yield from ((run, {"attempt": 1, "is_kept": False}) for run in _find(cluster, "runs"))
    yield cluster, {"bake_workers": False, "image_builds": {}}
    for interval in _find(cluster, "unconfirmed_intervals"):
        yield interval, {"instance": "", "charged": False}
    for ledger in _find(cluster, "ledger"):
        yield from ((uptime, {"ended": {}}) for uptime in _find(ledger, "uptime"))
    for node in nodes:
        reported = str(node.get("pending_uploads")).partition(", and then: ")[0]
        reported = "" if reported.startswith("cannot tell whether it has pending uploads") else reported
        yield node, {"reported_uploads": reported, "uploads_checked": _find_flush_time(cluster, node)}


def _find_flush_time(cluster: dict[str, Json], node: dict[str, Json]) -> Json:
    """Return `uploads_checked` for a node in an earlier release's record.

    Those releases flushed the uploads of each node that they paused. That says nothing about a node that a
    limit paused, or that may have been resumed.
    """
    ledger = next(iter(_find(cluster, "ledger")), {})
    uptime = next(iter(_find(ledger, "uptime")), {})
    running = (*_find(ledger, "meters"), *_find(uptime, "since"))
    may_have_run = node.get("failure") or any(str(node.get("name")) in names for names in running)
    if node.get("state") != "paused" or not node.get("host_keys") or cluster.get("paused_by") or may_have_run:
        return 0
    return uptime.get("settled") or 1  # if the time is unknown, anything but "never"


def _list_version_10(cluster: dict[str, Json]) -> _Additions:
    yield cluster, {"kept_files": None}
    yield from ((run, {"id": ""}) for key in ("runs", "kept_runs") for run in _find(cluster, key))
    yield cluster, {"pause_backup": None}
    yield cluster, {"config_files": [], "template_counts": {}, "rosters": None}
    for run in (*_find(cluster, "runs"), *_find(cluster, "kept_runs")):
        yield run, {"is_command": False, "each": "", "env_names": [], "directives": [], "repeats_all": False}
        yield run, {"environment": ""}
        yield run, dict.fromkeys(("cpus", "memory_mb", "gpus", "seconds"))
    yield from ((limits, {"idle_mode": ""}) for limits in _find(cluster, "limits"))
    for histories in _find(cluster, "autoscale_history"):
        yield from ((history, {"joined": []}) for kind in histories for history in _find(histories, kind))


ADDITIONS: dict[int, Callable[[dict[str, Json]], _Additions]] = {
    6: _list_version_6,
    7: _list_version_7,
    8: _list_version_8,
    9: _list_version_9,
    10: _list_version_10,
}

FIRST_OPEN_VERSION = 9
"""This version and later ones gain fields until they are released, so a record may lack some."""


def add_fields(version: int, cluster: dict[str, Json]) -> dict[str, Json]:
    """Return a record with those of the fields that `version` has added that it lacks."""
    upgraded = deepcopy(cluster)
    for owner, added in ADDITIONS[version](upgraded):
        owner.update(added | owner)
    return upgraded


def remove_fields(version: int, cluster: dict[str, Json]) -> None:
    """Remove the fields that have been added after `version`."""
    for later in sorted((number for number in ADDITIONS if number > version), reverse=True):
        for owner, added in [*ADDITIONS[later](cluster)]:
            for name in added:
                del owner[name]
