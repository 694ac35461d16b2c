"""Each node of a run's cluster looks for linked results in the directories that it can lose."""

from dataclasses import replace
from unittest.mock import Mock

import pytest
from tests.support.fakes import FakeCloud

from elasticluster.engine.interfaces.limits import PowerOffEffect
from elasticluster.engine.limits.results import describe_volatile_storage, list_result_probes
from elasticluster.model import ClusterRecord, ComponentRef, ElasticKind, Limits, NodeRecord, NodeSpec

SPEC = NodeSpec(kind="compute", image_id="debian", image_user="debian", flavor="small")
NODE = NodeRecord(name="compute001", spec=SPEC)
CLUSTER = ClusterRecord(
    uuid="1",
    name="a",
    template="a",
    cloud=ComponentRef(type="fake"),
    setup=ComponentRef(type="ansible"),
    limits=Limits(pause_when_idle=1800, default_idle=True),
)


@pytest.mark.parametrize(
    ("loss", "is_elastic", "last"), [("", False, "/run"), ("it is deleted", False, "/"), ("", True, "/")]
)
def test_whole_disk_is_searched_if_the_instance_may_be_deleted(loss, is_elastic, last):
    provider = Mock(["describe_power_off"], describe_power_off=lambda _: PowerOffEffect(loss=loss))
    elastic = {"compute": ElasticKind(spec=SPEC, floor=0, maximum=1)} if is_elastic else {}
    (probe,) = list_result_probes(replace(CLUSTER, elastic=elastic), provider, NODE)
    assert probe.argv[-1] == last


def test_users_own_idle_limit_is_never_suspended():
    assert not list_result_probes(replace(CLUSTER, limits=Limits(pause_when_idle=1800)), FakeCloud(), NODE)


def test_monitor_searches_the_held_paths_that_a_pause_would_erase():
    erased = "/dev/shm/.work"  # noqa: S108
    node = replace(NODE, unsaved_paths=(erased, "/data/out", "/home/ada/out", "~/out"))
    assert describe_volatile_storage(replace(CLUSTER, elastic={}), FakeCloud(), node)["scratch"] == [erased]
