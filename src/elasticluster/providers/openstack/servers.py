"""List and delete servers, and create them in batches without duplicates."""

from __future__ import annotations

import contextlib
import functools
import logging
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from elasticluster.engine.ports import Created
from elasticluster.exceptions import CapacityError, CloudProviderError, InstanceError
from elasticluster.model import InstanceRequest, InstanceState, Json
from elasticluster.providers.common.batch import Batch, Choice
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import NoAnswerError, NotReachedError, translate_message
from elasticluster.providers.common.instances import Machine
from elasticluster.providers.common.ownership import is_owned
from elasticluster.providers.common.tags import to_tags
from elasticluster.providers.openstack.client import SERVER_TAGS, Cloud
from elasticluster.providers.openstack.errors import RETRY_HINT, TABLE
from elasticluster.providers.openstack.instances import (
    MANAGED_TAG,
    batch_tag,
    build_server_args,
    to_machine,
    uuid_tag,
)

log = logging.getLogger("elasticluster")

BATCH_SIZE = 20
"""Maximum servers per create call.

Nova schedules all servers of a call or none. After "No valid host", the call is retried with fewer.
"""

_SCHEDULING = "scheduling"
_SETTLE_SECONDS = 60.0  # how long to poll for the outcome of a create call
_GRACE_SECONDS = 20.0  # how long the first server may take to appear after a lost response
_SOFT_DELETED = "SOFT_DELETED"
_DELETE_SECONDS = 180  # timeout; deletion usually takes a few seconds
_MAX_ERROR_POLLS = 5  # consecutive polls in ERROR before a deletion counts as failed
_LOST_VOLUME_RE = re.compile(r"Volume ([0-9a-f-]{36}) did not finish being created")


def list_servers(cloud: Cloud, cluster: str | None = None, batch: str = "") -> list[Any]:
    """Return the openstacksdk servers that have ElastiCluster metadata.

    Nova can filter by tag but not by metadata (Compute API, "List Servers"), so tags narrow the listing if
    they are supported. `batch` is the token of a create request.
    """
    tag = batch_tag(batch) if batch else uuid_tag(cluster) if cluster else MANAGED_TAG
    filters: dict[str, Any] = {"tags": tag} if cloud.supports(SERVER_TAGS) else {}
    found = list_project_servers(cloud, **filters)
    tagged = ((server, to_tags(server.metadata or {})) for server in found)
    return [
        server
        for server, tags in tagged
        if is_owned(tags.uuid, cluster) and (not batch or tags.batch == batch)
    ]


def list_project_servers(cloud: Cloud, **filters: Any) -> list[Any]:
    """Return the project's servers that match Nova's filters, whoever created them."""
    return cloud.call(
        "list servers",
        lambda api: [*_get_server_class().list(api.compute, base_path="/servers/detail", **filters)],
    )


def delete_server(cloud: Cloud, server: str, fault: str = "", *, force: bool = False) -> None:
    """Delete a server, first deleting any boot volume that Nova abandoned.

    If Cinder takes minutes to create a volume, Nova gives up and records its ID only in the server's fault.

    Args:
        fault: the server's fault message.
        force: whether to permanently delete a soft-deleted server.
    """
    match = _LOST_VOLUME_RE.search(fault)
    if match:
        volume = match[1]

        def delete_volume() -> None:
            action = Action.on("delete volume", volume)
            cloud.call(action, lambda api: api.block_storage.delete_volume(volume), InstanceError)

        cloud.retry(delete_volume, lambda error: isinstance(error, InstanceError), cloud.patience)
    cloud.call(
        Action.on("delete server", server),
        lambda api: api.compute.delete_server(server, force=force),
        InstanceError,
    )


def warn_about_lost_volumes(faults: Iterable[str]) -> None:
    """Name the boot volumes that Nova abandoned, for a caller that may not delete volumes."""
    for match in filter(None, map(_LOST_VOLUME_RE.search, faults)):
        log.warning("Nova abandoned a boot volume. To delete it: openstack volume delete %s", match[1])


def wait_for_shelving(cloud: Cloud, ids: Collection[str], timeout: float) -> list[Any]:
    """Wait while any of these servers with volumes is being shelved or unshelved; return the last listing.

    Nova replaces the volume attachments at that time. If the server is deleted meanwhile, the new ones are
    left behind, so its volumes stay reserved and its boot volume is never deleted.
    """
    servers: list[Any] = []

    def find_busy() -> list[Any]:
        return [item for item in servers if item.id in ids and _is_shelving(item) and item.attached_volumes]

    def is_settled() -> bool:
        is_first = not servers
        servers[:] = list_servers(cloud)
        if is_first and find_busy():
            log.warning("Waiting for Nova to finish shelving or unshelving before deleting the servers.")
        return not find_busy()

    cloud.wait_until(is_settled, timeout)
    for server in find_busy():
        volumes = ", ".join(volume["id"] for volume in server.attached_volumes)
        log.warning(
            "Server %s is still busy, so deleting it may leave volumes reserved: %s", server.id, volumes
        )
    return servers


def _is_shelving(server: Any) -> bool:
    task = str(server.task_state or "")
    return "shelving" in task or (task == "spawning" and str(server.status).startswith("SHELVED"))


def wait_for_deletion(cloud: Cloud, servers: Collection[str]) -> dict[str, CloudProviderError]:
    """Wait for servers to be deleted, and return an error for each one that remains.

    A deletion can fail after Nova accepts it, leaving the server in ERROR. A server deleted while building
    also passes through ERROR briefly. Servers count against the quota until they are gone.
    """
    remaining: dict[str, Machine] = {}
    error_polls = 0

    def is_settled() -> bool:
        nonlocal error_polls
        current = (to_machine(server) for server in list_servers(cloud) if server.status != _SOFT_DELETED)
        remaining.clear()
        remaining.update({server.id: server for server in current if server.id in servers})
        all_failed = all(server.state is InstanceState.ERROR for server in remaining.values())
        error_polls = error_polls + 1 if all_failed else 0
        return not remaining or error_polls >= _MAX_ERROR_POLLS

    if servers:
        cloud.wait_until(is_settled, _DELETE_SECONDS + len(servers))
    return {
        server.id: InstanceError(f"Nova could not delete the server '{server.id}': {server.reason}")
        if server.state is InstanceState.ERROR
        else InstanceError(f"Nova is still deleting the server '{server.id}'.", hint=RETRY_HINT)
        for server in remaining.values()
    }


def purge_soft_deleted(cloud: Cloud, group: str, cluster: str) -> None:
    """Permanently delete a cluster's soft-deleted servers.

    With ``reclaim_instance_interval`` set, Nova keeps deleted servers for a while. They are not listed, but
    their ports still use `group`, the cluster's security group.
    """
    ports = cloud.call("list ports", lambda api: [*api.network.ports(project_id=api.current_project_id)])
    listed = {str(server.id) for server in list_servers(cloud, cluster)}
    users = {str(port.device_id) for port in ports if port.device_id and group in port.security_group_ids}
    for server in filter(None, (get_server(cloud, server_id) for server_id in users - listed)):
        if server.status == _SOFT_DELETED and is_owned(to_tags(server.metadata or {}).uuid, cluster):
            with contextlib.suppress(InstanceError):  # it may be gone; if not, the group stays in use
                delete_server(cloud, str(server.id), force=True)


def get_server(cloud: Cloud, instance_id: str) -> Any:
    from openstack.exceptions import NotFoundException

    def get(api: Any) -> Any:
        try:
            return api.compute.get_server(instance_id)
        except NotFoundException:
            return None

    return cloud.call(Action.on("get server", instance_id), get)


@functools.cache
def _get_server_class() -> Any:
    """Define the server class for listings lazily, because openstacksdk is slow to import."""
    from openstack.compute.v2.server import Server

    class ListedServer(Server):
        """A server resource that requests every page from the original URL.

        Behind a TLS-terminating proxy, Nova's next-page links point to the wrong address.
        """

        @classmethod
        def _get_next_link(cls, uri: str, *args: Any, **kwargs: Any) -> Any:
            link, query = super()._get_next_link(uri, *args, **kwargs)
            return uri if link else None, query

    return ListedServer


class ServerBatch(Batch):
    """Creates the servers of one request.

    Nova's create call is not idempotent, creates fewer servers if the quota runs out, and returns only the
    first server. The batch therefore lists its servers before and after the calls and requests only the
    missing ones.

    Args:
        common: ``create_server`` arguments that do not depend on the flavor.
        boot_options: boot arguments by flavor ID, in order of preference.
        zones: zones in order of preference; an empty name lets Nova choose.
    """

    def __init__(
        self,
        cloud: Cloud,
        request: InstanceRequest,
        common: Mapping[str, Json],
        boot_options: Mapping[str, Mapping[str, Json]],
        zones: Sequence[str],
    ) -> None:
        choices = [[Choice(flavor, zone)] for zone in zones for flavor in boot_options]
        super().__init__(
            request=request, make=self._create_servers, clock=cloud.clock, size=BATCH_SIZE, choices=choices
        )
        self._cloud = cloud
        self._common = common
        self._boot_options = boot_options
        self._needs_refresh = False  # whether servers may exist that have not been listed yet
        self._response_lost = False  # if so, servers may still appear later
        self._grace_deadline = 0.0  # when the servers from a lost response must have appeared

    def run(self) -> Created:
        self._needs_refresh = True  # an earlier process may have sent this request
        self.refresh()
        return super().run()

    def refresh(self) -> bool:
        """Refresh the batch and delete unschedulable servers, freeing their quota for a retry."""
        if not self._needs_refresh:
            return False
        self._wait_for_scheduling()
        self._needs_refresh = self._response_lost
        failed = {
            index: error for index, server in self.found.items() if (error := _get_capacity_error(server))
        }
        for index, error in failed.items():
            self.error = error
            delete_server(self._cloud, self.found[index].id)
        wait_for_deletion(self._cloud, {self.found.pop(index).id for index in failed})
        return bool(failed)

    def _create_servers(self, indexes: Sequence[int], choice: Choice) -> list[Machine]:
        options = {
            "flavor_id": choice.flavor,
            "availability_zone": choice.zone,
            **self._boot_options[choice.flavor],
        }
        arguments = build_server_args(self.request, {**self._common, **options}, indexes[0], len(indexes))
        self._needs_refresh = True
        try:
            self._cloud.call(
                Action("create servers", f"create servers for cluster '{self.request.tags.name}'"),
                lambda api: api.compute.create_server(**arguments),
                InstanceError,
                repeat=False,
            )
        except NoAnswerError as exc:
            self.error, self._response_lost = exc, True
            if not isinstance(exc, NotReachedError):  # Nova may still be processing the request
                self._grace_deadline = self.clock.now() + _GRACE_SECONDS
        return []

    def _wait_for_scheduling(self) -> None:
        """Wait until Nova has scheduled the servers.

        Nova does not count servers against the quota until it schedules them. Requests sent before then are
        accepted, but the excess servers fail later.

        If a response was lost, also wait until the number of listed servers stops changing.
        """
        last_count = -1 if self._response_lost else None

        def is_settled() -> bool:
            nonlocal last_count
            scheduling = self._sync_servers()
            unchanged, last_count = last_count in (None, len(self.found)), len(self.found)
            complete = not self.missing or (unchanged and self.clock.now() >= self._grace_deadline)
            return complete and not scheduling

        self._cloud.wait_until(is_settled, _SETTLE_SECONDS)

    def _sync_servers(self) -> bool:
        """Record the request's servers. If two have the same launch index, delete the newer one.

        Returns:
            whether any server is still being scheduled.
        """
        servers = list_servers(self._cloud, self.request.tags.uuid, self.request.token)
        listed: dict[int, Machine] = {}
        for machine in map(
            to_machine, sorted(servers, key=lambda item: (str(item.created_at), str(item.id)))
        ):
            if machine.launch_index in listed or machine.launch_index >= len(self.request.names):
                delete_server(self._cloud, machine.id)
            else:
                listed[machine.launch_index] = machine
        self.found |= listed
        return any(server.task_state == _SCHEDULING for server in servers)


def _get_capacity_error(machine: Machine) -> CapacityError | None:
    """Return a capacity error if the server failed for lack of a host or an IP address."""
    if machine.state is not InstanceState.ERROR:
        return None
    error = translate_message(TABLE, machine.reason.rstrip("."), "create servers", InstanceError)
    return error if isinstance(error, CapacityError) else None
