"""Deletions depend on each object's own tags, even if the cloud ignores our filters."""

from __future__ import annotations

from typing import Any

import pytest
from tests.support.providers.clouds_under_test import CloudOfOthers, Ec2, Google, on
from tests.support.providers.orders import Orders

from elasticluster.exceptions import KeypairError
from elasticluster.providers.common.provider import CommonCloudProvider
from elasticluster.providers.common.tags import shared_name

pytestmark = pytest.mark.integration


def create_unfiltered_provider(cloud: CloudOfOthers, monkeypatch: pytest.MonkeyPatch) -> CommonCloudProvider:
    def drop_tag_filters(params: dict[str, Any], **_: Any) -> None:
        if "Filters" in params:
            params["Filters"] = [item for item in params["Filters"] if not item["Name"].startswith("tag")]

    provider = cloud.provider()
    if isinstance(cloud, Google):
        monkeypatch.setattr(cloud.server, "ignore_filters", True)
    else:
        provider._cloud.api.meta.events.register("before-parameter-build.ec2", drop_tag_filters)
    return provider


@on("ec2", "google")
def test_deletion_spares_other_clusters_even_if_the_cloud_ignores_filters(
    cloud: CloudOfOthers, orders: Orders, monkeypatch: pytest.MonkeyPatch
) -> None:
    orders.new("other").bring_up(cloud.provider())
    if isinstance(cloud, Google):
        disk = {
            "name": "data",
            "zone": "zones/us-central1-a",
            "selfLink": cloud.server._link("zones/us-central1-a/disks/data"),
        }
        monkeypatch.setitem(cloud.server.disks, "data", disk)
    with cloud.stranger():
        before = orders.contents()
        order = orders.new()
        order.bring_up(cloud.provider())
        provider = create_unfiltered_provider(cloud, monkeypatch)
        provider.stop_instances([instance.id for instance in provider.list_instances(order.uuid)])
        provider.release(order.uuid)
        assert orders.contents() == before
        assert not provider.list_resources(order.uuid)


@on("ec2")
def test_untagged_key_pair_with_the_same_name_as_the_clusters_is_not_replaced(
    cloud: Ec2, orders: Orders
) -> None:
    order = orders.new()
    name = shared_name(order.request.tags)
    cloud.import_key(name, orders.public_key("other").read_text())
    with pytest.raises(KeypairError, match=name):
        cloud.provider().prepare(order.cluster, order.request.key)
    assert name in cloud.key_pairs()
    cloud.remove_key(name)
