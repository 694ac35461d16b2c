"""Provider contract: changing the flavor of an instance, and rebooting one."""

import itertools
from dataclasses import replace

import pytest
from tests.support.providers.clouds_under_test import Docker, Ec2, Google, OpenStack, on
from tests.support.providers.kills import is_killed

from elasticluster.exceptions import FlavorError, InstanceError, QuotaError
from elasticluster.model import InstanceState

pytestmark = pytest.mark.integration

CLOUDS = ("docker", "ec2", "google", "openstack")
LARGER = {Docker: "1cpu-0.75ram", Ec2: "t3.xlarge", Google: "n2-standard-4", OpenStack: "m1.large"}
INCOMPATIBLE = {
    Docker: {"4096cpu-1ram": "CPUs", "huge": "Unknown"},
    Ec2: {"t4g.small": "arm64", "t3.smal": "t3.smal"},
    Google: {"t2a-standard-2": "ARM64", "n4-standard-2": "pd-balanced", "c3-standard-4": "us-central1-a"},
    OpenStack: {"m1.tiny": "shrink", "m1.smal": "not found"},
}


def pause(provider, order):
    """Pause the order's instance, and return it."""
    (instance,) = provider.list_instances(order.uuid)
    order.wait_for_host_keys(provider, [instance.id])
    assert not provider.pause_instances([instance.id])
    return order.wait_for(provider, InstanceState.STOPPED)[0]


def start_paused(provider, orders, **settings):
    order = orders.new(names=("worker001",), **settings)
    order.bring_up(provider)
    return order, pause(provider, order)


def check(provider, order, instance, flavor):
    provider.check_flavors({instance.id: replace(order.request.spec, flavor=flavor)})


def restart_on(provider, order, instance, flavor):
    provider.change_flavor(instance.id, flavor)
    assert not provider.resume_instances([instance.id])
    assert [item.id for item in order.wait_for(provider, InstanceState.RUNNING)] == [instance.id]


@on(*CLOUDS, full={"docker", "openstack"})
def test_instance_keeps_its_disks_on_a_new_flavor(cloud, provider, orders):
    larger, (order, instance) = LARGER[type(cloud)], start_paused(provider, orders)
    assert provider.read_flavor(instance, larger) == cloud.flavor
    for flavor, reason in INCOMPATIBLE[type(cloud)].items():
        with pytest.raises(FlavorError, match=reason):
            check(provider, order, instance, flavor)

    check(provider, order, instance, larger)
    restart_on(provider, order, instance, f"{larger}, {cloud.flavor}")  # it has one of these already
    assert provider.read_flavor(pause(provider, order), larger) == cloud.flavor
    restart_on(provider, order, instance, larger)
    assert cloud.provider().read_flavor(pause(provider, order), cloud.flavor) == larger


@on("ec2", "google", "openstack", full={"openstack"})
def test_new_flavor_must_fit_the_quota(cloud, provider, orders, monkeypatch):
    def limit_cpus(count):
        if isinstance(cloud, Ec2):
            monkeypatch.setenv("AWS_ENDPOINT_URL_SERVICE_QUOTAS", cloud.server.url)
            cloud.server.set(vcpu_limit=count)
        elif isinstance(cloud, Google):
            cloud.server.quotas["N2_CPUS"] = count
        else:
            cloud.project.set_quota(cores=count)

    order, instance = start_paused(provider, orders)
    try:
        limit_cpus(3)
        with pytest.raises(QuotaError):
            check(provider, order, instance, LARGER[type(cloud)])
        limit_cpus(4)  # the old flavor takes no share
        check(provider, order, instance, LARGER[type(cloud)])
    finally:
        limit_cpus(72)


@pytest.mark.full
@on(*CLOUDS)
def test_flavor_change_converges_after_a_kill_at_any_call(cloud, provider, orders):
    settings = {"boot_disk_size": 10} if isinstance(cloud, OpenStack) else {}  # so that it can change back
    order, instance = start_paused(provider, orders, **settings)
    for calls, flavor in enumerate(itertools.cycle([LARGER[type(cloud)], cloud.flavor])):
        was_killed = is_killed(lambda new=flavor: restart_on(cloud.provider(), order, instance, new), calls)
        restart_on(cloud.provider(), order, instance, flavor)
        assert provider.read_flavor(pause(provider, order), flavor) == flavor, calls
        if not was_killed:
            break


@pytest.mark.full
@on("openstack")
def test_resize_without_a_valid_host_leaves_the_old_flavor(cloud, provider, orders):
    order, instance = start_paused(provider, orders)
    cloud.project.set_quota(cores=5000)
    with pytest.raises(InstanceError, match="did not resize"):
        provider.change_flavor(instance.id, "m1.impossible")
    restart_on(provider, order, instance, cloud.flavor)


@pytest.mark.full
@on("openstack")
def test_server_with_an_unconfirmed_resize_can_be_paused(cloud, provider, orders):
    order, nova = orders.new(names=("worker001",)), cloud.project.connect().compute
    (instance,) = order.bring_up(provider)
    nova.resize_server(instance.id, nova.find_flavor("m1.large").id)
    nova.wait_for_server(nova.get_server(instance.id), status="VERIFY_RESIZE")
    assert provider.read_flavor(pause(provider, order), cloud.flavor) == "m1.large"


@on("ec2", "google", "openstack", full={"openstack"})
def test_only_our_instances_are_rebooted_or_given_a_flavor(cloud, provider, orders):
    order = orders.new(names=("worker001",))
    (instance,) = order.bring_up(provider)
    with cloud.stranger() as theirs:
        assert [*provider.reboot_instances([instance.id, theirs])] == [theirs]
        with pytest.raises(InstanceError, match="does not belong"):
            provider.change_flavor(theirs, LARGER[type(cloud)])
    assert [item.id for item in order.wait_for(provider, InstanceState.RUNNING)] == [instance.id]
