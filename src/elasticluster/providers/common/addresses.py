"""Public addresses of their own, for machines that get none by themselves."""

from __future__ import annotations

import threading
from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from elasticluster.engine.pool import run_all
from elasticluster.exceptions import CapacityError, CloudProviderError, QuotaError, SubnetError
from elasticluster.model import InstanceState, Tags
from elasticluster.providers.base import attempt_all, errors_of
from elasticluster.providers.common.connection import CloudClient
from elasticluster.providers.common.machines import Failures, Machine
from elasticluster.providers.common.ownership import is_owned

WORKERS = 8
"""Calls at a time, where something can be asked for only singly."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Address:
    """A public address that was allocated for a machine.

    Attributes:
        machine: id of the machine that it was allocated for.
        attachment: what connects it to a machine now; empty: nothing does.
    """

    id: str
    ip: str
    tags: Tags
    machine: str
    attachment: str = ""


class Addresses(ABC):
    """Allocates, attaches and releases addresses; those of anybody else are never touched."""

    def __init__(self, cloud: CloudClient[Any]) -> None:
        self._cloud = cloud
        self._lock = threading.Lock()
        self._given: dict[str, str] = {}

    @abstractmethod
    def listed(self, cluster: str | None = None) -> list[Address]:
        """Return the addresses that are ours: those of the cluster of that UUID, or all."""

    @abstractmethod
    def attach(self, machine: Machine, known: Address | None) -> str:
        """Give a running machine an address, which a run that was cut short may have allocated; return it.

        Empty if the machine cannot take one yet.
        """

    @abstractmethod
    def remove(self, address: Address) -> None:
        """Give an address back; one that is gone is no error."""

    def complete(self, machines: Sequence[Machine], starting: Collection[str]) -> list[Machine]:
        """Return machines with those of their addresses that the cloud does not show (yet).

        They are allocated only now: a machine on its way takes none. One without an address is on its way;
        where there will never be one, it is broken.
        """
        lacking = [
            one
            for one in machines
            if one.address_from and one.state is InstanceState.RUNNING and not one.public_ip
        ]
        if not lacking:
            return [*machines]
        with self._lock:  # two threads would find none and allocate two
            asked = any(one.id not in self._given for one in lacking)
            known = {one.machine: one for one in self.listed()} if asked else {}
            found = run_all(
                lambda one: self._give(one, known.get(one.id), allocate=one.tags.uuid in starting),
                lacking,
                WORKERS,
            )
            self._given |= {one.id: one.public_ip for one in found if one.public_ip}
        completed = {one.id: one for one in found}
        return [completed.get(one.id, one) for one in machines]

    def release(self, machines: Mapping[str, str]) -> Failures:
        """Release the addresses of some instances and return the errors by instance.

        Args:
            machines: the UUID of each instance's cluster, by instance ID.
        """
        left = {
            address.id: address
            for address in (self.listed() if machines else ())
            if is_owned(address.tags.uuid, machines.get(address.machine, ""))
        }
        for one in machines:
            self._given.pop(one, None)
        errors = errors_of(attempt_all(lambda one: self.remove(left[one]), [*left], WORKERS))
        return {left[one].machine: error for one, error in errors.items()}

    def _give(self, machine: Machine, known: Address | None, *, allocate: bool) -> Machine:
        state, reason = InstanceState.PENDING, "it has no public address yet"
        try:
            public = self._given.get(machine.id) or (known.ip if known and known.attachment else "")
            if not public and allocate:
                public = self.attach(machine, known)
            if public:
                return replace(machine, public_ip=public)
        except (CapacityError, QuotaError, SubnetError) as exc:
            state, reason = InstanceState.ERROR, exc.message
        except CloudProviderError as exc:
            reason = exc.message
        return replace(machine, state=state, reason=reason)
