"""The user's own Elastic IP addresses. They get no tags, so nothing mistakes them for a cluster's."""

from __future__ import annotations

import logging
import threading
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from elasticluster.exceptions import CloudProviderError, CredentialsError, SubnetError
from elasticluster.model import InstanceState
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.fixed_ips import build_in_use_error
from elasticluster.providers.common.instances import InstanceTracker, Machine
from elasticluster.providers.ec2_boto.client import Cloud

log = logging.getLogger("elasticluster")


class FixedIps:
    def __init__(self, cloud: Cloud, machines: InstanceTracker) -> None:
        self._cloud, self._machines = cloud, machines
        self._lock = threading.Lock()
        self._unlisted: set[str] = set()  # instances whose new address the listings may not show yet
        self._given_up: set[str] = set()

    def find(self, ip: str, instance_id: str = "") -> Any:
        """Return an address that is free, about to become free, or associated with this instance."""
        found = self._cloud.paginate("list addresses", "describe_addresses", "Addresses", {"public-ip": [ip]})
        address = next((item for item in found if item["PublicIp"] == ip), None)
        if address is None:
            raise SubnetError(
                f"Address {ip} (`floating_ip`) is not an Elastic IP of this account in {self._cloud.region}.",
                hint=f"To allocate one: aws ec2 allocate-address --region {self._cloud.region}",
            )
        holder = address.get("InstanceId")
        if address.get("AssociationId") and not holder:
            raise build_in_use_error(ip, f"network interface '{address.get('NetworkInterfaceId')}'")
        others = self._machines.look_up([holder]) if holder and holder != instance_id else ()
        if any(machine.state is not InstanceState.TERMINATED for machine in others):
            raise build_in_use_error(ip, f"instance '{holder}'")
        return address

    def complete(self, machines: Sequence[Machine], starting: Collection[str]) -> list[Machine]:
        """Associate the addresses of the clusters in `starting`, which replace any automatic ones."""
        with self._lock:
            return [self._complete(item) if item.tags.uuid in starting else item for item in machines]

    def _complete(self, machine: Machine) -> Machine:
        if machine.fixed_ip in ("", machine.public_ip) or machine.state is not InstanceState.RUNNING:
            self._unlisted.discard(machine.id)
            self._given_up.discard(machine.id)
            return machine
        if machine.id in self._given_up:
            return machine
        try:
            if machine.id not in self._unlisted:
                self._associate(machine)
        except (CredentialsError, SubnetError) as error:  # the user must still be able to reach the data
            self._given_up.add(machine.id)
            log.warning("%s Instance '%s' runs without that address.", error.message, machine.id)
            return machine
        except CloudProviderError as error:  # such as a predecessor that is still terminating
            return replace(machine, state=InstanceState.PENDING, reason=error.message)
        self._unlisted.add(machine.id)
        return replace(machine, public_ip=machine.fixed_ip)

    def _associate(self, machine: Machine) -> None:
        address = self.find(machine.fixed_ip, machine.id)
        if address.get("InstanceId") != machine.id:
            interface = machine.primary_interface  # EC2 accepts an instance ID only if there is no other
            target: Any = {"NetworkInterfaceId": interface} if interface else {"InstanceId": machine.id}
            self._cloud.call(
                Action(
                    "associate address", f"associate address {machine.fixed_ip} with instance '{machine.id}'"
                ),
                lambda ec2: ec2.associate_address(
                    AllocationId=address["AllocationId"], AllowReassociation=False, **target
                ),
            )
