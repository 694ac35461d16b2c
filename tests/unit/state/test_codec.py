from __future__ import annotations

import json
import subprocess
import sys
from dataclasses import fields, replace
from pathlib import Path

import pytest
from tests.support.paths import RELEASED, STATE_SAMPLES
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import StateError
from elasticluster.model import (
    ClusterRecord,
    ComponentRef,
    Failure,
    Json,
    Layer,
    Login,
    NodeRecord,
    NodeSpec,
    NodeState,
)
from elasticluster.state.codec import CURRENT_VERSION, decode, encode

FAILURE = Failure(layer=Layer.HOST_KEY, message="wrong", evidence="e")
SPEC = NodeSpec(
    kind="compute",
    image_id="debian-13",
    image_user="debian",
    flavor="2cpu-4ram",
    security_group="all",
    image_userdata="#!/bin/sh\n",
    extra={"boot_disk_size": 10},
)
NODE = NodeRecord(
    name="compute001",
    spec=SPEC,
    state=NodeState.DOWN,
    instance_id="i-1",
    batch="b",
    public_ip="127.0.0.1",
    private_ip="10.0.0.2",
    ssh_port=32768,
    host_keys=("ssh-ed25519 AAAA",),
    failure=FAILURE,
)
CLUSTER = ClusterRecord(
    uuid="11111111-2222-3333-4444-555555555555",
    name="slurm",
    template="slurm",
    owner="me@here:12345678",
    created=1700000000.0,
    cloud=ComponentRef(type="docker", args={"a": [1, None]}, section="cloud/local"),
    setup=ComponentRef(type="ansible"),
    login=Login(proxy_command="ssh -W %h:%p gate"),
    kinds=("compute",),
    nodes=(NODE,),
    min_nodes={"compute": 1},
    ssh_to="compute",
    secrets={"munge_key": "s3cret"},
    extra={"queue": {"max": 1}},
)


def document() -> Json:
    return json.loads(json.dumps(encode(CLUSTER)))


def with_value(way: str, value: Json) -> Json:
    """Return the document with a new value at a dotted path such as ``nodes.0.spec.kind``."""
    changed = document()
    *steps, last = [int(step) if step.isdigit() else step for step in way.split(".")]
    place = changed["cluster"]
    for step in steps:
        place = place[step]
    place[last] = value
    return changed


def test_cluster_record_is_unchanged_after_encoding_and_decoding() -> None:
    assert decode(document(), "x.json") == CLUSTER


def test_encoded_record_contains_every_cluster_and_node_field() -> None:
    written = document()["cluster"]
    assert written.keys() == {field.name for field in fields(ClusterRecord)}
    assert written["nodes"][0].keys() == {field.name for field in fields(NodeRecord)}


@pytest.mark.parametrize("version", range(1, CURRENT_VERSION + 1))
def test_every_format_version_is_readable(version: int) -> None:
    stored = json.loads((STATE_SAMPLES / f"version{version}.json").read_text())
    assert stored["version"] == version
    assert decode(stored, "stored") == CLUSTER


@pytest.mark.parametrize(
    ("way", "value", "problem"),
    [
        ("name", 7, ["cluster.name"]),
        ("created", "now", ["cluster.created"]),
        ("ready", 1, ["cluster.ready"]),
        ("kinds", "compute", ["cluster.kinds"]),
        ("nodes", None, ["cluster.nodes"]),
        ("nodes.0", [], ["cluster.nodes[0]"]),
        ("nodes.0.ssh_port", True, ["cluster.nodes[0].ssh_port"]),
        ("nodes.0.spec.flavor", None, ["cluster.nodes[0].spec.flavor"]),
        ("nodes.0.failure.layer", "air", ["cluster.nodes[0].failure.layer", ", ".join(Layer), "air"]),
        ("min_nodes.compute", 1.5, ["cluster.min_nodes.compute"]),
        ("secrets.munge_key", 42, ["cluster.secrets.munge_key"]),
        ("colour", "red", ["colour"]),
    ],
)  # fmt: skip
def test_invalid_field_is_reported_without_its_value(
    way: str, value: Json, problem: list[str], snapshot: Snapshot
) -> None:
    with pytest.raises(StateError) as caught:
        decode(with_value(way, value), "/s/slurm.json")
    assert str(caught.value) == snapshot("/s/slurm.json", *problem)


def test_missing_and_unknown_attributes_are_reported(snapshot: Snapshot) -> None:
    changed = with_value("nodes.0.spec.ram", 4)
    del changed["cluster"]["nodes"][0]["spec"]["kind"]
    with pytest.raises(StateError) as caught:
        decode(changed, "/s/slurm.json")
    assert caught.value.message == snapshot("/s/slurm.json", "cluster.nodes[0].spec", "ram")


def test_duplicate_node_names_are_rejected(snapshot: Snapshot) -> None:
    changed = document()
    changed["cluster"]["nodes"] *= 2
    with pytest.raises(StateError) as caught:
        decode(changed, "/s/slurm.json")
    assert caught.value.message == snapshot("/s/slurm.json", "compute001")


def test_integer_is_accepted_for_a_float_field() -> None:
    assert decode(with_value("start_timeout", 60), "x").start_timeout == 60.0


@pytest.mark.parametrize("stored", [[], None, {}, {"version": True}, {"version": 0}])
def test_document_without_a_version_is_rejected(stored: Json, snapshot: Snapshot) -> None:
    with pytest.raises(StateError) as caught:
        decode(stored, "/s/slurm.json")
    assert str(caught.value) == snapshot("/s/slurm.json")


@pytest.mark.parametrize(("version", "found"), [("2", "string"), (2.0, "a number")])
def test_malformed_version_is_reported(version: Json, found: str, snapshot: Snapshot) -> None:
    with pytest.raises(StateError) as caught:
        decode({"version": version}, "/s/slurm.json")
    assert caught.value.message == snapshot("/s/slurm.json", found)


def test_document_without_a_cluster_is_rejected(snapshot: Snapshot) -> None:
    with pytest.raises(StateError) as caught:
        decode({"version": 1}, "/s/slurm.json")
    assert caught.value.message == snapshot("/s/slurm.json")


def test_newer_format_version_is_rejected(snapshot: Snapshot) -> None:
    with pytest.raises(StateError) as caught:
        decode(document() | {"version": 99}, "/s/slurm.json")
    assert str(caught.value) == snapshot("/s/slurm.json", "99", str(CURRENT_VERSION))


@pytest.mark.parametrize(
    ("extra", "problem"),
    [
        ({"path": Path("/x")}, ["cluster.extra.path", "PosixPath", "JSON"]),
        ({"ports": {22: "ssh"}}, ["cluster.extra.ports", "22"]),
        ({"ratio": [1.5, float("nan")]}, ["cluster.extra.ratio[1]", "nan", "JSON"]),
    ],
)
def test_non_json_values_are_rejected(extra: dict[str, Json], problem: list[str], snapshot: Snapshot) -> None:
    with pytest.raises(StateError) as caught:
        encode(replace(CLUSTER, extra=extra))
    assert caught.value.message == snapshot("slurm", *problem)


def test_non_json_value_error_identifies_the_node() -> None:
    node = CLUSTER.nodes[0]
    wrong = replace(node, spec=replace(node.spec, extra={"thing": object()}))
    with pytest.raises(StateError) as caught:
        encode(CLUSTER.with_nodes(wrong))
    assert f"cluster.nodes[{node.name}].spec.extra.thing: " in caught.value.message


def test_store_imports_no_heavy_libraries() -> None:
    code = "import sys, elasticluster.state.store, elasticluster.ssh.client; print(*sys.modules)"
    found = subprocess.run([sys.executable, "-c", code], capture_output=True, check=True, text=True).stdout
    assert not {"paramiko", "cryptography", "yaml", "ansible", "asyncio"} & set(found.split())


def test_record_of_the_open_version_may_lack_a_field_that_was_added_later() -> None:
    stored = with_value("has_worked", value=True)
    del stored["cluster"]["kept_files"]
    assert decode(stored, "stored") == replace(CLUSTER, has_worked=True)


@pytest.mark.parametrize("state", [NodeState.READY, NodeState.PAUSED, NodeState.CONFIGURED, NodeState.DOWN])
def test_earlier_record_has_worked_if_it_was_set_up(state: NodeState) -> None:
    cluster = replace(CLUSTER, ready=False, nodes=(replace(NODE, state=state),))
    assert decode(encode(cluster, 8), "stored").has_worked is (state is not NodeState.DOWN)


@pytest.mark.parametrize("ready", [False, True])
def test_earlier_record_whose_setup_failed_on_a_node_has_worked_only_if_it_is_ready(*, ready: bool) -> None:
    failed = replace(NODE, name="other001").failed(Layer.SETUP, "no such package")
    cluster = replace(CLUSTER, ready=ready, nodes=(replace(NODE, state=NodeState.CONFIGURED), failed))
    assert decode(encode(cluster, 8), "stored").has_worked is ready


def test_record_can_be_written_in_the_format_of_a_frontend_that_has_not_been_upgraded() -> None:
    stored = json.loads((RELEASED / "1d0934b0/record.json").read_text())
    assert encode(decode(stored, "stored"), stored["version"]) == stored
