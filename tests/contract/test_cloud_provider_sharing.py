"""Provider contract: shared resources and preflight checks.

See ``test_cloud_provider`` for the instance lifecycle.

The `cloud` parameter carries the level: Docker, EC2, Google and OpenStack are marked `integration`, EC2 as
OpenStack serves it is marked `full`, and the other clouds run at the default level.
"""

from __future__ import annotations

from dataclasses import replace

import pytest
from tests.support.providers.clouds_under_test import CloudOfOthers, CloudUnderTest, Ec2, on
from tests.support.providers.orders import Order, Orders

from elasticluster._util.pool import run_all
from elasticluster.engine.events import Event, Warned, ignore
from elasticluster.engine.ports import CloudProvider, RevocationError
from elasticluster.exceptions import CloudProviderError, KeypairError, SecurityGroupError, UnsupportedError
from elasticluster.naming import new_uuid
from elasticluster.providers.common.firewall import get_allowed_groups, get_allowed_networks
from elasticluster.providers.common.public_keys import PublicKey

WITH_KEYS = ("ec2", "openstack")
REFUSING = ("docker", "google", *WITH_KEYS)


def test_shared_resources_are_created_once_listed_and_released(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new()
    before = orders.contents()
    for _ in range(2):
        provider.prepare(order.cluster, order.request.key)
        found = provider.list_resources(order.uuid)
        assert sorted(one.type for one in found) == [*cloud.shares]
        assert {one.tags.uuid for one in found} <= {order.uuid}
        assert {one.tags.name for one in found} <= {order.cluster.name}
        assert {one.id for one in found} <= {one.id for one in provider.list_resources()}
        assert len(orders.contents() - before) == (len(cloud.shares) if orders.contents() else 0)
    assert not provider.list_resources(new_uuid())
    for _ in range(2):
        provider.release(order.uuid)
        assert not provider.list_resources(order.uuid)
    assert orders.contents() == before


def test_another_process_finds_and_releases_shared_resources(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new()
    before = orders.contents()
    provider.prepare(order.cluster, order.request.key)
    other = cloud.provider()
    other.prepare(order.cluster, order.request.key)
    assert len(other.list_resources(order.uuid)) == len(cloud.shares)
    other.release(order.uuid)
    assert orders.contents() == before


@on(full=["openstack"])
def test_concurrent_prepare_creates_shared_resources_once(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new()
    run_all(lambda _: provider.prepare(order.cluster, order.request.key), range(4), 4)
    assert len(provider.list_resources(order.uuid)) == len(cloud.shares)


def test_preflight_creates_nothing(provider: CloudProvider, orders: Orders) -> None:
    order = orders.new()
    before = orders.contents()
    provider.preflight(order.cluster, [order.request], ignore)
    assert orders.contents() == before
    assert not provider.list_resources(order.uuid)


def test_teardown_deletes_instances_and_shared_resources(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new(names=("worker001",))
    before = orders.contents()
    ids = [one.id for one in order.bring_up(provider)]
    assert not provider.stop_instances(ids)
    provider.release(order.uuid)
    order.wait_for_ids(provider, [])
    assert not provider.list_resources(order.uuid)
    assert orders.contents() == before


def test_releasing_a_cluster_keeps_the_resources_of_other_clusters(
    provider: CloudProvider, orders: Orders
) -> None:
    first, second = orders.new(name="twin"), orders.new(name="twin")
    for order in (first, second):
        provider.prepare(order.cluster, order.request.key)
    kept = provider.list_resources(second.uuid)
    provider.release(first.uuid)
    assert not provider.list_resources(first.uuid)
    assert provider.list_resources(second.uuid) == kept


@on(*REFUSING)
def test_preflight_rejects_settings_that_name_nonexistent_cloud_resources(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    before = orders.contents()
    assert cloud.refusals
    for (key, value), kind in cloud.refusals.items():
        order = orders.new(**{key: value})
        with pytest.raises(CloudProviderError) as caught:
            provider.preflight(order.cluster, [order.request], ignore)
        assert type(caught.value) is kind, (key, value, caught.value)
        assert value in caught.value.message
    assert orders.contents() == before


@on(*WITH_KEYS)
def test_cluster_security_group_allows_ssh_and_internal_traffic(orders: Orders, cloud: CloudOfOthers) -> None:
    for ssh_from in ("", "203.0.113.0/24,2001:db8::/48"):
        order, provider = orders.new(), cloud.provider(ssh_from=ssh_from)
        provider.prepare(order.cluster, order.request.key)
        assert provider._shared is not None
        (group,) = provider._shared.groups(order.uuid)
        assert {*get_allowed_networks(group.rules)} == {*(ssh_from or "127.0.0.1/32").split(",")}
        assert not get_allowed_networks(group.rules, port=80)
        assert get_allowed_groups(group.rules, port=80) == {group.id}


@on(*WITH_KEYS)
def test_oversized_user_data_is_rejected_in_preflight(provider: CloudProvider, orders: Orders) -> None:
    order = orders.new(image_userdata="#!/bin/sh\n" + "#" * 49140)
    with pytest.raises(UnsupportedError, match="49150"):
        provider.preflight(order.cluster, [order.request], ignore)


@on(*WITH_KEYS)
def test_key_pair_with_a_custom_name_is_uploaded_and_never_deleted(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers
) -> None:
    order = orders.new(key_name="theirs")
    before = orders.contents()
    provider.preflight(order.cluster, [order.request], ignore)
    provider.prepare(order.cluster, order.request.key)
    assert "theirs" in cloud.key_pairs()
    try:
        assert "key pair" not in {one.type for one in provider.list_resources(order.uuid)}
        provider.release(order.uuid)
        assert orders.new_since(before) == {"theirs"}
    finally:
        cloud.remove_key("theirs")
    assert orders.contents() == before


@on(*WITH_KEYS)
def test_existing_key_pair_is_used_unchanged(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers
) -> None:
    order = orders.new(key_name="theirs")
    cloud.import_key("theirs", orders.public_key("theirs").read_text())
    try:
        before = orders.contents()
        provider.preflight(order.cluster, [order.request], ignore)
        provider.prepare(order.cluster, order.request.key)
        provider.release(order.uuid)
        assert orders.contents() == before
    finally:
        cloud.remove_key("theirs")


@on(*WITH_KEYS)
@pytest.mark.parametrize("kind", ["ed25519", pytest.param("rsa", marks=pytest.mark.full)])
def test_mismatched_key_pair_is_rejected_with_both_fingerprints(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers, kind: str
) -> None:
    order = orders.new(key_name="theirs")
    other = orders.public_key("other", kind)
    before = orders.contents()
    cloud.import_key("theirs", other.read_text())
    try:
        for check in (
            lambda: provider.preflight(order.cluster, [order.request], ignore),
            lambda: provider.prepare(order.cluster, order.request.key),
        ):
            with pytest.raises(KeypairError) as caught:
                check()
            here, there = PublicKey.read(order.request.key.public_path), PublicKey.read(str(other))
            assert all(value in caught.value.message for value in ("theirs", here.sha256, there.sha256))
    finally:
        cloud.remove_key("theirs")
        provider.release(order.uuid)
    assert orders.contents() == before


@on(*WITH_KEYS)
@pytest.mark.parametrize("kind", ["ed25519", "rsa"])
def test_all_supported_key_types_are_accepted(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers, kind: str
) -> None:
    order = orders.new(key_name=f"theirs-{kind}", key_type=kind)
    provider.prepare(order.cluster, order.request.key)
    try:
        provider.prepare(order.cluster, order.request.key)
        cloud.provider().preflight(order.cluster, [order.request], ignore)
    finally:
        cloud.remove_key(f"theirs-{kind}")


@on(*WITH_KEYS)
def test_custom_security_group_is_used_instead_of_creating_one(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers
) -> None:
    with cloud.make_group("theirs", port=22):
        order = orders.new(security_group="theirs")
        before = orders.contents()
        provider.preflight(order.cluster, [order.request], ignore)
        provider.prepare(order.cluster, order.request.key)
        assert {one.type for one in provider.list_resources(order.uuid)} == {"key pair"}
        provider.release(order.uuid)
        assert orders.contents() == before


@on(*WITH_KEYS)
def test_security_group_blocking_ssh_is_rejected(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers
) -> None:
    with cloud.make_group("theirs", port=80):
        order = orders.new(security_group="theirs")
        with pytest.raises(SecurityGroupError) as caught:
            provider.preflight(order.cluster, [order.request], ignore)
    assert "theirs" in caught.value.message
    assert "security_group" in caught.value.hint


def collect_warnings(provider: CloudProvider, order: Order, value: str) -> list[str]:
    """Return the preflight warnings that mention a value."""
    events: list[Event] = []
    provider.preflight(order.cluster, [order.request], events.append)
    return [event.text for event in events if isinstance(event, Warned) and value in event.text]


@on(*WITH_KEYS)
def test_too_permissive_or_too_strict_security_group_causes_a_warning(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers
) -> None:
    with cloud.make_group("only-ssh", port=22), cloud.make_group("yarn", port=8088):
        single = orders.new(names=("worker001",), security_group="only-ssh,yarn")
        (warning,) = collect_warnings(provider, single, "yarn")
        assert "only-ssh" not in warning
        pair = orders.new(security_group="only-ssh")
        assert collect_warnings(provider, pair, "only-ssh")
        node = replace(pair.cluster.nodes[0], spec=replace(pair.request.spec, kind="head", security_group=""))
        assert collect_warnings(provider, replace(pair, cluster=pair.cluster.with_nodes(node)), "head")


@on("docker", "google")
def test_provider_that_ignores_the_security_group_setting_warns_about_it(
    provider: CloudProvider, orders: Orders
) -> None:
    assert collect_warnings(provider, orders.new(security_group="strict"), "strict")
    assert not collect_warnings(provider, orders.new(), "security_group")


@on(*WITH_KEYS)
def test_narrowing_the_ssh_from_setting_revokes_the_old_rule_or_fails_if_it_cannot(
    orders: Orders, cloud: CloudOfOthers, caplog: pytest.LogCaptureFixture
) -> None:
    order = orders.new()

    def apply(ssh_from: str) -> set[str]:
        caplog.clear()
        provider = cloud.provider(ssh_from=ssh_from)
        provider.prepare(order.cluster, order.request.key)
        assert provider._shared is not None
        (group,) = provider._shared.groups(order.uuid)
        assert get_allowed_groups(group.rules, port=80) == {group.id}
        return set(get_allowed_networks(group.rules))

    apply("0.0.0.0/0")
    assert apply("") == {"0.0.0.0/0", "127.0.0.1/32"}
    assert "0.0.0.0/0" in caplog.text
    if isinstance(cloud, Ec2):
        cloud.server.inject("RevokeSecurityGroupIngress", "UnauthorizedOperation", status=403)
        with pytest.raises(RevocationError, match=r"0\.0\.0\.0/0"):
            apply("192.0.2.7")
    assert apply("192.0.2.7") == {"192.0.2.7/32"}
    assert "0.0.0.0/0" in caplog.text
