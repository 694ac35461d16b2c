"""Timings in the Python API and the CLI."""

import json
import os
from pathlib import Path

import pytest
from tests.support.fork_server import run_cli
from tests.support.snapshots import Snapshot

from elasticluster.cluster import Cluster
from elasticluster.engine.progress.timeline import PhaseSpan
from elasticluster.exceptions import ClusterSizeError, InstanceError
from elasticluster.model import ComponentRef
from elasticluster.providers import AbstractCloudProvider
from elasticluster.repository import JsonRepository, MemRepository


class Cloud(AbstractCloudProvider):
    """A third-party cloud where nodes whose names end in 2 fail to launch and the rest never boot."""

    polling_interval = 0.01

    def __init__(self):
        self.asked = 0

    def start_instance(self, *given, node_name, **named):
        if node_name.endswith("2"):
            raise RuntimeError("no more machines; the password is 42")
        return node_name

    def stop_instance(self, instance_id):
        pass

    def get_ips(self, instance_id):
        return ["127.20.0.1"]

    def is_instance_running(self, instance_id):
        return False


@pytest.fixture(params=["json", "memory"])
def repository(request, tmp_path):
    return JsonRepository(str(tmp_path / "storage")) if request.param == "json" else MemRepository()


@pytest.fixture
def cluster(repository, tmp_path):
    for name in ("id", "id.pub"):
        (tmp_path / name).write_text("")
    made = Cluster("mine", cloud_provider=Cloud(), repository=repository, start_timeout=0.05)
    made.add_nodes("compute", 3, "image", "user", "small", "default")
    return made


def start(cluster):
    with pytest.raises(ClusterSizeError):
        cluster.start()
    return cluster.last_trace


def test_trace_records_third_party_provider_calls(cluster):
    assert cluster.last_trace is None
    trace = start(cluster)
    assert trace.action == "start"
    assert [phase.name for phase in trace.phases] == ["preflight", "create", "boot", "connect"]
    assert sum(phase.end - phase.start for phase in trace.phases) <= trace.seconds
    starts = [call for call in trace.calls if call.verb == "start_instance"]
    assert sorted(call.failed for call in starts) == [False, False, True]
    assert {call.verb for call in trace.calls} == {"start_instance", "is_instance_running", "get_ips"}


def test_stop_deletes_the_trace_file(cluster, repository):
    start(cluster)
    path = Path(repository.store.trace_path("mine"))
    assert "password" not in path.read_text()
    cluster.stop()
    assert not path.exists()
    assert cluster.last_trace is None


def test_trace_file_is_not_listed_as_a_cluster(cluster, repository):
    start(cluster)
    assert [one.name for one in repository.get_all()] == ["mine"]


def test_timing_trace_is_recorded_even_if_pausing_fails_as_unsupported(cluster, snapshot: Snapshot):
    start(cluster)
    with snapshot.raises(InstanceError, "mine"):
        cluster.pause()
    trace = cluster.last_trace
    assert (trace.action, trace.error) == ("pause", "InstanceError")
    assert [type(phase) for phase in trace.phases] == [PhaseSpan]


# -- the command line ------------------------------------------------------------------------------


@pytest.fixture
def listed(tmp_path):
    """Run `list-nodes` on a stored cluster; return its exit status and what it printed."""
    repository = JsonRepository(str(tmp_path / ".elasticluster/storage"))
    stored = Cluster("mine", repository=repository)
    stored.describe(
        cloud=ComponentRef(type="docker", section="local"),
        setup=ComponentRef(type="ansible"),
        login=stored.record.login,
    )
    stored.add_nodes("compute", 1, "image", "user", "1cpu-1ram", "default")
    repository.save_or_update(stored)

    def run(*options, trace=""):
        if trace:
            (tmp_path / ".elasticluster/storage/mine.trace.jsonl").write_text(trace)
        done = run_cli(["list-nodes", "mine", *options], env=os.environ | {"HOME": str(tmp_path)})
        return done.returncode, done.stdout

    return run


PARTIAL = (
    '{"version": 1, "action": "start", "started": 1700000000.0}\n'
    '{"phase": "preflight", "nodes": 1, "at": 0.5}\n{"ended": "pre'
)


def test_missing_trace_is_reported_without_failing(listed, snapshot: Snapshot):
    status, printed = listed("--timings")
    assert (status, printed.splitlines()) == (0, [snapshot("mine")])
    status, printed = listed("--timings", "--json")
    assert (status, json.loads(printed)["timings"]) == (0, None)


def test_listing_omits_timings_by_default(listed):
    plain = listed()
    assert listed(trace=PARTIAL) == plain
    assert "timings" not in json.loads(listed("--json")[1])


def test_killed_command_shows_partial_timings(listed, snapshot: Snapshot):
    status, printed = listed("--timings", trace=PARTIAL)
    assert status == 0
    assert printed.splitlines()[0] == snapshot("start", "0.5 s")
    assert max(map(len, printed.splitlines())) <= 80
    assert json.loads(listed("--timings", "--json")[1])["timings"]["complete"] is False
