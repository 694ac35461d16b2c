"""List an EC2 account's resources, for leak checks."""

from __future__ import annotations

from typing import Any

from tests.clouds.ec2.server import Ec2Server

PRESENT = ("pending", "running", "shutting-down", "stopping", "stopped")


def everything(server: Ec2Server) -> dict[str, list[str]]:
    """Return the names or IDs of user-created resources by type, omitting empty lists."""
    client = server.client()
    found = {
        "instances": [instance["InstanceId"] for instance in _instances(client)],
        "volumes": [volume["VolumeId"] for volume in client.describe_volumes()["Volumes"]],
        "interfaces": [
            interface["NetworkInterfaceId"]
            for interface in client.describe_network_interfaces()["NetworkInterfaces"]
        ],
        "groups": [
            group["GroupName"]
            for group in client.describe_security_groups()["SecurityGroups"]
            if group["GroupName"] != "default"
        ],
        "keys": [pair["KeyName"] for pair in client.describe_key_pairs()["KeyPairs"]],
        "addresses": [address["PublicIp"] for address in client.describe_addresses()["Addresses"]],
        "spot requests": [
            request["SpotInstanceRequestId"]
            for request in client.describe_spot_instance_requests()["SpotInstanceRequests"]
            if request["State"] in {"open", "active"}
        ],
    }
    client.close()
    return {what: sorted(names) for what, names in found.items() if names}


def list_captures(server: Ec2Server) -> dict[str, list[str]]:
    """Return the IDs of the images and snapshots that CreateImage made."""
    client = server.client()
    images = client.describe_images(Owners=["self"])["Images"]
    snapshots = client.describe_snapshots(OwnerIds=["self"])["Snapshots"]
    client.close()
    return {
        "images": [image["ImageId"] for image in images if image["Name"].startswith("elasticluster-")],
        "snapshots": [
            item["SnapshotId"] for item in snapshots if "CreateImage" in item.get("Description", "")
        ],
    }


def list_identities(server: Ec2Server) -> dict[str, list[str]]:
    """Return the names of the IAM roles and instance profiles, omitting empty lists."""
    iam = server.client("iam")
    found = {
        "roles": [role["RoleName"] for role in iam.list_roles()["Roles"]],
        "profiles": [
            profile["InstanceProfileName"] for profile in iam.list_instance_profiles()["InstanceProfiles"]
        ],
    }
    iam.close()
    return {what: sorted(names) for what, names in found.items() if names}


def of_owner(server: Ec2Server, owner: str) -> list[str]:
    """Return the resources tagged with an owner, each as ``TYPE ID``."""
    client = server.client()
    tag = {"Name": "tag:elasticluster.owner", "Values": [owner]}
    groups = client.describe_security_groups(Filters=[tag])["SecurityGroups"]
    found = [f"instance {instance['InstanceId']}" for instance in _instances(client, tag)]
    found += [f"group {group['GroupName']}" for group in groups]
    found += [f"key {pair['KeyName']}" for pair in client.describe_key_pairs(Filters=[tag])["KeyPairs"]]
    found += [
        f"address {address['PublicIp']}" for address in client.describe_addresses(Filters=[tag])["Addresses"]
    ]
    found += [f"volume {volume['VolumeId']}" for volume in client.describe_volumes(Filters=[tag])["Volumes"]]
    client.close()
    return found


def _instances(client: Any, *filters: dict[str, Any]) -> list[dict[str, Any]]:
    """List instances, skipping terminated ones: moto takes a second to describe a few hundred."""
    there = {"Name": "instance-state-name", "Values": [*PRESENT]}
    pages = client.get_paginator("describe_instances").paginate(Filters=[there, *filters])
    return [instance for page in pages for group in page["Reservations"] for instance in group["Instances"]]


def nodes_of(server: Ec2Server, owner: str) -> list[str]:
    """Return the IDs of an owner's instances."""
    client = server.client()
    found = _instances(client, {"Name": "tag:elasticluster.owner", "Values": [owner]})
    client.close()
    return sorted(instance["InstanceId"] for instance in found)
