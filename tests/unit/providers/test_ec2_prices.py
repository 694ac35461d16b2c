"""AWS price lookups, with botocore's Stubber in place of the network."""

import json

import pytest
from botocore.awsrequest import AWSResponse
from botocore.endpoint import Endpoint
from botocore.stub import Stubber

from elasticluster.model import NodeSpec, Price
from elasticluster.providers.ec2_boto import BotoCloudProvider

ACCOUNT = {"ec2_region": "eu-north-1", "ec2_access_key": "test", "ec2_secret_key": "test"}


@pytest.fixture(autouse=True)
def forbid_requests(monkeypatch, tmp_path):
    monkeypatch.setattr(Endpoint, "make_request", lambda self, *_: pytest.fail(f"request to {self.host}"))
    monkeypatch.setattr(AWSResponse, "content", b"")  # stubbed responses have no body
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "aws"))
    for name in ("EC2_URL", "AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_EC2"):
        monkeypatch.delenv(name, raising=False)


def build_spec(flavor="m6i.large", **extra):
    return NodeSpec(kind="compute", image_id="ami-1", image_user="admin", flavor=flavor, extra=extra)


def build_product(price):
    dimensions = {"a.b.c": {"unit": "Hrs", "pricePerUnit": {"USD": price}}}
    return json.dumps({"terms": {"OnDemand": {"a.b": {"priceDimensions": dimensions}}}})


def test_on_demand_price_must_be_positive_and_unambiguous():
    provider = BotoCloudProvider(**ACCOUNT)
    client = provider._cloud.get_client("pricing")
    assert client.meta.region_name == "us-east-1"
    with Stubber(client) as stub:

        def look_up(*prices_by_flavor):
            for prices in prices_by_flavor:
                stub.add_response("get_products", {"PriceList": [*map(build_product, prices)]})
            price = provider.get_price(build_spec(",".join("ab"[: len(prices_by_flavor)])))
            stub.assert_no_pending_responses()
            return price and price.hourly

        assert look_up(["0.0432", "0.0000"]) == 0.0432
        assert look_up(["1"], ["2"]) == 2
        for unusable in ([], ["0.0000"], ["1", "2"], ["NaN"], ["free"]):
            assert look_up(["1"], unusable) is None
        stub.add_client_error("get_products", "AccessDeniedException")
        assert provider.get_price(build_spec()) is None


def test_spot_price_uses_the_most_expensive_eligible_zone():
    provider = BotoCloudProvider(**ACCOUNT)
    offers = [
        {"AvailabilityZone": zone, "SpotPrice": price} for zone, price in zip("abc", "123", strict=True)
    ]
    with Stubber(provider._cloud.api) as stub:
        stub.add_response("describe_spot_price_history", {"SpotPriceHistory": offers})
        assert provider.get_price(build_spec(spot=True, availability_zone="a,b")).hourly == 2


@pytest.mark.parametrize(
    "keys", [{"spot": "prefer"}, {"spot": "prefer", "price": 0.01}, {"reservation": "cr-1"}]
)
def test_budget_assumes_the_on_demand_price_unless_only_spot_is_used(keys):
    provider, spec = BotoCloudProvider(**ACCOUNT), build_spec(**keys)
    with Stubber(provider._cloud.get_client("pricing")) as stub:
        stub.add_response("get_products", {"PriceList": [build_product("0.1")]})
        assert provider.get_price(spec).hourly == 0.1
    stored = Price(hourly=0.03, source="AWS Spot price")
    assert provider.is_price_too_low(spec, stored)
    assert not provider.is_price_too_low(build_spec(spot=True), stored)


@pytest.mark.parametrize(
    "setting", ["ec2_url", "EC2_URL", "AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_EC2", "profile"]
)
def test_prices_are_not_looked_up_if_a_custom_ec2_endpoint_is_configured(monkeypatch, tmp_path, setting):
    url = "http://127.0.0.1:9"
    if setting == "profile":
        (tmp_path / "aws").write_text(f"[default]\nendpoint_url={url}\n")
    elif setting.isupper():
        monkeypatch.setenv(setting, url)
    provider = BotoCloudProvider(url if setting == "ec2_url" else "", **ACCOUNT)
    assert provider.get_price(build_spec()) is provider.get_price(build_spec(spot=True)) is None


@pytest.mark.parametrize("spot", [False, True])
@pytest.mark.parametrize(("flavor", "cpus"), [("t2.micro", 1), ("t3a.small", 2), ("t4g.2xlarge", 8)])
def test_burstable_price_includes_cpu_credits_at_full_load(flavor, cpus, spot):
    provider = BotoCloudProvider(**ACCOUNT)
    with Stubber(provider._cloud.api) as ec2, Stubber(provider._cloud.get_client("pricing")) as pricing:
        if spot:
            offer = {"AvailabilityZone": "a", "SpotPrice": "0.02"}
            ec2.add_response("describe_spot_price_history", {"SpotPriceHistory": [offer]})
        else:
            pricing.add_response("get_products", {"PriceList": [build_product("0.02")]})
        info = {"InstanceType": flavor, "VCpuInfo": {"DefaultVCpus": cpus}}
        ec2.add_response("describe_instance_types", {"InstanceTypes": [info]})
        price = provider.get_price(build_spec(flavor, spot=spot))
    assert price.hourly == pytest.approx(0.02 + 0.05 * cpus)
    assert not provider.is_price_too_low(build_spec(flavor, spot=spot), price)


@pytest.mark.parametrize(("flavor", "too_low"), [("m6i.large, t3.small", True), ("trn1.2xlarge", False)])
def test_stored_price_is_flagged_as_too_low_if_it_omits_cpu_credits(flavor, too_low):
    price = Price(hourly=0.02, source="AWS price list")
    assert BotoCloudProvider(**ACCOUNT).is_price_too_low(build_spec(flavor), price) == too_low
