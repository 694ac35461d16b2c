"""vCPU quota checks."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.exceptions import QuotaError
from elasticluster.model import NodeSpec
from elasticluster.providers.ec2_boto.preflight import Kind, Preflight
from elasticluster.providers.ec2_boto.quotas import get_quota_code

FLAVORS = {
    name: {"InstanceType": name, "VCpuInfo": {"DefaultVCpus": 4}}
    for name in ("m5.xlarge", "p5.xlarge", "g6.xlarge")
}


class Account:
    """A fake account with running instances and a vCPU limit, which is None if unreadable."""

    region = "us-east-1"

    def __init__(self, limit: float | None, *running: str) -> None:
        self.limit, self.running = limit, running
        self.asked: list[str] = []

    def query_service(self, service: str, work: Callable[[Any], float]) -> float | None:
        return None if self.limit is None else work(self)

    def get_service_quota(self, ServiceCode: str, QuotaCode: str) -> Any:  # noqa: N803 - the SDK's
        self.asked.append(QuotaCode)
        return {"Quota": {"Value": self.limit}}

    def paginate(self, *asked: object, **more: object) -> list[Any]:
        return [_running(flavor) for flavor in self.running]


def _running(flavor: str) -> Any:
    found: dict[str, Any] = {"InstanceType": flavor.removeprefix("spot ")}
    found["CpuOptions"] = {"CoreCount": 2, "ThreadsPerCore": 2}
    return found | ({"InstanceLifecycle": "spot"} if flavor.startswith("spot ") else {})


def wanted(flavor: str, count: int, *, spot: bool) -> Kind:
    spec = NodeSpec(kind="compute", image_id="", image_user="", flavor=flavor)
    return Kind(spec=spec, keys={"price": 0.1 if spot else 0}, count=count, flavor=FLAVORS.get(flavor, {}))


def check(account: Any, *kinds: Kind) -> None:
    unused: Any = None
    Preflight(account, unused, unused, {}, unused)._check_quotas(kinds)


@pytest.mark.parametrize(
    "flavor", ["t3.small", "m5.large", "c7gn.xlarge", "r6i.2xlarge", "im4gn.large", "z1d.large"]
)
def test_standard_instance_families_share_one_vcpu_quota(flavor: str) -> None:
    assert get_quota_code(flavor, spot=False) == "L-1216C47A"
    assert get_quota_code(flavor, spot=True) == "L-34B43A08"


def test_specialized_instance_families_have_separate_vcpu_quotas() -> None:
    """The codes come from the EC2 user guide; newer families have no known code."""
    flavors = (
        "p5.48xlarge",
        "g6.xlarge",
        "gr6.4xlarge",
        "hpc7a.96xlarge",
        "u-6tb1.metal",
        "u7i-12tb.224xlarge",
    )
    assert [get_quota_code(one, spot=False) for one in flavors] == [
        "L-417A185B", "L-DB2E81BA", "L-DB2E81BA", "L-F7808C92", "L-43DA4232", "L-43DA4232",
    ]  # fmt: skip
    assert not get_quota_code("new1.large", spot=False)


def test_gpu_quota_is_checked_independently() -> None:
    account = Account(0, "m5.xlarge")
    with pytest.raises(QuotaError) as caught:
        check(account, wanted("g6.xlarge", 1, spot=False))
    assert account.asked == ["L-DB2E81BA"]
    assert_mentions(caught.value.message, "4", "0")


def test_request_for_exactly_the_remaining_quota_is_accepted() -> None:
    check(Account(16, "m5.xlarge", "m5.xlarge"), wanted("m5.xlarge", 2, spot=False))


def test_request_over_quota_is_rejected_with_usage_figures() -> None:
    with pytest.raises(QuotaError) as caught:
        check(Account(16, "m5.xlarge", "m5.xlarge"), wanted("m5.xlarge", 3, spot=False))
    assert_mentions(caught.value.message, "'us-east-1'", "12", "8", "16")
    assert "L-1216C47A" in caught.value.hint


def test_on_demand_vcpus_of_all_node_kinds_are_summed_for_the_quota_check() -> None:
    with pytest.raises(QuotaError):
        check(Account(16), wanted("m5.xlarge", 3, spot=False), wanted("m5.xlarge", 2, spot=False))


def test_spot_instances_have_a_separate_quota() -> None:
    account = Account(8, "m5.xlarge", "spot m5.xlarge")
    check(account, wanted("m5.xlarge", 1, spot=True), wanted("m5.xlarge", 1, spot=False))
    assert set(account.asked) == {"L-1216C47A", "L-34B43A08"}
    with pytest.raises(QuotaError):
        check(account, wanted("m5.xlarge", 2, spot=True))


def test_quota_check_is_skipped_if_the_quota_or_the_flavor_is_unknown() -> None:
    check(Account(None, "m5.xlarge"), wanted("m5.xlarge", 1000, spot=False))
    account = Account(4)
    check(account, wanted("unknown.large", 1000, spot=False))
    assert not account.asked
