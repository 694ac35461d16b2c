"""How far a quota lets several elastic kinds grow."""

from types import SimpleNamespace

import pytest

from elasticluster.engine.interfaces.quotas import Quota
from elasticluster.engine.launch.quotas import describe_quota_limits
from elasticluster.model import ClusterRecord, ComponentRef, ElasticKind, NodeSpec


def describe(limit):
    """Return the warnings for four nodes of 2 vCPUs and two of 4, while 2 vCPUs are in use."""
    quota = Quota(name="vCPUs", used=2, limit=limit, hint="Ask for more.")
    elastic = {
        kind: ElasticKind(
            spec=NodeSpec(kind=kind, image_id="any", image_user="me", flavor=vcpus), floor=0, maximum=maximum
        )
        for kind, vcpus, maximum in (("small", "2", 4), ("large", "4", 2))
    }
    fake = ComponentRef(type="fake")
    cluster = ClusterRecord(uuid="", name="a", template="a", cloud=fake, setup=fake, elastic=elastic)
    provider = SimpleNamespace(measure_quotas=lambda specs: [{quota: int(spec.flavor)} for spec in specs])
    return [*describe_quota_limits(cluster, [], provider)]


@pytest.mark.parametrize("limit", [18, -1])
def test_quota_that_fits_every_kind_at_once_is_not_reported(limit):
    assert describe(limit) == []


def test_quota_that_fits_each_kind_alone_is_reported_as_shared():
    (warning,) = describe(10)
    assert "'small' and 'large'" in warning
    assert "need 18" in warning


def test_counts_for_single_kinds_are_followed_by_what_they_need_together():
    small, large, both = describe(8)
    assert ("3 of the 4" in small, "1 of the 2" in large, "need 18" in both) == (True, True, True)
