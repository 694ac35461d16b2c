"""Changes to runs that wait for the cluster's lock, which an autoscaler holds for a whole launch.

Each change is a file with a record that has only that run. The lock's holder applies and deletes these files,
so the record still has one writer at a time.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from elasticluster._util.files import write_private
from elasticluster.exceptions import ClusterNotFound, StateError
from elasticluster.model import ClusterRecord, ComponentRef, Json, RunRecord
from elasticluster.naming import new_uuid
from elasticluster.state import codec
from elasticluster.state.checks import read_owned
from elasticluster.state.files import remove

if TYPE_CHECKING:
    from elasticluster.engine.ports import ClusterStore

MAX_KEPT_RUNS = 50


def with_run(cluster: ClusterRecord, run: RunRecord, *, delete: bool = False) -> ClusterRecord:
    others = [other for other in cluster.runs if other.name != run.name]
    kept = [other for other in cluster.kept_runs if other.name != run.name]
    if delete and run.is_kept:
        kept = [*kept, run][-MAX_KEPT_RUNS:]
    return replace(cluster, runs=(*others,) if delete else (*others, run), kept_runs=(*kept,))


def encode_change(cluster: ClusterRecord, run: RunRecord, *, delete: bool) -> dict[str, Json]:
    none = ComponentRef(type="")
    bare = ClusterRecord(
        uuid=cluster.uuid, name=cluster.name, template="", cloud=none, setup=none, runs=(run,)
    )
    return {**codec.encode(bare), "delete": delete}


def defer(store: ClusterStore, cluster: ClusterRecord, change: dict[str, Json]) -> None:
    """Store a result of :func:`encode_change` durably. This needs no lock."""
    number = max((int(path.suffixes[-2][1:13]) for path in _list(store, cluster)), default=0) + 1
    name = f".{cluster.uuid}.{number:012}-{new_uuid()}.run"
    write_private(_get_directory(store, cluster) / name, json.dumps(change).encode())


def load_runs(store: ClusterStore, cluster: ClusterRecord) -> tuple[RunRecord, ...]:
    """Return a stored cluster's runs with the changes that are waiting; none if it has been stopped."""
    changes = _read(_list(store, cluster))  # first, because they may be applied meanwhile
    stored = _load(store, cluster)
    return _apply(stored, changes).runs if stored else ()


def load_kept_runs(store: ClusterStore, cluster: ClusterRecord) -> tuple[RunRecord, ...]:
    """Like :func:`load_runs`, for the runs that can be repeated."""
    changes = _read(_list(store, cluster))
    stored = _load(store, cluster)
    return _apply(stored, changes).kept_runs if stored else ()


def apply_deferred(store: ClusterStore, cluster: ClusterRecord) -> None:
    """Move the waiting changes into the record. The caller holds the lock, and has no record in memory."""
    with contextlib.suppress(StateError):  # a full disk must not prevent `stop`
        if paths := _list(store, cluster):
            if stored := _load(store, cluster):
                store.save(_apply(stored, _read(paths)))
            for path in paths:
                remove(path)


def _apply(cluster: ClusterRecord, changes: Iterable[tuple[RunRecord, bool]]) -> ClusterRecord:
    for run, delete in changes:
        cluster = with_run(cluster, run, delete=delete)
    return cluster


def _read(paths: Iterable[Path]) -> list[tuple[RunRecord, bool]]:
    changes = []
    for path in paths:
        try:
            document = json.loads(read_owned(path) or b"null")  # nothing if it has just been applied
        except ValueError as error:
            raise codec.corrupt(str(path), "it is not valid JSON") from error
        runs = codec.decode(document, str(path)).runs if document else ()
        changes += [(run, bool(document.get("delete"))) for run in runs]
    return changes


def _load(store: ClusterStore, cluster: ClusterRecord) -> ClusterRecord | None:
    with contextlib.suppress(ClusterNotFound):
        stored = store.load(cluster.name)
        return stored if stored.uuid == cluster.uuid else None
    return None


def _list(store: ClusterStore, cluster: ClusterRecord) -> list[Path]:
    return sorted(_get_directory(store, cluster).glob(f".{cluster.uuid}.{'[0-9]' * 12}-*.run"))


def _get_directory(store: ClusterStore, cluster: ClusterRecord) -> Path:
    return Path(store.known_hosts_path(cluster.name)).parent
