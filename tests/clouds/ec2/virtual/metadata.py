"""The instance metadata service, as far as cloud-init reads it (User Guide, "Instance metadata")."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Callable, Iterable
from typing import Any

from tests.clouds.ec2.cloud import ACCOUNT
from tests.clouds.ec2.messages import Answer, Environ
from tests.clouds.ec2.metadata import Metadata
from tests.clouds.ec2.virtual.addresses import DOMAIN, VPC
from tests.clouds.ec2.virtual.cloud import VirtualCloud
from tests.clouds.ec2.virtual.network import get_mac

_PATH_RE = re.compile(r"/(?:latest|\d{4}-\d\d-\d\d)/(.*)")


class InstanceMetadata:
    """Answers the instance that has the connection's source address, and only with a token (IMDSv2)."""

    def __init__(self, cloud: VirtualCloud) -> None:
        self._cloud = cloud
        self._credentials = Metadata(cloud, cloud.region)

    def __call__(self, environ: Environ, start: Callable[..., Any]) -> Iterable[bytes]:
        return self._answer(environ).send(start)

    def _answer(self, environ: Environ) -> Answer:
        match = _PATH_RE.fullmatch(environ["PATH_INFO"])
        path = match[1] if match else "unknown"
        answer = self._credentials.answer(environ, None, path)
        if not answer.status.startswith("404"):  # a token, credentials or a refusal
            return answer
        instances = self._cloud.instances(self._cloud.region)
        found = self._describe(next(item for item in instances if item.private_ip == environ["REMOTE_ADDR"]))
        for name in filter(None, path.split("/")):
            found = found.get(name) if isinstance(found, dict) else None
        if not found:
            return answer
        if path.rstrip("/") == "meta-data/public-keys":
            found = f"0={found['name']}"
        elif isinstance(found, dict):
            names = (name + "/" * isinstance(item, dict) for name, item in found.items() if item)
            found = "\n".join(names)
        return Answer("200 OK", found if isinstance(found, bytes) else found.encode(), answer.headers)

    def _describe(self, instance: Any) -> Any:
        """Return the tree of an instance's metadata. Empty entries do not exist."""
        address, subnet, zone = instance.private_ip, instance.nics[0].subnet, instance.availability_zone
        name, key = f"ip-{address.replace('.', '-')}.{DOMAIN}", self._cloud.get_public_key(instance)
        interface = {
            "device-number": "0",
            "local-ipv4s": address,
            "mac": get_mac(address),
            "subnet-id": subnet.id,
            "subnet-ipv4-cidr-block": subnet.cidr_block,
            "vpc-ipv4-cidr-block": str(VPC),
        }
        identity = {
            "accountId": ACCOUNT,
            "availabilityZone": zone,
            "imageId": instance.image_id,
            "instanceId": instance.id,
            "instanceType": instance.instance_type,
            "privateIp": address,
            "region": self._cloud.region,
        }
        return {
            "user-data": base64.b64decode(str(instance.user_data or "")),
            "dynamic": {"instance-identity": {"document": json.dumps(identity, indent=2)}},
            "meta-data": {
                "ami-id": instance.image_id,
                "hostname": name,
                "instance-id": instance.id,
                "instance-life-cycle": instance.lifecycle or "on-demand",
                "instance-type": instance.instance_type,
                "local-hostname": name,
                "local-ipv4": address,
                "mac": get_mac(address),
                "network": {"interfaces": {"macs": {get_mac(address): interface}}},
                "placement": {"availability-zone": zone, "region": self._cloud.region},
                "public-ipv4": instance.public_ip,
                "public-keys": key and {"name": instance.key_name, "0": {"openssh-key": key}},
            },
        }
