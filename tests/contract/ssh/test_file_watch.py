"""The autoscaler's watch on a scheduler's files, through a real SSH server."""

import time

import pytest
from tests.support.e2e.custom_playbook import wait_for

from elasticluster._node.limits import monitor
from elasticluster.cluster._autoscaling.queue_watch import FileWatch
from elasticluster.engine.interfaces.demand import QueueFiles

pytestmark = pytest.mark.requires("root")


@pytest.fixture
def start_watch(server, tmp_path):
    watches = []

    def start():
        files = QueueFiles(patterns=(f"{tmp_path}/it's a queue.*",), since=time.time() - 1)
        watches.append(FileWatch({files: server.target(host_keys=(server.host_key,))}, 0, 0.3))
        return watches[-1]

    yield start
    for watch in watches:
        watch.close()


def find_watchers(directory):
    processes = monitor.list_processes().values()
    return [item for item in processes if item.name == "python3" and str(directory) in item.command]


def test_watcher_detects_a_file_change(start_watch, tmp_path):
    watch = start_watch()
    wait_for(lambda: find_watchers(tmp_path))
    assert not watch.changed
    (tmp_path / "it's a queue.1").touch()
    wait_for(lambda: watch.changed)


def test_watcher_process_is_ignored_by_idle_detection_and_exits_on_disconnect(
    start_watch, tmp_path, monkeypatch
):
    monkeypatch.setattr("elasticluster.cluster._autoscaling.queue_watch._LEASE", 300)
    watch = start_watch()
    watchers = wait_for(lambda: find_watchers(tmp_path))
    assert monitor.is_query(watchers[0], monitor.list_processes())
    watch.close()
    wait_for(lambda: not find_watchers(tmp_path))
    assert not watch.changed
