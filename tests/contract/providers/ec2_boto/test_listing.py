"""Eventually consistent listings that omit existing instances."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

import pytest
from tests.clouds.ec2.server import Ec2Server
from tests.support.fakes import FakeClock
from tests.support.providers.ec2_clusters import Cluster

from elasticluster.model import Instance, InstanceState
from elasticluster.providers.ec2_boto import BotoCloudProvider

pytestmark = pytest.mark.integration


New = Callable[..., Cluster]
NOTHING = "i-0123456789abcdef0"


def later(cluster: Cluster, ids: Sequence[str]) -> BotoCloudProvider:
    """Return a new provider that knows the instances only from the cluster record."""
    record = cluster.record
    nodes = zip(record.nodes, ids, strict=True)
    provider = cluster.new_provider()
    provider.adopt(
        replace(record, nodes=tuple(replace(node, instance_id=one, batch="token") for node, one in nodes))
    )
    return provider


def states(cluster: Cluster) -> list[str]:
    return [one["State"]["Name"] for one in cluster.instances()]


def by_id(found: Sequence[Instance]) -> dict[str, Instance]:
    return {one.id: one for one in found}


def test_missing_instance_does_not_block_terminating_others(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=3, clock=FakeClock())
    ids = cluster.ids()
    named = [ids[0], NOTHING, ids[2]]
    provider = later(cluster, named)
    ec2.forget_calls()
    assert not provider.stop_instances(named)
    assert ec2.calls().count("TerminateInstances") == 2
    assert sorted(states(cluster)) == ["running", "terminated", "terminated"]


def test_terminating_several_nonexistent_instances_takes_one_api_call(new: New, ec2: Ec2Server) -> None:
    cluster = new(count=4, clock=FakeClock())
    gone = [f"i-0123456789abcde{number:02}" for number in range(4)]
    provider = later(cluster, gone)
    assert not provider.stop_instances(gone)
    assert ec2.calls().count("TerminateInstances") == 1


def test_failure_to_pause_one_instance_does_not_affect_the_other_instances(new: New, ec2: Ec2Server) -> None:
    cluster = new()
    first, second = cluster.ids()
    ec2.inject(
        "StopInstances",
        "IncorrectInstanceState",
        message=f"The instance '{second}' is not in a state from which it can be stopped.",
    )
    assert cluster.provider.pause_instances([first, second]).keys() == {second}
    found = by_id(cluster.provider.list_instances(cluster.uuid))
    assert found[first].state is InstanceState.STOPPED
