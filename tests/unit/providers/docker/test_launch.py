"""Container options that depend on the engine's host, which need not be this one."""

import os
from dataclasses import replace
from pathlib import Path
from unittest import mock

import pytest
from docker import APIClient
from docker.errors import APIError

from elasticluster.engine.events import Notice
from elasticluster.model import ClusterRecord, ComponentRef, InstanceRequest, KeyPair, NodeSpec, Tags
from elasticluster.providers.docker import DockerProvider

TAGS = Tags(uuid="1a2b3c4d-5e6f", name="c", template="t", owner="me", created="2026")
CLUSTER = ClusterRecord(
    uuid=TAGS.uuid,
    name="c",
    template="t",
    cloud=ComponentRef(type="docker"),
    setup=ComponentRef(type="ansible"),
)
NO_DEVICE = (
    'error gathering device information while adding custom device "/dev/fuse": no such file or directory'
)


class FakeEngine(APIClient):
    """Fails `failing_call` with `error` for a container that has a device."""

    def __init__(self):
        super().__init__("unix:///nonexistent", version="1.41")
        self.kernel, self.failing_call, self.error = "6.10.14-linuxkit", "", NO_DEVICE
        self.created, self.existing = [], {}
        self.containers, self.put_archive = mock.Mock(return_value=[]), mock.Mock()

    def info(self):
        host = {"OSType": "linux", "NCPU": 2, "MemTotal": 2**32, "DockerRootDir": "/nonexistent"}
        return {**host, "KernelVersion": self.kernel}

    def create_container(self, host_config, **_):
        self.created.append(host_config)
        self._check("create", host_config)
        self.existing[container := f"{len(self.created):012}"] = host_config
        return {"Id": container}

    def start(self, container):
        self._check("start", self.existing[container])

    def remove_container(self, container, **_):
        del self.existing[container]

    def _check(self, call, config):
        if call == self.failing_call and config.get("Devices"):
            raise APIError("500 Server Error", explanation=self.error)


@pytest.fixture
def engine(monkeypatch):
    """Yield an engine in a VM, on a computer that has no FUSE device."""
    exists = Path.exists
    monkeypatch.setattr(Path, "exists", lambda path: str(path) != "/dev/fuse" and exists(path))
    with FakeEngine() as engine:
        yield engine


@pytest.fixture
def launch(engine, tmp_path):
    """Return a function that creates two nodes, and returns the failures and notices."""
    (tmp_path / "key.pub").write_text("ssh-ed25519 AAAA me\n")
    request = InstanceRequest(
        token=TAGS.uuid,
        spec=NodeSpec(kind="x", image_id="debian-13", image_user="debian", flavor="1cpu-1ram"),
        names=("x001", "x002"),
        tags=TAGS,
        key=KeyPair(name="k", public_path=str(tmp_path / "key.pub"), private_path=""),
        image="baked",
        max_parallel=1,
    )

    def launch(**changes):
        provider, events = DockerProvider(docker_host="unix:///nonexistent"), []
        provider._engine._api = engine
        provider.preflight(CLUSTER, [request], events.append)
        failures = provider.create_instances(replace(request, **changes)).failures
        return failures, [event.text for event in events if isinstance(event, Notice)]

    return launch


def list_devices(configs):
    return [[device["PathOnHost"] for device in config.get("Devices") or ()] for config in configs]


def test_nodes_are_not_confined_by_selinux(engine, launch):
    launch()
    assert ["label=disable" in config["SecurityOpt"] for config in engine.created] == [True, True]


def test_image_builder_does_not_mount_the_home_directories_that_it_would_clean(engine, launch):
    launch(names=("x001", "image-builder-1"))
    assert [len(config.get("Binds") or ()) for config in engine.created] == [1, 0]


def test_engine_in_a_vm_is_asked_for_its_fuse_device(engine, launch, caplog):
    assert launch() == ({}, [])
    assert list_devices(engine.existing.values()) == [["/dev/fuse"]] * 2
    assert not caplog.text


@pytest.mark.parametrize("call", ["create", "start"], ids=["Podman", "Docker"])
def test_nodes_start_without_a_rejected_fuse_device_after_one_warning(engine, launch, caplog, call):
    engine.failing_call = call
    assert launch() == ({}, [])
    assert list_devices(engine.created) == [["/dev/fuse"], [], []]
    assert len(engine.existing) == 2
    assert caplog.text.count("FUSE") == 1


def test_other_errors_do_not_drop_the_fuse_device(engine, launch):
    engine.failing_call, engine.error = "start", "driver failed programming external connectivity"
    assert [*launch()[0]] == ["x001", "x002"]
    assert list_devices(engine.created) == [["/dev/fuse"]] * 2


@pytest.mark.requires("linux")
def test_local_engine_without_fuse_is_reported_once_before_nodes_are_created(engine, launch, caplog):
    engine.kernel = os.uname().release
    failures, (notice,) = launch()
    assert not failures
    assert "FUSE" in notice
    assert list_devices(engine.created) == [[], []]
    assert not caplog.text
