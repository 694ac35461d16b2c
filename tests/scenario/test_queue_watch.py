"""When a change to the queue starts an autoscaling round early."""

import json
import threading

import pytest
from tests.simulation.memory_cloud import MemoryProvider
from tests.simulation.world import create_world

from elasticluster.cluster import Autoscaler
from elasticluster.cluster._autoscaling import queue_watch
from elasticluster.cluster._core.handle import Handle
from elasticluster.conf import make_creator
from elasticluster.ssh.runner import Runner


class FakeFileWatch:
    def __init__(self, queues, delay, quiet):
        self.quiet = quiet
        self.queues, self.delay, self.changed, self.closed = queues, delay, False, False

    def close(self):
        self.closed = True


class Watched:
    """An elastic cluster whose role declares queue files, and its autoscaler."""

    def __init__(self, world, patch):
        world.ok("start a")
        self.world, self.scheduler = world, world.nodes.schedulers["a"]
        self.watches, self.listings = [], 0
        watch = {"watch": {"files": ["/queue"], "since": 1}}
        self.scheduler.mangle = lambda text: json.dumps(json.loads(text) | watch)
        self.autoscaler = Autoscaler(make_creator(world.storage().with_name("config")).load_cluster("a"))
        list_instances = MemoryProvider.list_instances

        def count_listing(*args, **kwargs):
            self.listings += 1
            return list_instances(*args, **kwargs)

        def start_watch(*args):
            self.watches.append(FakeFileWatch(*args))
            return self.watches[-1]

        patch.setattr(MemoryProvider, "list_instances", count_listing)
        patch.setattr(queue_watch, "FileWatch", start_watch)

    @property
    def size(self):
        return len(self.world.records()["a"].of_kind("compute"))

    def change_queue(self, jobs=0, **shape):
        """Submit jobs, and return whether that calls for a round."""
        self.scheduler.submit(jobs, **shape)
        self.watches[-1].changed = True
        return self.autoscaler.needs_round()


@pytest.fixture
def watched(tmp_path):
    with create_world("fake", tmp_path) as world, pytest.MonkeyPatch.context() as patch:
        world.config["cluster/a"] |= {"compute_nodes": 0, "compute_nodes_max": 3}
        watched = Watched(world, patch)
        with watched.autoscaler:
            watched.autoscaler.step()
            yield watched
        assert all(watch.closed for watch in watched.watches)


def test_job_submission_wakes_the_autoscaler_before_its_polling_interval_ends(watched):
    stop = threading.Event()

    def wait(seconds):
        assert seconds < 1
        if watched.scheduler.queue:
            stop.set()
        watched.scheduler.submit(2)
        watched.watches[-1].changed = not stop.is_set()
        return stop.is_set()

    stop.wait = wait
    watched.autoscaler.run(stop, interval=3600)
    assert watched.size == 2


def test_checking_the_queue_does_not_query_the_cloud(watched):
    before = watched.listings
    assert not watched.autoscaler.needs_round()
    assert not watched.change_queue()
    assert not watched.change_queue(1, nodes=99)
    assert watched.change_queue(1)
    assert watched.listings == before


@pytest.mark.parametrize(("seconds", "size"), [(0, 1), (10, 0)])
def test_autoscaler_reuses_the_last_queue_check_only_if_it_is_recent(watched, seconds, size):
    assert watched.change_queue(1)
    watched.scheduler.queue.clear()
    watched.world.advance(seconds)
    watched.autoscaler.step()
    assert (watched.size, watched.autoscaler.needs_round()) == (size, False)


def test_autoscaler_notices_a_job_submitted_right_after_it_adds_or_removes_a_node(watched):
    watched.scheduler.submit(2)
    watched.autoscaler.step()
    watched.scheduler.dispatch()
    assert watched.change_queue(1)
    watched.scheduler.queue.clear()
    watched.scheduler.finish_jobs()
    while watched.size:
        watched.world.advance(600)
        watched.autoscaler.step()
    assert watched.change_queue(1, nodes=3)


def test_constantly_changing_queue_is_checked_every_few_seconds(watched):
    for _ in range(20):
        watched.world.advance(watched.watches[-1].delay)
        assert not watched.change_queue()
    assert watched.watches[1].delay == 1
    assert watched.watches[-1].delay == pytest.approx(5, abs=1)
    watched.world.advance(60)
    watched.autoscaler.step()
    assert watched.watches[-1].delay == 1


@pytest.mark.parametrize("cause", ["maximum size", "no files declared", "failed round", "paused"])
def test_queue_is_not_watched_if_cluster_cannot_grow(watched, cause):
    if cause == "maximum size":
        watched.scheduler.submit(3)
    elif cause == "paused":
        watched.world.ok("pause a --yes")
    else:
        watched.scheduler.mangle = str if cause == "no files declared" else str.upper
    watched.autoscaler.step()
    assert [watch.closed for watch in watched.watches] == [True]


def test_autoscaler_stops_watching_the_queue_if_a_queue_check_fails(watched):
    watched.scheduler.mangle = str.upper
    assert not watched.change_queue(1)
    assert [watch.closed for watch in watched.watches] == [True]


@pytest.mark.parametrize(("are_containers", "seconds"), [(False, 0.8), (True, 0.3)])
def test_autoscaler_waits_longer_for_more_submissions_if_nodes_boot_slowly(
    watched, monkeypatch, are_containers, seconds
):
    monkeypatch.setattr(MemoryProvider, "shares_kernel", are_containers)
    watched.autoscaler.step()
    assert watched.watches[-1].quiet == seconds


def test_autoscaler_keeps_its_connections_while_it_scales_and_reloads(watched, monkeypatch):
    closed = []
    monkeypatch.setattr(Runner, "close", lambda _runner: closed.append(True))
    creator = make_creator(watched.world.storage().with_name("config"))
    watched.autoscaler._reload = lambda: creator.load_cluster("a")
    before = Handle.of(watched.autoscaler.cluster)
    watched.scheduler.submit(1)
    watched.autoscaler.step()
    watched.autoscaler.step()
    after = Handle.of(watched.autoscaler.cluster)
    assert watched.size == 1
    assert after is not before
    assert (after.runner, closed) == (before.runner, [])


def test_autoscaler_logs_in_again_after_a_failed_round(watched, monkeypatch):
    closed = []
    monkeypatch.setattr(Runner, "close", lambda _runner: closed.append(True))
    watched.scheduler.mangle = lambda _text: "not a report"
    watched.autoscaler.step()
    assert closed
