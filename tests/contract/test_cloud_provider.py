"""Provider contract: the instance lifecycle.

See ``test_cloud_provider_sharing`` for shared resources and preflight checks.

The `cloud` parameter carries the level: Docker, EC2, Google and OpenStack are marked `integration`, EC2 as
OpenStack serves it is marked `full`, and the other clouds run at the default level.
"""

from __future__ import annotations

import inspect
import time
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

import pytest
from tests.support.fakes import FakeCloud
from tests.support.providers.clouds_under_test import (
    CloudOfOthers,
    CloudUnderTest,
    ProcessProvider,
    on,
)
from tests.support.providers.orders import NAMES, TIMEOUT, Order, Orders, Standing, alive

from elasticluster._util.pool import run_all
from elasticluster.engine.ports import CloudProvider
from elasticluster.exceptions import CloudProviderError, InstanceNotFoundError, QuotaError, UnsupportedError
from elasticluster.model import ImageRequest, Instance, InstanceRequest, InstanceState, NodeRecord
from elasticluster.naming import new_uuid
from elasticluster.providers import AbstractCloudProvider
from elasticluster.providers.common.provider import CommonCloudProvider
from elasticluster.providers.docker import DockerProvider
from elasticluster.providers.ec2_boto import BotoCloudProvider
from elasticluster.providers.google import GoogleCloudProvider
from elasticluster.providers.openstack import OpenStackCloudProvider

WITH_DOCUMENTED_VERBS = ("docker", "ec2", "google", "openstack", "toy", "four verbs", "six verbs")
WITH_TAGS = ("docker", "ec2", "google", "openstack", "toy")


def ids_by_name(request: InstanceRequest, instances: Sequence[Instance]) -> dict[str, str]:
    """Map node names to instance IDs, by tag or else by launch order."""
    ordered = sorted(instances, key=lambda one: (one.tags.node, one.launch_index, one.id))
    tagged = [one.tags.node for one in ordered if one.tags.node]
    assert tagged in ([], list(request.names)), "either all instances have a node tag or none does"
    return dict(zip(request.names, (one.id for one in ordered), strict=True))


@pytest.mark.parametrize(
    "provider_class",
    [
        DockerProvider,
        BotoCloudProvider,
        GoogleCloudProvider,
        OpenStackCloudProvider,
        ProcessProvider,
        FakeCloud,
    ],
)
def test_provider_signatures_match_the_protocol(provider_class: type[Any]) -> None:
    assert provider_class.polling_interval > 0
    assert provider_class.delivers_host_keys in {True, False}
    assert provider_class.tags_instances in {True, False}
    assert provider_class.captures_instances in {True, False}
    verbs = {name: verb for name, verb in inspect.getmembers(CloudProvider) if inspect.isfunction(verb)}
    for name, verb in verbs.items():
        if not name.startswith("_"):
            wanted = list(inspect.signature(verb).parameters)
            assert [*inspect.signature(getattr(provider_class, name)).parameters][: len(wanted)] == wanted, (
                name
            )


@pytest.mark.lowest_versions
def test_created_instances_are_running_and_map_to_nodes(standing: Standing) -> None:
    request, running = standing.order.request, standing.instances
    assert ids_by_name(request, standing.created) == ids_by_name(request, running)
    named = {replace(request.tags, node=name) for name in NAMES}
    assert {one.tags for one in running} in ({request.tags}, named)


def test_running_instances_have_an_address(standing: Standing) -> None:
    assert all(one.public_ip or one.private_ip for one in standing.instances)
    assert all(0 < one.ssh_port < 65536 for one in standing.instances)


def test_listing_is_filtered_by_cluster(standing: Standing) -> None:
    assert not standing.provider.list_instances(new_uuid())
    assert {one.id for one in standing.instances} <= {one.id for one in standing.provider.list_instances()}


def test_listing_finds_tagged_instances_from_another_process(
    standing: Standing, cloud: CloudUnderTest
) -> None:
    found = alive(cloud.provider(), standing.order.uuid)
    known = alive(standing.provider, standing.order.uuid)
    assert found == (known if standing.provider.tags_instances else [])


def test_stop_instances_terminates_only_the_given_instances(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new()
    first, second = order.bring_up(provider)
    assert not provider.stop_instances([first.id])
    order.wait_for_ids(provider, [second.id])
    assert not provider.stop_instances([first.id, second.id, *cloud.nothing])
    order.wait_for_ids(provider, [])


@on("docker", "google", "openstack")
def test_account_is_the_same_across_processes(provider: CloudProvider, cloud: CloudUnderTest) -> None:
    assert provider.account() == cloud.provider().account() != ""


@on(*WITH_TAGS, full=["openstack"])
def test_second_process_reuses_and_can_stop_existing_instances(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    """The request token prevents duplicates after a crash or a lost response."""
    order = orders.new()
    made = order.place(provider)
    other = cloud.provider()
    again = order.place(other)
    assert ids_by_name(order.request, again) == ids_by_name(order.request, made)
    found = order.wait_for(other, InstanceState.RUNNING)
    assert ids_by_name(order.request, found) == ids_by_name(order.request, made)
    assert not other.stop_instances([one.id for one in found])
    order.wait_for_ids(provider, [])


@on("ec2", "google", "openstack")
def test_lost_response_does_not_duplicate_instances(orders: Orders, cloud: CloudOfOthers) -> None:
    cloud.lose_reply()
    order, provider = orders.new(), cloud.provider()
    made = order.place(provider)
    assert [one.id for one in alive(provider, order.uuid)] == [*ids_by_name(order.request, made).values()]


@on("ec2", "google", "openstack")
def test_reaching_the_quota_during_launch_fails_only_the_remaining_nodes(
    provider: CloudProvider, orders: Orders, cloud: CloudOfOthers
) -> None:
    order = orders.new(names=("a", "b", "c"))
    provider.prepare(order.cluster, order.request.key)
    there = len([one for one in provider.list_instances() if one.state is not InstanceState.TERMINATED])
    cloud.limit(there + 2)
    try:
        made = provider.create_instances(order.request)
    finally:
        cloud.limit(20)
    assert [one.tags.node for one in made.instances] == ["a", "b"]
    assert {name: type(error) for name, error in made.failures.items()} == {"c": QuotaError}


def test_instances_can_be_paused_and_resumed(standing: Standing) -> None:
    provider, order, ids = standing.provider, standing.order, standing.ids
    order.wait_for_host_keys(provider, ids)
    errors = provider.pause_instances(ids)
    if errors:
        assert {type(error) for error in errors.values()} == {UnsupportedError}
        assert type(provider) is ProcessProvider, "only a third party may be unable to pause"
        assert {type(error) for error in provider.resume_instances(ids).values()} == {UnsupportedError}
        return
    assert [one.id for one in order.wait_for(provider, InstanceState.STOPPED)] == ids
    assert not provider.pause_instances(ids)
    assert [one.id for one in order.wait_for(provider, InstanceState.STOPPED)] == ids
    assert not provider.resume_instances(ids)
    again = order.wait_for(provider, InstanceState.RUNNING)
    assert [one.id for one in again] == ids
    assert all(one.public_ip or one.private_ip for one in again)
    assert not provider.resume_instances(ids)


def test_pause_and_resume_report_each_unknown_instance(
    provider: CloudProvider, cloud: CloudUnderTest
) -> None:
    assert provider.pause_instances(cloud.nothing).keys() == set(cloud.nothing)
    assert provider.resume_instances(cloud.nothing).keys() == set(cloud.nothing)


@on("docker", "ec2", "google", "openstack", full=["openstack"])
def test_instance_that_another_process_has_destroyed_cannot_be_resumed(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new(names=["n1"])
    ids = [instance.id for instance in order.bring_up(provider)]
    other = cloud.provider()
    order.wait_for_ids(other, ids)
    assert not other.stop_instances(ids)
    order.wait_for_ids(other, [])
    assert [type(error) for error in provider.resume_instances(ids).values()] == [InstanceNotFoundError]


@on("docker", "ec2", "openstack", full=["openstack"])
def test_instance_that_another_process_has_destroyed_does_not_keep_others_from_pausing(
    provider: CloudProvider, orders: Orders, cloud: CloudUnderTest
) -> None:
    order = orders.new(names=["n1", "n2"])
    gone, kept = (instance.id for instance in order.bring_up(provider))
    other = cloud.provider()
    order.wait_for_ids(other, [gone, kept])
    assert not other.stop_instances([gone])
    order.wait_for_ids(other, [kept])
    errors = provider.pause_instances([gone, kept])
    assert {id_: type(error) for id_, error in errors.items()} == {gone: InstanceNotFoundError}
    assert [one.id for one in order.wait_for(provider, InstanceState.STOPPED, destroyed=1)] == [kept]


def test_calls_with_empty_lists_do_nothing(provider: CloudProvider) -> None:
    assert not provider.stop_instances([])
    assert not provider.pause_instances([])
    assert not provider.resume_instances([])
    assert not provider.host_keys([])
    assert not provider.capture_instances([])
    assert not provider.remove_images([])


@on("docker", "ec2", "google", "openstack", "fake")
def test_captured_images_are_listed_until_removed(provider: CloudProvider, orders: Orders) -> None:
    order = orders.new()
    ids = [one.id for one in order.bring_up(provider)]
    order.wait_for_host_keys(provider, ids)
    wanted = images_of(order, ids)
    assert provider.captures_instances
    assert not provider.capture_instances(wanted)
    assert provider.image_base(order.request.spec)
    assert len(provider.list_instances(order.uuid)) == len(NAMES), (
        "an image must not be listed as an instance"
    )
    found = [image for image in provider.list_images() if image.tags.uuid == order.uuid]
    assert {(image.key, image.tags) for image in found} == {(one.key, one.tags) for one in wanted}
    assert not provider.remove_images([image.id for image in found])
    assert not provider.remove_images([image.id for image in found])
    assert not [image for image in provider.list_images() if image.tags.uuid == order.uuid]


@on("toy", "four verbs", "six verbs")
def test_image_capture_fails_for_each_instance_if_the_provider_does_not_support_it(
    standing: Standing,
) -> None:
    provider = standing.provider
    assert not provider.captures_instances
    errors = provider.capture_instances(images_of(standing.order, standing.ids))
    assert errors.keys() == set(standing.ids)
    assert {type(error) for error in errors.values()} == {UnsupportedError}
    assert not provider.image_base(standing.order.request.spec)
    assert not provider.list_images()


def images_of(order: Order, ids: Sequence[str]) -> list[ImageRequest]:
    tags = replace(order.request.tags, node="", batch="")
    return [ImageRequest(instance_id=one, key=f"key of {one}", tags=tags) for one in ids]


@on("docker", "ec2", "google", "openstack", "fake", full=["openstack"])
def test_missing_baked_image_does_not_block_launch(provider: CloudProvider, orders: Orders) -> None:
    order = orders.new()
    order = replace(order, request=replace(order.request, image="elasticluster/prepared:gone"))
    assert provider.captures_instances
    order.bring_up(provider)


def test_capturing_an_image_of_an_unknown_instance_fails(provider: CloudProvider, orders: Orders) -> None:
    order = orders.new()
    wanted = ImageRequest(instance_id="no-such-instance", key="key", tags=order.request.tags)
    assert list(provider.capture_instances([wanted])) == ["no-such-instance"]
    assert not [image for image in provider.list_images() if image.tags.uuid == order.uuid]


def test_unknown_instance_has_no_host_keys_or_console_output(
    provider: CloudProvider, cloud: CloudUnderTest
) -> None:
    assert not provider.host_keys(cloud.nothing)
    assert not any(provider.console_output(one) for one in cloud.nothing)


def test_host_keys_are_delivered_if_supported(standing: Standing) -> None:
    ids = [one.id for one in standing.instances]
    standing.order.wait_for_host_keys(standing.provider, ids)
    found = standing.provider.host_keys(ids)
    assert set(found) <= set(ids)
    assert all(keys and all(len(key.split()) == 2 for key in keys) for keys in found.values())


def test_console_output_is_a_string(standing: Standing) -> None:
    assert all(isinstance(standing.provider.console_output(one.id), str) for one in standing.instances)


def test_flavor_size_is_reported_fully_or_not_at_all(provider: CloudProvider, cloud: CloudUnderTest) -> None:
    assert "cpus" not in provider.node_vars(""), "an adopted node may have no flavor"
    node_vars = provider.node_vars(cloud.flavor)
    if not cloud.cpus:
        assert "cpus" not in node_vars
        assert "memory_mb" not in node_vars
        return
    assert node_vars["cpus"] == cloud.cpus
    assert 0.9 * cloud.memory_mb <= node_vars["memory_mb"] <= cloud.memory_mb, (
        "the kernel reserves some memory"
    )


@on(full=["openstack"])
def test_concurrent_clusters_with_same_name_are_isolated(provider: CloudProvider, orders: Orders) -> None:
    first, second = (orders.new(name="twin", names=names) for names in (NAMES, NAMES[:1]))
    made: dict[str, dict[str, str]] = {}

    def start(order: Order) -> None:
        made[order.uuid] = ids_by_name(order.request, order.bring_up(provider))

    def look(order: Order) -> None:
        for _ in range(3):
            provider.list_instances()
            provider.list_resources(order.uuid)

    tasks: list[tuple[Callable[[Order], None], Order]] = [(start, first), (start, second), (look, first)]
    run_all(lambda task: task[0](task[1]), tasks, len(tasks))
    ids, others = [*made[first.uuid].values()], [*made[second.uuid].values()]
    assert len({*ids, *others}) == len(NAMES) + 1
    kept = provider.list_resources(second.uuid)
    outcomes = run_all(lambda one: provider.stop_instances([one]), [*ids, *ids], 2 * len(ids))
    assert not any(outcomes), "concurrent terminations of one instance must both succeed"
    first.wait_for_ids(provider, [])
    provider.release(first.uuid)
    second.wait_for_ids(provider, others)
    assert provider.list_resources(second.uuid) == kept


@on(*WITH_TAGS)
def test_forged_record_cannot_affect_another_clusters_instances(
    standing: Standing, cloud: CloudUnderTest, orders: Orders
) -> None:
    order, machine = orders.new(), standing.instances[0]
    forged = NodeRecord(
        name="worker001", spec=order.request.spec, instance_id=machine.id, batch=order.request.token
    )
    told = cloud.provider()
    assert isinstance(told, AbstractCloudProvider)
    told.adopt(order.cluster.with_nodes(forged))
    for verb in (told.stop_instances, told.pause_instances, told.resume_instances):
        assert verb([machine.id]).keys() == {machine.id}, verb.__name__
    assert machine.id in {one.id for one in alive(standing.provider, standing.order.uuid)}
    assert next(one for one in standing.provider.list_instances() if one.id == machine.id).state is (
        InstanceState.RUNNING
    )


@on(*WITH_TAGS)
def test_instances_not_created_by_elasticluster_are_left_alone(
    provider: CloudProvider, cloud: CloudUnderTest
) -> None:
    with cloud.stranger() as theirs:
        assert theirs not in {one.id for one in provider.list_instances()}
        for verb in (provider.stop_instances, provider.pause_instances, provider.resume_instances):
            errors = verb([theirs])
            assert errors.keys() == {theirs}, verb.__name__
            assert theirs in errors[theirs].message


@on(*WITH_TAGS)
def test_untagged_instance_is_terminated_only_if_the_provider_accepts_untagged_instances(
    provider: CloudProvider, cloud: CloudUnderTest, orders: Orders
) -> None:
    order = orders.new()
    with cloud.stranger() as machine:
        node = NodeRecord(name="worker001", spec=order.request.spec, instance_id=machine)
        assert node.untagged
        assert isinstance(provider, CommonCloudProvider)
        provider.adopt(order.cluster.with_nodes(node))
        assert provider.untagged is not isinstance(provider, DockerProvider)
        if provider.untagged:
            assert provider.get_ips(machine) is not None
        assert provider.stop_instances([machine]).keys() == (set() if provider.untagged else {machine})


@on(*WITH_DOCUMENTED_VERBS, full=["openstack"])
def test_legacy_api_can_start_inspect_and_stop_an_instance(
    provider: CloudProvider, cloud: CloudUnderTest, orders: Orders
) -> None:
    assert isinstance(provider, AbstractCloudProvider)
    public = orders.public_key("documented")
    before = orders.contents()
    machine = provider.start_instance(
        "documented", str(public), str(public.with_suffix("")), "", cloud.flavor, cloud.image, "",
        username="debian", node_name="alone", cluster_name="verbs", **cloud.more,
    )  # fmt: skip
    try:
        assert isinstance(machine, str)
        for found in provider.list_instances():
            if found.id == machine:
                orders.watch(found.tags.uuid)
        wait_until_running(provider, cloud, machine)
        addresses = provider.get_ips(machine)
        assert addresses
        assert all(isinstance(one, str) for one in addresses)
    finally:
        provider.stop_instance(machine)
    assert not running(provider, machine)
    if isinstance(cloud, CloudOfOthers) and "key pair" in cloud.shares:
        orders.wait_for_only({"documented"}, before)  # user-named key pairs are kept
        cloud.remove_key("documented")
    else:
        assert orders.contents() == before


def wait_until_running(provider: AbstractCloudProvider, cloud: CloudUnderTest, machine: str) -> None:
    deadline = time.monotonic() + TIMEOUT
    while not provider.is_instance_running(machine):
        assert time.monotonic() < deadline
        time.sleep(cloud.pause)


def running(provider: AbstractCloudProvider, machine: str) -> bool:
    """Return whether an instance is running, treating "not found" as False."""
    try:
        return provider.is_instance_running(machine)
    except InstanceNotFoundError:
        return False


@on(*WITH_DOCUMENTED_VERBS)
def test_get_ips_fails_for_unknown_instance(provider: CloudProvider, cloud: CloudUnderTest) -> None:
    assert isinstance(provider, AbstractCloudProvider)
    for one in cloud.nothing:
        with pytest.raises(CloudProviderError):
            provider.get_ips(one)
