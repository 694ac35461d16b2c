"""Provider contract: persistent volumes."""

from __future__ import annotations

import time
from dataclasses import replace

import pytest
from tests.support.providers.clouds_under_test import CloudUnderTest, on
from tests.support.providers.orders import TIMEOUT, Orders

from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import InstanceError, InstanceNotFoundError
from elasticluster.model import Volume, VolumeSpec

pytestmark = pytest.mark.integration


SPEC = VolumeSpec(name="results", size=10, mount="/data")
OWNER = "me@here"
WITH_VOLUMES = ("ec2", "google", "openstack")


def only(provider: CloudProvider) -> Volume:
    (found,) = provider.list_volumes()
    return found


def wait_until_free(provider: CloudProvider) -> None:
    deadline = time.monotonic() + TIMEOUT
    while only(provider).instance:
        assert time.monotonic() < deadline
        time.sleep(0.2)


@on(*WITH_VOLUMES)
def test_volume_is_created_once_and_outlives_instances(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new(names=("worker001",))
    (machine,) = order.bring_up(provider)
    assert provider.keeps_volumes
    made = provider.ensure_volume(SPEC, OWNER, machine.id)
    assert (made.name, made.owner, made.size, made.state) == ("results", OWNER, 10, "blank")
    assert made.instance == machine.id
    assert made.uuid
    assert made.devices
    assert cloud.provider().ensure_volume(SPEC, OWNER, machine.id) == made
    provider.mark_volume(made, "formatted")
    assert only(provider) == replace(made, state="formatted")
    with pytest.raises(InstanceError, match=machine.id):
        provider.remove_volume(made)
    assert not [one for one in provider.list_resources() if one.id == made.id]

    assert not provider.stop_instances([machine.id])
    provider.release(order.uuid)
    order.wait_for_ids(provider, [])
    wait_until_free(provider)
    with pytest.raises(InstanceNotFoundError, match=machine.id):
        provider.ensure_volume(SPEC, OWNER, machine.id)
    second = orders.new(names=("worker001",))
    (other,) = second.bring_up(provider)
    again = provider.ensure_volume(SPEC, OWNER, other.id)
    assert (again.id, again.uuid, again.state, again.instance) == (made.id, made.uuid, "formatted", other.id)
    assert not provider.stop_instances([other.id])
    wait_until_free(provider)
    provider.remove_volume(only(provider))
    deadline = time.monotonic() + TIMEOUT
    while provider.list_volumes():
        assert time.monotonic() < deadline
        time.sleep(0.2)
