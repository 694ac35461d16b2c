"""Recognizing the background process of a managed autoscaler."""

import json
import os
import signal
import subprocess
import sys
from dataclasses import asdict, replace
from types import SimpleNamespace

import pytest
from tests.simulation.world import create_world

from elasticluster.cluster import Cluster
from elasticluster.cluster._core.handle import Handle
from elasticluster.cluster._installation.local import LocalService
from elasticluster.cluster._installation.report import RoundReport, locate_report
from elasticluster.model import ManagedAutoscaler
from elasticluster.repository import JsonRepository
from elasticluster.state import codec
from elasticluster.state.clients import name_autoscaler_lock

HOLDER = """
import json, sys
from elasticluster.state import lock, store
holder = lock.describe_process() | json.loads(sys.argv[3])
lock.describe_process = lambda: holder
with store.DiskStore(sys.argv[1]).lock(sys.argv[2]):
    print(flush=True)
    sys.stdin.read()
"""


@pytest.mark.parametrize(
    ("holder", "renamed", "is_ours"),
    [({}, True, True), ({"kernel": None}, False, True), ({"kernel": "0123abcd"}, False, False)],
    ids=["renamed host", "earlier release", "other computer with the same name"],
)
def test_local_autoscaler_is_recognized_regardless_of_the_host_name(
    tmp_path, monkeypatch, holder, renamed, is_ours
):
    cluster = Cluster("a", repository=JsonRepository(str(tmp_path)))
    argv = [sys.executable, "-c", HOLDER, tmp_path, name_autoscaler_lock(cluster.record), json.dumps(holder)]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout.readline()
        locate_report(Handle.of(cluster)).write_text(json.dumps(asdict(RoundReport.initial(pid=process.pid))))
        if renamed:
            monkeypatch.setattr(os, "uname", lambda: SimpleNamespace(nodename="laptop.cafe"))
        assert bool(LocalService(Handle.of(cluster)).read_report()) is is_ours


@pytest.mark.full
def test_autoscaler_of_an_earlier_release_is_replaced_before_the_record_is_upgraded(tmp_path):
    with create_world("fake", tmp_path) as world:
        world.config["cluster/a"] |= {"compute_nodes_max": 2}
        world.ok("start a")
        cluster = world.creator().load_cluster("a")
        path, record = world.storage() / "a.json", replace(cluster.record, autoscaler=ManagedAutoscaler())
        path.write_text(json.dumps(json.loads(path.read_text()) | codec.encode(record, 5)))
        argv = [sys.executable, "-c", HOLDER, world.storage(), name_autoscaler_lock(record), "{}"]
        with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            assert process.stdout.readline()
            locate_report(Handle.of(cluster)).write_text(
                json.dumps(asdict(RoundReport.initial(pid=process.pid)))
            )
            try:
                assert "Restarted the autoscaler" in world.ok("pause a --yes")
                assert process.wait() == -signal.SIGTERM
            finally:
                LocalService(Handle.of(cluster)).stop()
