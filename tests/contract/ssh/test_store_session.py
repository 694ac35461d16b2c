"""The frontend's store through a real SSH connection."""

import contextlib
import sys
from dataclasses import replace

import pytest

from elasticluster.cluster._frontend import layout
from elasticluster.cluster._mirror.session import DisconnectedError, RefusedError, Session
from elasticluster.model import ClusterRecord, ComponentRef
from elasticluster.state import codec
from elasticluster.state.store import DiskStore

pytestmark = pytest.mark.requires("root")

RECORD = ClusterRecord(
    uuid="1", name="a", template="a", cloud=ComponentRef(type=""), setup=ComponentRef(type="")
)


@pytest.fixture(scope="module")
def target(start_server):
    server = start_server('ForceCommand echo Welcome; eval "$SSH_ORIGINAL_COMMAND"')
    return server.target("frontend001", host_keys=(server.host_key,))


@pytest.fixture(autouse=True)
def _install(monkeypatch, tmp_path):
    monkeypatch.setattr(layout, "ACCOUNT", "root")
    monkeypatch.setattr(layout, "PYTHON", sys.executable)
    monkeypatch.setattr(layout, "STORAGE", str(tmp_path))


def test_saving_is_rejected_until_the_lock_is_held(target, tmp_path):
    document = codec.encode(RECORD)
    with contextlib.closing(Session(target)) as session:
        assert session.version == codec.CURRENT_VERSION
        with pytest.raises(RefusedError, match="not locked"):
            session.request("save", document=document)
        session.request("lock", name="a", holder={})
        session.request("save", document=document)
        assert session.request("read") == {"document": document}
    assert DiskStore(tmp_path).load("a") == RECORD


def test_changed_host_key_is_rejected(target, start_server):
    with pytest.raises(DisconnectedError, match="is pinned for frontend001"):
        Session(replace(target, host_keys=(start_server().host_key,)))


def test_missing_remote_python_is_an_error_only_if_the_node_stores_a_cluster_record(
    target, tmp_path, monkeypatch
):
    monkeypatch.setattr(layout, "PYTHON", str(tmp_path / "python"))
    with contextlib.closing(Session(target)) as session:
        assert session.version == 0
    DiskStore(tmp_path).save(RECORD)
    with pytest.raises(DisconnectedError, match="No such file"):
        Session(target)
