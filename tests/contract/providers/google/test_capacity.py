"""Spot VMs, reservations, gVNIC and compact placement. The server validates every request's schema."""

from dataclasses import replace

import pytest
from tests.clouds.assertions import assert_mentions
from tests.clouds.google.server import PROJECT
from tests.support.fakes import FakeClock
from tests.support.providers.orders import alive

from elasticluster.engine.events import ignore
from elasticluster.exceptions import CapacityError, FlavorError, ImageError, QuotaError, UnsupportedError

pytestmark = pytest.mark.integration


A, B = "us-central1-a", "us-central1-b"
N2 = "n2-standard-2"


def list_markets(provider, order):
    return [(instance.zone, instance.market) for instance in alive(provider, order.uuid)]


def get_request(server):
    return server.asked[-1]["instanceProperties"]


def test_preferring_spot_tries_every_zone_before_falling_back_to_on_demand(cloud, orders):
    cloud.server.spot_room = {A: 1, B: 1}
    order, provider = orders.new(names=("a", "b", "c"), spot="prefer"), cloud.provider(zone=f"{A},{B}")
    assert [instance.market for instance in order.place(provider)] == ["spot", "spot", "on-demand"]
    assert list_markets(cloud.provider(), order) == [(A, "spot"), (B, "spot"), (A, "on-demand")]


def test_requiring_spot_waits_for_capacity_and_never_uses_on_demand(cloud, orders):
    class Clock(FakeClock):
        def sleep(self, seconds):
            cloud.server.spot_room[A] += not self.seconds
            super().sleep(seconds)

    cloud.server.spot_room = {A: 0}
    order, provider = orders.new(spot=True, timeout=30), cloud.provider()
    provider._cloud.clock = Clock()
    created = provider.create_instances(order.request)
    assert provider._cloud.clock.seconds == 30
    assert list_markets(provider, order) == [(A, "spot")]
    assert isinstance(created.failures["worker002"], CapacityError)


@pytest.mark.parametrize(
    ("keys", "market"),
    [
        ({}, "spot"),
        ({"spot": False}, "on-demand"),
        ({"spot": False, "scheduling": "preemptible"}, "on-demand"),
    ],
)
def test_spot_setting_of_a_node_kind_overrides_the_cloud_section(cloud, orders, keys, market):
    assert orders.new(**keys).place(cloud.provider(spot=True))[0].market == market


def test_spot_quota_is_enforced_only_if_spot_is_required(cloud, orders):
    cloud.server.quotas["PREEMPTIBLE_CPUS"] = 2
    with pytest.raises(QuotaError, match="PREEMPTIBLE_CPUS"):
        orders.new(spot=True).place(cloud.provider())
    orders.new(spot="prefer").place(cloud.provider())


@pytest.mark.parametrize("name", ["gpus", f"projects/{PROJECT}/reservations/gpus"])
def test_instances_launch_in_the_zone_of_their_reservation(cloud, orders, name):
    cloud.server.add_reservation("gpus", N2, 2, B)
    order, provider = orders.new(flavor=N2, reservation=name), cloud.provider(zone=f"{A},{B}")
    order.place(provider)
    assert list_markets(provider, order) == [(B, "reserved")] * 2
    assert get_request(cloud.server)["reservationAffinity"] == {
        "consumeReservationType": "SPECIFIC_RESERVATION",
        "key": "compute.googleapis.com/reservation-name",
        "values": [name],
    }


def test_full_reservation_never_falls_back_to_on_demand(cloud, orders):
    cloud.server.add_reservation("gpus", N2, 1)
    created = cloud.provider().create_instances(orders.new(flavor=N2, reservation="gpus").request)
    assert len(created.instances) == 1
    assert isinstance(created.failures["worker002"], CapacityError)
    assert "enlarge the reservation" in created.failures["worker002"].hint


@pytest.mark.parametrize(
    ("reservation", "keys", "error", "words"),
    [
        ({"flavor": "e2-small"}, {}, FlavorError, ["flavor=e2-small"]),
        ({"zone": B}, {}, UnsupportedError, [A, B]),
        ({"name": "other"}, {}, UnsupportedError, ["'gpus'", "not found"]),
        ({"count": 1}, {}, CapacityError, ["2 needed", "0 of 1"]),
        ({"status": "CREATING"}, {}, CapacityError, ["CREATING"]),
        ({"specificReservationRequired": False}, {}, UnsupportedError, ["automatically"]),
        ({}, {"spot": "prefer"}, UnsupportedError, ["spot=no"]),
        ({}, {"scheduling": "preemptible"}, UnsupportedError, ["spot=no"]),
        ({}, {"local_ssd_count": 1}, FlavorError, ["local_ssd_count=0"]),
        ({}, {"close_together": True}, UnsupportedError, ["placement policy"]),
        ({}, {"reservation": "../gpus"}, UnsupportedError, ["must be a name"]),
    ],
)
def test_preflight_rejects_an_unusable_reservation(cloud, orders, reservation, keys, error, words):
    cloud.server.add_reservation(**{"name": "gpus", "flavor": N2, "count": 2, **reservation})
    order = orders.new(flavor=N2, **{"reservation": "gpus", **keys})
    with pytest.raises(error) as caught:
        cloud.provider().preflight(order.cluster, [order.request], ignore)
    assert_mentions(str(caught.value), *words)


def test_dense_reservation_sets_provisioning_model_and_placement_policy(cloud, orders):
    link = f"{cloud.server.url}projects/{PROJECT}/regions/us-central1/resourcePolicies/theirs"
    cloud.server.policies["theirs"] = {"name": "theirs", "selfLink": link}
    cloud.server.add_reservation("gpus", N2, 2, deploymentType="DENSE", resourcePolicies={"policy": link})
    orders.new(flavor=N2, reservation="gpus", close_together=True).place(cloud.provider())
    assert get_request(cloud.server)["resourcePolicies"] == ["theirs"]
    assert get_request(cloud.server)["scheduling"]["provisioningModel"] == "RESERVATION_BOUND"
    orders.undo(cloud.provider())
    assert cloud.server.things() == {"placement policies": ["theirs"]}


def test_placement_policy_is_shared_by_all_nodes_and_deleted_with_the_cluster(cloud, orders):
    order, provider = orders.new(flavor=N2, close_together=True), cloud.provider()
    order.place(provider)
    assert not provider.create_instances(replace(order.request, names=("worker003",))).failures
    ((name, policy),) = cloud.server.policies.items()
    assert policy["groupPlacementPolicy"] == {"collocation": "COLLOCATED"}
    assert [one["resourcePolicies"] for one in cloud.server.instances.values()] == [[name]] * 3
    assert "placement policy" in {resource.type for resource in provider.list_resources()}
    later = cloud.provider()
    later.adopt(order.cluster)
    orders.undo(later)
    assert cloud.server.things() == {}


def test_cluster_can_be_deleted_without_permission_to_list_placement_policies(cloud, orders):
    orders.new().place(cloud.provider())
    cloud.server.refuse("resourcePolicies.aggregatedList", 403, "forbidden", "Required permission")
    orders.undo(cloud.provider())
    assert cloud.server.things() == {}


@pytest.mark.parametrize(
    ("flavor", "zone", "error"), [("e2-small", A, FlavorError), (N2, f"{A},{B}", UnsupportedError)]
)
def test_preflight_rejects_the_close_together_setting_with_unsuitable_flavors_or_zones(
    cloud, orders, flavor, zone, error
):
    with pytest.raises(error, match="close_together"):
        orders.new(flavor=flavor, close_together=True).place(cloud.provider(zone=zone))
    assert cloud.server.things() == {}


def test_fast_network_uses_gvnic_and_needs_an_image_that_supports_it(cloud, orders):
    cloud.server.add_image("old", "ours")
    with pytest.raises(ImageError, match="gVNIC"):
        orders.new(image_id="old", fast_network=True).place(cloud.provider())
    orders.new(fast_network=True).place(cloud.provider())
    assert get_request(cloud.server)["networkInterfaces"][0]["nicType"] == "GVNIC"


@pytest.mark.parametrize(
    ("identity", "spot", "warnings"), [("a", "prefer", 1), ("a", False, 0), ("", True, 0)]
)
def test_preflight_warns_if_the_autoscaler_would_run_on_a_preemptible_instance(
    cloud, orders, identity, spot, warnings
):
    order, events = orders.new(spot=spot), []
    cloud.provider().preflight(order.cluster, [replace(order.request, identity=identity)], events.append)
    assert sum("`spot=no`" in event.text for event in events) == warnings
