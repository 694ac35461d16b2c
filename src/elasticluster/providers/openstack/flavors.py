"""Resize a server (Compute API, "Resize Server"). Nova resizes only servers that are active or shut off."""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any

from elasticluster.exceptions import InstanceError, InstanceNotFoundError
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.flavors import FlavorChanges, Restart
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.lookup import check_quotas
from elasticluster.providers.openstack.catalog import Catalog
from elasticluster.providers.openstack.client import Cloud
from elasticluster.providers.openstack.instances import get_flavor_name
from elasticluster.providers.openstack.quotas import read_quotas, select_quotas
from elasticluster.providers.openstack.servers import get_server

UNCONFIRMED = "VERIFY_RESIZE"

_RESIZABLE = ("ACTIVE", "SHUTOFF")
_SECONDS = 1800  # unshelving and resizing both copy the server's disk


class Resizes(FlavorChanges):
    """`power_on` starts a server from any status in which it is paused."""

    needs_stop = False

    def __init__(
        self, cloud: Cloud, get_catalog: Callable[[], Catalog], power_on: Callable[[Any], None]
    ) -> None:
        self._cloud, self._get_catalog, self._power_on = cloud, get_catalog, power_on

    def is_alias(self, name: str, actual: str) -> bool:
        flavor = self._get_catalog().flavor(name)
        return actual in (flavor.name, flavor.id)

    def check(self, restarts: Sequence[Restart]) -> None:
        catalog, needed = (
            self._get_catalog(),
            Counter[str](),
        )  # stopped servers already count toward the quotas
        for change in (restart for restart in restarts if restart.changes):
            server, new = self._get(change.machine.id), catalog.flavor(change.flavor)
            old = server.flavor if server.flavor.vcpus else catalog.flavor(change.machine.flavor)
            boots_from_image = bool(server.image and server.image.get("id"))
            disks = {"root": (old.disk, new.disk)} if boots_from_image else {}
            for name, (before, after) in {**disks, "ephemeral": (old.ephemeral, new.ephemeral)}.items():
                if (after or 0) < (before or 0):
                    raise change.reject(
                        f"Nova cannot shrink their {name} disk from {before} GB to {after} GB",
                        f"Choose a flavor whose {name} disk has at least {before} GB.",
                    )
            needed.update(cores=new.vcpus - old.vcpus, ram=new.ram - old.ram)
        if needed:
            check_quotas(select_quotas(needed, read_quotas(self._cloud)))

    def finish(self, instance_id: str) -> None:
        if self._wait(instance_id).status == UNCONFIRMED:
            with contextlib.suppress(InstanceError):  # an interrupted command or Nova itself has confirmed it
                self._act("confirm resize of server", instance_id, lambda nova: nova.confirm_server_resize)
            self._wait(instance_id, lambda server: server.status != UNCONFIRMED)

    def change(self, machine: Machine, flavor: str) -> None:
        wanted, server = self._get_catalog().flavor(flavor), self._wait(machine.id)
        if server.status not in _RESIZABLE:
            self._power_on(server)
            if (server := self._wait(machine.id)).status not in _RESIZABLE:
                raise InstanceError(f"Cannot resize server '{machine.id}': it is still {server.status}.")
        self._act("resize server", machine.id, lambda nova: nova.resize_server, wanted.id)
        self.finish(machine.id)
        server = self._get(machine.id)
        if server.status not in _RESIZABLE or get_flavor_name(server) not in (wanted.name, wanted.id):
            reason = (server.fault or {}).get("message") or f"see `openstack server event list {machine.id}`"
            raise InstanceError(f"Nova did not resize server '{machine.id}': {reason}")

    def _act(self, verb: str, instance_id: str, select: Callable[[Any], Any], *args: str) -> None:
        action = Action.on(verb, instance_id)
        self._cloud.call(
            action, lambda api: select(api.compute)(instance_id, *args), InstanceError, repeat=False
        )

    def _get(self, instance_id: str) -> Any:
        if (server := get_server(self._cloud, instance_id)) is None:
            raise InstanceNotFoundError(f"Server '{instance_id}' not found.")
        return server

    def _wait(self, instance_id: str, condition: Callable[[Any], bool] = lambda _: True) -> Any:
        """Return the server once Nova has finished its current task."""
        server: Any = None

        def is_settled() -> bool:
            nonlocal server
            server = self._get(instance_id)
            return not server.task_state and condition(server)

        if not self._cloud.wait_until(is_settled, _SECONDS):
            state = server.task_state or server.status
            raise InstanceError(f"Server '{instance_id}' is still in state {state} after {_SECONDS} s.")
        return server
