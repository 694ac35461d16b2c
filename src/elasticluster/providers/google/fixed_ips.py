"""The user's own static external IP addresses."""

from __future__ import annotations

from collections.abc import Sequence

from elasticluster.exceptions import SubnetError
from elasticluster.model import ClusterRecord, InstanceRequest, NodeSpec
from elasticluster.providers.common.fixed_ips import build_in_use_error, get_fixed_ip, list_fixed_ips
from elasticluster.providers.common.keys import parse_string_list
from elasticluster.providers.google.catalog import get_region
from elasticluster.providers.google.client import ApiResource, Cloud


def find_address(cloud: Cloud, spec: NodeSpec) -> ApiResource:
    """Return a node's reserved address, which must be in the region of a zone that the node can be in."""
    ip, zones = get_fixed_ip(spec), parse_string_list(spec.volume_zone) or cloud.zones
    regions = [*dict.fromkeys(map(get_region, zones))]
    for region in regions:
        for address in cloud.list_all("list addresses", f"regions/{region}/addresses"):
            if address.get("address") == ip and address.get("addressType") != "INTERNAL":
                return address
    raise SubnetError(
        f"Address {ip} (`floating_ip`) is not reserved for this project in {' or '.join(regions)}.",
        hint=f"To reserve one: gcloud compute addresses create NAME --region {regions[0]}",
    )


def select_zones(address: ApiResource, zones: Sequence[str]) -> list[str]:
    return [zone for zone in zones if address["region"].endswith(f"/{get_region(zone)}")]


def check_addresses(cloud: Cloud, cluster: ClusterRecord, requests: Sequence[InstanceRequest]) -> None:
    for ip, request in list_fixed_ips(cluster, requests).items():
        replaced = {node.instance_id for node in cluster.nodes if node.name in request.names}
        for user in find_address(cloud, request.spec).get("users", ()):
            if (name := user.rpartition("/")[2]) not in replaced:
                raise build_in_use_error(ip, f"'{name}'")
