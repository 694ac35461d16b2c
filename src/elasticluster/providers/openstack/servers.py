"""Looking at servers, deleting them, and making them: many with a call, and none twice."""

from __future__ import annotations

import contextlib
import functools
import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from elasticluster.engine.ports import Created
from elasticluster.exceptions import CapacityError, CloudProviderError, InstanceError
from elasticluster.model import InstanceRequest, InstanceState, Json
from elasticluster.providers.common.batch import Batch, Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import NoAnswerError, NotReachedError, translated
from elasticluster.providers.common.machines import Machine
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.tags import to_tags
from elasticluster.providers.openstack.client import TAGGED, Cloud
from elasticluster.providers.openstack.errors import AGAIN, TABLE
from elasticluster.providers.openstack.instances import (
    ANY,
    attributes,
    batch_tag,
    to_machine,
    uuid_tag,
)

PER_CALL = 20
"""Servers with one call. Nova finds hosts for all servers of a call or for none (its scheduler's "No valid
host"); then fewer are asked for."""

_SCHEDULING = "scheduling"
_SETTLE_SECONDS = 60.0  # for all looks at what came of a call whose reply was lost
_AT_WORK_SECONDS = 20.0  # that Nova may take to make the first server of such a call
_KEPT = "SOFT_DELETED"
_DELETE_SECONDS = 180  # that Nova may take to delete a server; most often it is some seconds
_SURE = 5  # looks that show a server as broken, before it counts as one that stays
_LOST_VOLUME_RE = re.compile(r"Volume ([0-9a-f-]{36}) did not finish being created")


def list_servers(cloud: Cloud, cluster: str | None = None, batch: str = "") -> list[Any]:
    """Return all servers (openstacksdk's) that carry our metadata.

    Nova is told to leave out others where it can: users may filter by tags, but not by metadata
    (Compute API, "List Servers"). `batch` is the token of a create call.
    """
    tag = batch_tag(batch) if batch else uuid_tag(cluster) if cluster else ANY
    wanted: dict[str, Any] = {"tags": tag} if cloud.offers(TAGGED) else {}
    found = list_project_servers(cloud, **wanted)
    carried = ((server, to_tags(server.metadata or {})) for server in found)
    return [
        server
        for server, tags in carried
        if is_owned(tags.uuid, cluster) and (not batch or tags.batch == batch)
    ]


def list_project_servers(cloud: Cloud, **filters: Any) -> list[Any]:
    """Return the project's servers that match Nova's filters, whoever created them."""
    return cloud.call(
        "list servers",
        lambda api: [*_listed_server().list(api.compute, base_path="/servers/detail", **filters)],
    )


def delete_server(cloud: Cloud, server: str, fault: str = "", *, force: bool = False) -> None:
    """Let Nova delete a server, after the boot volume that it did not wait for.

    Nova forgets a volume that Cinder takes minutes to make: only the server's fault names it.

    Args:
        fault: what Nova says is wrong with it.
        force: whether it is one that Nova only keeps to be restored.
    """
    lost = _LOST_VOLUME_RE.search(fault)
    if lost:
        volume = lost[1]

        def delete_volume() -> None:
            doing = Action("delete volume", f"delete the volume '{volume}'")
            cloud.call(doing, lambda api: api.block_storage.delete_volume(volume), InstanceError)

        cloud.retry(delete_volume, lambda error: isinstance(error, InstanceError), cloud.patience)
    cloud.call(
        Action("delete server", f"delete the server '{server}'"),
        lambda api: api.compute.delete_server(server, force=force),
        InstanceError,
    )


def not_deleted(cloud: Cloud, servers: Collection[str]) -> dict[str, CloudProviderError]:
    """Wait until servers are gone, of which Nova has said that it will delete them; return those that stay.

    It may fail with it after that, and then shows them as broken; for a moment, it does so with one that was
    still being made, too. Up to their end, they count for the project's quota.
    """
    left: dict[str, Machine] = {}
    looks = 0

    def settled() -> bool:
        nonlocal looks
        there = (to_machine(one) for one in list_servers(cloud) if one.status != _KEPT)
        left.clear()
        left.update({one.id: one for one in there if one.id in servers})
        broken = all(one.state is InstanceState.ERROR for one in left.values())
        looks = looks + 1 if broken else 0
        return not left or looks >= _SURE

    if servers:
        cloud.wait_until(settled, _DELETE_SECONDS + len(servers))
    return {
        one.id: InstanceError(f"Nova could not delete the server '{one.id}': {one.reason}")
        if one.state is InstanceState.ERROR
        else InstanceError(f"Nova is still deleting the server '{one.id}'.", hint=AGAIN)
        for one in left.values()
    }


def delete_kept(cloud: Cloud, group: str, cluster: str) -> None:
    """Delete for good the servers of a cluster that the cloud keeps after they were deleted.

    Where its operator wants so (Nova's ``reclaim_instance_interval``), they can be restored for a while. They
    are in no list, but their ports still use `group`, the cluster's security group.
    """
    ports = cloud.call("list ports", lambda api: [*api.network.ports(project_id=api.current_project_id)])
    listed = {str(server.id) for server in list_servers(cloud, cluster)}
    users = {str(port.device_id) for port in ports if port.device_id and group in port.security_group_ids}
    for server in filter(None, (get_server(cloud, one) for one in users - listed)):
        if server.status == _KEPT and is_owned(to_tags(server.metadata or {}).uuid, cluster):
            with contextlib.suppress(InstanceError):  # it may be gone; if not, the group stays in use
                delete_server(cloud, str(server.id), force=True)


def get_server(cloud: Cloud, instance_id: str) -> Any:
    from openstack.exceptions import NotFoundException

    def get(api: Any) -> Any:
        try:
            return api.compute.get_server(instance_id)
        except NotFoundException:
            return None

    return cloud.call(Action("look at server", f"look at the server '{instance_id}'"), get)


@functools.cache
def _listed_server() -> Any:
    """Return the class of listed servers; made on first use, as openstacksdk is heavy."""
    from openstack.compute.v2.server import Server

    class ListedServer(Server):
        """A server, of a listing that is read on where it began.

        Nova names the next page by an address, and behind a proxy that ends TLS it does not know its own.
        """

        @classmethod
        def _get_next_link(cls, uri: str, *said: Any, **more: Any) -> Any:
            link, query = super()._get_next_link(uri, *said, **more)
            return uri if link else None, query

    return ListedServer


class ServerBatch(Batch):
    """The servers of one request.

    Nova's call has no token that would make it safe to repeat, makes fewer servers than asked for where the
    quota allows no more, and tells only the first one. So what there is of the request is looked at before
    and after the calls, and only what is missing is asked for.

    Args:
        common: what is asked for, but the flavor and what depends on it.
        boots: what to boot, by id of the flavor, the best first.
        zones: zones, the best first; an empty one is the cloud's choice.
    """

    def __init__(
        self,
        cloud: Cloud,
        request: InstanceRequest,
        common: Mapping[str, Json],
        boots: Mapping[str, Mapping[str, Json]],
        zones: Sequence[str],
    ) -> None:
        choices = [[Choice(flavor, zone)] for zone in zones for flavor in boots]
        super().__init__(request=request, make=self._make, clock=cloud.clock, size=PER_CALL, choices=choices)
        self._cloud = cloud
        self._common = common
        self._boots = boots
        self._unlisted = False  # whether there may be servers that no reply has told
        self._lost = False  # whether a reply was lost: its servers may come late
        self._settled_from = 0.0  # when Nova has surely begun with the servers of a lost reply

    def run(self) -> Created:
        self._unlisted = True  # another process may have made this call before
        self.look()
        return super().run()

    def look(self) -> bool:
        """Destroy servers for which there was no host: they count for the quota, and are asked for anew."""
        if not self._unlisted:
            return False
        self._settle()
        self._unlisted = self._lost
        refused = {place: error for place, one in self.found.items() if (error := _no_room(one))}
        for place, error in refused.items():
            self.error = error
            delete_server(self._cloud, self.found[place].id)
        not_deleted(self._cloud, {self.found.pop(place).id for place in refused})
        return bool(refused)

    def _make(self, places: Sequence[int], choice: Choice) -> list[Machine]:
        chosen = {"flavor_id": choice.flavor, "availability_zone": choice.zone, **self._boots[choice.flavor]}
        asked = attributes(self.request, {**self._common, **chosen}, places[0], len(places))
        self._unlisted = True
        try:
            self._cloud.call(
                Action("make servers", f"make servers for '{self.request.tags.name}'"),
                lambda api: api.compute.create_server(**asked),
                InstanceError,
                repeat=False,
            )
        except NoAnswerError as exc:
            self.error, self._lost = exc, True
            if not isinstance(exc, NotReachedError):  # nothing yet does not mean nothing at all
                self._settled_from = self.clock.now() + _AT_WORK_SECONDS
        return []

    def _settle(self) -> None:
        """Look what there is; where replies were lost, until two looks show the same.

        Nova counts servers for the quota once it looks for a host. Until then it takes more, and breaks what
        is too much: so before more is asked for, that is waited for.
        """
        before = -1 if self._lost else None

        def settled() -> bool:
            nonlocal before
            scheduling = self._list()
            same, before = before in (None, len(self.found)), len(self.found)
            sure = not self.missing or (same and self.clock.now() >= self._settled_from)
            return sure and not scheduling

        self._cloud.wait_until(settled, _SETTLE_SECONDS)

    def _list(self) -> bool:
        """Note the servers of the request; of two for one place the second is destroyed.

        Returns:
            whether there is one for which Nova still looks for a host.
        """
        servers = list_servers(self._cloud, self.request.tags.uuid, self.request.token)
        listed: dict[int, Machine] = {}
        for machine in map(to_machine, sorted(servers, key=lambda one: (str(one.created_at), str(one.id)))):
            if machine.launch_index in listed or machine.launch_index >= len(self.request.names):
                delete_server(self._cloud, machine.id)
            else:
                listed[machine.launch_index] = machine
        self.found |= listed
        return any(server.task_state == _SCHEDULING for server in servers)


def _no_room(machine: Machine) -> CapacityError | None:
    """Return the error of a server that broke as there was no host for it, or no address."""
    if machine.state is not InstanceState.ERROR:
        return None
    error = translated(TABLE, machine.reason.rstrip("."), "make servers", InstanceError)
    return error if isinstance(error, CapacityError) else None
