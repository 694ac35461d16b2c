"""Provider contract: `floating_ip`, an address that the user owns."""

import itertools
from dataclasses import replace

import pytest
from tests.support.providers.clouds_under_test import on
from tests.support.providers.kills import is_killed
from tests.support.providers.orders import alive
from tests.support.providers.own_addresses import reserve_address

from elasticluster.engine.events import ignore
from elasticluster.exceptions import SubnetError
from elasticluster.model import ElasticKind, InstanceState

pytestmark = pytest.mark.integration

CLOUDS = ("ec2", "google", "openstack")
ONE = ("worker001",)


@pytest.fixture
def address(cloud, provider, orders):
    with reserve_address(cloud) as reserved:
        yield reserved
        orders.undo(provider)


def check(provider, order):
    provider.preflight(order.cluster, [order.request], ignore)


@on(*CLOUDS, full={"openstack"})
def test_address_outlasts_a_pause_and_passes_to_the_next_instance(cloud, provider, orders, address):
    first, second = (orders.new(names=ONE, floating_ip=address) for _ in range(2))
    (instance,) = first.bring_up(provider)
    assert instance.public_ip == address
    with pytest.raises(SubnetError, match=f"{address}.*in use"):
        check(cloud.provider(), second)

    assert not provider.pause_instances([instance.id])
    first.wait_for(provider, InstanceState.STOPPED)
    assert not provider.resume_instances([instance.id])
    assert [item.public_ip for item in first.wait_for(cloud.provider(), InstanceState.RUNNING)] == [address]

    assert not provider.stop_instances([instance.id])
    provider.release(first.uuid)
    assert [item.public_ip for item in second.bring_up(provider)] == [address]


@on(*CLOUDS, full={"openstack"})
def test_address_must_be_reserved_and_for_one_node(provider, orders, address):
    with pytest.raises(SubnetError, match=r"127\.0\.0\.99"):
        check(provider, orders.new(names=ONE, floating_ip="127.0.0.99"))
    with pytest.raises(SubnetError, match=address):
        check(provider, orders.new(floating_ip=address))


@on("ec2", "google")
def test_address_is_rejected_for_an_autoscaled_kind(provider, orders, address):
    order = orders.new(names=ONE, floating_ip=address)
    elastic = {"worker": ElasticKind(spec=order.request.spec, floor=1, maximum=2)}
    with pytest.raises(SubnetError, match="autoscaled"):
        check(provider, replace(order, cluster=replace(order.cluster, elastic=elastic)))


@pytest.mark.full
@on(*CLOUDS)
def test_address_is_not_taken_if_it_came_into_use_after_the_preflight(cloud, provider, orders, address):
    holder, late = (orders.new(names=ONE, floating_ip=address) for _ in range(2))
    check(provider, late)
    holder.bring_up(provider)
    provider.prepare(late.cluster, late.request.key)
    if provider.create_instances(late.request).instances:
        provider._cloud.wait_until(
            lambda: any(item.reason or item.public_ip for item in alive(provider, late.uuid)), 600
        )
    assert address not in [item.public_ip for item in alive(provider, late.uuid)]
    assert [item.public_ip for item in alive(cloud.provider(), holder.uuid)] == [address]


@pytest.mark.full
@on(*CLOUDS)
def test_launch_with_an_address_converges_after_a_kill_at_any_call(cloud, provider, orders, address):
    def start(order):
        fresh = cloud.provider()
        fresh.prepare(order.cluster, order.request.key)
        if not alive(fresh, order.uuid):
            assert not fresh.create_instances(order.request).failures
        return order.wait_for(fresh, InstanceState.RUNNING)

    for calls in itertools.count():
        order = orders.new(names=ONE, floating_ip=address)
        was_killed = is_killed(lambda order=order: start(order), calls)
        (instance,) = start(order)
        assert instance.public_ip == address, calls
        assert not provider.stop_instances([instance.id])
        provider.release(order.uuid)
        if not was_killed:
            break


@on("google")
def test_address_selects_the_zones_of_its_region(cloud, orders):
    address = cloud.server.reserve_address("europe-west6")
    order = orders.new(names=ONE, floating_ip=address, request_floating_ip=False)
    with pytest.raises(SubnetError, match="us-central1"):
        check(cloud.provider(), order)
    (instance,) = order.bring_up(cloud.provider(zone="us-central1-a, europe-west6-a"))
    assert (instance.zone, instance.public_ip) == ("europe-west6-a", address)
