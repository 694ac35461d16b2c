"""The history store: its event log, named files, selection and limits."""

import errno
import fcntl
import json
import os
import subprocess
import sys
import time
from dataclasses import replace

import pytest

from elasticluster.exceptions import ClusterNotFound, StateError, UsageError
from elasticluster.model import ClusterRecord, ComponentRef, Login
from elasticluster.repository import JsonRepository
from elasticluster.state import history as module
from elasticluster.state.history import LogEvent


@pytest.fixture
def repository(tmp_path):
    return JsonRepository(str(tmp_path / "storage"))


def build_record(uuid="aaaaaaaa-1", created=1.0, name="mine"):
    cloud = ComponentRef(type="fake")
    return ClusterRecord(
        uuid=uuid, name=name, template="slurm", created=created, cloud=cloud, setup=cloud, login=Login()
    )


@pytest.fixture
def history(repository):
    repository.store.save(build_record())
    return repository.histories.of(build_record())


def log(history, *messages):
    return all(history.append(LogEvent(time.time(), "command", str(message))) for message in messages)


def messages(events):
    return [event.message for event in events]


def test_events_are_read_back_unchanged(history):
    event = LogEvent(5.25, "node", "one\ntwo \x1b[2J \udcff", "error", ("compute001",), {"layer": "setup"})
    assert history.append(event)
    assert [*history.events()] == history.recent(5) == [event]


def test_history_files_are_accessible_only_to_their_owner(history):
    log(history, "one")
    history.write("evidence/a.txt", b"text")
    paths = [history.path.parent, *history.path.parent.rglob("*")]
    assert {path.stat().st_mode & 0o777 for path in paths} == {0o600, 0o700}


@pytest.mark.parametrize("damage", [b'{"time":1,"ki', b"\0" * 50, b"\xff\xfe\n[]\n7\n", b"[" * 100_000])
def test_corrupt_lines_do_not_hide_other_events(history, damage):
    log(history, "before")
    with (history.path / "events-1.jsonl").open("ab") as file:
        file.write(b'{"time":1e99,"kind":"a","level":"b","message":"c"}\n' + damage)
    assert messages(history.events()) == ["before"]
    log(history, "after")
    assert messages(history.events()) == messages(history.recent(9)) == ["before", "after"]


def test_log_keeps_its_newest_events_within_the_size_limit(history, monkeypatch):
    monkeypatch.setattr(module, "SEGMENT_SIZE", 200)
    log(history, *range(100))
    kept = messages(history.events())
    assert len([*history.path.glob("events-*")]) == module.MAX_SEGMENTS
    assert kept == [str(number) for number in range(100 - len(kept), 100)]
    assert messages(history.recent(7)) == kept[-7:]


def test_following_the_log_survives_rotation_and_ends_when_the_cluster_stops(
    repository, history, monkeypatch
):
    monkeypatch.setattr(module, "SEGMENT_SIZE", 200)
    steps = [
        lambda: log(history, *range(1, 15)),
        lambda: log(history, *range(15, 30)),
        lambda: repository.store.delete("mine"),
        lambda: log(history, "stopped"),
    ]
    log(history, 0)
    monkeypatch.setattr(module.time, "sleep", lambda _: steps.pop(0)())
    assert messages(history.events(follow=True)) == [*map(str, range(30)), "stopped"]


def test_concurrent_writers_lose_no_events(repository, history):
    program = """
import sys
from elasticluster.repository import JsonRepository
from elasticluster.state import history
history.SEGMENT_SIZE = 10_000
mine = JsonRepository(sys.argv[1]).histories.find("mine")
sys.stdin.read()
assert all(mine.append(history.LogEvent(1, sys.argv[2], str(number))) for number in range(200))
"""
    commands = [[sys.executable, "-c", program, repository.place, name] for name in "abc"]
    writers = [subprocess.Popen(command, stdin=subprocess.PIPE) for command in commands]
    for writer in writers:
        writer.stdin.close()
    assert [writer.wait() for writer in writers] == [0, 0, 0]
    for name in "abc":
        assert sorted(int(event.message) for event in history.events() if event.kind == name) == [*range(200)]


def test_suspended_writer_does_not_block_others(history):
    log(history, "one")
    with (history.path / ".lock").open("ab") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        assert log(history, "two")


def test_writes_report_a_full_disk_without_raising(history, monkeypatch):
    def fail(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("elasticluster._util.files._open_owner_only", fail)
    assert not log(history, "one")
    assert not history.write("usage.json", b"{}")


def test_oldest_diagnostic_files_are_deleted_when_the_size_limit_is_exceeded(history, monkeypatch):
    monkeypatch.setattr(module, "MAX_EVIDENCE_SIZE", 25)
    history.write("usage.json", b"x" * 100)
    for age, name in enumerate("abc"):
        history.write(f"evidence/{name}", b"x" * 10)
        os.utime(history.path / "evidence" / name, (age, age))
    assert [bool(history.read(f"evidence/{name}")) for name in "abc"] == [False, True, True]
    assert history.read("usage.json")


def test_path_traversal_is_prevented(repository, history):
    assert not history.write("../other", b"")
    assert repository.histories.of(build_record("../..")).path.parent == history.path.parent


def test_history_from_a_newer_version_is_neither_read_nor_changed(history):
    log(history, "one")
    header = history.path / "cluster.json"
    header.write_text(json.dumps(json.loads(header.read_text()) | {"version": 2}))
    assert not log(history, "two")
    with pytest.raises(StateError, match="version 2"):
        history.recent(1)


def test_history_with_a_corrupt_header_is_found_by_id(repository, history):
    log(history, "one")
    repository.store.delete("mine")
    (history.path / "cluster.json").write_text('{"vers')
    assert messages(repository.histories.find("@aaaa").events()) == ["one"]


def test_histories_of_clusters_with_the_same_name_can_be_selected_by_id(repository, history):
    histories = repository.histories
    earlier, later = histories.of(build_record("bbbbbbbb-1", 2)), histories.of(build_record("bbbbbbbc-1", 3))
    assert all(log(item, "one") for item in (history, later, earlier))
    assert [item.stopped for item in histories.all()] == [False, True, True]
    assert histories.find("mine") == history
    assert histories.find(earlier.selector) == earlier
    repository.store.delete("mine")
    assert histories.find("mine") == later
    with pytest.raises(UsageError, match="bbbbbbbc-1"):
        histories.find("mine@b")
    with pytest.raises(ClusterNotFound):
        histories.find("other@b")


def test_prune_deletes_only_old_histories_of_stopped_clusters(repository, history):
    old, recent = (repository.histories.of(build_record(uuid)) for uuid in ("b", "c"))
    assert all(log(item, "one") for item in (history, old, recent))
    then = time.time() - (module.MAX_DAYS + 1) * 86400
    for path in (*history.path.iterdir(), *old.path.iterdir()):
        os.utime(path, (then, then))
    assert repository.histories.prune() == [old]
    assert repository.histories.all() == [history, recent]


def test_prune_deletes_oldest_histories_over_the_size_limit(repository, history, monkeypatch):
    monkeypatch.setattr(module, "MAX_TOTAL_SIZE", 2500)
    stopped = [repository.histories.of(replace(build_record(), uuid=uuid)) for uuid in "bcd"]
    history.write("usage.json", b"x" * 5000)
    for age, item in zip((300, 200, 100), stopped, strict=True):
        item.write("usage.json", b"x" * 1000)
        for path in item.path.iterdir():
            os.utime(path, (time.time() - age,) * 2)
    assert repository.histories.prune() == stopped[:1]
