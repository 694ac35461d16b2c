"""Contract tests for the disk, SQL and in-memory stores."""

from __future__ import annotations

import contextlib
import os
import pwd
import random
import subprocess
import sys
import textwrap
import time
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot
from tests.support.state.records import CLUSTER, NODE, running

from elasticluster.engine.ports import ClusterStore
from elasticluster.exceptions import (
    ClusterConflict,
    ClusterLocked,
    ClusterNotFound,
    ConfigurationError,
    KeypairError,
    NodeNotFound,
    StateError,
)
from elasticluster.state.files import locate_inputs
from elasticluster.state.memory import MemoryStore
from elasticluster.state.sql import SqlStore
from elasticluster.state.store import DiskStore

ON_DISK = {
    "json": ("json",),
    "yaml": ("yaml",),
    "pickle": ("pickle",),
    "multi": ("yaml", "json", "pickle"),
}


SHARED = [*ON_DISK, "sqlite", pytest.param("postgresql", marks=pytest.mark.full)]


@dataclass
class Shared:
    """Storage shared by several processes.

    Attributes:
        kind: the store class.
        arguments: constructor arguments that can be passed to a subprocess as text.
    """

    kind: type[Any]
    arguments: tuple[Any, ...]

    def open(self, lock_timeout: float = 1.0) -> Any:
        return self.kind(*self.arguments, lock_timeout=lock_timeout)


def make_place(request: pytest.FixtureRequest, kind: str, files: Path) -> Shared:
    """Create shared storage of the given type."""
    if kind in ON_DISK:
        return Shared(DiskStore, (str(files), ON_DISK[kind]))
    url = f"sqlite:///{files}.db" if kind == "sqlite" else request.getfixturevalue("new_database")()
    return Shared(SqlStore, (url, str(files)))


@pytest.fixture(params=[*SHARED, "memory"])
def store(request: pytest.FixtureRequest, tmp_path: Path) -> ClusterStore:
    if request.param == "memory":
        return MemoryStore()
    found: ClusterStore = make_place(request, request.param, tmp_path / "storage").open()
    return found


def test_saved_cluster_round_trips(store: ClusterStore) -> None:
    store.save(CLUSTER)
    assert store.load("slurm") == CLUSTER


def test_cluster_names_are_listed_in_sorted_order(store: ClusterStore) -> None:
    assert store.names() == []
    for name in ("slurm_xl", "slurm13.04", "Slurm", "slurm+pvfs2", "slurm.json", "slurm"):
        store.save(replace(CLUSTER, name=name))
    assert store.names() == ["Slurm", "slurm", "slurm+pvfs2", "slurm.json", "slurm13.04", "slurm_xl"]


def test_loading_unknown_cluster_reports_its_name(store: ClusterStore) -> None:
    with pytest.raises(ClusterNotFound) as caught:
        store.load("slurm")
    assert "slurm" in caught.value.message
    assert "elasticluster list" in caught.value.hint


@pytest.mark.parametrize("name", ["../slurm", "a/b", "", ".hidden", "-n", "a" * 101])
def test_path_traversal_in_name_is_rejected(store: ClusterStore, name: str) -> None:
    for use in (store.load, store.delete, store.lock, store.known_hosts_path, store.trace_path):
        with pytest.raises(ConfigurationError, match=r"\bname\b"):
            use(name)


def test_journaling_updates_only_the_named_nodes(store: ClusterStore) -> None:
    store.save(CLUSTER)
    changed = replace(CLUSTER, ready=True).with_nodes(running("compute001"), running("compute002"))
    store.journal(changed, ["compute002"])
    assert store.load("slurm") == CLUSTER.with_nodes(running("compute002"))


def test_journal_keeps_the_last_of_many_changes(store: ClusterStore) -> None:
    store.save(CLUSTER)
    for number in range(20):
        node = replace(running("compute001"), ssh_port=number)
        store.journal(CLUSTER.with_nodes(node), ["compute001"])
    assert store.load("slurm") == CLUSTER.with_nodes(replace(running("compute001"), ssh_port=19))


def test_save_overrides_earlier_journal_entries(store: ClusterStore) -> None:
    store.save(CLUSTER)
    store.journal(CLUSTER.with_nodes(running("compute001")), ["compute001"])
    smaller = replace(CLUSTER, nodes=CLUSTER.nodes[1:])
    store.save(smaller)
    assert store.load("slurm") == smaller


def test_writing_a_journal_entry_for_an_unsaved_cluster_saves_the_cluster(store: ClusterStore) -> None:
    store.journal(CLUSTER, ["compute001"])
    assert store.load("slurm") == CLUSTER


def test_journal_entry_for_an_unknown_node_is_rejected(store: ClusterStore) -> None:
    store.save(CLUSTER)
    with pytest.raises(NodeNotFound) as caught:
        store.journal(CLUSTER, ["compute001", "compute009"])
    assert "compute009" in caught.value.message


def test_different_cluster_with_same_name_is_not_overwritten(store: ClusterStore) -> None:
    store.save(CLUSTER)
    other = replace(CLUSTER, uuid="99999999-2222-3333-4444-555555555555")
    for write in (lambda: store.save(other), lambda: store.journal(other, ["compute001"])):
        with pytest.raises(ClusterConflict) as caught:
            write()
        assert "slurm" in caught.value.message
    assert store.load("slurm") == CLUSTER


def test_delete_removes_all_cluster_files(store: ClusterStore) -> None:
    store.save(CLUSTER)
    store.journal(CLUSTER, ["compute001"])
    key = store.key_pair(CLUSTER)
    hosts = Path(store.known_hosts_path("slurm"))
    hosts.write_text("compute001 ssh-ed25519 AAAA\n")
    trace = Path(store.trace_path("slurm"))
    trace.write_text("{}\n")
    inputs = locate_inputs(hosts.parent, "slurm")
    (inputs / CLUSTER.uuid / "files").mkdir(parents=True)
    assert store.names() == ["slurm"]
    with store.lock("slurm"):
        store.delete("slurm")
    assert store.names() == []
    kept = (hosts, trace, inputs, Path(key.public_path), Path(key.private_path))
    assert not [path for path in kept if path.exists()]


def test_delete_keeps_clusters_with_similar_names(store: ClusterStore) -> None:
    names = ("slurm2", "slurm.key", "slurm.json", "slurm.trace", "x.slurm")
    others = [replace(CLUSTER, name=name) for name in names]
    for cluster in (CLUSTER, *others):
        store.save(cluster)
        store.journal(cluster.with_nodes(running("compute001")), ["compute001"])
        Path(store.trace_path(cluster.name)).write_text(cluster.name)
    keys = [store.key_pair(cluster) for cluster in others]
    store.delete("slurm")
    assert [store.load(other.name).node("compute001") for other in others] == [running("compute001")] * 5
    assert [store.key_pair(cluster) for cluster in others] == keys
    assert [Path(store.trace_path(name)).read_text() for name in names] == list(names)


def test_deleting_unknown_cluster_succeeds(store: ClusterStore) -> None:
    store.delete("slurm")
    store.save(CLUSTER)
    store.delete("slurm")
    store.delete("slurm")
    assert store.names() == []


def test_cluster_can_be_stored_again_after_deletion(store: ClusterStore) -> None:
    store.save(CLUSTER)
    store.journal(CLUSTER.with_nodes(running("compute001")), ["compute001"])
    store.delete("slurm")
    other = replace(CLUSTER, uuid="99999999-2222-3333-4444-555555555555")
    store.save(other)
    store.journal(other, ["compute002"])
    assert store.load("slurm") == other


def test_lock_is_reentrant(store: ClusterStore) -> None:
    with store.lock("slurm"), store.lock("slurm"):
        store.save(CLUSTER)
    with store.lock("slurm"):
        assert store.load("slurm") == CLUSTER


@pytest.mark.lowest_versions
def test_generated_key_pair_stays_the_same(store: ClusterStore) -> None:
    pair = store.key_pair(CLUSTER)
    assert store.key_pair(CLUSTER) == pair
    assert pair.name == "slurm-11111111"
    assert Path(pair.private_path).stat().st_mode & 0o777 == 0o600
    shown = subprocess.run(
        ["ssh-keygen", "-y", "-f", pair.private_path], capture_output=True, check=True, text=True
    )
    assert shown.stdout.split()[:2] == Path(pair.public_path).read_text().split()[:2]


def test_lost_key_is_not_regenerated_while_nodes_are_running(store: ClusterStore) -> None:
    pair = store.key_pair(CLUSTER)
    Path(pair.private_path).unlink()
    with pytest.raises(KeypairError) as caught:
        store.key_pair(CLUSTER.with_nodes(running("compute001")))
    assert pair.private_path in caught.value.message


# -- two processes at once: only clusters in memory do not have them -------------------------------


def other_process(place: Shared, code: str) -> subprocess.Popen[str]:
    """Run code in a subprocess with `store` and `CLUSTER` defined; it prints "ready" first."""
    prelude = f"""
        import sys, time
        from dataclasses import replace
        from elasticluster.exceptions import ClusterLocked
        from {place.kind.__module__} import {place.kind.__name__} as Store
        store = Store(*{place.arguments!r}, lock_timeout=30)
        CLUSTER = store.load("slurm")
    """
    return subprocess.Popen(
        [sys.executable, "-c", textwrap.dedent(prelude) + textwrap.dedent(code)],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)},
    )


def wait_until_ready(process: subprocess.Popen[str]) -> None:
    assert process.stdout is not None
    assert process.stdout.readline() == "ready\n"


def send(process: subprocess.Popen[str], text: str) -> None:
    assert process.stdin is not None
    process.stdin.write(text)
    process.stdin.flush()


HOLD = """
    with store.lock("slurm"):
        print("ready", flush=True)
        sys.stdin.read()
"""


@pytest.fixture(params=SHARED)
def place(request: pytest.FixtureRequest, tmp_path: Path) -> Shared:
    made = make_place(request, request.param, tmp_path / "storage")
    made.open().save(CLUSTER)
    return made


def test_lock_blocks_other_processes_and_reports_holder(place: Shared) -> None:
    store = place.open()
    with other_process(place, HOLD) as holder:
        wait_until_ready(holder)
        with pytest.raises(ClusterLocked) as caught, store.lock("slurm"):
            pass
        assert store.load("slurm") == CLUSTER
        holder.communicate("")
    assert f"{holder.pid} (-c)" in caught.value.message
    with store.lock("slurm"):
        store.save(CLUSTER)


@pytest.mark.parametrize("write", ["save", "journal", "delete"])
def test_locked_cluster_is_not_changed_by_another_process(place: Shared, write: str) -> None:
    store = place.open(lock_timeout=0.05)
    changed = CLUSTER.with_nodes(running("compute001"))
    with other_process(place, HOLD) as holder:
        wait_until_ready(holder)
        with pytest.raises(ClusterLocked):
            {
                "save": lambda: store.save(changed),
                "journal": lambda: store.journal(changed, ["compute001"]),
                "delete": lambda: store.delete("slurm"),
            }[write]()
        holder.communicate("")
    assert store.load("slurm") == CLUSTER


def test_lock_is_released_when_holder_is_killed(place: Shared) -> None:
    store = place.open()
    with other_process(place, HOLD) as holder:
        wait_until_ready(holder)
        holder.kill()
        holder.wait()
        with store.lock("slurm"):
            store.delete("slurm")
    assert list(store.path.iterdir()) == []


def test_concurrent_writers_lose_no_updates(place: Shared) -> None:
    write = """
        print("ready", flush=True)
        sys.stdin.readline()
        for number in range(40):
            node = replace(CLUSTER.node("compute002"), ssh_port=1000 + number)
            store.journal(CLUSTER.with_nodes(node), ["compute002"])
    """
    store = place.open(lock_timeout=30)  # nobody keeps a turn for those who wait
    with other_process(place, write) as other:
        wait_until_ready(other)
        send(other, "go\n")
        for number in range(40):
            store.journal(CLUSTER.with_nodes(replace(NODE, ssh_port=number)), ["compute001"])
            if number % 10 == 0:
                compact(store)
        assert other.wait() == 0
    assert {node.name: node.ssh_port for node in store.load("slurm").nodes} == {
        "compute001": 39,
        "compute002": 1039,
    }


def compact(store: ClusterStore) -> None:
    """Wait for the lock, then load and save the whole cluster."""
    while True:
        with contextlib.suppress(ClusterLocked), store.lock("slurm"):
            store.save(store.load("slurm"))
            return


def test_reader_sees_consistent_state_during_writes(place: Shared) -> None:
    store = place.open()
    read = """
        print("ready", flush=True)
        last = 0
        while last < 59:
            port = store.load("slurm").node("compute001").ssh_port
            assert port >= last or last == 22, (port, last)
            last = port if port != 22 else 0
    """
    with other_process(place, read) as reader:
        wait_until_ready(reader)
        for number in range(60):
            changed = CLUSTER.with_nodes(replace(NODE, ssh_port=number + 1))
            if number % 7:
                store.journal(changed, ["compute001"])
            else:
                store.save(changed)
        assert reader.wait(20) == 0


def test_last_completed_write_is_kept_if_the_writing_process_is_killed(place: Shared) -> None:
    store = place.open()
    write = """
        print("ready", flush=True)
        number = int(sys.stdin.readline())
        while True:
            number += 1
            changed = CLUSTER.with_nodes(replace(CLUSTER.node("compute001"), ssh_port=number))
            store.save(changed) if number % 3 else store.journal(changed, ["compute001"])
            print(number, flush=True)
    """
    last = 1000
    for _ in range(5):
        with other_process(place, write) as writer:
            wait_until_ready(writer)
            send(writer, f"{last}\n")
            assert writer.stdout is not None
            told = [writer.stdout.readline()]
            time.sleep(random.uniform(0, 0.05))  # noqa: S311 - any moment will do
            writer.kill()
            told += list(writer.stdout)
        last = int(told[-1])
        node = store.load("slurm").node("compute001")
        assert node is not None
        assert node.ssh_port in (last, last + 1)
        store.save(CLUSTER.with_nodes(node))  # nobody holds the lock any more


@pytest.fixture(params=ON_DISK)
def disk(request: pytest.FixtureRequest, tmp_path: Path) -> DiskStore:
    store = DiskStore(tmp_path / "storage", ON_DISK[request.param])
    store.save(CLUSTER)
    return store


def change_owner(path: Path) -> str:
    """Change a file's owner to another local user, and return that user."""
    os.chown(path, 65534, -1)
    owner = path.stat().st_uid
    return f"user {pwd.getpwuid(owner).pw_name} ({owner})"


@pytest.mark.requires("root")
def test_cluster_owned_by_another_user_is_rejected_by_all_operations(disk: DiskStore) -> None:
    (snapshot,) = (path for path in disk.path.iterdir() if path.stem == "slurm" and path.suffix != ".lock")
    owner = change_owner(snapshot)
    us = f"user {pwd.getpwuid(os.geteuid()).pw_name} ({os.geteuid()})"
    for use in (
        lambda: disk.load("slurm"),
        lambda: disk.save(CLUSTER),
        lambda: disk.journal(CLUSTER, ["compute001"]),
        lambda: disk.convert("slurm"),
    ):
        with pytest.raises(StateError) as caught:
            use()
        assert all(str(value) in caught.value.message for value in (snapshot, owner, us))
        assert f"chown {os.geteuid()} {snapshot}" in caught.value.hint


@pytest.mark.requires("root")
def test_journal_and_key_owned_by_another_user_are_rejected(disk: DiskStore, snapshot: Snapshot) -> None:
    disk.journal(CLUSTER.with_nodes(running("compute001")), ["compute001"])
    private = Path(disk.key_pair(CLUSTER).private_path)
    for path in (disk.path / "slurm.journal", private):
        change_owner(path)
    for use in (
        lambda: disk.load("slurm"),
        lambda: disk.journal(CLUSTER, ["compute001"]),
        lambda: disk.key_pair(CLUSTER),
    ):
        with snapshot.raises(StateError):
            use()
