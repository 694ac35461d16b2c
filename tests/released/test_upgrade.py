"""Upgrading a record to version 4 loses nothing, and does not lock out an earlier release's processes."""

import contextlib
import json
import sqlite3
import subprocess
import sys

import pytest
import yaml
from tests.support.paths import RELEASED

from elasticluster.cluster import Cluster
from elasticluster.exceptions import ClusterLocked
from elasticluster.state import codec
from elasticluster.state.sql import SqlStore
from elasticluster.state.store import DiskStore

SAMPLES = RELEASED / "dc28b0ab/running"
HOLD_LOCK = """
import sys
from elasticluster.state import clients, sql, store
place, name, release = sys.argv[1:]
opened = sql.SqlStore(place) if "://" in place else store.DiskStore(place)
with opened.lock(name) if release == "earlier" else clients.lock_client(opened, name):
    print(flush=True)
    sys.stdin.read()
"""
ENGINE_KEYS = {
    "adopted": "yes",
    "autoscale_history": [1],
    "bake": "bread",
    "cloud_account": 12,
    "former_groups": "none",
    "home_server": 3,
    "paused_by": ["me"],
    "pending_edits": 2,
    "runs": 10,
    "unconfirmed_intervals": "some",
    "undelivered_limits": True,
    "volumes": ["one", "two"],
}


def read_document(name):
    return yaml.safe_load((SAMPLES / f"{name}.yaml").read_text())["record"]


@contextlib.contextmanager
def hold_lock(place, name, release="earlier"):
    """Lock as an autoscaler or a run's client does, from another process."""
    command = [sys.executable, "-c", HOLD_LOCK, str(place), name, release]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout.readline()
        yield process


@pytest.mark.parametrize("name", ["elastic", "paused", "run", "hosts"])
def test_upgrade_moves_internal_state_from_the_extra_dict_to_record_fields(name):
    document = read_document(name)
    record = codec.decode(document, name)
    moved = document["cluster"]["extra"].keys() & ENGINE_KEYS
    assert moved
    assert not record.extra.keys() & ENGINE_KEYS
    assert all(getattr(record, key) for key in moved if document["cluster"]["extra"][key])
    hosts = [node["spec"]["extra"].get("existing_host", "") for node in document["cluster"]["nodes"]]
    assert [node.spec.host for node in record.nodes] == hosts
    assert codec.decode(json.loads(json.dumps(codec.encode(record))), name) == record


@pytest.mark.parametrize(
    ("commit", "added"),
    [
        ("d9621d3a", [*ENGINE_KEYS]),
        ("1d0934b0", ["autoscaler", "stored_on", "node_storage", "open_ports"]),
        ("16d80cbb", ["runs", "ledger"]),
        ("560ccbab", ["notify_url"]),
        ("30e2cf1d", ["overrides", "runs"]),
        ("7292c0a8", ["has_worked", "waiting_edit", "fallback"]),
        ("56cb71b6", ["kept_files", "pause_backup", "config_files", "template_counts", "rosters"]),
    ],
)
def test_records_from_previous_releases_load_without_data_loss(commit, added):
    def is_contained(then, now):
        if isinstance(then, dict):
            return all(is_contained(value, now[key]) for key, value in then.items())
        if isinstance(then, list):
            return len(then) == len(now) and all(map(is_contained, then, now))
        return then == now

    document = json.loads((RELEASED / commit / "record.json").read_text())
    assert all(document["cluster"][key] for key in added)
    assert is_contained(document["cluster"], codec.encode(codec.decode(document, "sample"))["cluster"])


def test_user_metadata_with_reserved_key_names_stays_in_the_extra_dict():
    document = read_document("elastic")
    document["cluster"]["extra"] = ENGINE_KEYS
    assert codec.decode(document, "elastic").extra == ENGINE_KEYS


@pytest.mark.filterwarnings("ignore:.*misspel")
def test_user_metadata_does_not_overwrite_record_fields_of_the_same_name():
    cluster = Cluster("a", bake=True, runs=10, paused_by="me")
    assert cluster.extra == {"bake": True, "runs": 10, "paused_by": "me"}
    assert (cluster.record.bake, cluster.record.runs, cluster.record.paused_by) == (False, (), "")


@pytest.mark.requires("linux", "root")
def test_modifying_a_cluster_is_rejected_while_an_earlier_releases_autoscaler_is_running(site):
    uuid = site.restore(SAMPLES / "elastic.yaml")["record"]["cluster"]["uuid"]
    path = site.world.storage() / "a.json"
    before = path.read_bytes(), dict(site.instances)
    with hold_lock(site.world.storage(), f"{uuid}.autoscale") as autoscaler:
        for command in ("setup a", "pause a --yes", "resize a --add 1:compute --yes", "migrate a"):
            result = site.run(command)
            assert result.code, command
            assert f"process {autoscaler.pid}" in result.output
            assert "autoscale --install a" in result.output
        assert site.json("status a")["state"] == "running"
        assert (path.read_bytes(), site.instances) == before
        site.ok("stop a --yes")
    assert not site.instances


@pytest.fixture(params=["disk", "sqlite"])
def stored(request, tmp_path):
    """Return a store that holds the released record of a detached run, and the store's location."""
    document = read_document("run")
    record = codec.decode(document, "run")
    if request.param == "disk":
        (tmp_path / f"{record.name}.json").write_text(json.dumps(document))
        return DiskStore(tmp_path), tmp_path, record
    url = f"sqlite:///{tmp_path}/db"
    store = SqlStore(url, str(tmp_path))
    store.save(record)
    with contextlib.closing(sqlite3.connect(tmp_path / "db")) as database, database:
        database.execute("UPDATE elasticluster_clusters SET version = 3")
    return store, url, record


def test_record_is_not_upgraded_while_an_old_client_is_attached_to_a_run(stored):
    store, place, record = stored
    lock = f"{record.uuid}.{record.runs[0].name[-10:]}"
    with hold_lock(place, lock), pytest.raises(ClusterLocked, match="run --attach"):
        store.save(record)
    with hold_lock(place, lock, "current"):
        store.save(record)
    assert store.load(record.name) == record
