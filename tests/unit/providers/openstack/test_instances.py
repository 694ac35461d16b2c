"""Server requests and responses, based on Nova's API reference."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest
from openstack.compute.v2.flavor import Flavor
from openstack.compute.v2.server import Server
from openstack.image.v2.image import Image
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import FlavorError
from elasticluster.model import InstanceRequest, InstanceState, KeyPair, NodeSpec, Tags
from elasticluster.naming import new_uuid
from elasticluster.providers.openstack.catalog import count_gpus
from elasticluster.providers.openstack.instances import (
    build_boot_args,
    build_server_args,
    get_boot_volume_size,
    to_machine,
)

UUID, TOKEN = new_uuid(), new_uuid()
IMAGE = Image(id="image-1", name="debian", min_disk=2, min_ram=0)
SMALL = Flavor(id="flavor-1", name="m1.small", vcpus=1, ram=512, disk=10)
DISKLESS = Flavor(id="flavor-2", name="b1.small", vcpus=1, ram=512, disk=0)


def server(**said: Any) -> Server:
    metadata = {"elasticluster.uuid": UUID, "elasticluster.first": "20"}
    return Server.existing(
        **{"id": "s", "name": "c-compute-3", "status": "ACTIVE", "metadata": metadata, **said}
    )


def address(text: str, kind: str) -> dict[str, Any]:
    return {"addr": text, "version": 6 if ":" in text else 4, "OS-EXT-IPS:type": kind}


@pytest.mark.parametrize(
    ("status", "task", "state"),
    [
        ("BUILD", "spawning", InstanceState.PENDING),
        ("ACTIVE", None, InstanceState.RUNNING),
        ("ACTIVE", "deleting", InstanceState.TERMINATED),
        ("ACTIVE", "powering-off", InstanceState.PENDING),
        ("ACTIVE", "shelving_image_uploading", InstanceState.PENDING),
        ("SHELVED", "shelving_offloading", InstanceState.PENDING),
        ("SHELVED_OFFLOADED", "spawning", InstanceState.PENDING),
        ("SHUTOFF", None, InstanceState.STOPPED),
        ("SHUTOFF", "powering-on", InstanceState.PENDING),
        ("SUSPENDED", None, InstanceState.STOPPED),
        ("PAUSED", None, InstanceState.STOPPED),
        ("SHELVED_OFFLOADED", None, InstanceState.STOPPED),
        ("ERROR", None, InstanceState.ERROR),
        ("SOFT_DELETED", None, InstanceState.TERMINATED),
        ("REBOOT", "rebooting", InstanceState.PENDING),
        ("UNKNOWN", None, InstanceState.PENDING),
    ],
)
def test_server_statuses_map_to_instance_states(status: str, task: str | None, state: InstanceState) -> None:
    assert to_machine(server(status=status, task_state=task)).state is state


def test_fault_message_is_used_as_the_error_reason() -> None:
    broken = server(status="ERROR", fault={"code": 500, "message": "No valid host was found."})
    assert to_machine(broken).reason == "No valid host was found."
    assert not to_machine(server(fault={"message": "an old one"})).reason


def test_addresses_are_sorted_into_public_and_private() -> None:
    fixed = [address("2001:db8::1", "fixed"), address("10.0.0.5", "fixed")]
    both = server(addresses={"private": [*fixed, address("172.24.0.9", "floating")]})
    assert (to_machine(both).public_ip, to_machine(both).private_ip) == ("172.24.0.9", "10.0.0.5")
    inner = server(addresses={"private": fixed})
    assert (to_machine(inner).public_ip, to_machine(inner).private_ip) == (None, "10.0.0.5")
    provider_network = server(addresses={"internet": [address("8.8.4.4", "fixed")]})
    assert to_machine(provider_network).public_ip == "8.8.4.4"


def test_global_ipv6_address_is_used_only_without_ipv4() -> None:
    """Otherwise SSH would bypass the jump host for private nodes on a dual-stack network."""
    both = server(addresses={"private": [address("2600::5", "fixed"), address("10.0.0.5", "fixed")]})
    assert (to_machine(both).public_ip, to_machine(both).private_ip) == (None, "10.0.0.5")
    alone = server(addresses={"private": [address("2600::5", "fixed")]})
    assert (to_machine(alone).public_ip, to_machine(alone).private_ip) == ("2600::5", "2600::5")


def test_server_stuck_in_build_reports_a_recovery_command() -> None:
    changed = "2025-01-02T03:04:05Z"
    stuck = to_machine(server(status="BUILD", task_state="spawning", updated_at=changed))
    assert stuck.state is InstanceState.PENDING
    assert_mentions(stuck.reason, changed, "openstack server delete s")
    now = datetime.now(UTC).isoformat()
    assert not to_machine(server(status="BUILD", task_state="spawning", updated_at=now)).reason


def test_launch_index_is_derived_from_metadata_and_name() -> None:
    assert to_machine(server()).launch_index == 22
    alone = {"elasticluster.uuid": UUID, "elasticluster.first": "7", "elasticluster.node": "node-3"}
    assert to_machine(server(name="c-node-3", metadata=alone)).launch_index == 7
    assert to_machine(server(name="renamed", metadata={"elasticluster.first": "x"})).launch_index == 0


def request(count: int, **spec: Any) -> InstanceRequest:
    return InstanceRequest(
        token=TOKEN,
        spec=NodeSpec(kind="compute", image_id="debian", image_user="u", flavor="m1.small", **spec),
        names=tuple(f"compute{number:03d}" for number in range(1, count + 1)),
        tags=Tags(uuid=UUID, name="c", template="t", owner="o", created="0", kind="compute", batch=TOKEN),
        key=KeyPair(name="k", public_path="", private_path=""),
    )


def test_multi_server_request_includes_identifying_metadata() -> None:
    common = {"availability_zone": "az", "user_data": "", "metadata": {"elasticluster.floating": "public"}}
    asked = build_server_args(request(3), common, 1, 2)
    assert (asked["name"], asked["min_count"], asked["max_count"]) == ("c-compute", 1, 2)
    assert asked["metadata"]["elasticluster.first"] == "1"
    assert asked["metadata"]["elasticluster.floating"] == "public"
    assert "elasticluster.node" not in asked["metadata"]
    assert asked["availability_zone"] == "az"
    assert "user_data" not in asked, "an old cloud refuses what it does not know"


def test_single_server_request_includes_the_node_name() -> None:
    asked = build_server_args(request(3), {}, 2, 1)
    assert (asked["name"], asked["metadata"]["elasticluster.node"]) == ("c-compute003", "compute003")


def test_boot_volume_uses_the_image_and_is_deleted_on_termination() -> None:
    assert build_boot_args(request(1).spec, SMALL, IMAGE) == {"image_id": "image-1"}
    asked = build_boot_args(
        request(1, extra={"boot_disk_size": 30, "boot_disk_type": "ssd"}).spec, SMALL, IMAGE
    )
    (volume,) = asked["block_device_mapping"]
    assert volume["delete_on_termination"] is True
    assert (volume["uuid"], volume["volume_size"], volume["volume_type"]) == ("image-1", 30, "ssd")


def test_disk_too_small_for_the_image_is_rejected() -> None:
    spec = request(1, extra={"boot_disk_size": 1}).spec
    with pytest.raises(FlavorError) as raised:
        get_boot_volume_size(spec, SMALL, IMAGE)
    assert_mentions(raised.value.message, "'debian'", "2", "boot_disk_size", "1")


def test_disk_smaller_than_the_image_virtual_size_is_rejected() -> None:
    """Nova checks the virtual size only after it has created the server."""
    large = Image(id="image-2", name="large", min_disk=0, virtual_size=10 * 2**30 + 1)
    with pytest.raises(FlavorError) as raised:
        get_boot_volume_size(request(1).spec, SMALL, large)
    assert_mentions(raised.value.message, "'large'", "11", "'m1.small'", "10")


def test_diskless_flavor_boots_from_a_volume_with_extra_space() -> None:
    """By default, Nova lets only operators boot an image with such a flavor."""
    (volume,) = build_boot_args(request(1).spec, DISKLESS, IMAGE)["block_device_mapping"]
    assert volume["volume_size"] == 12


@pytest.mark.parametrize(
    ("specs", "gpus"),
    [
        ({}, 0),
        ({"resources:VGPU": "1"}, 1),
        ({"pci_passthrough:alias": "a100:2"}, 2),
        ({"pci_passthrough:alias": "gpu-v100:1, nic-mlx5:4"}, 1),
        ({"hw:cpu_policy": "dedicated"}, 0),
        ({"resources:CUSTOM_NVIDIA_36": "1"}, 1),
        ({"pci_passthrough:alias": "rtx6000:2"}, 2),
        ({"pci_passthrough:alias": "a1:1"}, 0),
    ],
)
def test_gpus_are_counted_from_extra_specs(specs: dict[str, str], gpus: int) -> None:
    assert count_gpus(specs) == gpus


def test_launch_time_is_read_as_utc() -> None:
    assert to_machine(server(launched_at="1970-01-02T00:00:00.000000")).started_at == 86400
    assert to_machine(server(status="BUILD")).started_at == 0
