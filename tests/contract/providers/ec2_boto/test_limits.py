"""Warnings about costs and data that a spending limit does not cover."""

from dataclasses import replace

import pytest

from elasticluster.engine.limits.checks import describe_effects
from elasticluster.model import Limits

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(
    ("flavor", "erased"), [("t3.small", False), ("m6id.large", True), ("m6i.large, g5.xlarge", True)]
)
def test_power_off_notice_warns_if_instance_store_will_be_erased(new, ec2, flavor, erased):
    cluster = new().with_spec(flavor=flavor)
    cluster.check()
    ec2.forget_calls()
    notice = " ".join(describe_effects(cluster.record, cluster.provider))
    assert ("local disks of compute nodes" in notice) == erased
    assert not ec2.calls()


@pytest.mark.parametrize(
    ("billing", "limits", "warns"),
    [
        ({"PlatformDetails": "Red Hat Enterprise Linux"}, Limits(budget=5), True),
        (
            {"ProductCodes": [{"ProductCodeId": "a", "ProductCodeType": "marketplace"}]},
            Limits(budget=5),
            True,
        ),
        ({"PlatformDetails": "Linux/UNIX"}, Limits(budget=5), False),
        ({"PlatformDetails": "SUSE Linux"}, Limits(), False),
        ({"PlatformDetails": "SUSE Linux"}, Limits(budget=5, hourly_costs={"compute": 1}), False),
    ],
)
def test_preflight_warns_about_image_license_fees_if_a_budget_is_set(new, ec2, billing, limits, warns):
    cluster, events = new(), []
    cluster.provider._cloud.api.meta.events.register(
        "after-call.ec2.DescribeImages", lambda parsed, **_: parsed["Images"][0].update(billing)
    )
    cluster.provider.preflight(replace(cluster.record, limits=limits), [cluster.request], events.append)
    assert any("license fees" in event.text for event in events) == warns
    assert ec2.calls() == ["DescribeInstanceTypes", "DescribeImages"]
