"""Instances are launched in the zone of their cluster's volumes."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from tests.clouds.ec2.server import Ec2Server
from tests.support.providers.clouds_under_test import Ec2
from tests.support.providers.orders import Order, Orders

from elasticluster.exceptions import SubnetError

pytestmark = pytest.mark.integration


def place_in_zone(order: Order, zone: str) -> Order:
    return replace(order, request=replace(order.request, spec=replace(order.request.spec, volume_zone=zone)))


def test_instances_launch_only_in_subnets_in_the_zone_of_their_volume(ec2: Ec2Server, tmp_path: Path) -> None:
    cloud = Ec2(server=ec2)
    subnets = {one["AvailabilityZone"]: one["SubnetId"] for one in ec2.client().describe_subnets()["Subnets"]}
    zone, other = sorted(subnets)[1], min(subnets)
    order = Orders(cloud, tmp_path).new(network_ids=[*subnets.values()])
    order = place_in_zone(order, zone)
    order.place(cloud.provider())
    pages = ec2.client().describe_instances()["Reservations"]
    assert {one["Placement"]["AvailabilityZone"] for page in pages for one in page["Instances"]} == {zone}

    wrong = Orders(cloud, tmp_path).new(network_ids=[subnets[other]])
    wrong = place_in_zone(wrong, zone)
    with pytest.raises(SubnetError, match=zone):
        wrong.place(cloud.provider())
